using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Finds the acts of single people that decided first place, by ranking the bids again without each act. Where nobody
/// knows what a bid would have scored, it gets the best scores that any bid got. If no ranking can be computed, the act
/// counts as decisive.
/// </summary>
internal sealed class DecisiveActs(Tender tender, Lot lot, EvaluationResult reported)
{
    private const int ShownPlaces = 5;

    private readonly Evaluations.Evaluation _evaluation = lot.Evaluation!;

    public static ImmutableArray<HeldPlace> PlacesOf(EvaluationResult result) =>
    [
        .. result.Ranking.Where((one, index) => index < ShownPlaces || one.Rank == 1)
            .Select(one => new HeldPlace(one.Rank, new PartyId(one.Bid.Bidder), one.Bid.Price)),
    ];

    public IEnumerable<HeldAct> Find() => Reevaluations().Concat(Replacements()).Concat(OfMembers()).Concat(Restored()).Concat(Deposits())
        .Where(act => act.Without is not { } places || !FirstOf(places).SetEquals(FirstOf(PlacesOf(reported))));

    private static HashSet<PartyId> FirstOf(ImmutableArray<HeldPlace> places) =>
        [.. places.Where(one => one.Rank == 1).Select(one => one.Bidder)];

    /// <summary>The engine refuses inputs that never were evaluated, such as an admitted bid without scores.</summary>
    private static ImmutableArray<HeldPlace>? Rank(Func<EvaluationResult?> compute)
    {
        try
        {
            return compute() is { } result ? PlacesOf(result) : [];
        }
        catch (ArgumentException)
        {
            return null;
        }
    }

    /// <summary>Every order since the authority's last one counts, so that a second order cannot cover up the first.</summary>
    private IEnumerable<HeldAct> Reevaluations() =>
        from former in lot.Former.Index().Reverse()
            .TakeWhile(one => one.Item.IsUnsupervised == true || one.Item.Order.ReplacedAtLimit is not null)
        let before = former.Item.Evaluation?.Report?.Report.Result
        where former.Item.IsUnsupervised == true && before is not null
        select new HeldAct(
            HeldActKind.Reevaluation, $"reevaluated {former.Index + 1}", null,
            $"招标人或者代理机构自行组织了第 {former.Index + 1} 次重新评审：{former.Item.Order.Reason}",
            $"The tenderee or agency ordered re-evaluation {former.Index + 1} on its own: {former.Item.Order.Reason}")
        {
            Without = PlacesOf(before),
        };

    private IEnumerable<HeldAct> Replacements()
    {
        foreach (var (replaced, before) in _evaluation.Replacements)
        {
            var wasRanked = before is not null && (before.First is null) == (_evaluation.First is null);
            var successor = ScoreSheetSchema.Number(replaced.Number);
            yield return new(
                HeldActKind.Replacement, $"replaced {replaced.Number} {UtcText.Of(replaced.At)}", null,
                $"第 {replaced.Number} 号评委在评分或者得知排序之后被更换：{replaced.Reason}",
                $"Member {replaced.Number} was replaced after scoring or seeing the ranking: {replaced.Reason}")
            {
                // A sealed sheet is never opened, so the other members' scores stand in for it.
                Without = Rank(() => wasRanked
                    ? EvaluationResultCalculator.Of(tender, lot with { Evaluation = before })
                    : EvaluationResultCalculator.Of(tender, lot, MajorityScoreRules.Settled(tender, lot).RemoveAll(mark => mark.Expert == successor))),
            };
        }
    }

    private IEnumerable<HeldAct> OfMembers()
    {
        var items = lot.Terms!.Evaluation.Marking?.Items ?? [];
        foreach (var act in MemberActs.Adverse(tender, lot).Select(one => BlindMasks.Disclose(lot, one)))
        {
            var bidder = act.Bidder.GetValueOrDefault();
            var held = new HeldAct(HeldActKind.LoweredScore, $"{act.Id} {lot.Former.Length}", act.Bidder, act.Chinese, act.English);
            if (act.Kind == MemberActKind.Demonstration)
            {
                yield return held with { Without = WithBestScores(lot, bidder, items.Where(item => item.Demonstration is not null)) };
            }
            else if (act.Kind == MemberActKind.Mask && IsRanked(bidder) && BlindMasks.GroupOf(_evaluation, act.Number).Any(one => one.IsProposal is null))
            {
                yield return held with { Without = WithBestScores(lot, bidder, ScoreSheetSchema.BlindItems(lot.Terms)) };
            }
            else if (act.Kind == MemberActKind.Request && WithConfirmedPrice(bidder) is { } confirmed)
            {
                var subjective = items.Where(item => !ObjectiveScoreCalculator.IsObjective(lot.Terms, item.Id));
                yield return held with
                {
                    Kind = HeldActKind.LapsedRequest, Without = WithBestScores(confirmed, bidder, _evaluation.First is null ? subjective : []),
                };
            }
        }
    }

    /// <summary>A bidder that knows the prices can choose which of its receipts to present.</summary>
    private IEnumerable<HeldAct> Restored() =>
        from act in LostHistory.ForbidsExtension(tender) ? lot.Restored.GroupBy(one => one.Bidder, (_, own) => own.Last()) : []
        where act.IsWithdrawal || IsRanked(act.Bidder)
        select new HeldAct(
            act.IsWithdrawal ? HeldActKind.RestoredWithdrawal : HeldActKind.RestoredBid, $"restored {act.Bidder}", act.Bidder,
            $"{act.Bidder} 在报价可能已经公开之后，凭回执恢复了{(act.IsWithdrawal ? "撤回" : $"第 {act.Version} 版投标")}。请核实这是不是其最后一次操作。",
            $"{act.Bidder} restored {(act.IsWithdrawal ? "a withdrawal" : $"version {act.Version} of its bid")} from a receipt "
            + "when the prices may have been known. Check that this was its last act.")
        {
            Without = act.IsWithdrawal ? null : WithoutBid(act.Bidder),
        };

    private IEnumerable<HeldAct> Deposits() =>
        from bidder in FirstOf(PlacesOf(reported)).Intersect(_evaluation.Report!.Unsecured ?? []).OrderBy(one => one.Value, StringComparer.Ordinal)
        where lot.Terms!.RequiresReviewMatrix == true && !HasMajorityExplainedDeposit(bidder)
        select new HeldAct(
            HeldActKind.Deposit, $"deposit {bidder}", bidder,
            $"台账没有显示 {bidder} 的有效投标保证金，评委也没有写明通过的依据。",
            $"The ledger shows no valid deposit of {bidder}, and the members gave no reason for passing it.")
        {
            Without = WithoutBid(bidder),
        };

    private bool HasMajorityExplainedDeposit(PartyId bidder)
    {
        var rows = ReviewMatrixRules.CommitteeRows(tender, lot).Where(row => row.Checks.Contains(ReviewCheckKinds.Deposit))
            .Select(row => row.Id).ToHashSet();
        var votes = _evaluation.Seats.Count(seat => seat.Reviewed is { } review
            && ReviewMatrixRules.VerdictsIn(review.Statement)?.Passed.Any(cell => cell.Bidder == bidder.Value && rows.Contains(cell.Row)) == true);
        return CommitteeMotion.IsMajority(votes, _evaluation);
    }

    private bool IsRanked(PartyId bidder) => reported.Ranking.Any(one => one.Bid.Bidder == bidder.Value);

    private ImmutableArray<HeldPlace>? WithoutBid(PartyId bidder)
    {
        var review = _evaluation.Review!;
        var rejection = new Rejection(bidder, [new("", "", [], [], [])]);
        var rejected = lot with { Evaluation = _evaluation with { Review = review with { Rejections = review.Rejections.Add(rejection) } } };
        return Rank(() => EvaluationResultCalculator.Of(tender, rejected, reported.Marks));
    }

    /// <summary>Returns the lot as if the bidder had confirmed its price; null unless only that lapse rejected its bid.</summary>
    private Lot? WithConfirmedPrice(PartyId bidder)
    {
        var review = _evaluation.Review!;
        var rejection = review.Rejections.FirstOrDefault(one => one.Bidder == bidder);
        if (rejection is not { Grounds: [{ Ground: PriceCorrectionRules.Ground, For.IsEmpty: true }] }
            || PriceCorrectionRules.Of(tender, lot).FirstOrDefault(one => one.Bidder == bidder) is not { } bid)
        {
            return null;
        }

        var corrections = (review.Corrections ?? []).RemoveAll(one => one.Bidder == bidder.Value)
            .Add(new(bidder.Value, bid.Stated with { Confirmed = true }));
        var readmitted = _evaluation.Readmit(one => one.Bidder == bidder) with
        {
            Review = review with { Rejections = review.Rejections.Remove(rejection), Corrections = corrections },
        };
        return lot with { Evaluation = readmitted };
    }

    private ImmutableArray<HeldPlace>? WithBestScores(Lot assumed, PartyId bidder, IEnumerable<ScoreItem> items)
    {
        var best = items.ToDictionary(
            item => item.Id, item => reported.Points.MaxBy(bid => bid.Items.First(one => one.Item == item.Id).Points)?.Bidder);
        var marks = EvaluationResultCalculator.ScoresOf(tender, assumed);
        var borrowed = marks.Where(mark => best.GetValueOrDefault(mark.Item) == mark.Bidder).Select(mark => mark with { Bidder = bidder.Value });
        return Rank(() => EvaluationResultCalculator.Of(
            tender, assumed, marks.RemoveAll(mark => mark.Bidder == bidder.Value && best.ContainsKey(mark.Item)).AddRange(borrowed)));
    }
}
