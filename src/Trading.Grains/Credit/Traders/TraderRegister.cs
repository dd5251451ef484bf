using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Traders;

/// <summary>The business for which a trader is authorized.</summary>
public enum TraderScope
{
    Bidding,
    Auctions,
    Contracts,
}

/// <summary>A trader's personal data. The identity number itself is not stored.</summary>
/// <param name="Identity">
/// The digest of the identity number. The digest never leaves the server, because the number could be recovered from it
/// by guessing.
/// </param>
/// <param name="Ending">The last four characters of the number.</param>
public sealed record TraderPersonalData(string Name, Digest Identity, string Ending)
{
    /// <summary>Returns the digest by which identity numbers are compared.</summary>
    internal static Digest IdentityOf(string number) => Digest.OfUtf8($"trader {number}");
}

/// <summary>One authorization of a person as a company's trader (交易员).</summary>
/// <param name="Person">The trader's personal data; null once the data has been erased.</param>
public sealed record TraderAuthorization(int Number, TraderPersonalData? Person, ImmutableArray<TraderScope> Scopes, DateTimeOffset From, DateOnly Until)
{
    public DateTimeOffset? EndedAt { get; init; }

    public bool IsInForce(DateTimeOffset time) => From <= time && !(EndedAt <= time) && BeijingDay.Of(time) <= Until;
}

/// <summary>A registered trader (交易员), with a masked identity number.</summary>
public sealed record TraderView(
    int Number, string? Name, string? IdentityEnding, ImmutableArray<TraderScope> Scopes, DateTimeOffset From, DateOnly Until,
    DateTimeOffset? EndedAt, bool IsInForce);

/// <summary>All authorizations that a company has given, oldest first.</summary>
public sealed record TraderRegister(PartyId Company, ImmutableArray<TraderAuthorization> Traders)
{
    /// <summary>Returns the people who were authorized to bid at any of these times.</summary>
    public ImmutableArray<TraderPersonalData> BiddingAt(IEnumerable<DateTimeOffset> times) =>
    [
        .. Traders.Where(trader => trader.Scopes.Contains(TraderScope.Bidding) && times.Any(trader.IsInForce))
            .Select(trader => trader.Person).OfType<TraderPersonalData>(),
    ];

    /// <summary>Returns current traders first, then former ones, each newest first.</summary>
    public ImmutableArray<TraderView> ViewAt(DateTimeOffset now) =>
    [
        .. Traders.Reverse().Select(one => new TraderView(
                one.Number, one.Person?.Name, one.Person?.Ending, one.Scopes, one.From, one.Until, one.EndedAt, one.IsInForce(now)))
            .OrderByDescending(one => one.IsInForce),
    ];
}
