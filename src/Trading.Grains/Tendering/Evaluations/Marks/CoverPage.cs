using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Masks, for all members, a page that identifies the bidder during blind scoring (暗标). Masking a whole readable file
/// takes this command, or <see cref="SupportMotion"/>, from a majority.
/// </summary>
[Act("遮盖泄露身份的页面", "Masks, for all members, a page that identifies the bidder during blind scoring.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CoverPage(LotId Lot, CoveredPage Page, string Reason) : CommitteeCommand(Lot)
{
    /// <summary>The maximum number of masked pages in one evaluation.</summary>
    public const int MaximumCovered = 2_000;

    private const int MaximumPage = 100_000;

    /// <summary>True if the page is a whole file that cannot be shown anonymously. Set by the server.</summary>
    public bool? IsUnreadable { get; init; }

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
        if (!isInBlindPart || evaluation.Masks.Length >= MaximumCovered)
        {
            return EvaluationRefusal.PageUnknown;
        }

        // If the page is already masked, succeed without a new event, so that two members can report the same page.
        if (evaluation.Covered.Contains(Page))
        {
            return ImmutableArray<TenderEvent>.Empty;
        }

        if (BlindMasks.ProposalOf(act.Tender, act.Lot, Page) is { } proposal)
        {
            return new SupportMotion(Lot, proposal.Id, Reason).Decide(act);
        }

        var covered = new PageCovered(act.Id, member.Seat.Number, Page, Reason) { At = act.At, By = act.Actor };
        if (!BlindMasks.NeedsMajority(evaluation, member.Seat.Number, Page, IsUnreadable == true))
        {
            return covered;
        }

        if (member.Seat.MotionVotes >= CommitteeMotion.MaximumVotesPerMember)
        {
            return EvaluationRefusal.MotionVotedAlready;
        }

        var motion = new CommitteeMotion { Act = BlindMasks.ProposalId(evaluation.Masks.Length + 1) };
        return ImmutableArray.Create<TenderEvent>(
            covered with { IsProposal = true },
            new MotionSupported(act.Id, member.Seat.Number, motion, Reason) { At = act.At, By = act.Actor });
    }
}

/// <summary>A page that identifies the bidder was masked for all members during blind scoring (暗标).</summary>
[Title("遮盖泄露身份的页面", "Identifying page hidden")]
[ReplayCheck("closed-sheets")]
public sealed record PageCovered(LotId Lot, int Member, CoveredPage Page, string Reason) : CommitteeEvent(Lot)
{
    /// <summary>True if the mask takes effect only with a majority; otherwise null.</summary>
    public bool? IsProposal { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with
    {
        Masks = evaluation.Masks.Add(this), Covered = IsProposal == true ? evaluation.Covered : evaluation.Covered.Add(Page),
    };

    // A whole file that one member masked alone was unreadable.
    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new CoverPage(Lot, Page, Reason) { IsUnreadable = IsProposal is null };
}
