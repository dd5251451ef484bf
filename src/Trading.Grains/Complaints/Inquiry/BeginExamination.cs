using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>
/// Starts a test, appraisal or expert review (检验、检测、鉴定、专家评审), which pauses the decision deadline (实施条例 第六十一条, 政府采购法实施条例
/// 第五十八条).
/// </summary>
[Act("开始检验、鉴定或者专家评审", "Begins a test, an appraisal or a hearing of experts; the time limit for the decision is paused.")]
[By(Role.Supervisor), At(ComplaintStage.Investigating)]
public sealed record BeginExamination(string Text) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !EnquiryRules.IsValidText(Text) ? ComplaintRefusal.CaseTextMalformed : new ExaminationBegun(Text) { At = act.ReceivedAt, By = act.Actor };
}

[Title("开始检验、鉴定或者专家评审", "Examination started")]
[Visible(Visibility.Restricted)]
public sealed record ExaminationBegun(string Text) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Examinations = complaint.Examinations.Add(new Examination(this, null)) };
}
