using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Masks, for all members, a page that identifies the bidder during blind scoring (暗标).</summary>
[Act("遮盖泄露身份的页面", "Masks, for all members, a page that identifies the bidder during blind scoring.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CoverPage(LotId Lot, CoveredPage Page, string Reason) : CommitteeCommand(Lot)
{
    /// <summary>The maximum number of masked pages in one evaluation.</summary>
    public const int MaximumCovered = 2_000;

    private const int MaximumPage = 100_000;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var evaluation = act.Lot.Evaluation;
        var member = MemberCommandContext.Of(act, MemberCommandContext.CheckText(Reason), EvaluationStage.Scoring);
        if (member.Refusal is { } early)
        {
            return early;
        }

        if (evaluation is not { MarksBlind: true } || !BlindScoringRules.IsBlindFor(evaluation, member.Seat))
        {
            return EvaluationRefusal.NamesKnown;
        }

        if (Page is not { Paper: >= 0 and < OpenedBidFileReader.MaximumFiles, Page: null or (>= 1 and <= MaximumPage) })
        {
            return EvaluationRefusal.PageUnknown;
        }

        var isInBlindPart = BlindCodeAssigner.CodesOf(act.Tender, act.Lot)
            .Any(code => EvaluationViews.PartsOf(act.Lot, code.Bidder)
                .Any(part => part.Part == BlindCodeAssigner.Part && part.Content == Page.Content));
        if (!isInBlindPart || evaluation.Covered.Length >= MaximumCovered)
        {
            return EvaluationRefusal.PageUnknown;
        }

        // If the page is already masked, succeed without a new event, so that two members can report the same page.
        if (evaluation.Covered.Contains(Page))
        {
            return ImmutableArray<TenderEvent>.Empty;
        }

        return new PageCovered(act.Id, member.Seat.Number, Page, Reason) { At = act.At, By = act.Actor };
    }
}

/// <summary>A page that identifies the bidder was masked for all members during blind scoring (暗标).</summary>
[Title("遮盖泄露身份的页面", "Identifying page hidden")]
[ReplayCheck("closed-sheets")]
public sealed record PageCovered(LotId Lot, int Member, CoveredPage Page, string Reason) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with { Covered = evaluation.Covered.Add(Page) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CoverPage(Lot, Page, Reason);
}
