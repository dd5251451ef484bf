using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Complaints;

/// <summary>
/// Submits a respondent's or complainant's reply and evidence (答复、说明与证据). A party may reply more than once.
/// </summary>
/// <param name="Files">
/// The details of the attachments, set by the server as in <see cref="LodgeComplaint"/>; null if there are none.
/// </param>
[Act("提交答复或者证据", "A party of a complaint states its case, with its evidence.")]
[By(Role.Tenderee, Role.Agency, Role.Bidder), At(ComplaintStage.Investigating, ComplaintStage.Examining)]
public sealed record ReplyToComplaint(SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files = null) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        ComplaintRules.Read(complaint, act, Statement, Certificate, Files, CaseStatement.Reply).Refusal is { } refusal ? refusal
        : new ReplyMade(Statement, Certificate, Files) { At = act.ReceivedAt, By = act.Actor };
}

[Title("提交答复或者证据", "Reply to a complaint submitted")]
[Visible(Visibility.Restricted)]
public sealed record ReplyMade(SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files) : ComplaintEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Complaint Evolve(Complaint complaint)
    {
        var updated = complaint with
        {
            Heard =
            [
                .. complaint.Heard.Select(one =>
                    one.Party == By.Party && one.StatedAt is null ? one with { StatedAt = At } : one)
            ]
        };
        return SignedStatementVerifier.TryParse(Statement.Text, CaseStatementRecord.Parse) is { } record
            ? updated.Add(ComplaintRules.DocumentOf(By.Party, At, record, Statement, Files)) : updated;
    }
}
