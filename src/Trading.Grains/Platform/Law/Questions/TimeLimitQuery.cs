using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Shell;

namespace Trading.Grains.Law;

/// <summary>
/// A user's query about a time limit. Input is parsed leniently, and invalid input is refused with an explanation.
/// </summary>
/// <param name="Clock">
/// The name of the rule pack and time limit. For example, <c>consultation/preparation</c> uses the pack in force on the
/// day, and <c>consultation/2026@1/preparation</c> uses that specific revision.
/// </param>
/// <param name="Start">The start date in Beijing, optionally with a time; null if the end is given.</param>
/// <param name="End">The intended end date; the answer is then the last possible start date.</param>
/// <param name="Pauses">
/// The periods in which the procedure was suspended, such as <c>2027-03-05..2027-03-09</c>.
/// </param>
public sealed record TimeLimitQuery(string Clock, string? Start, string? End = null, ImmutableArray<string> Pauses = default)
{
    /// <summary>The maximum number of pauses, which is more than any real procedure has had.</summary>
    public const int MostPauses = 20;

    private const int MaxTextLength = 100;

    private static readonly string[] DateFormats = ["yyyy-M-d", "yyyy/M/d", "yyyy.M.d", "yyyy年M月d日", "yyyyMMdd"];

    private static readonly string[] TimeFormats = ["", "'T'H:mm", " H:mm", "'T'H:mm:ss", " H:mm:ss"];

    /// <summary>
    /// Parses a date with an optional time as Beijing time, accepting common formats such as 2027-3-5 and 2027/3/5.
    /// Returns null if the text is invalid.
    /// </summary>
    public static DateTimeOffset? ParseTime(string text) => DateTime.TryParseExact(
        text.Trim(), [.. DateFormats.SelectMany(day => TimeFormats.Select(time => day + time))],
        CultureInfo.InvariantCulture, DateTimeStyles.None, out var read)
        && read.Year > 1
            ? new DateTimeOffset(read, BeijingDay.Offset) : null;

    /// <summary>Returns the answer or a refusal.</summary>
    public (ClockAnswer? Answer, Refusal? Refusal) Evaluate(LawInForce law)
    {
        var pauses = Pauses.IsDefault ? [] : Pauses;
        if (string.IsNullOrWhiteSpace(Start) == string.IsNullOrWhiteSpace(End))
        {
            return (null, TimeLimitQueryRefusal.OneDayNeeded);
        }

        var dateText = (string.IsNullOrWhiteSpace(Start) ? End : Start)!;
        if (ParseTime(dateText) is not { } moment)
        {
            return (null, TimeLimitQueryRefusal.NoSuchDay(Truncate(dateText)));
        }

        var day = BeijingDay.Of(moment);
        if (!law.Calendar.Covers(day))
        {
            return (null, TimeLimitQueryRefusal.Beyond(day, law.Calendar));
        }

        if (pauses.Length > MostPauses || pauses.Any(pause => ReadPause(pause) is null))
        {
            return (null, TimeLimitQueryRefusal.PauseUnreadable.With("most", MostPauses));
        }

        var at = Clock.LastIndexOf('/');
        var (name, id) = at < 0 ? (Clock, "") : (Clock[..at], Clock[(at + 1)..]);
        if (RulePackCatalog.Of(law.Parameters).Find(name, day) is not { } pack)
        {
            return (null, TimeLimitQueryRefusal.NoSuchPack(Truncate(name), day));
        }

        if (pack.Clocks.FirstOrDefault(clock => clock.Id == id) is not { } found)
        {
            return (null, TimeLimitQueryRefusal.NoSuchClock(Truncate(id), pack));
        }

        ImmutableArray<ClockPause> parsedPauses = [.. pauses.Select(pause => ReadPause(pause)!)];
        return string.IsNullOrWhiteSpace(Start)
            ? ClockAnswer.CountBackFrom(pack, found, day, law.Calendar, parsedPauses)
            : ClockAnswer.From(pack, found, moment, law.Calendar, parsedPauses);
    }

    private static ClockPause? ReadPause(string text) =>
        text.Split("..") is [var first, var last] && ParseTime(first) is { } from && ParseTime(last) is { } to && from <= to
            ? new ClockPause(BeijingDay.Of(from), BeijingDay.Of(to), StoodStill: true) : null;

    private static string Truncate(string text) => text.Length <= MaxTextLength ? text : text[..MaxTextLength] + "…";
}
