using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>What must hold for "who acts next" in every state of a tender.</summary>
internal static class PendingTaskChecks
{
    /// <summary>Returns the first violation, or null.</summary>
    /// <param name="waitsElsewhere">Whether a lot waits for a task in another stream, such as its contract's.</param>
    public static string? FindViolation(
        Tender tender, IReadOnlyList<TenderEvent> events, DateTimeOffset now, Func<LotId, bool> waitsElsewhere)
    {
        var pending = PendingTasks.Of(tender, now);
        if (pending.FirstOrDefault(one => one.Task.Wait?.From <= now) is { } late)
        {
            return $"{late.Task.Command} waits for a time that has passed.";
        }

        // Lots are handed over together, so a finished one may wait for the others.
        var isHeldByOthers = tender.Lots.Values.Any(lot => !IsFinished(lot));
        var stuck = tender.LotsInOrder.FirstOrDefault(lot => lot.Stage != LotStage.RecordClosed
            && !(IsFinished(lot) && isHeldByOthers) && !waitsElsewhere(lot.Id)
            && !pending.Any(one => (one.Task.Lot ?? lot.Id) == lot.Id) && !WaitsForEarlierLot(tender, lot, now));
        if (stuck is not null)
        {
            return $"Lot {stuck.Id} is {stuck.Stage} ({stuck.Evaluation?.Stage}), with neither an owner nor a timer.";
        }

        // Outsiders must not be told of a task that is done. The host stands for the whole start of an opening.
        var invented = PendingTaskViews.ForPublic(VisibleState(tender, events), now).FirstOrDefault(shown =>
            shown.Task.Command is not (PendingTask.Confidential or PendingTask.Automatic or "begin_opening")
            && !IsSecretlyHeld(tender) && !pending.Any(one => (one.Role, one.Task.Lot, one.Task.Command) == (shown.Role, shown.Task.Lot, shown.Task.Command)));
        return invented is null ? null : $"The public sees {invented.Task.Command} of {invented.Role}, which is not pending.";
    }

    public static Tender VisibleState(Tender tender, IEnumerable<TenderEvent> events) => events
        .Where(one => TenderEventVisibility.Of(one) switch
        {
            Visibility.Public => true,
            Visibility.AtOpening => tender.IsShown((one as LotEvent)?.Lot),
            _ => false,
        })
        .Aggregate(Tender.Initial(tender.Id.Value), Tender.Evolve) with { Law = tender.Law };

    private static bool IsFinished(Lot lot) =>
        lot.Stage is LotStage.Failed or LotStage.Shortlisted or LotStage.RecordClosed || lot.Award.Contract is not null;

    private static bool WaitsForEarlierLot(Tender tender, Lot lot, DateTimeOffset now) =>
        TaskOwners.Officials(tender).SelectMany(actor => TenderTasks.Of(tender, actor, now))
            .Any(task => task.Lot == lot.Id && task.Wait?.Code == nameof(TermsRefusal.EarlierLotFirst));

    /// <summary>Hearings and rulings are not public, so the public still sees the step that they hold up.</summary>
    private static bool IsSecretlyHeld(Tender tender) =>
        !tender.Rulings.IsEmpty || tender.Lots.Values.Any(lot => !lot.Hearings.IsEmpty);
}
