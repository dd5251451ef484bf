using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for the qualification check (资格审查). In government procurement, the purchaser or agency performs it between
/// the opening and the committee's formation (政府采购货物和服务招标投标管理办法 第四十四条), and the lot fails if too
/// few bidders qualify. For works, the committee performs it.
/// </summary>
internal static class QualificationRules
{
    /// <summary>The article under which a lot with too few qualified bidders fails without evaluation.</summary>
    public const string TooFewQualified = "政府采购货物和服务招标投标管理办法 第四十四条";

    /// <summary>
    /// Whether the purchaser must still check the bidders' qualifications before the evaluation committee can be
    /// formed.
    /// </summary>
    public static bool IsAwaited(Tender tender, Lot lot) =>
        lot is { Stage: LotStage.Evaluating, Evaluation: null, Qualification: null } && IsCheckedByPurchaser(tender);

    /// <summary>Whether the purchaser, rather than the committee, checks qualifications.</summary>
    public static bool IsCheckedByPurchaser(Tender tender) =>
        CommitteeRules.RulePackOf(tender).PurchaserQualifies && !ProcurementMethodDefinition.Of(tender).GroupQualifies;

    /// <summary>
    /// Whether a bid is subject to the purchaser's qualification check: it was opened and is not already invalid.
    /// </summary>
    public static bool IsChecked(Lot lot, BidVerdict verdict) =>
        verdict.IsOpened && ConsortiumMembership.InvalidityOf(lot, verdict.Bidder) is null && !AutomaticBidRejections.IsRejected(lot, verdict.Bidder);

    /// <summary>
    /// Whether the bidder failed the purchaser's qualification check or its bid was rejected automatically.
    /// </summary>
    public static bool IsRejected(Lot lot, PartyId bidder) => lot.Qualification?.Rejections.Any(one => one.Bidder == bidder) == true
        || AutomaticBidRejections.IsRejected(lot, bidder);

    /// <summary>
    /// Returns all of a lot's bid rejections: first the automatic ones, then those from the purchaser's qualification
    /// check, then the committee's.
    /// </summary>
    public static ImmutableArray<Rejection> AllRejections(Lot lot, ImmutableArray<Rejection> reviewed) =>
        [
            .. ConsortiumMembership.Rejections(lot).UnionBy(AutomaticBidRejections.Of(lot), one => one.Bidder),
            .. lot.Qualification?.Rejections ?? [],
            .. reviewed
        ];

    /// <summary>
    /// Returns the data for checking bidders' qualifications, for each lot under evaluation that has no committee yet.
    /// The result is empty unless the caller is the purchaser or its agency.
    /// </summary>
    public static ImmutableArray<QualificationView> ViewsFor(Tender tender, Actor actor) =>
        actor.Role is not (Role.Tenderee or Role.Agency) || tender.Registration is not { } registration
            || actor.Party != (actor.Role == Role.Tenderee ? registration.Tenderee : registration.Agency) || !IsCheckedByPurchaser(tender) ? [] :
    [
        .. from lot in tender.LotsInOrder
           where lot is { Stage: LotStage.Evaluating, Evaluation: null }
           select new QualificationView(
               lot.Id, GroundsOf(tender, lot),
               [
                   .. from verdict in lot.Opening!.Verdicts!.Verdicts
                      where IsChecked(lot, verdict)
                      select new MarkedBid(verdict.Bidder, EvaluatedBidSelector.PriceOf(lot, verdict), [.. EvaluationViews.PartsOf(lot, verdict.Bidder)]),
               ],
               ResultOf(tender, lot))
           {
               Matrix = ReviewMatrixRules.OfPurchaser(tender, lot),
           },
    ];

    /// <summary>The bidders that the purchaser checks, in the order of the opening.</summary>
    public static IEnumerable<PartyId> BiddersOf(Lot lot) =>
        lot.Opening!.Verdicts!.Verdicts.Where(verdict => IsChecked(lot, verdict)).Select(verdict => verdict.Bidder);

    /// <summary>
    /// Parses a signed qualification check into one result per bidder. The statement gives either a verdict per bidder
    /// and requirement (the matrix format) or the results directly. It must be well formed.
    /// </summary>
    public static QualificationRecord RecordOf(Tender tender, Lot lot, SignedText statement)
    {
        if (!ReviewMatrixRules.HasShape(MatrixQualificationRecord.Layout, statement))
        {
            return QualificationRecord.Parse(statement.Text);
        }

        var record = MatrixQualificationRecord.Parse(statement.Text);
        var faults = ReviewMatrixRules.FaultsOf(ReviewMatrixRules.PurchaserRows(tender, lot), record.Verdicts);
        var qualified = BiddersOf(lot).Select(bidder => bidder.Value).Except(faults.Select(fault => fault.Bidder));
        return new QualificationRecord(record.Tender, record.Lot, [.. qualified], faults, record.Time);
    }

    private static QualificationResult? ResultOf(Tender tender, Lot lot)
    {
        if (lot.Qualification is not { } done)
        {
            return null;
        }

        var record = RecordOf(tender, lot, done.Statement);
        return new QualificationResult(record.Qualified, record.Faults, done.At);
    }

    public static ImmutableArray<ReviewGround> GroundsOf(Tender tender, Lot lot) =>
        [.. PreliminaryReviewRules.AllGrounds(tender, lot).Where(ground => ground.Kind == GroundKind.Qualification)];
}
