using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Draws;

/// <summary>An expert draw was opened with its terms.</summary>
/// <param name="Centre">The trading centre that owns the draw; null for the installation's first centre.</param>
[ReplayCheck("conditions")]
public sealed record DrawOpened(DrawTerms Terms, CentreId? Centre = null) : DrawEvent
{
    /// <summary>
    /// The state of the tender, pools and earlier draws, supplied by the server; null in draws that predate this field.
    /// </summary>
    public DrawFacts? Facts { get; init; }
}

/// <summary>The supervisor countersigned the draw's terms (会签).</summary>
/// <param name="Signed">The supervisor's signature; null if approved without signing.</param>
[ReplayCheck("conditions")]
public sealed record DrawCountersigned(SignedTerms? Signed = null) : DrawEvent;

/// <summary>
/// The list of candidate experts was frozen. This happens before any party commits to its random secret.
/// </summary>
/// <param name="Size">The candidate count.</param>
/// <param name="Root">The Merkle root of the candidates' salted entries.</param>
/// <param name="Excluded">The number of excluded experts.</param>
/// <param name="ExcludedRoot">Merkle root of the exclusions and reasons; null if none.</param>
/// <param name="Unknown">
/// The earlier draws for this committee whose experts could not be left out of this pool; null if there are none. This
/// happens if an earlier draw had no result yet, or if its names were no longer in memory. An expert who is therefore
/// drawn twice is replaced after the list is decrypted.
/// </param>
/// <param name="Own">
/// If the draw was widened to a parent specialty, the number of candidates in the original specialty; otherwise null.
/// </param>
/// <param name="Parts">
/// Which specialty each candidate is drawn for. The string has one digit per candidate, in pool order, and each digit
/// is an index into the draw's specialties. Null if only one specialty is drawn.
/// </param>
[ReplayCheck("pool-frozen")]
public sealed record PoolFrozen(
    int Size,
    Digest Root,
    int Excluded,
    Digest? ExcludedRoot,
    ImmutableArray<DrawId>? Unknown = null,
    int? Own = null,
    string? Parts = null)
    : DrawEvent;

/// <summary>
/// A party joined the draw and registered its encryption certificate. The other parties use it to encrypt shares of
/// their secrets for this party.
/// </summary>
[ReplayCheck("commitments")]
public sealed record PartyJoined(int Party, string EncryptionCertificate) : DrawEvent;

/// <summary>
/// The drawn positions in the candidate pool were computed from the parties' revealed secrets. The positions are
/// public, but the experts' names are not.
/// </summary>
[ReplayCheck("drawn-places")]
public sealed record PlacesDrawn(Digest Seed, ImmutableArray<int> Indices, ImmutableArray<int> Reserves) : DrawEvent;

/// <summary>
/// The drawn experts' names were encrypted (密封) so that only the centre and the supervisor together can decrypt them.
/// </summary>
/// <param name="File">
/// The SM3 digest of the encrypted file, which has the bidseal/1 format and the part type <c>names</c>.
/// </param>
/// <param name="Header">The file header, used to verify key shares.</param>
[ReplayCheck("sealed-list")]
public sealed record NamesSealed(Digest File, string Header) : DrawEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [File];
}

/// <summary>
/// The experts at these pool positions were skipped, because each shares an employer with an expert drawn earlier. This
/// can be verified once the list is decrypted.
/// </summary>
[Visible(Visibility.Restricted)]
public sealed record PlacesPassedOver(ImmutableArray<int> Places) : DrawEvent;

/// <summary>The drawn experts' phone numbers were encrypted for the notifier, who calls them.</summary>
/// <param name="Envelope">
/// The phone numbers, encrypted to the notifier's key. The value is also encrypted at rest.
/// </param>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record ContactsSealed([property: Private] string? Envelope) : DrawEvent;

/// <summary>An expert was given the time and place, which starts the reply period.</summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record SeatTold(int Place) : DrawEvent;

/// <summary>
/// A drawn expert replied to the invitation to attend. At this point only the notifier, who has the experts' phone
/// numbers but not their names, could identify the expert.
/// </summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record SeatAnswered(int Place, SeatAnswer Answer, [property: Private] string? Reason) : DrawEvent
{
    /// <summary>True if another committee expects the expert at the same time. Only the platform can set it.</summary>
    public bool? SitsElsewhere { get; init; }
}

/// <summary>The sealed letter (密封函) that lists the drawn experts was encrypted to both key-share holders.</summary>
[ReplayCheck("letter")]
public sealed record LetterSealed(Digest File, string Header) : DrawEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [File];
}

/// <summary>
/// A key-share holder sent its share to the computer that prints the sealed letter listing the drawn experts.
/// </summary>
/// <param name="Envelope">
/// The key share, encrypted to the printing computer's key. The value is also encrypted at rest.
/// </param>
[Visible(Visibility.Restricted)]
[ReplayCheck("letter")]
public sealed record LetterHalfSent(int Number, int Keeper, string Printer, string? Reason, [property: Private] string? Envelope) : DrawEvent;

/// <summary>A printed copy of the sealed letter (密封函) changed status.</summary>
/// <param name="Text">The reason why printing failed, or the person to whom the letter was handed over.</param>
[Visible(Visibility.Restricted)]
[ReplayCheck("letter")]
public sealed record LetterNoted(int Number, LetterStep Step, string? Text) : DrawEvent;

/// <summary>A phone call to a drawn expert went unanswered.</summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record SeatTried(int Place) : DrawEvent;

/// <summary>A reply recorded by mistake was undone.</summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record AnswerUndone(int Place) : DrawEvent;

[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record SeatReminded(int Place) : DrawEvent;

/// <summary>A drawn expert checked in (签到).</summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record ExpertCheckedIn(int Place, CheckInKind Kind) : DrawEvent;

/// <summary>
/// A numbered copy of the draw's result sheet was sent to a printer. The sheet contains no expert names.
/// </summary>
/// <param name="Number">The copy number, starting at 1.</param>
/// <param name="Reason">The reason for a reprint.</param>
[ReplayCheck("sheets")]
public sealed record SheetPrinted(int Number, string? Reason = null) : DrawEvent;

/// <summary>
/// A key-share holder requested a reprint of the result sheet. The other holder must confirm and print it.
/// </summary>
[ReplayCheck("sheets")]
public sealed record ReprintAsked(int Keeper, string Reason) : DrawEvent;

/// <summary>A key-share holder submitted its share of the key that decrypts the list of drawn experts.</summary>
/// <param name="Half">
/// The key share, in base64. It consists of the two entries in the encrypted list's header that are addressed to this
/// holder, as decrypted by the holder. The value is encrypted at rest.
/// </param>
[Visible(Visibility.Restricted)]
public sealed record HalfReleased(int Keeper, [property: Private] string? Half) : DrawEvent;

/// <summary>The list of drawn experts was decrypted (启封).</summary>
/// <param name="Sm3">Digest of the whole list.</param>
/// <param name="Names">The list of drawn experts, which is encrypted at rest.</param>
[Visible(Visibility.Restricted)]
public sealed record NamesUnsealed(Digest Sm3, [property: Private] DrawnNames? Names) : DrawEvent;

/// <summary>直接确定: an officer requested direct appointment of experts.</summary>
/// <param name="Case">The statutory ground.</param>
/// <param name="Article">The legal basis.</param>
[ReplayCheck("given-up")]
public sealed record AppointmentAsked(string Case, string Article, string Reason) : DrawEvent;

/// <summary>The supervisor approved the direct appointment of experts, which ends the draw.</summary>
[ReplayCheck("given-up")]
public sealed record AppointmentAgreed(SignedTerms Signed) : DrawEvent;

/// <summary>The supervisor refused the direct appointment of experts; the draw remains valid.</summary>
[ReplayCheck("given-up")]
public sealed record AppointmentRefused(string Reason) : DrawEvent;

/// <summary>
/// One of the draw's two key-share holders asked to cancel the draw. The other holder must confirm the cancellation.
/// </summary>
[ReplayCheck("given-up")]
public sealed record CancellationAsked(int Keeper, string Reason) : DrawEvent;

/// <summary>An expert was notified not to attend.</summary>
[Visible(Visibility.Restricted)]
[ReplayCheck("calls")]
public sealed record SeatDismissed(int Place) : DrawEvent;

/// <summary>The draw is suspended until the tender resumes.</summary>
[ReplayCheck("stops")]
public sealed record DrawHeld(int Stop, string Notice) : DrawEvent;

/// <summary>
/// A suspension of the draw ended. The experts' reply periods and the deadlines of the commit-reveal rounds restart.
/// </summary>
[ReplayCheck("stops")]
public sealed record DrawResumed(int Stop) : DrawEvent
{
    /// <summary>The pause that keeps the time limits stopped until their resumption is announced, or null.</summary>
    public ProcedurePause? Pause { get; init; }
}

/// <summary>The meeting was rescheduled; experts who accepted are asked again.</summary>
[ReplayCheck("stops")]
public sealed record MeetingMoved(DateTimeOffset Meeting) : DrawEvent;

/// <summary>
/// The draw was voided, either before it produced a list or before a committee was formed from the list.
/// </summary>
/// <param name="Cause">The cause code, such as POOL_TOO_SMALL.</param>
/// <param name="Found">
/// The count that caused the draw to be voided, such as the number of candidates; null if none applies.
/// </param>
/// <param name="Reason">The reason given, if a user ended the draw.</param>
/// <param name="Parts">How many candidates each specialty had, where several are drawn together.</param>
public sealed record DrawEnded(string Cause, int? Found = null, string? Reason = null, ImmutableArray<int>? Parts = null) : DrawEvent;
