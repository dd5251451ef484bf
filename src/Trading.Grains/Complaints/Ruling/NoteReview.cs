using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Complaints;

/// <summary>Records an administrative review (行政复议) or lawsuit (行政诉讼), or its outcome.</summary>
/// <param name="Text">The applicant, reviewing body and outcome.</param>
[Act("登记行政复议或者行政诉讼", "Records that a review was asked for, or how it ended.")]
[By(Role.Supervisor), At(ComplaintStage.Decided, ComplaintStage.Published, ComplaintStage.Refused)]
public sealed record NoteReview(DateOnly Day, string Text) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !EnquiryRules.IsValidText(Text) ? ComplaintRefusal.CaseTextMalformed
        : Day < BeijingDay.Of((complaint.Ruling as ComplaintEvent ?? complaint.Refused)!.At)
            || Day > BeijingDay.Of(act.ReceivedAt)
            ? ComplaintRefusal.CaseDayImpossible
        : new ReviewNoted(Day, Text) { At = act.ReceivedAt, By = act.Actor };
}

[Title("登记行政复议或者行政诉讼", "Administrative review or lawsuit recorded")]
[Visible(Visibility.Restricted)]
public sealed record ReviewNoted(DateOnly Day, string Text) : ComplaintEvent
{
    internal override Complaint Evolve(Complaint complaint) => complaint with { Reviews = complaint.Reviews.Add(this) };
}
