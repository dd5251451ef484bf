using Trading.Grains.Outages;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Applies <see cref="FairTime"/> to the times that a committee sets for bidders.</summary>
internal static class BidderDeadlines
{
    /// <summary>Returns the time that takes effect, and the requested one if it had to be lengthened.</summary>
    public static (DateTimeOffset Effective, DateTimeOffset? Requested) Of(
        LotCommandContext act, DateTimeOffset requested)
    {
        var effective = Of(act.Tender, act.Lot.Evaluation!, act.At, requested);
        return (effective, effective == requested ? null : requested);
    }

    /// <summary>Returns when a bidder who must attend in person is due.</summary>
    public static DateTimeOffset StartOf(LotCommandContext act, DateTimeOffset requested) =>
        act.Lot.Evaluation!.Rules.GivesFairTime ? FairTime.Start(act.Tender.RecordedCalendar, act.At, requested) : requested;

    public static DateTimeOffset Of(
        Tender tender, Evaluation evaluation, DateTimeOffset since, DateTimeOffset requested) =>
        evaluation.Rules.GivesFairTime ? FairTime.Deadline(tender.RecordedCalendar, since, requested) : requested;
}
