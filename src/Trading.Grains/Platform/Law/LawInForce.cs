using System.Collections.Immutable;
using System.Text.Json;
using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Law;

/// <summary>
/// The working-day calendars and the revision of the business rules that apply to a command. The grain base class
/// attaches them to each command. Whenever they change, the event stream records the change, so that a replay uses the
/// same values. Immutable.
/// </summary>
/// <param name="Rules">The revision of the business rules; see <see cref="CurrentRules"/>.</param>
public sealed record LawInForce(WorkingCalendar Calendar, int Rules)
{
    /// <summary>
    /// This release's rules revision. It increases when a rule becomes stricter; commands accepted under an earlier
    /// revision remain valid. <c>src/Shared/RuleSwitches.cs</c> lists what each revision changed.
    /// </summary>
    public const int CurrentRules = RuleSwitches.CurrentRevision;

    /// <summary>The current rules with the built-in calendars.</summary>
    public static LawInForce OfRelease { get; } = new(WorkingCalendar.OfRelease, CurrentRules);

    /// <summary>
    /// The calendars and rules revision assumed for old commands, which were decided before streams began to record
    /// these values.
    /// </summary>
    public static LawInForce BeforeNotes { get; } = new(WorkingCalendar.OfRelease, 0);

    /// <summary>Looks up a current or former calendar by version; returns null if it was never in force here.</summary>
    public Func<string, WorkingCalendar?> Known { get; init; } = _ => null;

    /// <summary>
    /// The centre's overrides of configurable legal parameters (<see cref="LawParameterOverrides"/>); null if there are
    /// none.
    /// </summary>
    public string? Parameters { get; init; }

    public LawNote Note => new(Calendar.Version, Rules, Parameters);

    internal RuleSwitches Switches => new(Rules);

    /// <summary>
    /// Computes a participant's deadline under the current working-day calendar and under every calendar that the event
    /// stream used earlier, and returns the latest result. A new holiday notice can thus extend a period that was
    /// announced to participants, but cannot shorten it.
    /// </summary>
    /// <param name="noted">The calendar versions and rules revisions that the stream has recorded so far.</param>
    /// <param name="count">Computes the time limit under a calendar.</param>
    public ClockCheck Longest(ImmutableArray<LawNote> noted, Func<WorkingCalendar, ClockCheck> count)
    {
        var longest = count(Calendar);
        foreach (var calendar in noted.Select(note => note.Calendar)
            .Distinct()
            .Where(version => version != Calendar.Version)
            .Select(Known)
            .OfType<WorkingCalendar>())
        {
            var underEarlier = count(calendar);
            longest = longest.Before is null ? longest.Outcome == ClockOutcome.TooEarly && underEarlier.IsKept ? underEarlier : longest
                : longest with
                {
                    Before = Later(longest.Before, underEarlier.Before),
                    LateFrom = Later(longest.LateFrom, underEarlier.Before),
                    Tolerated = Later(longest.Tolerated, underEarlier.Before)
                };
        }

        return longest;
    }

    private static DateTimeOffset? Later(DateTimeOffset? one, DateTimeOffset? other) => other > one ? other : one;
}

/// <summary>
/// Provides the holiday calendars, rules revision and legal parameters under which commands are decided.
/// </summary>
public interface ILawProvider
{
    /// <summary>
    /// The calendars and rules that apply to the next command. They can change while the server runs.
    /// </summary>
    LawInForce InForce { get; }

    /// <summary>
    /// Returns the JSON of one version of a year's working calendar, such as <c>2028@c1</c>; null if this installation
    /// never used that version.
    /// </summary>
    string? CalendarJsonOf(string year);

    /// <summary>
    /// Reloads the law, so that a caller sees its own change immediately. Every node also reloads automatically.
    /// </summary>
    ValueTask Refresh(CancellationToken cancellation = default);
}

/// <summary>Provides only the built-in law, for use outside a running server.</summary>
public sealed class BuiltInLawProvider : ILawProvider
{
    public LawInForce InForce => LawInForce.OfRelease;

    public string? CalendarJsonOf(string year) => WorkingCalendar.Released().FirstOrDefault(one => one.Version == year)?.ToText();

    public ValueTask Refresh(CancellationToken cancellation = default) => ValueTask.CompletedTask;
}

/// <summary>An event that can record a change of the law in force.</summary>
public interface ILawNoted
{
    LawNote? Law { get; }
}

/// <summary>
/// A note on an event that records which calendar version, rules revision and legal parameters were in force, so that a
/// replay uses the same ones.
/// </summary>
/// <param name="Calendar">
/// The calendar version, which lists every year whose holiday notice was known, such as <c>2026@1+2027@1</c>.
/// </param>
/// <param name="Parameters">
/// The centre's overrides of configurable legal parameters; see <see cref="LawInForce.Parameters"/>.
/// </param>
public sealed record LawNote(string Calendar, int Rules, string? Parameters = null)
{
    /// <summary>
    /// Returns the calendar version and rules revision noted on a recorded event; null if the event has no such note,
    /// as most do not.
    /// </summary>
    public static LawNote? Of(RecordedEvent recorded)
    {
        // Search the text before parsing the JSON, because streams are long and few events have a "law" property.
        if (!recorded.Body.Contains("\"law\":{", StringComparison.Ordinal))
        {
            return null;
        }

        using var body = JsonDocument.Parse(recorded.Body);
        return body.RootElement.TryGetProperty("law", out var law) ? law.Deserialize<LawNote>(GrainJson.Options) : null;
    }

    /// <summary>
    /// Records the calendar version and rules under which a command was decided, if they have changed since the stream
    /// last recorded them. They are attached as a note to the command's first public event, because the note must be
    /// visible to everyone.
    /// </summary>
    /// <param name="law">
    /// The calendars and rules in force; null for a command decided outside a grain, in which case no note is added.
    /// </param>
    /// <param name="note">Returns an event with the note attached.</param>
    internal static Decision<TEvent> On<TEvent>(Decision<TEvent> decision, LawNote? last, LawInForce? law, Func<TEvent, LawNote, TEvent> note)
        where TEvent : class
    {
        if (decision is not Decision<TEvent>.Accepted { Events: var events }
            || law is not { Switches.RecordsLaw: true, Note: var currentNote }
            || currentNote == last)
        {
            return decision;
        }

        for (var i = 0; i < events.Length; i++)
        {
            if (EventCodec<TEvent>.Instance.VisibilityOf(events[i]) == Visibility.Public)
            {
                return events.SetItem(i, note(events[i], currentNote));
            }
        }

        return decision;
    }
}
