using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>A message before its recipient, channel and language are chosen.</summary>
/// <param name="Key">A stable deduplication key: a user receives each key once per channel.</param>
/// <param name="Link">
/// A URL relative to the site. It contains no token or party, so access depends on the reader's login.
/// </param>
/// <param name="At">When the reported event happened; for a reminder, when it is due to be sent.</param>
public sealed record Notification(string Key, MessageTemplate Template, string Link, DateTimeOffset At)
{
    /// <summary>The placeholder values, shared by both languages.</summary>
    public ImmutableSortedDictionary<string, string> Values { get; init; } = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>User-written text, such as reasons; omitted from an SMS.</summary>
    public Wording? Details { get; init; }

    /// <summary>The time after which the message is no longer sent, if any.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The role that the recipient must hold at send time; null for any user of the party.</summary>
    public Role? Role { get; init; }

    /// <summary>The id of the tender, auction or other procedure.</summary>
    public string? Matter { get; init; }

    /// <summary>The lot, or another key that identifies the task within the procedure.</summary>
    public string? Part { get; init; }

    /// <summary>
    /// The command that the message asks the recipient to perform, if any. The message's delivery status is shown
    /// beside the matching task.
    /// </summary>
    public string? Command { get; init; }

    public Notification With(string name, string value) => this with { Values = Values.SetItem(name, value) };

    /// <summary>Sets the deadline shown in the text, in Beijing time, which is also the message's expiry.</summary>
    public Notification WithDeadline(DateTimeOffset time) =>
        With(
            "time",
            time.ToOffset(BeijingDay.Offset).ToString(
                time.Second == 0 ? "yyyy-MM-dd HH:mm" : "yyyy-MM-dd HH:mm:ss",
                CultureInfo.InvariantCulture)) with { Until = time };

    /// <summary>
    /// Like <see cref="WithDeadline"/>, but shows a midnight deadline as 24:00 of the day that ends, instead of 00:00
    /// of the next day.
    /// </summary>
    public Notification WithDayDeadline(DateTimeOffset time) =>
        DeadlineText.EndOfDay(time, "yyyy-MM-dd '24:00'") is { } day ? WithDeadline(time).With("time", day) : WithDeadline(time);

    /// <summary>
    /// For government procurement, converts the template's subject and text to that terminology. The template's name
    /// and the values inserted into it do not change.
    /// </summary>
    public Notification InTermsOf(TransactionKind kind, ProcurementMethod method)
    {
        return kind.IsProcurement() ? this with { Template = Template with { Subject = Reword(Template.Subject), Text = Reword(Template.Text) } } : this;

        // Reduce the combined term 中标（成交） ("award") to 中标, which Term then converts to the right word for the
        // procurement method.
        Wording Reword(Wording wording) =>
            new(Term(wording.Chinese.Replace("中标（成交）", "中标", StringComparison.Ordinal), isEnglish: false), Term(wording.English, isEnglish: true));

        string Term(string text, bool isEnglish) => NonTenderTerminology.Of(GovernmentProcurementTerminology.Of(text, isEnglish), method, isEnglish);
    }

    /// <summary>Renders the message. The subject is always one line, even if a name contains line breaks.</summary>
    public (string Subject, string Text) Render(bool english, MessageChannel channel)
    {
        var text = MessageTemplate.Fill(Template.Text.In(english), Values);
        return (
            Truncate(
                string.Concat(MessageTemplate.Fill(Template.Subject.In(english), Values)
                    .Select(character => char.IsControl(character) ? ' ' : character)),
                MessageLimits.SubjectCharacters),
            Truncate(Details is null || channel == MessageChannel.Sms ? text : $"{text}\n\n{Details.In(english)}", MessageLimits.TextCharacters));
    }

    private static string Truncate(string text, int maxLength) =>
        text.Length <= maxLength
            ? text
            : text[..(char.IsHighSurrogate(text[maxLength - 2]) ? maxLength - 2 : maxLength - 1)] + "…";
}
