using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Complaints;

/// <summary>
/// Withdraws the complaint (撤回投诉). In government procurement this ends the case; for works, the authority decides
/// whether it does.
/// </summary>
/// <param name="Files">
/// The details of the attachments, set by the server as in <see cref="LodgeComplaint"/>; null if there are none.
/// </param>
[Act("撤回投诉", "Withdraws a complaint.")]
[By(Role.Bidder), At(ComplaintStage.Reviewing, ComplaintStage.Correcting, ComplaintStage.Investigating, ComplaintStage.Examining)]
public sealed record WithdrawComplaint(SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files = null) : ComplaintCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act) =>
        complaint.Complainant != act.Actor.Party || complaint.Withdrawn is not null ? ComplaintRefusal.NotComplainant
        : ComplaintRules.Read(complaint, act, Statement, Certificate, Files, CaseStatement.Withdrawal).Refusal is { } refusal ? refusal
        : new ComplaintWithdrawn(
            Statement,
            Certificate,
            Files,
            ComplaintRulePack.For(complaint.Matter!.Kind).EndsByWithdrawal) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>The complainant withdrew the complaint.</summary>
/// <param name="Ends">Whether the withdrawal closes the case without a decision by the authority.</param>
[Title("撤回投诉", "Complaint withdrawn")]
[Visible(Visibility.Restricted)]
public sealed record ComplaintWithdrawn(
    SignedText Statement,
    string Certificate,
    ImmutableArray<AnswerFile>? Files,
    bool Ends) : ComplaintEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Complaint Evolve(Complaint complaint)
    {
        var withdrawn = complaint with { Withdrawn = this, IsEnded = complaint.IsEnded || Ends };
        return SignedStatementVerifier.TryParse(Statement.Text, CaseStatementRecord.Parse) is { } record
            ? withdrawn.Add(ComplaintRules.DocumentOf(By.Party, At, record, Statement, Files)) : withdrawn;
    }
}
