using Trading.Grains.Drafts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Drafts;

/// <summary>Rebuilds a tender from public events: its registration, notices, award and later steps, but no bids.</summary>
public static class PublishedTenderReader
{
    public static async Task<Tender> Read(IVisibleEventReader events, TenderId id, CancellationToken cancellation)
    {
        var tender = Tender.Initial(id.Value);
        await foreach (var recorded in events.Read(StreamId.Of("tender", id.Value), cancellation: cancellation))
        {
            if (EventCodec<TenderEvent>.Instance.Decode(recorded) is (TenderRegistered or TenderPublished or DocumentsAmended
                or TenderInterrupted or DeadlineKept or LostPeriodDecided or TenderResumptionAnnounced
                or LotFailed or CandidatesPublished or ResultWithdrawn or LotAwarded or CandidatePassedOver
                or WrittenReportNoted or ContractNoted or RefundNoted or RecordClosed
                or ContractDrafted or ContractSigned or ContractPublished or ContractFilingNoted or ContractEndNoted or ShortlistNotified) and var publicEvent)
            {
                tender = Tender.Evolve(tender, publicEvent);
            }
        }

        return tender;
    }

    /// <summary>Returns the published state from which an amendment starts; null before publication.</summary>
    public static DraftBasis? BasisOf(Tender tender) =>
        tender is { Registration: { } registered, Notice: { } notice }
            ? new DraftBasis(CommandOf(registered), notice.Documents, notice.Schedules[^1])
            : null;

    /// <summary>Reconstructs the registration command from its event.</summary>
    public static RegisterTender CommandOf(TenderRegistered e) =>
        new(e.Name, e.Tenderee, e.Agency, e.RulePack, e.StateControlled, e.Approval, e.Lots);
}
