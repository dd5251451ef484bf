using System.Globalization;
using Trading.Grains.Cards;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.OfficeScores;

/// <summary>Counts one month's tasks, delays and upheld alerts for a centre's departments.</summary>
public sealed class OfficeScoreTally(OfficeScoreRegister register, DateOnly month, WorkingCalendar calendar, DateTimeOffset now)
{
    private static readonly Wording LateHandOver = new("项目登记后逾期未移交", "Late handover of a registered tender");
    private static readonly Wording LateOpening = new("具备条件后逾期未开标", "Late start of an opening that was ready");
    private static readonly Wording LateReview = new("复核申请逾期未办理", "Late review of a contested alert");

    private readonly OfficeScorePack _pack = OfficeScorePack.For(month) ?? throw new ArgumentOutOfRangeException(nameof(month));
    private readonly DateTimeOffset _start = BeijingDay.StartOf(month);
    private readonly DateTimeOffset _end = BeijingDay.StartOf(month.AddMonths(1));
    private readonly HashSet<string> _deducted = register.DeductedKeys();
    private readonly List<Role> _tasks = [];
    private readonly List<OfficeDeduction> _deductions = [];

    public OfficeFacts Facts => new(
        [.. OfficeFacts.Offices.Select(office => new OfficeLoad(office, _tasks.Count(role => role == office)))],
        [.. _deductions.OrderBy(one => one.At).ThenBy(one => one.Key, StringComparer.Ordinal)]);

    /// <summary>
    /// The end of each working day in the month. A task accrues one day of delay for each working day that ends while
    /// the task is overdue.
    /// </summary>
    private IEnumerable<DateTimeOffset> WorkingDayEnds => Enumerable.Range(0, DateTime.DaysInMonth(month.Year, month.Month))
        .Select(month.AddDays).Where(day => calendar.KindOf(day, Outlook.Latest) == DayKind.Working).Select(BeijingDay.EndOf);

    /// <summary>Adds a tender's tasks and delays.</summary>
    /// <param name="events">
    /// The tender's events, excluding sealed ones, so that no score depends on a sealed bid.
    /// </param>
    public void AddTender(TenderId id, IReadOnlyList<TenderEvent> events)
    {
        CountTasks(events.Select(one => (one.At, one.By)));
        var (tender, next, late) = (Tender.Initial(id.Value), 0, new List<OfficeDeduction>());
        foreach (var end in WorkingDayEnds)
        {
            Advance(end);
            if (FindOverdueTask(tender, end) is { } day)
            {
                late.Add(day);
            }
        }

        _deductions.AddRange(late.GroupBy(day => day.Key, (_, days) => days.First() with { Count = days.Count() }));
        Advance(_end);
        if (FindOverdueTask(tender, _end) is { } unfinished)
        {
            _tasks.Add(unfinished.Office);
        }

        void Advance(DateTimeOffset until)
        {
            for (; next < events.Count && events[next].At < until; next++)
            {
                tender = Tender.Evolve(tender, events[next]);
            }
        }
    }

    /// <summary>
    /// Adds the handling of an alert to the departments' monthly scores. Each staff action other than viewing counts as
    /// a task. The attestation department loses points if it was late in reviewing a contested alert.
    /// </summary>
    public void AddHandling(Card alert)
    {
        CountTasks(alert.History.Where(step => step is not CardLookedAt).Select(step => (step.At, step.By)));
        if (alert is not { Contested: { } contested, Decided.By.Role: Role.Attestation })
        {
            return;
        }

        var due = OnsiteRulePack.National.Due(OnsiteTimeLimitIds.Review, contested.At, calendar).Tolerated;
        if (WorkingDayEnds.Count(IsOverdue) is > 0 and var days)
        {
            var delay = CreateDelayDeduction<CardContested>($"review/{alert.Id}", Role.Attestation, LateReview, alert.Finding.Tender, contested.At);
            _deductions.Add(delay with { Count = days, Card = alert.Id });
        }

        if (IsOverdue(_end))
        {
            _tasks.Add(Role.Attestation);
        }

        bool IsOverdue(DateTimeOffset time) => time > due && !(alert.Reviewed?.At < time);
    }

    /// <summary>
    /// Whether a supervision alert lowers a department's performance score this month. The alert must have been upheld,
    /// be closed to review and not have been counted before. If it was still open to review when its own month was
    /// scored, it counts in a later month.
    /// </summary>
    public bool IsDeductible(Card alert) =>
        alert is { Stage: CardStage.Ended, Outcome: CardOutcome.Upheld, Finding.IsForAuthority: false, Decided.At: var upheld }
        && _pack.Alerts.Contains(alert.Row.Id) && !_deducted.Contains(KeyOf(alert))
        && upheld < _end && BeijingDay.Of(upheld) >= (register.Sheets is [var first, ..] ? first.Month : month)
        && (alert.Row.Kind == CardKind.Clue || alert.Reviewed is not null
            || now >= OnsiteRulePack.National.Due(OnsiteTimeLimitIds.Contest, upheld, calendar).Tolerated);

    /// <summary>
    /// Adds a deduction for an alert that passes <see cref="IsDeductible"/>. It is charged to the department that was
    /// responsible for the tender when the problem was found.
    /// </summary>
    public void AddAlert(Card alert, IEnumerable<TenderEvent> events)
    {
        var office = events.Where(one => one.At <= alert.FoundAt).Aggregate(Role.Reception, (desk, one) => one switch
        {
            HandedOver { IsInAdvance: null } handOver => handOver.To,
            RecordClosed => Role.Attestation,
            _ => desk,
        });
        CardEvent[] decisions = [.. alert.History.Where(step => step is CardDecided or CardReviewed)];
        _deducted.Add(KeyOf(alert));
        _deductions.Add(new OfficeDeduction(
            KeyOf(alert), office, alert.Row.Kind == CardKind.Clue ? DeductionKind.Red : DeductionKind.Yellow, 1,
            new Wording(alert.Row.Zh, alert.Row.En), alert.Finding.Tender, GrainJson.NameOf(decisions[^1].GetType()), decisions[^1].At)
        {
            Card = alert.Id,
            DecidedBy = [.. decisions.Select(step => step.By.Certificate)],
        });
    }

    /// <summary>
    /// Returns the key that ensures a department loses points only once for one defect. The key uses only the alert's
    /// tender and category. One defect can raise several alerts: one per lot, or one automatic and one from staff.
    /// </summary>
    private static string KeyOf(Card alert) => $"alert/{alert.Finding.Tender}/{alert.Row.Id}";

    private static bool IsReadyToOpen(Tender tender, Lot lot, DateTimeOffset time) =>
        lot.Stage == LotStage.Closed && tender.Notice is { } notice && time > (lot.Called?.Opening ?? notice.Schedule.Opening)
        && ProcurementMethodDefinition.Of(tender).HasPublicOpening && lot.LiveSetSignatures.Count >= notice.Policy.Threshold.Needed
        && !SuspensionRules.NeedsNewOpeningTime(tender, lot)
        && (EnquiryRules.CheckNotPaused(tender, lot: null) ?? UpheldChallengeRules.Check(tender, lot)) is null;

    /// <summary>
    /// Counts each command sent during the month as one task of the sender's department. Events with the same time and
    /// sender are taken to come from one command.
    /// </summary>
    private void CountTasks(IEnumerable<(DateTimeOffset At, Actor By)> events) => _tasks.AddRange(
        events.Where(one => one.At >= _start && one.At < _end).Distinct().Select(one => one.By.Role));

    /// <summary>
    /// Returns a deduction from a department's performance score for one day's delay, or null. It applies if the
    /// tender's handover from reception, or its bid opening, is overdue at the given time and waits only for that
    /// department.
    /// </summary>
    private OfficeDeduction? FindOverdueTask(Tender tender, DateTimeOffset time)
    {
        if (tender.Registration is not { } registered || tender.Stops.Any(stop => stop.Lifted is null))
        {
            return null;
        }

        if (tender.Desk == Role.Reception && tender.LotsInOrder.Any(lot => lot.Stage == LotStage.Registered)
            && time > BeijingDay.EndOf(BeijingDay.Of(registered.At).AddDays(_pack.HandOverDays)))
        {
            return CreateDelayDeduction<TenderRegistered>($"handover/{tender.Id}", Role.Reception, LateHandOver, tender.Id, registered.At);
        }

        return tender.LotsInOrder.FirstOrDefault(lot => IsReadyToOpen(tender, lot, time)) is { } ready
            ? CreateDelayDeduction<LiveSetSigned>(
                $"opening/{tender.Id}", Role.Organisation, LateOpening, tender.Id, ready.LiveSetSignatures.Values.Max(one => one.At))
            : null;
    }

    private OfficeDeduction CreateDelayDeduction<TEvent>(string task, Role office, Wording title, TenderId tender, DateTimeOffset since) => new(
        string.Create(CultureInfo.InvariantCulture, $"{task}/{month:yyyy-MM}"), office, DeductionKind.Late, 1, title, tender,
        GrainJson.NameOf(typeof(TEvent)), since);
}
