using System.Collections.Immutable;
using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using ExpertMark = Trading.Evaluation.Scoring.ExpertMark;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Decides which value of a subjective score counts. Once the sheets are open, every member knows the ranking, so no
/// member alone may keep or make a score against the majority (87号令 第六十一条、第六十四条).
/// </summary>
internal static class CountedScores
{
    private static readonly LotComputationCache<ImmutableArray<Overruled>> _overruled = new(Find);

    /// <summary>Replaces each overruled score with the value that counts.</summary>
    public static IEnumerable<ExpertMark> Apply(Tender tender, Lot lot, IEnumerable<ExpertMark> marks) =>
        Apply(_overruled.Of(tender, lot), marks);

    /// <summary>
    /// Returns the earlier scores that still count although their members have moved them towards the median. The
    /// committee can accept such a change by voting the earlier value abnormal.
    /// </summary>
    public static IEnumerable<ExpertMark> Retracted(Tender tender, Lot lot) =>
        from one in _overruled.Of(tender, lot)
        where one.Voted is null
        let median = AbnormalScoreVotes.Median(Apply(tender, lot, AbnormalScoreVotes.CellOf(tender, lot, one.Score)))
        where one.Counted != median && (one.Counted < median) == (one.Counted < one.Score.Mark)
        select one.Score with { Mark = one.Counted };

    /// <summary>Returns a notice for each overruled score, which the room shows and the report prints.</summary>
    public static IEnumerable<EvaluationFinding> Findings(Tender tender, Lot lot) =>
        from one in _overruled.Of(tender, lot)
        let score = one.Score
        let label = lot.Terms!.Evaluation.Marking!.Items.First(item => item.Id == score.Item).Label
        select new EvaluationFinding(
            $"overruled {EvaluationFinding.OfMark(score.Expert, score.Bidder, score.Item)}", FindingWeight.Notice,
            int.Parse(score.Expert, CultureInfo.InvariantCulture), [new PartyId(score.Bidder)], MajorityScoreRules.Article(tender),
            $"第 {score.Expert} 号评委对 {score.Bidder} 的 {label} 评 {score.Mark}，"
                + (one.Voted is not null ? $"过半数评委认定其所评的 {one.Voted} 畸高或者畸低，按中位数 {one.Counted} 计分。"
                    : $"重新评审中修改这项评分的评委未过半数，仍按原来的 {one.Counted} 计分。"),
            $"Member {score.Expert} gave {score.Bidder} {score.Mark} for {label}. "
                + (one.Voted is not null ? $"A majority found {one.Voted} abnormal, so the median {one.Counted} is scored."
                    : $"No majority changed this score in the re-evaluation, so the earlier {one.Counted} is scored."));

    private static ImmutableArray<Overruled> Find(Tender tender, Lot lot)
    {
        if (lot.Evaluation is not { IsScored: true, IsMarked: true, Rules.MajoritySettlesScores: true } evaluation)
        {
            return [];
        }

        var voted = AbnormalScoreVotes.Decided(evaluation);
        var isSameCommittee = lot.Former is [.., { Order.IsNew: false, Evaluation: not null }];
        if (voted.IsEmpty && !isSameCommittee)
        {
            return [];
        }

        var marks = SubjectiveScoresOf(tender, lot);
        List<Overruled> changed = isSameCommittee ? [.. ChangedAlone(tender, lot, marks)] : [];
        return
        [
            .. Abnormal(evaluation, marks, changed).Concat(changed).DistinctBy(one => one.Score)
                .Where(one => one.Counted != one.Score.Mark),
        ];
    }

    private static IEnumerable<ExpertMark> Apply(IEnumerable<Overruled> overruled, IEnumerable<ExpertMark> marks)
    {
        var counted = overruled.ToDictionary(one => one.Score, one => one.Counted);
        return marks.Select(mark => counted.TryGetValue(mark, out var value) ? mark with { Mark = value } : mark);
    }

    /// <summary>Finds the scores that a majority found abnormal, even if their members have corrected them.</summary>
    /// <param name="changed">The changes that do not count, and so must not move a median.</param>
    private static IEnumerable<Overruled> Abnormal(
        Evaluation evaluation, ImmutableArray<ExpertMark> marks, List<Overruled> changed) =>
        from votes in AbnormalScoreVotes.ByScore(evaluation)
        where CommitteeMotion.IsMajority(votes.Count(), evaluation)
        let cell = marks.RemoveAll(one => one.Bidder != votes.Key.Bidder || one.Item != votes.Key.Item)
        from mark in cell
        where mark.Expert == votes.Key.Expert

        // The middle entry is always a value that the criterion permits.
        let median = Apply(changed, cell).Select(one => one.Mark).Order().ElementAt(cell.Length / 2)
        select new Overruled(mark, median, votes.First().Mark);

    /// <summary>Finds the scores that only a minority changed when the same committee re-evaluated.</summary>
    private static IEnumerable<Overruled> ChangedAlone(Tender tender, Lot lot, ImmutableArray<ExpertMark> marks)
    {
        var former = lot with { Evaluation = lot.Former[^1].Evaluation, Former = lot.Former[..^1] };
        var entered = SubjectiveScoresOf(tender, former);
        var reported = InCurrentSeats(lot, Apply(tender, former, entered));
        var counted = reported.ToDictionary(PlaceOf, mark => mark.Mark);
        var stayed = lot.Evaluation!.Seats
            .Where(seat => seat.Member.Certificate == lot.Evaluation.Formed.Members[seat.Number - 1].Certificate)
            .Select(seat => ScoreSheetSchema.Number(seat.Number)).ToHashSet(StringComparer.Ordinal);
        var changes = marks.Except(InCurrentSeats(lot, entered)).ToLookup(mark => (mark.Bidder, mark.Item));
        return
            from mark in marks
            where stayed.Contains(mark.Expert) && counted.TryGetValue(PlaceOf(mark), out var before) && before != mark.Mark
            where !CommitteeMotion.IsMajority(changes[(mark.Bidder, mark.Item)].Count(), lot.Evaluation)
            select new Overruled(mark, counted[PlaceOf(mark)], Voted: null);
    }

    /// <summary>Renumbers the earlier scores, because a full re-evaluation may seat the members differently.</summary>
    private static ImmutableArray<ExpertMark> InCurrentSeats(Lot lot, IEnumerable<ExpertMark> earlier) =>
    [
        .. from mark in earlier
           join seat in lot.Former[^1].Evaluation!.Seats on mark.Expert equals ScoreSheetSchema.Number(seat.Number)
           join now in lot.Evaluation!.Formed.Members.Index() on seat.Member.Certificate equals now.Item.Certificate
           select mark with { Expert = ScoreSheetSchema.Number(now.Index + 1) },
    ];

    private static ImmutableArray<ExpertMark> SubjectiveScoresOf(Tender tender, Lot lot) =>
        MajorityScoreRules.Subjective(lot.Terms!.Evaluation.Marking, OpenedScoreSheets.ScoresOf(tender, lot));

    private static (string Expert, string Bidder, string Item) PlaceOf(ExpertMark mark) => (mark.Expert, mark.Bidder, mark.Item);

    /// <summary>A score on a member's sheet, and the value that counts instead.</summary>
    /// <param name="Voted">The value that was first voted abnormal; null if no majority found it so.</param>
    private sealed record Overruled(ExpertMark Score, Rational Counted, Rational? Voted);
}
