using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Declines to accept a complaint (不予受理), on a statutory ground.</summary>
/// <param name="Ground">The id, in the rule pack, of the statutory reason for declining the complaint.</param>
[Act("不予受理", "Declines a complaint on a statutory ground.", IsFinal = true)]
[By(Role.Supervisor), At(ComplaintStage.Reviewing, ComplaintStage.Correcting)]
public sealed record RefuseComplaint(string Ground, string Reason) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        ComplaintRulePack.For(complaint.Matter!.Kind).Grounds.FirstOrDefault(one => one.Id == Ground) is not { } ground
            ? ComplaintRefusal.ComplaintGroundUnknown.With("ground", Ground)
        : !EnquiryRules.IsValidText(Reason) ? ComplaintRefusal.CaseTextMalformed
        : new ComplaintRefused(ground.Id, ground.Source, Reason) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The authority declined to accept the complaint.</summary>
/// <param name="Article">The legal article under which the complaint was declined.</param>
[Title("不予受理", "Complaint not accepted")]
[Visible(Visibility.Restricted)]
public sealed record ComplaintRefused(string Ground, string Article, string Reason) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Refused = this };
}
