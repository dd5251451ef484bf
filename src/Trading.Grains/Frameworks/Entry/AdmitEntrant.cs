using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;

namespace Trading.Grains.Frameworks;

/// <summary>
/// The organiser approves a supplier's application by countersigning the agreement (审核通过并签订). The admission and the
/// supplier's products are published at once, which meets the publication deadlines (第110号令 30, 40).
/// </summary>
[Act("审核通过并签订框架协议", "The organiser signs the agreement that a supplier has signed (terms/1), which publishes the entry.")]
[By(Role.Tenderee, Role.Agency), During(FrameworkStage.Entering, FrameworkStage.InForce)]
public sealed record AdmitEntrant(PartyId Supplier, SignedTerms Signed) : FrameworkCommand
{
    internal override bool IsOfOrganiser => true;

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act) =>
        framework.Suppliers.GetValueOrDefault(Supplier) is not { Applied: { } applied } ? FrameworkRefusal.EntrantAsksNothing
        : FrameworkRules.CheckSigned(framework, act, Signed, applied.Agreement.ToDigest()) is { } refusal ? refusal
        : new EntrantAdmitted(applied.Agreement, new EntryAsked(applied.At, applied.By, applied.Signed), Signed) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The public part of an approved application: its time and the supplier's signature.</summary>
public sealed record EntryAsked(DateTimeOffset At, Actor By, SignedTerms Signed);

/// <summary>A supplier was admitted (入围公告). Holds the agreement with both signatures.</summary>
[Title("签订框架协议并公告入围", "Supplier admitted to a framework agreement")]
[ReplayCheck("agreements")]
public sealed record EntrantAdmitted(Agreement Agreement, EntryAsked Asked, SignedTerms Signed) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) =>
        framework.With(
            Agreement.Supplier, one => one with { Applied = null, Admitted = this, Filed = null, Gone = null });

    internal override AdmitEntrant ToCommand() => new(Agreement.Supplier, Signed);
}
