using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Complaints;

/// <summary>Files a complaint (投诉) as a signed complaint/1 text. The authority receives it immediately.</summary>
/// <param name="Matter">
/// The subject of the complaint, which the server looks up from the tender named in the statement; null if that tender
/// is unknown.
/// </param>
/// <param name="Files">Set by the server: details of the attachments, in order; null if there are none.</param>
[Act("向行政监督部门投诉", "Complains to the authority, in writing and by name.")]
[By(Role.Bidder)]
public sealed record LodgeComplaint(
    SignedText Statement,
    string Certificate,
    ComplaintMatter? Matter = null,
    ImmutableArray<AnswerFile>? Files = null) : LetterCommand
{
    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act)
    {
        var read = SignedStatementVerifier.Read(act, Statement, Certificate, ComplaintRecord.Parse);
        var refusal = read.Refusal
            ?? (Matter is null ? ComplaintRefusal.MatterUnknown : SignedStatementVerifier.CheckFieldsMatch(
                ("complaint", read.Record.Complaint == complaint.Id.Value),
                ("tender", read.Record.Tender == Matter.Tender.Value),
                ("lot", read.Record.Lot == Matter.Lot?.Value),
                ("complainant", read.Record.Complainant == act.Actor.Party.Value)))
            ?? AnswerFile.Check(read.Record.Files, Files);
        return refusal is not null
            ? refusal
            : new ComplaintLodged(
                Statement,
                Certificate,
                Matter!,
                read.Record.Files.IsEmpty ? null : Files) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// A complaint was filed online. The event's time counts as the time at which the authority received it.
/// </summary>
[Title("向行政监督部门投诉", "Complaint lodged with the authority")]
[Visible(Visibility.Restricted)]
public sealed record ComplaintLodged(
    SignedText Statement,
    string Certificate,
    ComplaintMatter Matter,
    ImmutableArray<AnswerFile>? Files) : ComplaintEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Complaint Evolve(Complaint complaint) => complaint with
    {
        Matter = Matter,
        Complainant = By.Party,
        Received = At,
        Letter = Statement.Sm3(),
        Papers = SignedStatementVerifier.TryParse(Statement.Text, ComplaintRecord.Parse) is { } record
            ? [
                new CasePaper(
                    CasePaperKind.Letter, By.Party, At, record.Matters, record.Requests,
                    ComplaintRules.MatchAttachments(record.Files, Files), Statement)
            ]
            : [],
    };
}
