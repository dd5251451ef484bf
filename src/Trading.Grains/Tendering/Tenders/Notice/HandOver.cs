using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Hands the tender over (移交) to the centre's next department, with a signed statement (handover/1).</summary>
[Act("科室移交", "Hands the tender over to the next department.")]
[By(Role.Reception, Role.Organisation, IsOfDesk = true)]
public sealed record HandOver(SignedText Statement, Role To, string Certificate) : TenderCommand
{
    /// <summary>The remarks with which the signer states that a handover takes effect only later.</summary>
    public const string AdvanceRemarks = "各标段结束之后，自见证科归档时生效";

    /// <summary>
    /// Allows two handovers between the centre's departments. Reception (受理) hands the tender to the organisation
    /// department (组织) before the notice is published. That department hands it to the attestation department (见证) for
    /// archiving, once every lot is awarded, has ended with a shortlist or has failed. It may sign that handover in
    /// advance, and then stays responsible until the first lot is archived.
    /// </summary>
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var statement = SignedStatementVerifier.Read(act, Statement, Certificate, HandoverRecord.Parse);
        var next = tender.Desk == Role.Reception ? Role.Organisation : Role.Attestation;
        var isInAdvance = tender.Desk == Role.Organisation && !tender.AreLotsFinished;
        var refusal = (isInAdvance ? CheckAdvance(tender) : null)
            ?? statement.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", statement.Record.Tender == tender.Id.Value),
                ("from", DepartmentRole(statement.Record.From) == tender.Desk),
                ("to", DepartmentRole(statement.Record.To) == To))
            ?? (To != next ? TenderRefusal.HandOverNotNext.With("next", next) : null);
        return refusal is not null ? refusal : new HandedOver(tender.Desk, To, Statement)
        {
            At = act.ReceivedAt, By = act.Actor, IsInAdvance = isInAdvance ? true : null,
        };
    }

    /// <summary>
    /// Whether the organisation department can sign its handover in advance now. A method without a public opening is
    /// excluded, because the public event would reveal that its evaluation has begun.
    /// </summary>
    internal static bool MayBeSignedInAdvance(Tender tender) =>
        !tender.IsHandOverSigned && !tender.AreLotsFinished && HasReachedEvaluation(tender);

    private static bool HasReachedEvaluation(Tender tender) =>
        tender is { Rules.AllowsAdvanceHandOver: true, Desk: Role.Organisation, Notice: not null }
        && ProcurementMethodDefinition.Of(tender).HasPublicOpening
        && tender.Lots.Values.All(lot => lot.Stage >= LotStage.Evaluating);

    private Refusal? CheckAdvance(Tender tender)
    {
        if (tender.Notice is null)
        {
            return TenderRefusal.NotPublished;
        }

        var remarks = SignedStatementVerifier.TryParse(Statement?.Text, HandoverRecord.Parse)?.Remarks;
        if (remarks != AdvanceRemarks || !HasReachedEvaluation(tender))
        {
            return TenderRefusal.LotsNotFinished;
        }

        return tender.IsHandOverSigned ? TenderRefusal.AlreadySigned : null;
    }

    private static Role? DepartmentRole(Department department) => department switch
    {
        Department.Reception => Role.Reception,
        Department.Organisation => Role.Organisation,
        Department.Attestation => Role.Attestation,
        _ => null,
    };
}

[Title("科室移交", "Tender handed over")]
[ReplayCheck("hand-overs")]
public sealed record HandedOver(Role From, Role To, SignedText Statement) : TenderEvent
{
    /// <summary>True if the handover takes effect only when the first lot is archived; otherwise null.</summary>
    public bool? IsInAdvance { get; init; }

    internal override Tender Evolve(Tender tender) =>
        IsInAdvance == true ? tender with { IsHandOverSigned = true } : tender with { Desk = To };

    internal override TenderCommand ToCommand(IReplayContext replay) => new HandOver(Statement, To, replay.PemOf(this));
}
