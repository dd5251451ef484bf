using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Complaints;

/// <summary>Accepts a complaint for handling (受理投诉). The decision period counts from its receipt.</summary>
[Act("受理投诉", "Accepts a complaint for review.", IsFinal = true)]
[By(Role.Supervisor), At(ComplaintStage.Reviewing)]
public sealed record AcceptComplaint : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        complaint.AwaitedPartners() is [var missing, ..] ? ComplaintRefusal.ComplaintNotJoint.With("party", missing)
        : new ComplaintAccepted { At = act.ReceivedAt, By = act.Actor };
}

[Title("受理投诉", "Complaint accepted")]
[Visible(Visibility.Restricted)]
public sealed record ComplaintAccepted : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Accepted = this };
}
