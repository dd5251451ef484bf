using Trading.Grains.Evaluations;
using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>The supervisor's warnings about allegations and rulings that have had no consequences.</summary>
internal static class HearingWarnings
{
    public static IEnumerable<EvaluationSign> Of(Tender tender, Lot lot) => tender.Notice is null ? []
        : [.. Counted(Findings(tender, lot)), .. Counted(Withdrawals(tender, lot)), .. Rulings(tender, lot)];

    /// <summary>Gives each sign the count so far, so that a further act raises a further alert.</summary>
    private static IEnumerable<EvaluationSign> Counted(IEnumerable<EvaluationSign> signs) =>
        signs.Select((sign, index) => sign with { Value = index + 1 });

    private static IEnumerable<EvaluationSign> Findings(Tender tender, Lot lot) =>
        from hearing in HearingFindings.AgainstWinner(tender, lot).Concat(HearingFindings.AgainstAnnounced(tender, lot))
        select new EvaluationSign(lot.Id, "finding_against_winner", 1, hearing.ProvenAt ?? hearing.At, new(
            $"finding {hearing.Number}", FindingWeight.Notice, null, [hearing.Bidder], PassOverGrounds.Article(tender),
            $"对 {hearing.Bidder} 的告知事项已经证实，其仍为中标人或者第一中标候选人。",
            $"An allegation against {hearing.Bidder} is proven, and it is still the winner or first candidate."));

    private static IEnumerable<EvaluationSign> Withdrawals(Tender tender, Lot lot) =>
        from hearing in HearingFindings.All(tender, lot)
        where hearing.State == HearingState.Withdrawn && HearingFindings.MayBeMisconduct(hearing)
        select new EvaluationSign(lot.Id, "allegation_withdrawn", 1, hearing.At, new(
            $"withdrawal {hearing.Number}", FindingWeight.Notice, null, [hearing.Bidder], EvaluationThresholdIds.PlatformDefault,
            "可能取消中标资格的告知事项未经认定即被撤回。", "An allegation that could disqualify a bidder was withdrawn undecided."));

    /// <summary>The tenderee's report of compliance is its own word, so the lot's record decides.</summary>
    private static IEnumerable<EvaluationSign> Rulings(Tender tender, Lot lot) =>
        from ruling in tender.Rulings.IsEmpty ? [] : UpheldChallengeRules.Outstanding(tender, lot)
        where ruling.Decision is not null
        select new EvaluationSign(lot.Id, "ruling_open_days", 1, ruling.At, new(
            $"ruling {ruling.Decision}", FindingWeight.Notice, null, [], EvaluationThresholdIds.PlatformDefault,
            "投诉处理决定责令的事项尚未办理。", "The remedy that a ruling ordered has not been carried out."));
}
