using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A period whose acts, such as submissions and withdrawals, were lost in a restore or a rollback.</summary>
/// <param name="Pause">The wait for the supervisor's decision.</param>
public sealed record LostPeriod(DateTimeOffset Since, DateTimeOffset Until, ProcedurePause Pause)
{
    /// <summary>The reason for the supervisor's decision; null until it has decided.</summary>
    public string? Reason { get; init; }

    /// <summary>The time before which bidding cannot close; null unless the supervisor confirmed the period.</summary>
    public DateTimeOffset? RestoreUntil { get; init; }

    /// <summary>Whether a bid deadline within the period may be extended.</summary>
    public bool AllowsExtension { get; init; }

    /// <inheritdoc cref="ServiceOutage.IsProven"/>
    public bool? IsProven { get; init; }

    /// <inheritdoc cref="LostPeriodDecided.AllowsBlame"/>
    public bool? AllowsBlame { get; init; }

    /// <summary>The time of the supervisor's decision; null until it has decided.</summary>
    public DateTimeOffset? DecidedAt { get; init; }
}

/// <summary>The effects of a lost period on the end of bidding and on blame.</summary>
internal static class LostHistory
{
    public static LostPeriod? Undecided(Tender tender) => tender.LostPeriods.FirstOrDefault(
        one => one.Reason is null && (one.IsProven == true ? !tender.AreLotsFinished : TenderOutages.IsUnopened(tender)));

    /// <summary>
    /// Refuses a step until the supervisor has decided on a proven loss and, if it confirmed the loss, participants
    /// have had their time to repeat what was lost.
    /// </summary>
    public static Refusal? Check(Tender tender, Type? command, DateTimeOffset now)
    {
        var holding = tender.LostPeriods.Where(one => one.IsProven == true && (one.Reason is null || now < one.RestoreUntil));
        if (!typeof(IHeldByLoss).IsAssignableFrom(command) || holding.LastOrDefault() is not { } period)
        {
            return null;
        }

        return period.RestoreUntil is { } until ? TenderRefusal.LossPending.With("until", UtcText.Of(until)) : TenderRefusal.LossPending;
    }

    /// <summary>Whether the bids may have been opened, and a coefficient drawn, in a period that was then lost.</summary>
    /// <param name="drawnAt">The time of the recorded draw. A period that began later cannot have lost an earlier one.</param>
    public static bool MayHaveLostOpening(Tender tender, DateTimeOffset? drawnAt = null) => tender.Outages?.Any(one =>
        one.IsRestore == true && one.Until > tender.Notice?.Schedule.Opening && !(drawnAt <= one.Since)
        && PeriodOf(tender, one) is not ({ AllowsExtension: true } or { Reason: not null, RestoreUntil: null })) == true;

    /// <summary>Whether bidders have yet to get their time to restore what was lost.</summary>
    public static bool HoldsBidding(Tender tender, DateTimeOffset now) =>
        tender.LostPeriods.Any(one => one.Reason is null || now < one.RestoreUntil);

    /// <summary>Asks a bidder to check each lot in which it has done nothing since the restore.</summary>
    public static IEnumerable<OpenTask> TasksOf(Tender tender, PartyId bidder, DateTimeOffset now) =>
        from period in tender.LostPeriods.Where(one => one.RestoreUntil is not null).TakeLast(1)
        let due = ServiceOutage.Later(tender.Notice!.Schedule.Deadline, period.RestoreUntil)
        where now < due && !BiddingRules.IsBarred(tender, bidder)
        from lot in tender.LotsInOrder
        let last = lot.Bids.GetValueOrDefault(bidder)
        let hasActed = (last?.WithdrawnAt ?? last?.ReceivedAt) >= period.Until
            || lot.Restored.Any(one => one.Bidder == bidder && one.RestoredAt >= period.Until)
        where lot.Stage == LotStage.Bidding && !hasActed
        select new OpenTask(lot.Id, "restore_bid", null, due, null);

    /// <summary>If the deadline passed before the restore, the bids may have been opened and their prices be known.</summary>
    public static bool ForbidsExtension(Tender tender) =>
        tender.LostPeriods.Any(one => tender.Notice!.Schedule.Deadline < one.Until && !one.AllowsExtension);

    /// <summary>
    /// Whether the bidder may have withdrawn or replaced its bid, or already decrypted it, in a period that was lost.
    /// It then cannot be blamed for leaving the bid sealed.
    /// </summary>
    public static bool RulesOutBlame(Tender tender, Lot lot, PartyId bidder) => lot.LiveBidOf(bidder) is { } bid
        && tender.Outages?.Any(one => one.IsRestore == true && bid.ReceivedAt < one.Until
            && !(lot.Opening?.WindowEndsFor(bidder) <= one.Since) && Excuses(tender, lot, one)) == true;

    /// <summary>A bidder could present a receipt only to be excused, so such a period must be confirmed in time.</summary>
    private static bool Excuses(Tender tender, Lot lot, ServiceOutage lost) => lost.IsProven == true
        ? PeriodOf(tender, lost) is { RestoreUntil: not null, DecidedAt: { } at } && !(lot.Opening?.Closed?.At <= at)
        : PeriodOf(tender, lost) is not { AllowsBlame: true };

    private static LostPeriod? PeriodOf(Tender tender, ServiceOutage lost) =>
        tender.LostPeriods.FirstOrDefault(one => one.Until == lost.Until);
}
