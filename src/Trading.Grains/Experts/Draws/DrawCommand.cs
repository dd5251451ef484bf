using System.Collections.Immutable;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Draws;

/// <summary>Opens an expert draw with its terms (录入抽取条件). Sent by an officer of the centre.</summary>
/// <param name="Centre">
/// The trading centre that owns the tender; null for the installation's first centre. Set by the server.
/// </param>
public sealed record OpenDraw(DrawTerms Terms, CentreId? Centre = null) : DrawCommand
{
    /// <summary>
    /// The state of the tender, pools and earlier draws, supplied by the server; null in draws that predate this field.
    /// </summary>
    public DrawFacts? Facts { get; init; }
}

/// <summary>The supervisor countersigns the draw's terms (会签).</summary>
/// <param name="Terms">The digest of the canonical JSON of the terms that the supervisor reviewed.</param>
/// <param name="Signed">The supervisor's signature; null from older clients.</param>
public sealed record CountersignDraw(Digest Terms, SignedTerms? Signed = null) : DrawCommand;

/// <summary>
/// 退回抽取条件: the officer or supervisor rejects the terms. The reason is one line of 1 to 500 characters.
/// </summary>
public sealed record RefuseTerms(string Reason) : DrawCommand;

/// <summary>Records that the system fixed the list of experts who can be drawn; see <see cref="PoolFrozen"/>.</summary>
public sealed record FreezePool(
    int Size,
    Digest Root,
    int Excluded,
    Digest? ExcludedRoot,
    ImmutableArray<DrawId>? Unknown = null,
    int? Own = null,
    string? Parts = null)
    : DrawCommand;

/// <summary>
/// A party joins the draw (参加抽取) and registers its encryption certificate. The other parties must use that certificate
/// for everything they encrypt to this party.
/// </summary>
public sealed record JoinDraw(string EncryptionCertificate) : DrawCommand;

/// <summary>
/// Records the encrypted list of drawn experts and all data derived from it. They are recorded in one command, so that
/// a crash cannot leave only some of them stored.
/// </summary>
/// <param name="PassedOver">
/// The pool positions of the experts to skip (see <see cref="PassOver"/>); null if there are none.
/// </param>
/// <param name="Contacts">
/// The experts' encrypted phone numbers (see <see cref="SealContacts"/>); null if the draw has no phone notification.
/// </param>
/// <param name="Letter">The encrypted letter that lists the drawn experts (see <see cref="SealLetter"/>).</param>
public sealed record SealNames(
    Digest File,
    string Header,
    ImmutableArray<int>? PassedOver = null,
    string? Contacts = null,
    ClosedFile? Letter = null) : DrawCommand;

/// <summary>Skips experts who share an employer with one drawn earlier.</summary>
public sealed record PassOver(ImmutableArray<int> Places) : DrawCommand;

/// <summary>
/// Records the sealed letter (密封函) that lists the drawn experts, encrypted to both key-share holders.
/// </summary>
public sealed record SealLetter(ClosedFile Letter) : DrawCommand;

/// <summary>Records the drawn experts' phone numbers in encrypted form.</summary>
/// <param name="Envelope">The <see cref="ExpertContacts"/>, encrypted to the notifier's key and base64-encoded.</param>
public sealed record SealContacts(string Envelope) : DrawCommand;

/// <summary>
/// 已通知: records that an expert was notified of the evaluation's time and place, and has not replied yet.
/// </summary>
/// <param name="Place">The expert's position in the frozen candidate pool.</param>
public sealed record NoteTold(int Place) : DrawCommand;

/// <summary>应答: records a called expert's reply, or that the deadline passed.</summary>
/// <param name="Place">The expert's position in the frozen candidate pool.</param>
/// <param name="Reason">The reason for declining: one line of 1 to 500 characters.</param>
public sealed record NoteAnswer(int Place, SeatAnswer Answer, string? Reason = null) : DrawCommand
{
    /// <summary>True if another committee expects the expert at the same time. Only the platform can set it.</summary>
    public bool? SitsElsewhere { get; init; }
}

/// <summary>
/// Submits one of the two key shares needed to decrypt the list of drawn experts (启封). The holder obtains its share by
/// decrypting its two entries in the encrypted file's header. The two 34-byte results are concatenated and
/// base64-encoded.
/// </summary>
public sealed record ReleaseHalf(string Half) : DrawCommand;

/// <summary>
/// Prints a numbered copy of the draw's result sheet (密封打印). A reprint needs a reason, and both key-share holders must
/// send this command.
/// </summary>
/// <param name="Reason">The reason for a reprint, 1 to 500 characters; null for the first copy.</param>
public sealed record PrintSheet(string? Reason = null) : DrawCommand;

/// <summary>直接确定: asks the supervisor to approve direct appointment on a statutory ground.</summary>
/// <param name="Case">
/// The statutory ground for direct appointment, one of <see cref="Law.ExpertAppointmentRulePack.Cases"/>.
/// </param>
/// <param name="Reason">
/// The reason, as one line of 1 to 500 characters. It is public, so it must not name any expert.
/// </param>
public sealed record AskAppointment(string Case, string Reason) : DrawCommand
{
    /// <summary>True if the lot already has a committee. The server sets it and ignores the caller's value.</summary>
    public bool? HasCommittee { get; init; }
}

/// <summary>
/// 会签直接确定: the supervisor approves appointing the experts directly instead of drawing them. Any experts already drawn
/// lose their seats.
/// </summary>
/// <param name="Terms">Digest of the <see cref="DirectAppointmentTerms"/>.</param>
/// <param name="Signed">The supervisor's signature on the appointment terms.</param>
public sealed record AgreeToAppointment(Digest Terms, SignedTerms Signed) : DrawCommand
{
    /// <summary>True if the lot already has a committee. The server sets it and ignores the caller's value.</summary>
    public bool? HasCommittee { get; init; }
}

/// <summary>
/// The supervisor refuses the direct appointment of experts (不同意直接确定), so the draw remains valid. The reason is one
/// line of 1 to 500 characters.
/// </summary>
public sealed record RefuseAppointment(string Reason) : DrawCommand;

/// <summary>
/// Cancels the evaluation meeting (取消评审) before the list of experts is decrypted. One key-share holder requests the
/// cancellation with a reason, and the other confirms it.
/// </summary>
/// <param name="Reason">
/// The reason for cancelling, 1 to 500 characters; null when confirming the other holder's request.
/// </param>
public sealed record CancelMeeting(string? Reason = null) : DrawCommand;

/// <summary>已告知取消: records that an invited expert was notified not to attend.</summary>
/// <param name="Place">The expert's position in the list of candidates that was fixed before the draw.</param>
public sealed record NoteDismissed(int Place) : DrawCommand;

/// <summary>
/// Sends a holder's key share to the computer that prints the sealed letter listing the drawn experts (密封打印). Both
/// key-share holders must choose the same computer. A reprint needs a reason.
/// </summary>
/// <param name="Printer">The printing computer's encryption certificate, PEM.</param>
/// <param name="Envelope">The encrypted key share, base64.</param>
public sealed record SendToPrinter(string Printer, string Envelope, string? Reason = null) : DrawCommand;

/// <summary>
/// The printing computer reports the status of a copy of the sealed letter: printing, printed or failed.
/// </summary>
/// <param name="Text">The reason why printing failed, if it did.</param>
public sealed record NoteLetter(int Number, LetterStep Step, string? Text = null) : DrawCommand;

/// <summary>Records the handover of the sealed letter (交出密封函) and its recipient, in 1 to 500 characters.</summary>
public sealed record HandOverLetter(int Number, string To) : DrawCommand;

/// <summary>Records that the sealed letter was opened on site, at the entrance (当场开启密封函).</summary>
public sealed record OpenLetter(int Number) : DrawCommand;

/// <summary>
/// Records an unanswered phone call to an expert (无人接听). After two unanswered calls, the next reserve expert is called.
/// </summary>
public sealed record NoteTry(int Place) : DrawCommand;

/// <summary>
/// Undoes an expert's reply that was just recorded (撤销应答). Allowed within a minute and before a reserve is notified.
/// </summary>
public sealed record UndoAnswer(int Place) : DrawCommand;

/// <summary>Records that an expert was reminded (已提醒) within the last hour before the meeting.</summary>
public sealed record NoteReminded(int Place) : DrawCommand;

/// <summary>签到: attestation staff or a gate verified the expert's identity card.</summary>
public sealed record CheckIn(int Place, CheckInKind Kind) : DrawCommand;

/// <summary>Records the list of drawn experts after it has been decrypted with both key shares.</summary>
public sealed record UnsealNames(DrawnNames Names) : DrawCommand;

/// <summary>暂停: suspends the draw because the authority suspended the tender.</summary>
/// <param name="Stop">The suspension's number in the tender.</param>
/// <param name="Notice">The number of the authority's written suspension notice.</param>
public sealed record HoldDraw(int Stop, string Notice) : DrawCommand;

/// <summary>Resumes the draw (恢复) because a suspension of the tender has ended.</summary>
public sealed record ResumeDraw(int Stop) : DrawCommand
{
    /// <summary>The recorded pause, for replay.</summary>
    public ProcedurePause? Pause { get; init; }
}

/// <summary>另定评审时间: reschedules a meeting whose time passed during a suspension.</summary>
public sealed record MoveMeeting(DateTimeOffset Meeting) : DrawCommand;

/// <summary>
/// Voids the draw, for example if the candidate pool was lost before the names were encrypted. Recording this ensures
/// that a draw is never repeated unnoticed.
/// </summary>
public sealed record EndDraw(string Cause) : DrawCommand;
