using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>
/// The tenderee reports that it has carried out the decision (报告执行情况). The remedies themselves are applied by separate
/// commands on the tender.
/// </summary>
[Act("报告处理决定执行情况", "Reports compliance with the remedies that the authority ordered.")]
[By(Role.Tenderee, Role.Agency), At(ComplaintStage.Decided, ComplaintStage.Published)]
public sealed record CarryOutRuling(string Text) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !complaint.IsOutstanding || !complaint.IsTenderee(act.Actor) ? ComplaintRefusal.NothingOrdered
        : !EnquiryRules.IsValidText(Text) ? ComplaintRefusal.CaseTextMalformed
        : new RulingCarriedOut(Text) { At = act.ReceivedAt, By = act.Actor };
}

[Title("报告处理决定执行情况", "Compliance with a complaint decision reported")]
[Visible(Visibility.Restricted)]
public sealed record RulingCarriedOut(string Text) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { CarriedOut = this };
}
