using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Complaints;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Client;

/// <summary>Client methods for complaints to the supervisory authority.</summary>
public sealed partial class CentreClient
{
    /// <summary>Returns the parts of a complaint that the caller may read.</summary>
    /// <exception cref="CentreRefusedException">
    /// The complaint does not exist, or the caller may not read it.
    /// </exception>
    public Task<ComplaintView> Complaint(ComplaintId complaint, CancellationToken cancellation = default) =>
        Send<ComplaintView>(HttpMethod.Get, $"api/complaints/{complaint}", null, cancellation);

    /// <summary>Lists the published decisions on complaints, newest first.</summary>
    public Task<ImmutableArray<PublishedRuling>> Rulings(CancellationToken cancellation = default) =>
        Send<ImmutableArray<PublishedRuling>>(HttpMethod.Get, "api/complaints", null, cancellation);

    /// <summary>Signs a complaint and files it with the authority.</summary>
    /// <param name="letter">The complaint's content. This method overwrites its id, complainant and time.</param>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Complain(
        ComplaintId complaint,
        ComplaintRecord letter,
        CommandId? id = null,
        CancellationToken cancellation = default) =>
        PostCommand(
            $"api/complaints/{complaint}/acts/lodge_complaint",
            new CasePaperRequest(
                Identity.Sign(letter with
                {
                    Complaint = complaint.Value,
                    Complainant = Identity.Party.Value,
                    Time = Now
                }),
                Identity.Certificate.ToPem()),
            id,
            cancellation);

    /// <summary>
    /// Registers a complaint that arrived on paper. Called by reception staff or the supervisory authority, once for
    /// each lot concerned.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Enter(ComplaintId complaint, EnterLetterRequest letter, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/complaints/{complaint}/acts/enter_letter", letter, id, cancellation);

    /// <summary>Signs and submits a correction, reply or withdrawal in a complaint case.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> State(
        ComplaintId complaint, CaseStatement kind, ImmutableArray<string> paragraphs, ImmutableArray<AttachedFile>? files = null, CommandId? id = null,
        CancellationToken cancellation = default)
    {
        var commandName = kind switch
        {
            CaseStatement.Correction => "correct_complaint",
            CaseStatement.Withdrawal => "withdraw_complaint",
            _ => "reply_to_complaint",
        };
        var statement = Identity.Sign(new CaseStatementRecord(complaint.Value, kind, Identity.Party.Value, paragraphs, Now) { Files = files ?? [] });
        return PostCommand($"api/complaints/{complaint}/acts/{commandName}", new CasePaperRequest(statement, Identity.Certificate.ToPem()), id, cancellation);
    }

    /// <summary>
    /// Sends a complaint command unchanged. For a command whose endpoint expects a different request type, use its
    /// dedicated method instead, such as <c>Rule</c>.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(ComplaintId complaint, ComplaintCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/complaints/{complaint}/acts/{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    /// <summary>Authority: issues its decision on a complaint.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Rule(ComplaintId complaint, IssueRulingRequest ruling, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/complaints/{complaint}/acts/issue_ruling", ruling, id, cancellation);
}
