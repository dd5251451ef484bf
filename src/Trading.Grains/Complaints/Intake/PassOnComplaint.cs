using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Refers the case to another authority (移送). The complainant can see the referral.</summary>
/// <param name="Authority">The name of the authority to which the case is referred.</param>
[Act("移送其他部门", "Refers a complaint to the competent authority.", IsFinal = true)]
[By(Role.Supervisor), At(ComplaintStage.Reviewing, ComplaintStage.Correcting)]
public sealed record PassOnComplaint(string Authority, string Reason) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !SuspensionRules.IsValidNoticeNumber(Authority) || !EnquiryRules.IsValidText(Reason) ? ComplaintRefusal.CaseTextMalformed
        : new ComplaintPassedOn(Authority, Reason) { At = act.ReceivedAt, By = act.Actor };
}

[Title("移送其他部门", "Complaint transferred")]
[Visible(Visibility.Restricted)]
public sealed record ComplaintPassedOn(string Authority, string Reason) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { PassedOn = this };
}
