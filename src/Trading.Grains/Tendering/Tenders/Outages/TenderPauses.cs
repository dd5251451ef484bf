using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Finds a tender's pauses, and the tasks of those who must end them.</summary>
internal static class TenderPauses
{
    /// <summary>The commands that held bidding waits for, in their order.</summary>
    public static readonly ImmutableArray<string> HoldingCommands = ["decide_lost_period", "keep_deadline", "restore_bid"];

    /// <summary>Returns the pauses that follow from public events alone.</summary>
    public static IEnumerable<ProcedurePause> Public(Tender tender)
    {
        var lots = ResponseConfidentialityRules.PublicOf(tender).LotsInOrder
            .Where(lot => lot.Stage > LotStage.Closed).Select(lot => lot with { Evaluation = null });
        IEnumerable<ProcedurePause?> all =
        [
            LostHistory.Undecided(tender)?.Pause,
            TenderOutages.IsDeadlineHeld(tender) ? tender.Hold : null,
            OfClocks(tender, lots),
            .. tender.Stops.Where(stop => stop.Lifted is null).Select(stop => stop.Ordered.Pause),
        ];
        return all.OfType<ProcedurePause>();
    }

    /// <summary>Returns the lots whose time limits await an announcement; null except for a supervisor.</summary>
    public static ImmutableArray<PausedLot>? LotsFor(Tender tender, Actor actor)
    {
        if (actor.Role != Role.Supervisor || !actor.Serves(tender.Registration?.Centre))
        {
            return null;
        }

        ImmutableArray<PausedLot> lots =
        [
            .. from lot in tender.LotsInOrder
               let pause = OfClocks(tender, [lot])
               where pause is not null
               select new PausedLot(lot.Id, pause),
        ];
        return lots.IsEmpty ? null : lots;
    }

    public static IEnumerable<OpenTask> TasksOf(Tender tender, Actor actor, DateTimeOffset now)
    {
        if (actor.Role == Role.Tenderee && TenderOutages.IsDeadlineHeld(tender))
        {
            yield return new(tender.LotsInOrder.First(lot => lot.Failed is null).Id, "keep_deadline", null, tender.Hold?.Due, null);
        }

        if (actor.Role == Role.Supervisor && LostHistory.Undecided(tender) is { } period)
        {
            yield return new(null, "decide_lost_period", null, period.Pause.Due, null);
        }

        if (actor.Role is not (Role.Organisation or Role.Supervisor) || OfClocks(tender, tender.LotsInOrder) is not { } pause)
        {
            yield break;
        }

        var hasHost = tender.Desk == Role.Organisation;
        if (actor.Role == Role.Organisation ? hasHost : !hasHost || now >= pause.Due)
        {
            yield return new(null, "announce_tender_resumption", null, pause.Due, null);
        }
    }

    /// <summary>Returns when an opening is due: at its published time, or when the pause that held it ended.</summary>
    public static DateTimeOffset OpeningDue(Tender tender, DateTimeOffset published) =>
        ServiceOutage.Later(ServiceOutage.Later(published, tender.DeadlineKeptAt), tender.LostPeriods.Max(one => one.RestoreUntil));

    /// <summary>
    /// Returns when the decryption window of an opening that begins now starts to run. If an outage made the opening
    /// miss its time, bidders first get notice in working hours.
    /// </summary>
    public static DateTimeOffset DecryptionStart(Tender tender, Lot lot, DateTimeOffset now)
    {
        var (due, available) = (lot.Called?.Opening ?? tender.Notice!.Schedule.Opening, TenderOutages.AvailableFrom(tender, now));
        var wasInterrupted = tender.Outages?.Any(one => one.Affects(due) || one.Until > due) == true;
        var isUnexpected = wasInterrupted && available - due > ProcedurePause.LongestWait;
        return isUnexpected && tender.RecordedRules.PausesUntilAnnounced
            ? FairTime.Earliest(tender.Law.Calendar, available) : available;
    }

    private static ProcedurePause? OfClocks(Tender tender, IEnumerable<Lot> lots) => lots
        .Where(lot => lot.Failed is null && !LotClocks.IsSuspended(tender, lot))
        .Select(lot => LotClocks.AreStopped(tender, lot) ? lot.Outages.First(one => one.AwaitsResumption).Pause : lot.Award.ObjectionPause)
        .OfType<ProcedurePause>().MinBy(pause => pause.Due);
}
