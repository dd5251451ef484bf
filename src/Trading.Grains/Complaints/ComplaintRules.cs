using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Complaints;

/// <summary>
/// The rules for complaints (投诉). The authority decides complaints; the centre only forwards them and publishes the
/// decisions. A complaint can be filed even if it has defects, which are shown to the complainant and the authority.
/// </summary>
public sealed class ComplaintRules : IDecider<Complaint, ComplaintCommand, ComplaintEvent>
{
    /// <summary>
    /// The size limit of a complaint case. Once a case has this many documents, repeat replies are refused. A case can
    /// also have at most this many notes.
    /// </summary>
    public const int MaximumPapers = 500;

    private ComplaintRules()
    {
    }

    public static Complaint Initial(string key) => new(ComplaintId.Create(key));

    public static Complaint Evolve(Complaint state, ComplaintEvent @event) => @event.Evolve(state);

    public static Decision<ComplaintEvent> Decide(Complaint state, CommandEnvelope<ComplaintCommand> act)
    {
        var entry = CommandDefinition.Of(act.Command.GetType());
        var isLetter = act.Command is LetterCommand;
        if (!entry.By.Roles.Contains(act.Actor.Role))
        {
            return ComplaintRefusal.NotThisPerson.With("role", act.Actor.Role);
        }

        if (isLetter && state.Matter is not null)
        {
            return ComplaintRefusal.ComplaintKnown;
        }

        // Do not reveal that the complaint exists to a caller who may not see it.
        if (!isLetter && !state.IsOpenTo(act.Actor))
        {
            return ComplaintRefusal.ComplaintUnknown;
        }

        if (!isLetter && !entry.IsAllowedIn(state.Stage))
        {
            return ComplaintRefusal.ComplaintElsewhere.With("stage", state.Stage);
        }

        if (ExceedsDocumentLimit(state, act))
        {
            return ComplaintRefusal.TooManyPapers;
        }

        return act.Command.Decide(state, act);
    }

    /// <summary>Returns the names of the commands that the user can currently send for this complaint.</summary>
    public static ImmutableArray<string> AvailableCommands(Complaint state, Actor actor) => !state.IsOpenTo(actor) ? [] :
    [
        .. from act in CommandDefinition.AllOf(typeof(ComplaintCommand))
           where !act.Command.IsSubclassOf(typeof(LetterCommand))
               && act.By.Roles.Contains(actor.Role)
               && act.IsAllowedIn(state.Stage)
               && IsAvailableTo(state, actor, act.Name)
           select act.Name,
    ];

    /// <summary>
    /// Whether the complaint is waiting for an action by this user. The authority must act until its decision is
    /// published, and a party must act while its response is outstanding.
    /// </summary>
    public static bool IsWaitingFor(Complaint state, Actor actor) => state.Stage switch
    {
        _ when state.IsOutstanding && state.IsTenderee(actor) => true,
        ComplaintStage.Reviewing or ComplaintStage.Correcting when actor.Role == Role.Bidder && state.AwaitedPartners().Contains(actor.Party) => true,
        ComplaintStage.Reviewing or ComplaintStage.Decided => state.IsAuthority(actor),
        ComplaintStage.Correcting => actor.Role == Role.Bidder && state.Complainant == actor.Party,
        ComplaintStage.Investigating or ComplaintStage.Examining => state.IsAuthority(actor)
            || (actor.Role is Role.Tenderee or Role.Agency or Role.Bidder && state.Heard.Any(one => one.Party == actor.Party && one.StatedAt is null)),
        _ => false,
    };

    /// <summary>Parses and verifies a party's signed statement in this case.</summary>
    internal static (Refusal? Refusal, CaseStatementRecord Record, CasePaper Paper) Read(
        Complaint state, CommandEnvelope<ComplaintCommand> act, SignedText statement, string certificate, ImmutableArray<AnswerFile>? files, CaseStatement kind)
    {
        var read = SignedStatementVerifier.Read(act, statement, certificate, CaseStatementRecord.Parse);
        var refusal = read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("complaint", read.Record.Complaint == state.Id.Value),
                ("kind", read.Record.Kind == kind),
                ("party", read.Record.Party == act.Actor.Party.Value))
            ?? AnswerFile.Check(read.Record.Files, files);
        return (refusal, read.Record, refusal is not null ? null! : DocumentOf(act.Actor.Party, act.ReceivedAt, read.Record, statement, files));
    }

    internal static CasePaper DocumentOf(
        PartyId party,
        DateTimeOffset at,
        CaseStatementRecord record,
        SignedText statement,
        ImmutableArray<AnswerFile>? files) =>
        new(
            record.Kind switch
            {
                CaseStatement.Correction => CasePaperKind.Correction,
                CaseStatement.Withdrawal => CasePaperKind.Withdrawal,
                _ => CasePaperKind.Reply,
            },
            party, at, record.Paragraphs, [], MatchAttachments(record.Files, files), statement);

    internal static ImmutableArray<AnsweredFile> MatchAttachments(ImmutableArray<AttachedFile> named, ImmutableArray<AnswerFile>? found) =>
        [.. named.Zip(found ?? [], (name, file) => new AnsweredFile(name.Name, file.Sm3, file.Size, file.Kind))];

    /// <summary>
    /// Whether the command would add too many documents to the complaint case. Only repeated replies and investigation
    /// notes are limited. A party that floods the case with replies therefore cannot block another party's first reply,
    /// the investigation or the ruling.
    /// </summary>
    private static bool ExceedsDocumentLimit(Complaint state, CommandEnvelope<ComplaintCommand> act) => act.Command switch
    {
        ReplyToComplaint => state.Papers.Length >= MaximumPapers && state.Papers.Any(paper => paper.Kind == CasePaperKind.Reply && paper.By == act.Actor.Party),
        // Apply the limit on notes when an examination begins, although its note is added only when it ends. Otherwise
        // the limit could prevent an examination from ending.
        NoteInquiry or BeginExamination => state.Papers.Count(paper => paper.Kind == CasePaperKind.Note) >= MaximumPapers,
        _ => false,
    };

    /// <summary>
    /// Whether a command's extra conditions, beyond role and stage, are met for this user. For example, only the
    /// complainant may withdraw a complaint.
    /// </summary>
    private static bool IsAvailableTo(Complaint state, Actor actor, string act) => act switch
    {
        "correct_complaint" or "withdraw_complaint" => state.Complainant == actor.Party && (act != "withdraw_complaint" || state.Withdrawn is null),
        "join_complaint" => state.AwaitedPartners().Contains(actor.Party),
        "accept_complaint" => state.AwaitedPartners().IsEmpty,
        "ask_correction" => state.Correction is null,
        "carry_out_ruling" => state.IsOutstanding && state.IsTenderee(actor),
        "serve_ruling" => state.Served is null,
        _ => true,
    };
}
