using System.Collections.Frozen;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Silo.Exchange;

/// <summary>The event types that data exchange reports. No other events are decoded.</summary>
internal static class ReportedEventTypes
{
    private static readonly FrozenSet<string> StepTypes = new[]
    {
        typeof(TenderPublished), typeof(DocumentsAmended), typeof(AnswersPublished), typeof(OpeningConfirmed),
        typeof(CandidatesPublished), typeof(ResultWithdrawn), typeof(LotAwarded),
        typeof(CandidatePassedOver), typeof(ContractNoted), typeof(LotFailed),
    }.Select(GrainJson.NameOf).ToFrozenSet(StringComparer.Ordinal);

    /// <summary>
    /// The event types that data reporting decodes: the tender milestones that it reports, and other events needed to
    /// interpret them.
    /// </summary>
    private static readonly FrozenSet<string> DecodedTypes = new[]
    {
        typeof(TenderRegistered), typeof(BidSubmitted), typeof(BidReplaced), typeof(OpeningBegan), typeof(BidsOpened), typeof(ContractDrafted),
    }.Select(GrainJson.NameOf).Concat(StepTypes).ToFrozenSet(StringComparer.Ordinal);

    private static readonly FrozenSet<string> AuctionTypes = new[]
    {
        typeof(AuctionAnnounced), typeof(AuctionAmended), typeof(AssetSold), typeof(DefaultRecorded)
    }
        .Select(GrainJson.NameOf).ToFrozenSet(StringComparer.Ordinal);

    private static readonly string Contract = GrainJson.NameOf(typeof(ContractTold));

    private static readonly string Draft = GrainJson.NameOf(typeof(ContractDrafted));

    public static bool IsStep(string type) => StepTypes.Contains(type);

    public static bool IsDecoded(string type) => DecodedTypes.Contains(type);

    /// <summary>
    /// Whether an event triggers national reporting. Tender milestones do, and so does the submission of a contract's
    /// text, which can come after the signing.
    /// </summary>
    public static bool TriggersReport(string type) => StepTypes.Contains(type) || type == Draft;

    public static bool IsAuctionEvent(string type) => AuctionTypes.Contains(type);

    public static bool IsContractEvent(string type) => type == Contract;
}
