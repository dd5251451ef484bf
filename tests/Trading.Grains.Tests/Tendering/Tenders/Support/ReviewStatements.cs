using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders.Support;

/// <summary>Builds reviews in the format that the lot's terms ask for: a review matrix, or a list of failures.</summary>
internal static class ReviewStatements
{
    /// <summary>A member's preliminary review, which passes everything except the given faults.</summary>
    public static LineRecord ReviewStatement(
        this TenderScenario scenario, TestPerson member, params ImmutableArray<ReviewFault> faults)
    {
        var (tender, lot) = (TestTenderTerms.Id.Value, scenario.State.Lots[scenario.Lot]);
        if (lot.Terms!.RequiresReviewMatrix != true)
        {
            return new ReviewRecord(tender, lot.Id.Value, member.Sign.Id, faults, scenario.Now);
        }

        var verdicts = Verdicts(ReviewMatrixRules.OfCommittee(scenario.State, lot), faults);
        return new MatrixReviewRecord(tender, lot.Id.Value, member.Sign.Id, verdicts, scenario.Now);
    }

    /// <inheritdoc cref="ReviewStatement"/>
    public static ReviewBids ReviewBy(this TenderScenario scenario, TestPerson member, params ImmutableArray<ReviewFault> faults) =>
        new(scenario.Lot, member.SignStatement(scenario.ReviewStatement(member, faults)), member.Pem);

    /// <summary>The purchaser's qualification check, which passes everything except the given faults.</summary>
    public static CheckQualifications QualificationCheck(this TenderScenario scenario, params ImmutableArray<ReviewFault> faults) =>
        new(scenario.Lot, TestParticipants.Tenderee.SignStatement(QualificationStatement(scenario, faults)), TestParticipants.Tenderee.Pem);

    private static LineRecord QualificationStatement(TenderScenario scenario, ImmutableArray<ReviewFault> faults)
    {
        var (tender, lot) = (TestTenderTerms.Id.Value, scenario.State.Lots[scenario.Lot]);
        if (lot.Terms!.RequiresReviewMatrix == true)
        {
            var verdicts = Verdicts(ReviewMatrixRules.OfPurchaser(scenario.State, lot), faults);
            return new MatrixQualificationRecord(tender, lot.Id.Value, verdicts, scenario.Now);
        }

        var qualified = QualificationRules.BiddersOf(lot).Select(bidder => bidder.Value).Except(faults.Select(fault => fault.Bidder));
        return new QualificationRecord(tender, lot.Id.Value, [.. qualified], faults, scenario.Now);
    }

    /// <summary>Fails each fault on its ground's row, and gives a reason for every flagged cell that passes.</summary>
    public static MatrixVerdicts Verdicts(ReviewMatrix matrix, params ImmutableArray<ReviewFault> faults)
    {
        ImmutableArray<CellReason> failed = [.. faults.Select(fault => new CellReason(fault.Bidder, fault.Ground, fault.Reason))];
        var passed =
            from row in matrix.Rows
            from bidder in row.Flagged
            where !failed.Any(cell => cell.Bidder == bidder.Value && cell.Row == row.Id)
            select new CellReason(bidder.Value, row.Id, "已核对投标文件");
        return new MatrixVerdicts(matrix.RowsSm3, matrix.BidsSm3, failed, [.. passed]);
    }
}
