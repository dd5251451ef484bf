using System.Collections.Immutable;
using System.Globalization;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Web.Platform.Calendars;

/// <summary>The public calculator of statutory time limits (法定时限推算). It needs no script: all input is in the query string.</summary>
internal sealed class TimeLimitCalculatorModel(ILawProvider law, TimeProvider clock) : PageModel
{
    /// <summary>
    /// The procurement methods whose time limits the page lists first. The time limits for auctions and agencies are on
    /// a separate tab.
    /// </summary>
    private static readonly ImmutableArray<RulePackSubject> Methods =
    [
        .. RulePackCatalog.Subjects.TakeWhile(subject =>
            AuctionRulePack.All.All(pack => !pack.Name.StartsWith(subject.Id + "/", StringComparison.Ordinal)))
    ];

    private TimeLimitQuery _question = new("", null);

    public ClockAnswer? Answer { get; private set; }

    public Refusal? Refusal { get; private set; }

    public RulePackSubject Subject { get; private set; } = Methods[0];

    /// <summary>The rule packs shown: those in force, or the selected one.</summary>
    public ImmutableArray<LawPack> Packs { get; private set; } = [];

    /// <summary>The rule pack selected by version; null if the packs in force are shown.</summary>
    public LawPack? Chosen { get; private set; }

    /// <summary>
    /// The other versions of the rule packs for the selected topic: those that the page is not showing.
    /// </summary>
    public ImmutableArray<LawPack> Others { get; private set; } = [];

    public DateOnly Today { get; private set; }

    public static ImmutableArray<RulePackSubject> First => Methods;

    public static IEnumerable<RulePackSubject> Further => RulePackCatalog.Subjects.Except(Methods);

    public bool IsFurther => !Methods.Contains(Subject);

    /// <summary>
    /// Whether the calculator works backwards: the user gives an end date and gets the latest possible start date.
    /// </summary>
    public bool IsBack => !string.IsNullOrWhiteSpace(_question.End);

    public string Day => DayOf(IsBack ? _question.End : _question.Start) is { Length: > 0 } day ? day : CalendarsModel.Iso(Today);

    public string Time =>
        TimeLimitQuery.ParseTime(_question.Start ?? "") is { TimeOfDay: { Ticks: > 0 } time }
            ? time.ToString(@"hh\:mm", CultureInfo.InvariantCulture)
            : "";

    public (string From, string To) Pause =>
        _question.Pauses is [var pause, ..] && pause.Split("..") is [var from, var to]
            ? (DayOf(from), DayOf(to))
            : ("", "");

    /// <summary>The query string of a permalink. It pins the pack's version, so the result stays the same when a new pack takes effect.</summary>
    public string Permanent => string.Concat(
        $"?clock={Answer!.Question}",
        QueryPart("start", _question.Start),
        QueryPart("end", _question.End),
        string.Concat(_question.Pauses.Select(pause => QueryPart("pause", pause))));

    /// <summary>The equivalent CLI command.</summary>
    public string CommandLine =>
        string.Join(
            ' ',
            new[] { "trading clock", Answer!.Question, IsBack ? $"--end {Day}" : Day }
                .Concat(_question.Pauses.Select(pause => $"--pause {pause}")));

    public void OnGet()
    {
        var (query, inForce) = (Request.Query, law.InForce);
        var catalog = RulePackCatalog.Of(inForce.Parameters);
        Today = BeijingDay.Of(clock.GetUtcNow());
        _question = WithFormFields(RulePackApi.Read(query), query);
        if (!string.IsNullOrWhiteSpace(_question.Start) || !string.IsNullOrWhiteSpace(_question.End))
        {
            (Answer, Refusal) = _question.Evaluate(inForce);
        }

        var day = TimeLimitQuery.ParseTime(_question.Start ?? _question.End ?? "") is { } asked ? BeijingDay.Of(asked) : Today;
        var named = query["pack"].ToString() is { Length: > 0 } pack ? pack : NameOf(_question.Clock);
        var found = named.Length == 0 ? null : catalog.Find(named, day) ?? catalog.Find(named, Today);
        Subject = RulePackCatalog.Subjects.FirstOrDefault(subject => subject.Id == query["method"]) is { } method
            && (found is null || method.Has(found) || method.Beside.Contains(found.Name))
            ? method
            : found is not null ? RulePackCatalog.SubjectOf(found) : Subject;
        var current = catalog.Of(Subject, day);
        if (current.IsEmpty)
        {
            current = catalog.Of(Subject, Today);
        }

        Chosen = found is not null && named.Contains('@', StringComparison.Ordinal) && !current.Contains(found) ? found : null;
        Packs = Chosen is null ? current : [Chosen];
        Others =
        [
            .. catalog.Packs.Where(one =>
                (Subject.Has(one) || Subject.Beside.Contains(one.Name)) && !Packs.Contains(one))
                .OrderByDescending(one => one.Name, StringComparer.Ordinal)
                .ThenByDescending(one => one.Revision)
        ];
    }

    /// <summary>
    /// Returns the value that identifies a time limit in the <c>clock</c> query parameter. It includes the rule pack's
    /// version only if the user selected a specific version.
    /// </summary>
    public string NameOf(LawPack pack, Clock clock) => $"{(Chosen is not null ? pack.Version : Subject.Has(pack) ? Subject.Id : pack.Name)}/{clock.Id}";

    public bool IsSelected(LawPack pack, Clock clock) =>
        _question.Clock == NameOf(pack, clock) || Answer?.Question == $"{pack.Version}/{clock.Id}";

    /// <summary>
    /// Returns the time limit query, completed from the form's separate fields: the date, whether that date is the
    /// start or the end, the time of day, and a suspension period.
    /// </summary>
    private static TimeLimitQuery WithFormFields(TimeLimitQuery question, IQueryCollection query)
    {
        string Of(string name) => query[name].ToString();
        var pauses = Of("from").Length + Of("to").Length > 0 ? question.Pauses.Add($"{Of("from")}..{Of("to")}") : question.Pauses;
        return Of("day") is not { Length: > 0 } day ? question with { Pauses = pauses }
            : Of("known") == "end" ? question with { Start = null, End = day, Pauses = pauses }
            : question with { Start = Of("time") is { Length: > 0 } time ? $"{day}T{time}" : day, End = null, Pauses = pauses };
    }

    private static string NameOf(string question) => question.LastIndexOf('/') is > 0 and var at ? question[..at] : "";

    private static string QueryPart(string name, string? value) => string.IsNullOrWhiteSpace(value) ? "" : $"&{name}={Uri.EscapeDataString(value)}";

    private static string DayOf(string? text) => TimeLimitQuery.ParseTime(text ?? "") is { } moment ? CalendarsModel.Iso(BeijingDay.Of(moment)) : "";
}
