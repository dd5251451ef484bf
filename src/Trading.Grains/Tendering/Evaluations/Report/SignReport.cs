using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A committee member signs the evaluation report (签字) or dissents with reasons, in a signed statement of format
/// <c>report/1</c>.
/// </summary>
[Act("签署评标报告", "A member signs the report, or records a dissenting opinion.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record SignReport(LotId Lot, SignedText Statement, string Certificate) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, Statement, Certificate, ReportRecord.Parse, EvaluationStage.Signing);
        var refusal = member.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(("report-sm3", act.Lot.Evaluation!.Report!.Report.HasDigest(member.Record.ReportSm3)))
            ?? (EvaluationReportRules.HasSignedOrRefused(member.Seat) && !CanStillSign(act.Lot.Evaluation, member.Seat)
                ? EvaluationRefusal.ReportSignedAlready
                : null);
        return refusal is not null ? refusal
            : EvaluationReportRules.Finish(act, new ReportSigned(act.Id, member.Seat.Number, Statement, Certificate) { At = act.At, By = act.Actor });
    }

    /// <summary>
    /// A member recorded as refusing to sign may still sign or dissent until the evaluation is complete.
    /// </summary>
    private static bool CanStillSign(Evaluation evaluation, Seat seat) => evaluation.Rules.AllowsLateSignature && seat.Signed is null;
}

[Title("签署评标报告", "Evaluation report signed")]
[ReplayCheck("report")]
public sealed record ReportSigned(LotId Lot, int Member, SignedText Statement, string Certificate) : CommitteeEvent(Lot)
{
    // A signature cancels a recorded refusal to sign.
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.UpdateSeat(Member, seat => seat with { Signed = this, Silence = null });

    internal override TenderCommand ToCommand(IReplayContext replay) => new SignReport(Lot, Statement, Certificate);
}
