using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Notifications;

/// <summary>Something to tell, before it is known to whom, by what and in which language.</summary>
/// <param name="Key">Names it for good: a person is told of one key once by each channel.</param>
/// <param name="Link">Below the centre's address. It holds no token and names no party: whoever opens it sees what its own login shows.</param>
/// <param name="At">When it happened.</param>
public sealed record Notification(string Key, MessageTemplate Template, string Link, DateTimeOffset At)
{
    /// <summary>What fills the template, the same in both languages.</summary>
    public ImmutableSortedDictionary<string, string> Values { get; init; } = ImmutableSortedDictionary.Create<string, string>(StringComparer.Ordinal);

    /// <summary>What people wrote, such as reasons; left out of an SMS.</summary>
    public Wording? Details { get; init; }

    /// <summary>From when on it is of no use, and sent no more; null where that is never.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>Which the person must hold when it goes out; null where any person of the party may know it.</summary>
    public Role? Role { get; init; }

    /// <summary>The tender, the auction or whatever else it is about.</summary>
    public string? Matter { get; init; }

    /// <summary>The lot, or what else tells its task from others of the matter.</summary>
    public string? Part { get; init; }

    /// <summary>The act that it asks for: its delivery is shown beside that task.</summary>
    public string? Command { get; init; }

    public Notification With(string name, string value) => this with { Values = Values.SetItem(name, value) };

    /// <summary>With the time that it names, in Beijing, after which it is of no use.</summary>
    public Notification Due(DateTimeOffset time) =>
        With("time", time.ToOffset(BeijingDay.Offset).ToString(time.Second == 0 ? "yyyy-MM-dd HH:mm" : "yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture)) with { Until = time };

    /// <summary>Like <see cref="Due"/>, but writes midnight as 24:00 of the last day.</summary>
    public Notification DueByDay(DateTimeOffset time) =>
        DeadlineText.EndOfDay(time, "yyyy-MM-dd '24:00'") is { } day ? Due(time).With("time", day) : Due(time);

    /// <summary>The subject is one line, whatever a name holds.</summary>
    public (string Subject, string Text) In(bool english, MessageChannel channel)
    {
        var text = MessageTemplate.Fill(Template.Text.In(english), Values);
        return (
            Cut(string.Concat(MessageTemplate.Fill(Template.Subject.In(english), Values).Select(sign => char.IsControl(sign) ? ' ' : sign)), MessageLimits.SubjectCharacters),
            Cut(Details is null || channel == MessageChannel.Sms ? text : $"{text}\n\n{Details.In(english)}", MessageLimits.TextCharacters));
    }

    private static string Cut(string text, int most) => text.Length <= most ? text : text[..(char.IsHighSurrogate(text[most - 2]) ? most - 2 : most - 1)] + "…";
}
