using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Complaints;

/// <summary>Records the authority's findings and documents from an investigation or hearing (调查取证、质证).</summary>
/// <param name="Files">The attachments, or null. The server fills in each file's type and size.</param>
[Act("记录调查或者质证", "Records the findings of an investigation or hearing.")]
[By(Role.Supervisor), At(ComplaintStage.Reviewing, ComplaintStage.Correcting, ComplaintStage.Investigating, ComplaintStage.Examining, ComplaintStage.Clue)]
public sealed record NoteInquiry(string Text, ImmutableArray<AnsweredFile>? Files = null) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        !EnquiryRules.IsValidText(Text) ? ComplaintRefusal.CaseTextMalformed
        : AnswerFile.Check(
            [.. (Files ?? []).Select(file => new Proofs.Records.AttachedFile(file.Sm3, file.Name))],
            [.. (Files ?? []).Select(file => new AnswerFile(file.Sm3, file.Size, file.Kind))])
            is { } refusal ? refusal
        : new InquiryNoted(Text, Files) { At = act.ReceivedAt, By = act.Actor };
}

[Title("记录调查或者质证", "Investigation recorded")]
[Visible(Visibility.Restricted)]
public sealed record InquiryNoted(string Text, ImmutableArray<AnsweredFile>? Files) : ComplaintEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Complaint Evolve(Complaint complaint) =>
        complaint.Add(new CasePaper(CasePaperKind.Note, By.Party, At, [.. Text.Split('\n')], [], Files ?? [], null));
}
