using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// An award panel member signs the panel's decision report. The award does not wait for these signatures, so a member
/// cannot block it by refusing to sign.
/// </summary>
/// <param name="Winner">The candidate that the report names.</param>
[Act("签署定标报告", "A member of the award panel signs its report.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.CandidatesPublished, LotStage.Awarded)]
public sealed record SignDecisionReport(LotId Lot, PartyId Winner) : LotCommand(Lot)
{
    internal static OpenTask? TaskOf(Lot lot, Actor actor) =>
        actor.Role == Role.Tenderee && lot is { Stage: LotStage.CandidatesPublished or LotStage.Awarded, Award.Decided: not null }
        && MemberOf(lot, actor) is { } member && !HasSigned(lot, member)
            ? new(lot.Id, "sign_decision_report", null, null, lot.Terms!.Decision!.Basis) : null;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (MemberOf(act.Lot, act.Actor) is not { } member)
        {
            return TermsRefusal.NotPanelMember;
        }

        var namesDecidedWinner = act.Lot.Award.Decided?.Winner == Winner;
        if (!namesDecidedWinner || HasSigned(act.Lot, member))
        {
            return TermsRefusal.PanelStepOther;
        }

        return new DecisionReportSigned(act.Id, Winner, member) { At = act.At, By = act.Actor };
    }

    private static int? MemberOf(Lot lot, Actor actor) =>
        lot.Panels.Deciders.Index().Where(one => actor.Is(one.Item)).Select(one => (int?)(one.Index + 1)).FirstOrDefault();

    private static bool HasSigned(Lot lot, int member) => lot.Panels.Signatures.Any(one => one.Member == member);
}

/// <summary>A member signed the report of the panel's latest decision.</summary>
/// <param name="Member">The signer's position in the decision's list of members, starting at 1.</param>
[Title("签署定标报告", "Award panel's report signed")]
[ReplayCheck("award-signed")]
public sealed record DecisionReportSigned(LotId Lot, PartyId Winner, int Member) : PanelEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Panels = lot.Panels with { Signatures = lot.Panels.Signatures.Add(this) } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new SignDecisionReport(Lot, Winner);
}
