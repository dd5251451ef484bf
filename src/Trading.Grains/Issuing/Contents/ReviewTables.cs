using System.Collections.Immutable;
using Trading.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Issuing;

/// <summary>
/// The evaluation report's tables for the qualification check and preliminary review. Every pass mark (√) comes from
/// signed verdicts.
/// </summary>
internal static class ReviewTables
{
    /// <summary>The number of requirement columns that fit beside a bidder's name on one page.</summary>
    private const int MaxColumns = 15;

    public static void Write(DocumentBodyBuilder text, TenderContentContext facts, EvaluationReport report)
    {
        var (tender, lot) = (facts.Tender, facts.Lot);
        if (lot.Qualification is { } check)
        {
            WriteTable(
                text.Section("资格审查表"), facts, ReviewMatrixRules.PurchaserRows(tender, lot), [("审查人", check.Statement)],
                [.. QualificationRules.BiddersOf(lot)], check.Rejections, []);
        }

        var rejections = report.Rejections.RemoveAll(one => lot.Qualification?.Rejections.Any(other => other.Bidder == one.Bidder) == true);
        var reviewed = report.Conforming.Select(bid => bid.Bidder).Concat(lot.Evaluation!.Review?.Steps?.Excluded ?? []);
        WriteTable(
            text.Section("初步评审表"), facts, ReviewMatrixRules.CommitteeRows(tender, lot),
            [.. lot.Evaluation.Seats.Select(seat => ($"评委{seat.Number}", seat.Reviewed?.Statement))],
            [.. reviewed.Union(rejections.Select(one => one.Bidder))], rejections, lot.Evaluation.Review?.Denials ?? []);
    }

    private static void WriteTable(
        DocumentBodyBuilder text, TenderContentContext facts, ImmutableArray<ReviewRow> rows, (string Name, SignedText? Statement)[] reviewers,
        PartyId[] bidders, ImmutableArray<Rejection> rejections, ImmutableArray<Rejection> denials)
    {
        var reviews = reviewers.Select(one => (one.Name, Verdicts: ReviewMatrixRules.VerdictsOn(rows, one.Statement))).ToArray();
        var given = reviews.Select(one => one.Verdicts).OfType<MatrixVerdicts>().ToArray();
        var failures = given.SelectMany(one => one.Failed).CountBy(cell => (cell.Bidder, cell.Row)).ToDictionary();
        var rejected = rejections.Select(one => one.Bidder).ToHashSet();
        var grounds = rejections.Concat(denials).SelectMany(one => one.Grounds, (one, ground) => (one.Bidder, ground.Ground)).ToHashSet();
        var late = LateRejections.Of(facts.Lot).ToHashSet();
        var excluded = (facts.Lot.Evaluation!.Review?.Steps?.Excluded ?? []).ToHashSet();
        string Conclusion(PartyId bidder) => rejected.Contains(bidder) switch
        {
            true => late.Contains(bidder) ? "通过，详细评审否决" : "不通过",
            false => excluded.Contains(bidder) ? "通过，其后按评标办法排除" : "通过",
        };
        bool IsFailed(PartyId bidder, ReviewRow row) => failures.ContainsKey((bidder.Value, row.Id));
        var notLookedUp = bidders.Where(bidder => LacksCreditAnswer(facts.Lot, bidder)).ToHashSet();
        string Pass(PartyId bidder, ReviewRow row) => row.Checks.Contains(ReviewCheckKinds.Credit) && notLookedUp.Contains(bidder) ? "√*" : "√";

        // Returns the symbol for one bidder and requirement: × failed, √ passed, — neither. Each requirement belongs to
        // a ground for rejection. A bid can be rejected with no requirement marked as failed, for example in an earlier
        // round. The × then goes in the ground's own row.
        string Cell(PartyId bidder, ReviewRow row) =>
            grounds.Contains((bidder, row.Ground.Id))
                && (IsFailed(bidder, row) || row.Id == row.Ground.Id && !rows.Any(other => other.Ground.Id == row.Id && IsFailed(bidder, other))) ? "×"
            : !rejected.Contains(bidder) && (given.Length - failures.GetValueOrDefault((bidder.Value, row.Id))) * 2 > reviews.Length ? Pass(bidder, row)
            : "—";

        text.Table(["项", "类别", "要求"], rows.Select((row, index) => new[] { $"{index + 1}", DocumentWording.Of(row.Ground.Kind), row.Requirement }));
        foreach (var part in rows.Index().Chunk(MaxColumns))
        {
            text.Table(
                ["投标人", .. part.Select(one => $"{one.Index + 1}"), "结论"],
                bidders.Select(bidder => (string?[])
                    [facts.NameOf(bidder), .. part.Select(one => Cell(bidder, one.Item)), Conclusion(bidder)]));
        }

        var passed = reviews.Length == 1 ? "签署为通过" : "过半数评委签署为通过";
        text.Paragraph($"√ 表示{passed}，× 表示未通过，— 表示已因其他事项未通过，或者没有{passed}。", ParagraphStyle.Note);
        WriteUncheckedNotes(text, facts, rows, lacksCreditAnswers: notLookedUp.Count > 0);
        if (DocumentWording.Join("、", reviews.Where(one => one.Verdicts is null).Select(one => one.Name)) is { } withoutVerdicts)
        {
            text.Paragraph($"{withoutVerdicts}只列出了不通过的投标，没有逐项作出结论。", ParagraphStyle.Note);
        }

        text.OptionalTable(
            "经核对后通过的事项", ["投标人", "要求", "签署人", "通过的理由"],
            from review in reviews
            from cell in review.Verdicts?.Passed ?? []
            join row in rows on cell.Row equals row.Id
            group review.Name by (cell.Bidder, row.Requirement, cell.Reason) into same
            orderby same.Key.Bidder
            select new[] { facts.NameOf(new PartyId(same.Key.Bidder)), same.Key.Requirement, string.Join('、', same), same.Key.Reason });
    }

    private static bool LacksCreditAnswer(Lot lot, PartyId bidder) => lot.Evaluation!.Rules.PrintsUncheckedPasses
        && (CreditCheckRules.AnswerOf(lot, bidder, ofCommittee: true) ?? CreditCheckRules.AnswerOf(lot, bidder, ofCommittee: false))
            is not { Missing: null };

    private static void WriteUncheckedNotes(DocumentBodyBuilder text, TenderContentContext facts, ImmutableArray<ReviewRow> rows, bool lacksCreditAnswers)
    {
        bool HasRow(string check) => rows.Any(row => row.Checks.Contains(check));
        if (lacksCreditAnswers && HasRow(ReviewCheckKinds.Credit))
        {
            text.Paragraph($"* 表示系统没有该单位的信用查询结果，结论由签署人自行核对作出。", ParagraphStyle.Note);
        }

        // The ledger is another stream, so the report cannot tell what was checked there.
        if (facts.Lot.Evaluation!.Rules.PrintsUncheckedPasses && facts.Terms.Bond.Fen > 0 && HasRow(ReviewCheckKinds.Deposit))
        {
            text.Paragraph($"保证金一项是签署人的结论；到账和付款账户是否经过核对，以保证金台账为准。", ParagraphStyle.Note);
        }
    }
}
