using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Grains.Draws;

/// <summary>A drawn expert's phone number, without the name.</summary>
/// <param name="Place">The expert's position in the frozen candidate pool.</param>
public sealed record ExpertContact(int Place, string Phone);

/// <summary>
/// 通知名单: the phone numbers of the drawn experts and reserves. The list is encrypted for the staff member who phones
/// them (the notifier).
/// </summary>
public sealed record ExpertContacts(string Draw, ImmutableArray<ExpertContact> Contacts)
{
    /// <summary>Returns the plaintext to encrypt.</summary>
    public byte[] ToCanonicalJson() => CanonicalJson.Serialize(this);

    /// <summary>Parses canonical JSON strictly.</summary>
    /// <exception cref="FormatException">The JSON is malformed.</exception>
    public static ExpertContacts Parse(ReadOnlySpan<byte> json) => CanonicalJson.Deserialize<ExpertContacts>(json);
}

/// <summary>A notified expert who has not replied.</summary>
/// <param name="Until">The deadline, after which a reserve is called.</param>
public sealed record AwaitedAnswer(int Place, DateTimeOffset Until);

/// <summary>The call list and phone scripts for the notifier, who phones the drawn experts.</summary>
/// <param name="Meeting">The time of the evaluation meeting. Experts are given only this time and the location.</param>
/// <param name="Contacts">The <see cref="ExpertContacts"/>, encrypted to the notifier's key and base64-encoded.</param>
/// <param name="Waiting">
/// The experts whose reply is still needed, in the order drawn. Each is identified by position in the expert pool.
/// </param>
/// <param name="Accepted">
/// The experts who accepted, identified by position in the expert pool. They may still cancel.
/// </param>
/// <param name="Awaited">The experts who were notified but have not replied, with their reply deadlines.</param>
public sealed record DrawCalls(
    DrawId Draw, DateTimeOffset Meeting, string Place, string Contacts, ImmutableArray<int> Waiting, ImmutableArray<int> Accepted,
    ImmutableArray<AwaitedAnswer> Awaited)
{
    /// <summary>
    /// The experts who must be told not to attend, identified by their positions in the draw's candidate list.
    /// <see cref="NoteDismissed"/> records each phone call.
    /// </summary>
    public ImmutableArray<int> ToDismiss { get; init; } = [];

    /// <summary>The pool positions of the experts who are due a meeting reminder.</summary>
    public ImmutableArray<int> ToRemind { get; init; } = [];

    /// <summary>The pool positions of the experts who missed the first call and have yet to reply.</summary>
    public ImmutableArray<int> Tried { get; init; } = [];

    /// <summary>The experts' replies that can still be undone, each with the deadline for undoing it.</summary>
    public ImmutableArray<AwaitedAnswer> Undoable { get; init; } = [];

    /// <summary>
    /// Counts the calls still to be made. An expert who was notified needs none: a reply or its timeout comes next.
    /// </summary>
    public int CountDue() => Waiting.Length - Awaited.Length + ToRemind.Length + ToDismiss.Length;

    /// <summary>The invitation script, which gives only the time and the centre's address.</summary>
    public static string InvitationWords(DateTimeOffset meeting, string place) =>
        $"您好，这里是公共资源交易中心。请您于 {FormatTime(meeting)}，到{place}参加评审。能参加请说“参加”，不能参加请说明原因。";

    /// <summary>The reminder script for experts who accepted.</summary>
    public static string ReminderWords(DateTimeOffset meeting, string place) => $"您好，这里是公共资源交易中心。提醒您于 {FormatTime(meeting)}，到{place}参加评审。";

    /// <summary>The cancellation script for experts who were already notified.</summary>
    public static string DismissalWords(DateTimeOffset meeting) => $"您好，这里是公共资源交易中心。原定 {FormatTime(meeting)} 的评审，您不必前来。给您带来不便，请谅解。";

    private static string FormatTime(DateTimeOffset at) => at.ToOffset(TimeSpan.FromHours(8)).ToString("yyyy-MM-dd HH:mm", CultureInfo.InvariantCulture);

    /// <summary>
    /// Returns the list of experts to phone. Returns null unless the caller is the draw's notifier (the person who
    /// makes the calls) and the list of drawn experts has been encrypted.
    /// </summary>
    internal static DrawCalls? Of(Draw draw, Actor actor, DateTimeOffset now = default) =>
        draw is { Terms: { } terms, Contacts.Envelope: { } contacts } && IsNotifier(draw, actor) && actor.Serves(draw.Opened?.Centre)
            ? new DrawCalls(
                draw.Id, terms.Meeting, terms.Place, contacts, [.. draw.Waiting],
                [.. draw.Ended is null && draw.Holds.IsEmpty && !draw.NeedsMeeting ? draw.Accepted : []],
                [.. draw.Awaited])
            {
                ToDismiss = [.. draw.ToDismiss],
                ToRemind = draw.Ended is null
                    && draw.Holds.IsEmpty
                    && now >= terms.Meeting - DrawRules.ReminderTime
                    && now < terms.Meeting
                    ? [.. draw.Accepted.Except(draw.Reminded)]
                    : [],
                Tried = [.. draw.Waiting.Where(draw.Tries.ContainsKey)],
                Undoable = [.. draw.Undoable(now)],
            }
            : null;

    internal static bool IsNotifier(Draw draw, Actor actor) =>
        actor.Role == Role.Notifier && draw.Terms?.Notifier is { } pem && Certificate.FromPem(pem).CreditCode == actor.Party.Value;
}
