using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Grains.Shell;

namespace Trading.Grains.Clearings;

/// <summary>The bid checking service (清标), which starts automatically when a lot's bids are opened.</summary>
public interface IBidCheckService
{
    /// <summary>Returns the progress of a lot's bid checking; null if no bids are opened.</summary>
    BidCheckProgress? ProgressOf(TenderId tender, LotId lot);

    /// <summary>
    /// Returns the file-reading steps that exceeded the parser's resource limits in the last recorded check. Callers
    /// must check access.
    /// </summary>
    IEnumerable<BidFileReadFailure> FailuresOf(TenderId tender, LotId lot) => [];

    /// <summary>
    /// Returns the checks that each bid's last recorded report lists as skipped. A bid is absent if its report cannot be
    /// read or is too old to list them. Callers must check access.
    /// </summary>
    ValueTask<ImmutableDictionary<PartyId, ImmutableArray<SkippedCheck>>> SkippedChecksOf(
        TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        new(ImmutableDictionary<PartyId, ImmutableArray<SkippedCheck>>.Empty);

    /// <summary>Whether the documents contain a bill for this lot, so that bidders' bills are checked.</summary>
    Task<bool> HasBill(TenderId tender, LotId lot, CancellationToken cancellation = default);

    /// <summary>
    /// Whether the lot's bill of quantities can be read with the given column mapping. The default implementation
    /// ignores the mapping.
    /// </summary>
    Task<bool> CanReadBill(TenderId tender, LotId lot, BillColumns columns, CancellationToken cancellation = default) =>
        HasBill(tender, lot, cancellation);

    /// <summary>
    /// Reads a lot's latest recorded bid checking reports; null if there are none. Callers must check access.
    /// </summary>
    ValueTask<(BidsCleared Recorded, ClearedLot Lot)?> Read(TenderId tender, LotId lot, CancellationToken cancellation = default);
}

public enum BidCheckState
{
    /// <summary>Queued or in progress.</summary>
    Running,

    /// <summary>The reports are recorded.</summary>
    Done,

    /// <summary>
    /// The committee reported without bid checking, because the lot has no readable published bill of quantities. Only
    /// earlier software releases allowed this.
    /// </summary>
    NoBill,
}

/// <summary>The progress of a lot's bid checking.</summary>
/// <param name="Done">The number of bids checked.</param>
/// <param name="Count">The total number of bids to check; zero until known.</param>
public sealed record BidCheckProgress(BidCheckState State, int Done, int Count);
