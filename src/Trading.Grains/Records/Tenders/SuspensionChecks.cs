using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Records;

/// <summary>Checks directly from the events that the authority's suspensions of a tender were respected.</summary>
internal static class SuspensionChecks
{
    /// <summary>
    /// Maps each event type that advances a tender to its phase. Types are used because the public archive shows an
    /// event's type even when it withholds the body.
    /// </summary>
    private static readonly FrozenDictionary<string, TenderPhase> PhaseByEventType = new Dictionary<string, TenderPhase>
    {
        ["opening_began"] = TenderPhase.Opening,
        ["bid_released"] = TenderPhase.Opening,
        ["window_closed"] = TenderPhase.Opening,
        ["shares_released"] = TenderPhase.Opening,
        ["bids_opened"] = TenderPhase.Opening,
        ["opening_confirmed"] = TenderPhase.Opening,
        ["committee_formed"] = TenderPhase.Evaluation,
        ["bids_reviewed"] = TenderPhase.Evaluation,
        ["review_closed"] = TenderPhase.Evaluation,
        ["sheet_committed"] = TenderPhase.Evaluation,
        ["sheets_revealed"] = TenderPhase.Evaluation,
        ["report_filed"] = TenderPhase.Evaluation,
        ["report_signed"] = TenderPhase.Evaluation,
        ["evaluation_completed"] = TenderPhase.Evaluation,
        ["candidates_published"] = TenderPhase.Award,
        ["candidate_passed_over"] = TenderPhase.Award,
        ["award_decided"] = TenderPhase.Award,
        ["lot_awarded"] = TenderPhase.Award,
        ["contract_drafted"] = TenderPhase.Contract,
        ["contract_signed"] = TenderPhase.Contract,
        ["contract_noted"] = TenderPhase.Contract,
        ["record_closed"] = TenderPhase.Record,
    }.ToFrozenDictionary(StringComparer.Ordinal);

    /// <summary>
    /// Checks that no step of the tender took place while a suspension prohibited it. If the archive hides an event's
    /// content, the event's lot is unknown. Such an event counts as a violation only if the suspension covers all lots.
    /// </summary>
    public static string SuspensionsWereRespected(TenderArchive record)
    {
        ImmutableArray<StopOrdered> active = [];
        var count = 0;
        foreach (var act in record.Acts)
        {
            if (act.Event is StopOrdered ordered)
            {
                active = active.Add(ordered);
                count++;
            }
            else if (act.Event is StopLifted lifted)
            {
                active = active.RemoveAll(suspension => suspension.Number == lifted.Stop);
            }
            else if (PhaseByEventType.TryGetValue(act.Shown.Line.Type, out var phase)
                && active.FirstOrDefault(suspension => Prohibits(suspension, act.Event, phase)) is { } suspension)
            {
                throw new CheckFailedException(
                    $"event {act.Shown.Line.Version} ({act.Shown.Line.Type}) took place while the suspension {suspension.Notice} prohibited it");
            }
        }

        foreach (var suspension in record.Acts.Select(act => act.Event)
            .OfType<StopOrdered>()
            .Where(suspension => record.Manifest.Restricted && suspension.File is not null))
        {
            ArchiveAssert.That(
                record.Manifest.Files.Any(file => file.Path == ArchivePaths.Document(suspension.File!.Value) && file.Sm3 == suspension.File),
                () => $"the notice of the suspension {suspension.Notice} is missing from the archive");
        }

        return string.Create(CultureInfo.InvariantCulture, $"{count} suspensions, during which no prohibited activity took place");
    }

    private static bool Prohibits(StopOrdered suspension, TenderEvent? step, TenderPhase phase) =>
        (suspension.Phases ?? TenderStop.Usual).Contains(phase)
        && (suspension.Lots is not { } lots || (step is LotEvent lotEvent && lots.Contains(lotEvent.Lot)))
        && (step is not ContractNoted contract || contract.Day >= BeijingDay.Of(suspension.At));
}
