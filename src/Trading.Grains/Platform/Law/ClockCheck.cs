namespace Trading.Grains.Law;

/// <summary>The outcome of checking a time limit.</summary>
public enum ClockOutcome
{
    Kept,

    /// <summary>The action governed by the time limit took place before <see cref="ClockCheck.NotBefore"/>.</summary>
    TooEarly,

    /// <summary>The end event is at or after <see cref="ClockCheck.LateFrom"/>.</summary>
    TooLate,

    /// <summary>Undetermined: the period is outside the calendar's range.</summary>
    BeyondCalendar,

    /// <summary>Undetermined: the time limit is not in force on the day of the start event.</summary>
    NotInForce,
}

/// <summary>
/// The result of checking two instants against a statutory time limit: outcome, article and computed dates. If the
/// period could be computed, <see cref="NotBefore"/> is set, and so is <see cref="Before"/> for a maximum period.
/// </summary>
/// <param name="Clock">The time limit, with its article and descriptions.</param>
/// <param name="Outcome">Whether the time limit was met and, if not, why.</param>
/// <param name="Pack">The rule pack and its revision, such as <c>works/2026@1</c>.</param>
/// <param name="Calendar">
/// The calendar years used, such as <c>2026@1</c>; all loaded years if the period could not be computed.
/// </param>
/// <param name="LastDay">
/// The period's last day, after any extension for days off. If the year's official holidays are not yet published, a
/// cautious date is used: the latest possible for a minimum period, and the earliest possible for a maximum period.
/// </param>
/// <param name="NotBefore">
/// The earliest instant at which the action governed by the time limit may happen, inclusive. It is never before the
/// period's start.
/// </param>
/// <param name="Before">
/// The deadline for the action governed by the time limit, as shown to users. It is exclusive.
/// </param>
/// <param name="LatestStart">
/// The latest day on which a minimum period could start and still be met by the given end time; null for a maximum
/// period.
/// </param>
/// <param name="LateFrom">
/// The instant from which the deadline has certainly been missed, whichever holidays are announced later. It differs
/// from <see cref="Before"/> only while the date is provisional.
/// </param>
/// <param name="Tolerated">
/// The instant from which exercising a time-limited right is refused as late. If the period ends on an ordinary
/// weekend, this is the end of the next working day, because courts extend such periods. Duties and warnings use
/// <see cref="Before"/> instead.
/// </param>
/// <param name="IsProvisional">
/// Whether <see cref="LastDay"/> is provisional (暂定), because a holiday notice that is not published yet may move it.
/// </param>
public sealed record ClockCheck(
    Clock Clock,
    ClockOutcome Outcome,
    string Pack,
    string Calendar,
    DateOnly? LastDay = null,
    DateTimeOffset? NotBefore = null,
    DateTimeOffset? Before = null,
    DateOnly? LatestStart = null,
    DateTimeOffset? LateFrom = null,
    DateTimeOffset? Tolerated = null,
    bool IsProvisional = false)
{
    public bool IsKept => Outcome == ClockOutcome.Kept;

    /// <summary>
    /// The legal citation, such as <c>招标投标法 第二十四条</c>, followed by "provisional" (暂定) if the date may still move.
    /// </summary>
    public string Article => ArticleOf(Clock, IsProvisional);

    /// <summary>
    /// The earliest day on which the step governed by this time limit may take place; null if no such day could be
    /// calculated.
    /// </summary>
    public DateOnly? Earliest => NotBefore is { } instant ? BeijingDay.Of(instant) : null;

    /// <summary>The latest day allowed for the end event; null if the time limit sets none.</summary>
    public DateOnly? Latest => Before is null ? null : LastDay;

    /// <summary>The suffix for a date that a future holiday notice may move.</summary>
    public const string Provisional = "（暂定）";

    /// <summary>Returns a time limit's article as it is displayed next to the date.</summary>
    public static string ArticleOf(Clock clock, bool isProvisional) => isProvisional ? clock.Source + Provisional : clock.Source;

    /// <summary>
    /// Computes the time limit <paramref name="clock"/> from <paramref name="start"/> and checks whether
    /// <paramref name="end"/> meets it.
    /// </summary>
    /// <param name="outlook">
    /// The assumption for days whose holiday notice is not published; null for the time limit's default. See
    /// <see cref="Due"/>.
    /// </param>
    /// <param name="pauses">The days that do not count towards the period; see <see cref="Due"/>.</param>
    public static ClockCheck Of(
        Clock clock, DateTimeOffset start, DateTimeOffset end, WorkingCalendar calendar, string pack, Outlook? outlook = null,
        params IReadOnlyCollection<ClockPause> pauses)
    {
        var check = Due(clock, start, calendar, pack, outlook, pauses);
        if (!check.IsKept)
        {
            return check;
        }

        var endDay = BeijingDay.Of(end);
        if (!calendar.Covers(endDay))
        {
            return check with { Outcome = ClockOutcome.BeyondCalendar };
        }

        return check with
        {
            Outcome = end < check.NotBefore ? ClockOutcome.TooEarly
                : end >= check.LateFrom ? ClockOutcome.TooLate
                : ClockOutcome.Kept,
            LatestStart = clock.LatestStart(endDay, calendar, outlook),
            Calendar = calendar.VersionOf(BeijingDay.Of(start), endDay > check.LastDay ? endDay : check.LastDay!.Value),
        };
    }

    /// <summary>
    /// Checks whether a party exercised a right before its time limit ran out. A time at or after <c>Tolerated</c> is
    /// too late. Any earlier time is accepted.
    /// </summary>
    public ClockCheck UsedAt(DateTimeOffset time) =>
        Tolerated is { } end ? this with { Outcome = time >= end ? ClockOutcome.TooLate : ClockOutcome.Kept } : this;

    /// <summary>
    /// Computes when the time limit <paramref name="clock"/> runs out if it begins at <paramref name="start"/>. The
    /// date is returned in <see cref="Earliest"/> or <see cref="Latest"/>. No action is checked against it, so the
    /// outcome <see cref="ClockOutcome.Kept"/> only means that the date could be computed.
    /// </summary>
    /// <param name="outlook">
    /// How to count days for which the official holiday schedule is not yet published. Null selects the time limit's
    /// default, which is lawful whatever the schedule turns out to be. Use <see cref="Outlook.Earliest"/> for a minimum
    /// period after which a party loses a right.
    /// </param>
    /// <param name="pauses">Days that are not counted.</param>
    public static ClockCheck Due(
        Clock clock, DateTimeOffset start, WorkingCalendar calendar, string pack, Outlook? outlook = null, params IReadOnlyCollection<ClockPause> pauses)
    {
        var startDay = BeijingDay.Of(start);
        var check = new ClockCheck(clock, ClockOutcome.Kept, pack, calendar.Version);
        if (!clock.IsInForceOn(startDay))
        {
            return check with { Outcome = ClockOutcome.NotInForce };
        }

        if (clock.LastDay(startDay, calendar, Outlook.Latest, pauses) is not { } latest
            || clock.LastDay(startDay, calendar, Outlook.Earliest, pauses) is not { } earliest
            || (clock with { Roll = RollPolicy.RestDay }).LastDay(startDay, calendar, Outlook.Latest, pauses) is not { } tolerated)
        {
            return check with { Outcome = ClockOutcome.BeyondCalendar };
        }

        var last = (outlook ?? clock.Outlook) == Outlook.Latest ? latest : earliest;
        check = check with { Calendar = calendar.VersionOf(startDay, last), IsProvisional = latest != earliest };
        return clock.Direction switch
        {
            ClockDirection.FromLastDay => check with { LastDay = last, NotBefore = BeijingDay.StartOf(last) },
            ClockDirection.AfterLastDay => check with { LastDay = last, NotBefore = BeijingDay.EndOf(last) },
            _ => check with
            {
                LastDay = last, NotBefore = start, Before = BeijingDay.EndOf(last), LateFrom = BeijingDay.EndOf(latest),
                Tolerated = BeijingDay.EndOf(tolerated),
            },
        };
    }
}
