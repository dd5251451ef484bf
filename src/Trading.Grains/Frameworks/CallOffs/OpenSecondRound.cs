using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Acts;
using Trading.Grains.Auctions;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>A call-off's second round of bidding (二次竞价) among the admitted suppliers.</summary>
/// <param name="Invited">The suppliers admitted for the item, each with the highest price that it may offer.</param>
/// <param name="Until">The end time, extended by last-minute offers and suspensions.</param>
public sealed record SecondRound(ImmutableArray<Invitee> Invited, Money Step, DateTimeOffset Until)
{
    /// <summary>All offers in this round, oldest first.</summary>
    public ImmutableList<RoundStep> Offers { get; init; } = [];

    /// <summary>The service outages that affected this round, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>
    /// The rules for offers in this round. Bidding starts at the highest price that any invited supplier has in the
    /// framework agreement. Each later offer must be at least <c>Step</c> below the previous one.
    /// </summary>
    internal PriceLadder Ladder => new(Invited.Max(one => one.Cap), Step, WholeSteps: false);

    /// <summary>
    /// Returns the lowest offer among the suppliers that the framework agreement still admits for the item; null if
    /// there is none.
    /// </summary>
    internal RoundStep? Leading(Framework framework, LotId item) =>
        Offers.Where(offer => framework.LineOf(offer.Supplier, item) is not null).MinBy(offer => offer.Price);
}

/// <summary>A supplier invited to a second round.</summary>
/// <param name="Cap">The supplier's agreed price, which its offers may not exceed.</param>
public sealed record Invitee(PartyId Supplier, Money Cap);

/// <summary>One offer of a second round.</summary>
public sealed record RoundStep(PartyId Supplier, Money Price, DateTimeOffset At);

/// <summary>
/// Opens a second round of bidding (发起二次竞价, 第110号令 33). All suppliers admitted for the item are invited, so the
/// purchaser cannot choose among them. A supplier that cannot meet the requirements simply makes no offer.
/// </summary>
/// <param name="Step">The minimum decrement.</param>
[Act("发起二次竞价", "Invites all entrants of an item to a second round held as a reverse auction.", IsFinal = true)]
[By(Role.Tenderee), During(FrameworkStage.InForce)]
public sealed record OpenSecondRound(Demand Demand, Money Step, DateTimeOffset Until) : FrameworkCommand
{
    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (Demand.Check(framework, act.Actor) is { } wrong)
        {
            return wrong;
        }

        if (framework.Terms.Way != CallOffWay.SecondRound)
        {
            return FrameworkRefusal.CallOffWayOther;
        }

        var round = new SecondRound(
            [
                .. framework.EntrantsOf(Demand.Item)
                    .Where(one => one != act.Actor.Party)
                    .Select(one => new Invitee(one, framework.LineOf(one, Demand.Item)!.Price))
            ],
            Step,
            Until);
        if (round.Invited.IsEmpty)
        {
            return FrameworkRefusal.EntrantUnknown;
        }

        if (round.Ladder.Fault(isReverse: true) is not null)
        {
            return FrameworkRefusal.Malformed("step");
        }

        if (Until > framework.Ends || Until > act.ReceivedAt.AddDays(FrameworkLimits.RoundDays))
        {
            return FrameworkRefusal.Malformed("until");
        }

        if (framework.Pack.Response(act.ReceivedAt, FrameworkRules.Calendar(act)).NotBefore is not { } earliest)
        {
            return TimeLimitRefusal.BeyondCalendar;
        }

        if (Until < earliest)
        {
            return FrameworkRefusal.RoundTooShort.With("not_before", UtcText.Of(earliest));
        }

        if (Demand.CheckSize(framework, round.Ladder.Start) is { } refusal)
        {
            return refusal;
        }

        return new SecondRoundOpened(
            framework.CallOffs + 1, Demand, round.Invited, Step, Until) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A purchaser opened a second round of bidding (发起二次竞价).</summary>
[Title("发起二次竞价", "Second round opened")]
[ReplayCheck("offers")]
public sealed record SecondRoundOpened(int Number, Demand Demand, ImmutableArray<Invitee> Invited, Money Step, DateTimeOffset Until) : CallOffEvent(Number)
{
    internal override CallOff Change(CallOff? callOff) => Demand.Numbered(Number, this) with { Round = new SecondRound(Invited, Step, Until) };

    internal override OpenSecondRound ToCommand() => new(Demand, Step, Until);
}
