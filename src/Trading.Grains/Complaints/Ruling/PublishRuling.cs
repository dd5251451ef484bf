using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Publishes the decision (公开投诉处理决定) with this text and the complainant's identity.</summary>
[Act("公开投诉处理决定", "Publishes a decision, which makes the complainant's identity public.", IsFinal = true)]
[By(Role.Supervisor), At(ComplaintStage.Decided)]
public sealed record PublishRuling(string Text) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !EnquiryRules.IsValidText(Text) ? ComplaintRefusal.CaseTextMalformed : new RulingPublished(
            complaint.Id, complaint.Matter!.Tender, complaint.Matter.Name, complaint.Matter.Lot, complaint.Complainant, complaint.Matter.Tenderee,
            complaint.Ruling!.Number, complaint.Ruling.Outcome, Text)
            {
                At = act.ReceivedAt,
                By = act.Actor,
            };
}

/// <summary>The decision was published. This is a complaint's only public event.</summary>
/// <param name="Complainant">The complainant; null if it is not a registered party.</param>
/// <param name="Number">The decision's number.</param>
[Title("公开投诉处理决定", "Decision on a complaint published")]
public sealed record RulingPublished(
    ComplaintId Complaint,
    TenderId Tender,
    string Name,
    LotId? Lot,
    PartyId? Complainant,
    PartyId Tenderee,
    string Number,
    RulingOutcome Outcome,
    string Text) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Published = this };
}
