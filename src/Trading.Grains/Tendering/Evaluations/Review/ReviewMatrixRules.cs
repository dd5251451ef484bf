using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Builds the review matrices, which are the tables in which the committee or the purchaser checks each bid against
/// each requirement. Also holds the rules for the verdicts entered in them.
/// </summary>
internal static class ReviewMatrixRules
{
    /// <summary>
    /// The reason for a rejection quotes the requirement that the bid failed. This is the maximum length of that
    /// quotation, in characters.
    /// </summary>
    private const int LabelLength = 40;

    public static ImmutableArray<ReviewRow> CommitteeRows(Tender tender, Lot lot) => RowsOf(
        tender,
        lot,
        [
            .. Grounds(tender, lot).Where(one => lot.Qualification is null || one.Kind != GroundKind.Qualification),
            .. PriceDeductionDeclarations.GroundsOf(lot)
        ]);

    public static ImmutableArray<ReviewRow> PurchaserRows(Tender tender, Lot lot) =>
        RowsOf(tender, lot, [.. Grounds(tender, lot).Where(one => one.Kind == GroundKind.Qualification)]);

    /// <summary>
    /// Whether the review matrix has a separate row for the requirement that a reserved lot's bidder be a small or
    /// medium enterprise. The rules revision in force at the tender's registration decides this, because the rows must
    /// not change once reviews are signed.
    /// </summary>
    public static bool HasReservationRow(Tender tender) => tender.RulesAtRegistration.HasReservationRow;

    /// <summary>Builds the committee's matrix of requirements and bids.</summary>
    /// <param name="signed">The viewer's last review, if there is one.</param>
    public static ReviewMatrix OfCommittee(Tender tender, Lot lot, SignedText? signed = null) => Of(
        CommitteeRows(tender, lot), [.. EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => bid.Bidder)], new ReviewFlags(tender, lot), signed);

    public static ReviewMatrix OfPurchaser(Tender tender, Lot lot) => Of(
        PurchaserRows(tender, lot), [.. QualificationRules.BiddersOf(lot)], new ReviewFlags(tender, lot), lot.Qualification?.Statement);

    /// <summary>
    /// Returns the default review statement that a member's task offers for signing, in which every bid passes.
    /// </summary>
    public static string ReviewText(Tender tender, Lot lot, Digest member, DateTimeOffset now) => lot.Terms!.RequiresReviewMatrix == true
        ? new MatrixReviewRecord(
            tender.Id.Value, lot.Id.Value, member,
            AllPass(
                CommitteeRows(tender, lot),
                EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => bid.Bidder)),
            now).ToText()
        : new ReviewRecord(tender.Id.Value, lot.Id.Value, member, [], now).ToText();

    /// <summary>
    /// Reads a signed review's verdicts for each bid on each criterion (the review matrix). Returns null for the
    /// statement formats that have no such table, <c>review/1</c> and <c>qualification/1</c>.
    /// </summary>
    public static MatrixVerdicts? VerdictsIn(SignedText statement) =>
        HasShape(MatrixReviewRecord.Layout, statement) ? MatrixReviewRecord.Parse(statement.Text).Verdicts
        : HasShape(MatrixQualificationRecord.Layout, statement) ? MatrixQualificationRecord.Parse(statement.Text).Verdicts
        : null;

    /// <summary>
    /// Returns the verdicts in a reviewer's signed statement. Returns null unless the reviewer judged exactly the given
    /// requirement rows.
    /// </summary>
    public static MatrixVerdicts? VerdictsOn(ImmutableArray<ReviewRow> rows, SignedText? statement) =>
        statement is not null && VerdictsIn(statement) is { } verdicts && verdicts.Rows == DigestOf(rows) ? verdicts : null;

    public static bool HasShape(RecordShape shape, SignedText statement) => statement.Text.StartsWith($"{shape.Type} ", StringComparison.Ordinal);

    /// <summary>
    /// Checks a signed review that lists only the failures. Refuses it if the lot's terms require a verdict for every
    /// bid on every criterion (the review matrix).
    /// </summary>
    public static Refusal? CheckOmission(Lot lot) => lot.Terms!.RequiresReviewMatrix == true ? EvaluationRefusal.ReviewMatrixRequired : null;

    /// <summary>
    /// Validates a reviewer's pass or fail verdicts. They must cover exactly the bids and requirements in the review
    /// table. Passing a bid on a requirement for which it was flagged needs a reason.
    /// </summary>
    public static Refusal? Check(ReviewMatrix matrix, MatrixVerdicts verdicts)
    {
        var rows = matrix.Rows.Select(row => row.Id).ToHashSet();
        var bidders = matrix.Bidders.Select(bidder => bidder.Value).ToHashSet();
        var reasoned = verdicts.Failed.Concat(verdicts.Passed).ToArray();
        var cells = reasoned.Select(cell => (cell.Bidder, cell.Row)).ToHashSet();
        if (verdicts.Rows != matrix.RowsSm3 || verdicts.Bids != matrix.BidsSm3)
        {
            return EvaluationRefusal.ReviewMatrixDiffers;
        }

        if (reasoned.FirstOrDefault(cell => !bidders.Contains(cell.Bidder)) is { } unknownBid)
        {
            return EvaluationRefusal.BidUnknown.With("bidder", unknownBid.Bidder);
        }

        if (reasoned.FirstOrDefault(cell => !rows.Contains(cell.Row)) is { } unknown)
        {
            return EvaluationRefusal.GroundUnknown.With("ground", unknown.Row);
        }

        var unexplainedPasses =
            from row in matrix.Rows
            from bidder in row.Flagged
            where !cells.Contains((bidder.Value, row.Id))
            select EvaluationRefusal.PassReasonMissing.With("bidder", bidder).With("row", row.Id);
        return unexplainedPasses.FirstOrDefault();
    }

    /// <summary>
    /// Groups the failing verdicts into one entry for each bidder and ground for rejection. If a row uses another row's
    /// ground, its reason is prefixed with the row's requirement.
    /// </summary>
    public static ImmutableArray<ReviewFault> FaultsOf(ImmutableArray<ReviewRow> rows, MatrixVerdicts verdicts) =>
    [
        .. from cell in verdicts.Failed
           join row in rows on cell.Row equals row.Id
           group row.Id == row.Ground.Id ? cell.Reason : $"【{string.Concat(row.Requirement.EnumerateRunes().Take(LabelLength))}】{cell.Reason}"
               by (cell.Bidder, Ground: row.Ground.Id) into fault
           select new ReviewFault(fault.Key.Bidder, fault.Key.Ground, string.Join('；', fault)),
    ];

    /// <summary>
    /// Returns a warning to the supervisor for each review that was signed without a verdict on every requirement.
    /// </summary>
    public static IEnumerable<EvaluationSign> OmissionsOf(Lot lot)
    {
        EvaluationSign Omission(int? member, DateTimeOffset at, string chinese, string english) => new(
            lot.Id, "reviews_without_matrix", 1, at,
            new(
                $"matrix {member ?? 0}", FindingWeight.Notice, member, [], EvaluationThresholdIds.PlatformDefault,
                chinese, english));

        if (lot.Qualification is { } check && !HasShape(MatrixQualificationRecord.Layout, check.Statement))
        {
            yield return Omission(null, check.At, "资格审查没有逐项作出结论。", "The qualification check gave no verdict on each requirement.");
        }

        foreach (var review in (lot.Evaluation?.Seats ?? [])
            .Select(seat => seat.Reviewed)
            .OfType<BidsReviewed>()
            .Where(one => !HasShape(MatrixReviewRecord.Layout, one.Statement)))
        {
            yield return Omission(
                review.Member, review.At, $"第 {review.Member} 号评委的初步评审没有逐项作出结论。", $"Member {review.Member} gave no verdict on each requirement.");
        }
    }

    private static ReviewMatrix Of(ImmutableArray<ReviewRow> rows, ImmutableArray<PartyId> bidders, ReviewFlags flags, SignedText? signed) => new(
        [.. rows.Select(row => row with { Flagged = [.. bidders.Intersect(flags.Of(row))] })], bidders, DigestOf(rows),
        MatrixVerdicts.DigestOfBids(bidders.Select(bidder => bidder.Value)))
    {
        Signed = VerdictsOn(rows, signed),
    };

    private static MatrixVerdicts AllPass(ImmutableArray<ReviewRow> rows, IEnumerable<PartyId> bidders) =>
        new(DigestOf(rows), MatrixVerdicts.DigestOfBids(bidders.Select(bidder => bidder.Value)), [], []);

    private static Digest DigestOf(ImmutableArray<ReviewRow> rows) => MatrixVerdicts.DigestOfRows(rows.Select(row => (row.Id, row.Requirement)));

    private static ImmutableArray<ReviewRow> RowsOf(Tender tender, Lot lot, ImmutableArray<ReviewGround> grounds) => ReviewCriteria.WithReservation(
        ReviewCriteria.Of(grounds, lot.Terms!, tender.Notice!.Documents.Particulars), HasReservationRow(tender) ? lot.Terms!.Reservation : null);

    /// <summary>
    /// Returns the grounds for rejection that form the rows of the review checklist. If a credit check is required, its
    /// row is included even before the check is done. Adding it later would invalidate reviews that are already signed.
    /// </summary>
    private static ImmutableArray<ReviewGround> Grounds(Tender tender, Lot lot) =>
        PreliminaryReviewRules.AllGrounds(tender, lot, withCredit: !lot.Credit.IsEmpty || CreditCheckRules.RuleOn(tender, lot.Opening!.Begun.At) is not null);
}
