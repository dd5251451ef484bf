using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Typing;

namespace Trading.Grains.Traders;

/// <summary>
/// Registers a person who may trade for the company (登记交易员). Registering a current trader again replaces the earlier
/// authorization.
/// </summary>
/// <param name="Identity">The citizen number, or the number of a passport or travel permit.</param>
/// <param name="Until">The last day of the authorization.</param>
[Act("登记交易员", "Names a person who acts for the caller's company, or renews the authorization.")]
[By(Role.Bidder)]
public sealed record RegisterTrader(string Name, string Identity, ImmutableArray<TraderScope> Scopes, DateOnly Until) : TraderCommand
{
    public const int Limit = 50;
    public const int YearlyLimit = 500;
    public const int TextLimit = 50;
    public const int LongestYears = 3;

    internal override Decision<TraderEvent> Decide(TraderRegister register, CommandEnvelope<TraderCommand> act)
    {
        var (now, today) = (act.ReceivedAt, BeijingDay.Of(act.ReceivedAt));
        var number = UserInputParser.IsLine(Identity, TextLimit) ? UserInputParser.NormalizeCreditCode(Identity) : "";
        if (!UserInputParser.IsLine(Name, TextLimit) || Scopes.IsDefaultOrEmpty || !Scopes.All(Enum.IsDefined))
        {
            return TraderRefusal.TraderInvalid;
        }

        if (!IsIdentity(number))
        {
            return TraderRefusal.TraderIdentityInvalid;
        }

        if (Until < today || Until > today.AddYears(LongestYears))
        {
            return TraderRefusal.TraderExpiryInvalid;
        }

        var person = new TraderPersonalData(Name.Trim(), TraderPersonalData.IdentityOf(number), number[^4..]);
        var current = register.Traders.Where(trader => trader.IsInForce(now)).ToList();
        var replaced = current.Find(trader => trader.Person?.Identity == person.Identity);
        var exceedsLimit = replaced is null && current.Count >= Limit;
        if (exceedsLimit)
        {
            return TraderRefusal.TradersFull;
        }

        var registeredInPastYear = register.Traders.Count(one => one.From > now.AddYears(-1));
        if (registeredInPastYear >= YearlyLimit)
        {
            return TraderRefusal.TradersFull;
        }

        var registered = new TraderRegistered(
            register.Traders.Length + 1, [.. Scopes.Distinct().Order()], Until, person)
        {
            At = now,
            By = act.Actor,
        };
        if (replaced is null)
        {
            return registered;
        }

        return ImmutableArray.Create<TraderEvent>(
            new TraderRemoved(replaced.Number) { At = now, By = act.Actor }, registered);
    }

    private static bool IsIdentity(string number) => number.All(char.IsAsciiLetterOrDigit)
        && (number.Length is >= 6 and <= 12 || CitizenIdNumber.IsValid(number));
}

[Title("登记交易员", "Trader registered")]
[Visible(Visibility.Restricted)]
public sealed record TraderRegistered(
    int Number, ImmutableArray<TraderScope> Scopes, DateOnly Until, [property: Private] TraderPersonalData? Person = null) : TraderEvent
{
    internal override TraderRegister Evolve(TraderRegister register) =>
        register with { Traders = register.Traders.Add(new TraderAuthorization(Number, Person, Scopes, At, Until)) };
}
