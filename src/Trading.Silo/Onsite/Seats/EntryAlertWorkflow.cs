using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Cards;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Rounds;
using Trading.Grains.Schedules;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;

namespace Trading.Silo.Onsite.Seats;

/// <summary>
/// Raises and corrects supervision alerts about on-site entry control and about experts who are late for a committee
/// meeting. Every step is idempotent.
/// </summary>
public sealed class EntryAlertWorkflow(
    IAlertService alerts,
    ISeatDirectory seats,
    IGrainFactory grains,
    IJournal journal,
    ITimerScheduler timers,
    TimeProvider clock)
    : IEntryAlertService
{
    public async Task RaiseForEntries(DoorDay door, CancellationToken cancellation)
    {
        var tenderees = new Dictionary<TenderId, PartyId>();
        foreach (var tender in door.CheckIns.Where(one => one.KeepsDevice || !one.Losses.IsEmpty).Select(one => one.Tender).OfType<TenderId>().Distinct())
        {
            tenderees[tender] = (await grains.GetGrain<ITenderGrain>(tender.Value).View())!.Tenderee;
        }

        foreach (var finding in EntryControlFindings.Of(door, tenderees))
        {
            await RaiseAndCorrect(finding, cancellation);
        }
    }

    /// <summary>
    /// Raises alerts for experts who are late for the committee meeting. A meeting that does not use check-ins (no
    /// seats booked, and nobody checked in by its start) is skipped.
    /// </summary>
    public async Task RaiseForMeeting(DrawId id, CancellationToken cancellation)
    {
        var draw = await journal.Read(StreamId.Of(DrawGrain.Kind, id.Value), 1, cancellation)
            .AggregateAsync(new Draw(id), (before, recorded) => Draw.Evolve(before, EventCodec<DrawEvent>.Instance.Decode(recorded)), cancellation);
        var now = clock.GetUtcNow();
        if (draw is not { Stage: DrawStage.Unsealed, Terms: { } terms })
        {
            return;
        }

        if (now < terms.Meeting)
        {
            await timers.ScheduleAt(ExpertAbsenceMonitor.Meetings, id.Value, "begins", terms.Meeting, cancellation);
            return;
        }

        var (centre, day) = (draw.Opened!.Centre, BeijingDay.Of(terms.Meeting));
        var isBooked = (await seats.Day(centre, day)).Bookings.Any(one =>
            (one.Tender, one.Lot) == (terms.Tender, terms.Lot)
            && one.Overlaps(terms.Meeting, terms.Meeting.AddTicks(1)));
        if (!isBooked && !draw.CheckedIn.Values.Any(one => one.At <= terms.Meeting))
        {
            return;
        }

        var entries = (await seats.EntriesOf(centre, day)).CheckIns
            .Where(one => one.Tender == terms.Tender)
            .ToLookup(one => one.Party, one => (DateTimeOffset?)one.At);
        var places = (draw.Unsealed?.Names?.Names ?? []).Select(name => name.Index).Where(draw.Seated.Contains);
        foreach (var (expert, place) in draw.SeatedExperts.Zip(places))
        {
            var identity = await grains.GetGrain<IExpertPoolGrain>(expert.LentBy ?? terms.Pool).IdentityOf(expert.Number, expert.Party);
            var party = identity?.Party ?? expert.Party;
            if (EntryControlFindings.FindLateArrival(
                draw, place, party, entries[party].Append(draw.CheckedIn.GetValueOrDefault(place)?.At).Min(),
                now) is { } late)
            {
                // To avoid a duplicate, look for an alert already raised from the same inputs. Do not match by the
                // expert's party id, which can change when a certificate is linked to the expert at check-in.
                var raised = (await alerts.Of(terms.Tender, cancellation)).FirstOrDefault(card => card.Finding.Inputs == late.Card.Inputs);
                await RaiseAndCorrect(late with { Card = raised?.Finding ?? late.Card }, cancellation);
            }
        }
    }

    /// <summary>
    /// Raises an alert for the finding, then corrects the alert if the finding includes a correction. Does nothing if
    /// the alert service refuses the finding, or if the alert rules were not yet in force when it was found.
    /// </summary>
    private async Task RaiseAndCorrect(EntryControlFinding finding, CancellationToken cancellation)
    {
        if (alerts.Pack.IsInForceAt(finding.Card.FoundAt) && await alerts.Raise(finding.Card, cancellation) is null && finding.Correction is { } correction)
        {
            await alerts.Correct(finding.Card.Id, correction, cancellation);
        }
    }
}

/// <summary>Checks for absent experts at the meeting's start and after each later check-in.</summary>
public sealed class ExpertAbsenceMonitor(IServiceProvider services, TimeProvider clock) : ITimerPlan, ITimerHandler
{
    public const string Meetings = "meeting";

    public string StreamKind => DrawGrain.Kind;

    public IEnumerable<Type> EventTypes => [typeof(NamesUnsealed), typeof(ExpertCheckedIn), typeof(MeetingMoved), typeof(DrawResumed)];

    /// <summary>Draw events older than this do not trigger a check for absent experts.</summary>
    public static TimeSpan MaxEventAge { get; } = TimeSpan.FromDays(7);

    public string Kind => Meetings;

    public static string NameOf(long version) => FormattableString.Invariant($"event {version}");

    public IEnumerable<PlannedTimer> Of(RecordedEvent @event) =>
        @event.Stream.KeyOf(DrawGrain.Kind) is { } key && @event.RecordedAt > clock.GetUtcNow() - MaxEventAge
            ? [new PlannedTimer(Kind, key, NameOf(@event.Version), @event.RecordedAt)] : [];

    public Task OnTimer(string key, CancellationToken cancellation = default) =>
        services.GetRequiredService<EntryAlertWorkflow>().RaiseForMeeting(DrawId.Create(key), cancellation);
}
