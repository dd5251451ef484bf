using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;

namespace Trading.Grains.National;

/// <summary>
/// Maps a tender's visible events to messages of the national data standard. The mapping is a pure function, so anyone
/// can reproduce the messages. No message is produced until every lot has its unified deal code.
/// </summary>
public static class TenderMessageMapper
{
    /// <summary>Whether an event can produce a message. Other events need no processing.</summary>
    public static bool IsReportable(TenderEvent @event) => @event is TenderPublished or DocumentsAmended
        or OpeningConfirmed { IsComplete: true } or CandidatesPublished
        or ResultWithdrawn or LotAwarded or CandidatePassedOver or ContractNoted or ContractDrafted or LotFailed;

    /// <summary>
    /// Returns all messages that the tender has produced so far, with parent rows before the rows that depend on them.
    /// </summary>
    public static ImmutableArray<DataExchangeMessage> Of(TenderExportData tender, ReportingCentre centre)
    {
        if (tender.Events.Select(one => one.Event).OfType<TenderRegistered>().FirstOrDefault() is not { } registered
            || registered.Lots.Any(plan => tender.CodeOf(plan.Id) is null))
        {
            return [];
        }

        var facts = new TenderReportingContext(tender, registered);
        centre = centre.Of(facts.Registered.Centre);
        var messages = new ExchangeMessageCollector(tender.Id.Value, centre);
        ITenderRowMapper rows = RulePacks.Find(registered.RulePack)?.Kind.IsProcurement() == true
            ? new ProcurementRowMapper(tender, centre, facts, messages) : new WorksRowMapper(tender, centre, facts, messages);
        var contracts = new ContractRowMapper(facts, rows);
        var changes = new Queue<ExportedContractEvent>(tender.Contracts.OrderBy(one => one.Event.At));
        foreach (var (@event, _) in tender.Events)
        {
            while (changes.TryPeek(out var change) && change.Event.At < @event.At)
            {
                contracts.ReportChange(changes.Dequeue().Event);
            }

            foreach (var stated in facts.ApplyParticularsUntil(@event.At))
            {
                rows.UpdateParticulars(stated.At);
            }

            var before = facts.Schedule;
            facts.Apply(@event);
            switch (@event)
            {
                case TenderPublished e:
                    rows.Publish(e);
                    break;
                case DocumentsAmended e:
                    rows.Amend(e, before!);
                    break;
                case OpeningConfirmed { IsComplete: true } e:
                    rows.Open(e);
                    break;
                case CandidatesPublished e:
                    rows.Rank(e);
                    break;
                case ResultWithdrawn e:
                    rows.Withdraw(e);
                    break;
                case LotAwarded e:
                    rows.Award(e);
                    break;
                case CandidatePassedOver e:
                    contracts.Forget(e.Lot);
                    rows.PassOver(e);
                    break;
                case ContractNoted or ContractDrafted:
                    contracts.Report(((LotEvent)@event).Lot, @event.At);
                    break;
                case LotFailed e:
                    rows.Fail(e);
                    break;
            }
        }

        while (changes.TryDequeue(out var change))
        {
            contracts.ReportChange(change.Event);
        }

        foreach (var stated in facts.ApplyParticularsUntil(DateTimeOffset.MaxValue))
        {
            rows.UpdateParticulars(stated.At);
        }

        return messages.ToImmutable();
    }
}
