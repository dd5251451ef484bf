using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A suspension (暂停) of a tender by its authority.</summary>
/// <param name="Lifted">The event that lifted the suspension; null while the suspension is active.</param>
public sealed record TenderStop(StopOrdered Ordered, StopLifted? Lifted)
{
    /// <summary>The tender phases that a suspension halts by default: all except bid submission.</summary>
    public static ImmutableArray<TenderPhase> Usual { get; } = [.. Enum.GetValues<TenderPhase>().Where(phase => phase != TenderPhase.Bidding)];

    public ImmutableArray<TenderPhase> Phases => Ordered.Phases ?? Usual;

    /// <summary>Whether the suspension applies to this lot and phase.</summary>
    /// <param name="lot">
    /// The lot to check, or null for a tender-wide step. A suspension of any lot applies to tender-wide steps.
    /// </param>
    public bool Covers(LotId? lot, TenderPhase phase) =>
        (lot is not { } one || Ordered.Lots is not { } lots || lots.Contains(one)) && Phases.Contains(phase);

    /// <summary>The suspended days; null until the suspension is lifted.</summary>
    internal ClockPause? Days => Lifted is { } lifted ? new(BeijingDay.Of(Ordered.At), BeijingDay.Of(lifted.At), StoodStill: true) : null;
}

/// <summary>
/// Rules for suspending a tender (暂停招标投标活动; 实施条例 第六十二条, 政府采购法 第五十七条): which steps are blocked and which deadlines are
/// extended. A suspension ends only when an event records its end, and not merely because time has passed. Results
/// therefore never depend on when the state is read.
/// </summary>
internal static class SuspensionRules
{
    /// <summary>The maximum length, in characters, of the reference number on an authority's written notice.</summary>
    public const int MaxNoticeNumberLength = 100;

    /// <summary>The maximum number of suspensions of one tender.</summary>
    public const int MaxSuspensions = 100;

    /// <summary>Returns the active suspension of a lot's phase, or null.</summary>
    public static TenderStop? FindActive(Tender tender, LotId? lot, TenderPhase phase) =>
        tender.Stops.FirstOrDefault(stop => stop.Lifted is null && stop.Covers(lot, phase));

    /// <summary>
    /// Returns the active suspension that blocks the command; null if there is none. The command may concern one lot or
    /// the whole tender.
    /// </summary>
    public static TenderStop? FindActive(Tender tender, Lot? lot, TenderCommandDefinition act) =>
        !tender.Stops.IsEmpty && act.PhaseAt(lot?.Stage ?? LotStage.Registered) is { } phase ? FindActive(tender, lot?.Id, phase) : null;

    public static Refusal Refuse(TenderStop stop) =>
        TenderRefusal.Stopped.With("notice", stop.Ordered.Notice).With("ordered", UtcText.Of(stop.Ordered.At));

    /// <summary>Whether the text is a valid one-line notice number.</summary>
    public static bool IsValidNoticeNumber(string? text) =>
        !string.IsNullOrWhiteSpace(text) && text.Length <= MaxNoticeNumberLength && !text.Any(char.IsControl);

    /// <summary>
    /// Whether a suspension that blocks the bid opening is in force at the bid deadline. A suspension that has not been
    /// lifted is assumed to continue. If true, bidding stays open until a new schedule is published. This applies to
    /// all lots, because they share one schedule.
    /// </summary>
    public static bool IsDeadlineSuspended(Tender tender) => tender.Notice is { } notice && IsSuspended(tender.Stops, notice.Schedule.Deadline);

    /// <inheritdoc cref="IsDeadlineSuspended"/>
    public static bool IsSuspended(IEnumerable<TenderStop> stops, DateTimeOffset deadline) =>
        stops.Any(stop => stop.Covers(null, TenderPhase.Opening) && stop.Ordered.At < deadline && !(stop.Lifted?.At < deadline));

    /// <summary>
    /// Returns the earliest allowed replacement for a bid deadline that passed during a suspension. Bidders must get
    /// back the days that they had left when the suspension began. Those days count from when the new deadline is
    /// published.
    /// </summary>
    public static DateTimeOffset EarliestDeadline(Tender tender, DateTimeOffset published)
    {
        var notice = tender.Notice!;
        var began = tender.Stops.Where(stop =>
            stop.Covers(null, TenderPhase.Opening)
            && stop.Ordered.At < notice.Schedule.Deadline
            && !(stop.Lifted?.At < notice.Schedule.Deadline))
            .Min(stop => stop.Ordered.At);
        return notice.Schedule.Deadline.AddDays(Days(began > notice.PublishedAt ? began : notice.PublishedAt, published));
    }

    /// <summary>Whether the opening time passed during a suspension and must be announced again.</summary>
    public static bool NeedsNewOpeningTime(Tender tender, Lot lot) =>
        (lot.Stage == LotStage.Closed || (lot.AwaitsSecondOpening && lot.Called is not null))
        && (lot.Called?.Opening ?? tender.Notice!.Schedule.Opening) is var due
        && tender.Stops.Any(stop =>
            stop is { Lifted.At: var lifted }
            && stop.Covers(lot.Id, TenderPhase.Opening)
            && due < lifted
            && !(lot.Called?.At >= lifted));

    /// <summary>
    /// Returns the days on which this phase of the lot was suspended, which do not count towards statutory time limits.
    /// Suspensions that have not ended yet are left out.
    /// </summary>
    public static ImmutableArray<ClockPause> Pauses(Tender tender, LotId lot, TenderPhase phase) =>
        [.. tender.Stops.Where(stop => stop.Covers(lot, phase)).Select(stop => stop.Days).OfType<ClockPause>()];

    /// <summary>
    /// Whether an active suspension has paused the candidates' public notice period, so that the time for objections
    /// cannot run out.
    /// </summary>
    public static bool IsPublicityHeld(Tender tender, Lot lot) =>
        lot.Award.Published is { } published
        && tender.Stops.Any(stop =>
            stop.Lifted is null && stop.Covers(lot.Id, TenderPhase.Award) && stop.Ordered.At < published.Until);

    /// <summary>
    /// Returns the deadlines extended when a suspension is lifted. Notice periods gain whole days, and decryption
    /// windows start again at <c>from</c>.
    /// </summary>
    public static ImmutableArray<MovedEnd> ExtendedDeadlines(Tender tender, TenderStop stop, DateTimeOffset lifted, DateTimeOffset from) =>
        [.. tender.LotsInOrder.SelectMany(lot => ExtendedDeadlines(tender, lot, stop, lifted, from))];

    private static IEnumerable<MovedEnd> ExtendedDeadlines(Tender tender, Lot lot, TenderStop stop, DateTimeOffset lifted, DateTimeOffset from)
    {
        if (lot is { Stage: LotStage.CandidatesPublished, Award.Published: { } published }
            && stop.Covers(lot.Id, TenderPhase.Award)
            && stop.Ordered.At < published.Until)
        {
            var pauses = Pauses(tender, lot.Id, TenderPhase.Award).Add(new ClockPause(BeijingDay.Of(stop.Ordered.At), BeijingDay.Of(lifted), StoodStill: true));
            var pack = TenderTimeLimitCalculator.FindRulePack(tender);
            var statutoryEnd = ClockCheck.Due(pack.Clock(RuleIds.Publicity), published.At, tender.Law.Calendar, pack.Version, null, pauses).NotBefore;
            // Count the suspended days from the day after publication at the earliest, because the day of publication
            // is not part of the notice period.
            var first = BeijingDay.StartOf(BeijingDay.Of(published.At).AddDays(1));
            var moved = published.Until.AddDays(Days(stop.Ordered.At > first ? stop.Ordered.At : first, lifted));
            yield return new(lot.Id, StoppedClock.Publicity, (statutoryEnd > moved ? statutoryEnd.Value : moved).ToUniversalTime());
        }

        if (lot is { Stage: LotStage.BidderRelease, Opening: { } opening } && stop.Covers(lot.Id, TenderPhase.Opening)
            && lot.BidsInOpening.Select(bid => opening.WindowEndsFor(bid.Bidder)).Append(opening.WindowEnds).Max() is var ends && stop.Ordered.At < ends)
        {
            var end = stop.Ordered.Pause is null ? ends + (lifted - stop.Ordered.At) : PausedClock.Restart(ends, from);
            yield return new(lot.Id, StoppedClock.Window, end);
        }
    }

    /// <summary>Counts the days in an inclusive range; returns 0 if the range is reversed.</summary>
    private static int Days(DateTimeOffset from, DateTimeOffset to) => Math.Max(0, BeijingDay.Of(to).DayNumber - BeijingDay.Of(from).DayNumber + 1);
}
