using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// The event-sourced state of a tender. The grain builds it from all events, whereas the public state is built from the
/// visible events only. Tests check that both give the same views, which shows that nothing secret leaks before the
/// opening.
/// </summary>
public sealed record Tender
{
    public required TenderId Id { get; init; }

    /// <summary>
    /// The registration as last corrected; null until the reception department (受理) registers the tender.
    /// </summary>
    public TenderRegistered? Registration { get; init; }

    /// <summary>
    /// The department currently responsible for the tender: reception (受理), organisation (组织), then attestation (见证).
    /// </summary>
    public Role Desk { get; init; } = Role.Reception;

    /// <summary>Whether the organisation department has signed its handover in advance.</summary>
    public bool IsHandOverSigned { get; init; }

    /// <summary>
    /// Maps each staff certificate to the department for which it has acted in this tender. One person may not act for
    /// two departments.
    /// </summary>
    public ImmutableDictionary<Digest, Role> Departments { get; init; } = ImmutableDictionary<Digest, Role>.Empty;

    /// <summary>The agency's mandate; null if none is in force.</summary>
    public Mandate? Mandate { get; init; }

    /// <summary>The notice in force; null until it is published.</summary>
    public Notice? Notice { get; init; }

    /// <summary>Each key custodian's latest key test and its acceptance of its duty, by custodian number.</summary>
    public ImmutableSortedDictionary<int, Custody> Custody { get; init; } = ImmutableSortedDictionary<int, Custody>.Empty;

    /// <summary>Questions, written objections and their answers.</summary>
    public Enquiries Enquiries { get; init; } = new();

    /// <summary>The suspensions (暂停), oldest first.</summary>
    public ImmutableArray<TenderStop> Stops { get; init; } = [];

    /// <summary>The service outages that affected the tender, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>
    /// The bid deadline that bidders may have missed because of an outage, or null. While it equals the notice's
    /// current deadline, the bid opening is on hold.
    /// </summary>
    public DateTimeOffset? HeldDeadline { get; init; }

    /// <summary>The wait for the tenderee's decision on the held deadline; null if an earlier release held it.</summary>
    public ProcedurePause? Hold { get; init; }

    /// <summary>The latest announced end of a pause, or null.</summary>
    public DateTimeOffset? ResumesAt { get; init; }

    /// <summary>The periods of bidding that restores lost, oldest first.</summary>
    public ImmutableArray<LostPeriod> LostPeriods { get; init; } = [];

    /// <summary>The tenderee's reason for keeping the bid deadline after an outage; null if it gave none.</summary>
    public string? DeadlineKeptReason { get; init; }

    public DateTimeOffset? DeadlineKeptAt { get; init; }

    /// <summary>The complaint rulings that must be implemented in this tender, oldest first.</summary>
    public ImmutableArray<RulingBound> Rulings { get; init; } = [];

    /// <summary>The single-source justifications (单一来源), by lot.</summary>
    public ImmutableDictionary<LotId, Source> Sources { get; init; } = ImmutableDictionary<LotId, Source>.Empty;

    public ImmutableDictionary<LotId, Lot> Lots { get; init; } = ImmutableDictionary<LotId, Lot>.Empty;

    /// <summary>
    /// True once the public bid opening of any lot has begun. Events about bids are hidden until then.
    /// </summary>
    public bool OpeningBegan { get; init; }

    /// <summary>
    /// The number of publicly visible changes to the tender. Bid events that are hidden until the opening are never
    /// counted, even once they are revealed.
    /// </summary>
    public long Changes { get; init; }

    /// <summary>The times at which an amendment reopened bidding after its deadline had passed.</summary>
    public ImmutableArray<DateTimeOffset> Reopenings { get; init; } = [];

    /// <summary>
    /// The legal rules and working-day calendars used for decisions and deadlines. The grain, or the caller that builds
    /// a view, sets this property. It is not persisted.
    /// </summary>
    [JsonIgnore]
    public LawInForce Law { get; init; } = LawInForce.OfRelease;

    /// <summary>
    /// The versions of the legal rules and calendars that the tender's events have recorded, oldest first.
    /// </summary>
    public ImmutableArray<LawNote> NotedLaws { get; init; } = [];

    /// <summary>
    /// The latest version of the legal rules and calendars that the tender's events have recorded, or null.
    /// </summary>
    [JsonIgnore]
    public LawNote? NotedLaw => NotedLaws is [.., var last] ? last : null;

    /// <summary>The rules under which the current command is decided.</summary>
    internal RuleSwitches Rules => Law.Switches;

    /// <summary>The rules at the tender's registration. Use them for what must not change during a tender.</summary>
    internal RuleSwitches RulesAtRegistration => new(Registration?.Law?.Rules);

    /// <summary>
    /// The rules that the stream last recorded. Use them for the content of an event that is not public: it cannot
    /// record a newer revision, so a replay would not know about one.
    /// </summary>
    internal RuleSwitches RecordedRules => new(NotedLaw?.Rules);

    /// <summary>The calendar that the stream recorded last. Use it for the content of a hidden event.</summary>
    internal WorkingCalendar RecordedCalendar => NotedLaw?.Calendar is { } version && version != Law.Calendar.Version
        ? Law.Known(version) ?? Law.Calendar
        : Law.Calendar;

    /// <summary>Whether every lot is awarded, has ended with a shortlist or has failed.</summary>
    internal bool AreLotsFinished => Notice is not null
        && Lots.Values.All(lot => lot.Stage is LotStage.Awarded or LotStage.Shortlisted or LotStage.Failed);

    /// <summary>Whether the attestation department has the handover that it needs to archive a lot.</summary>
    internal bool IsHandedOverForArchiving => Desk == Role.Attestation || (IsHandOverSigned && AreLotsFinished);

    public static Tender Initial(string key) => new() { Id = TenderId.Create(key) };

    /// <summary>The lots in the order of their registration.</summary>
    public IEnumerable<Lot> LotsInOrder =>
        Registration is null ? [] : Registration.Lots.Select(plan => Lots[plan.Id]);

    /// <summary>Applies the event to the tender. Accepts every event in every state and never throws.</summary>
    public static Tender Evolve(Tender tender, TenderEvent @event)
    {
        var next = @event.Evolve(tender);
        return next with
        {
            Desk = @event is RecordClosed && next.IsHandOverSigned ? Role.Attestation : next.Desk,
            OpeningBegan = next.OpeningBegan || @event is OpeningBegan { IsConfidential: not true },
            Changes = next.Changes + (tender.IsVisible(@event) ? 1 : 0),
            NotedLaws = @event.Law is { } law ? next.NotedLaws.Add(law) : next.NotedLaws,
            Departments = IsDepartment(@event.By.Role)
                ? next.Departments.SetItem(@event.By.Certificate, @event.By.Role)
                : next.Departments,
        };
    }

    /// <summary>Whether the role is one of the centre's three departments, which check each other.</summary>
    public static bool IsDepartment(Role role) => role is Role.Reception or Role.Organisation or Role.Attestation;

    internal Tender WithLots(Func<Lot, Lot> change) =>
        this with { Lots = Lots.ToImmutableDictionary(pair => pair.Key, pair => change(pair.Value)) };

    internal Tender Register(TenderRegistered e) => this with
    {
        Registration = e,
        Lots = e.Lots.GroupBy(plan => plan.Id).ToImmutableDictionary(plan => plan.Key, plan => new Lot { Plan = plan.First() }),
    };

    internal Tender CorrectedBy(TenderDocuments documents) => documents.Correction is not { } correction ? this : this with
    {
        Registration = Registration?.CorrectedBy(documents),
        Lots = Lots.SetItems(
            from plan in correction.Lots
            where Lots.ContainsKey(plan.Id)
            select KeyValuePair.Create(plan.Id, Lots[plan.Id] with { Plan = plan })),
    };

    internal Tender Publish(Notice? notice) => notice is null ? this : this with
    {
        Notice = notice,
        Lots = Lots.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Publish(notice.Documents)),
    };

    /// <summary>
    /// Whether a lot's bidding events, which are hidden until its opening (招标投标法 第二十二条), are now visible. For
    /// tender-wide events, pass null: they become visible at the first opening of any lot.
    /// </summary>
    public bool IsShown(LotId? lot) => lot is { } one ? Lots.GetValueOrDefault(one)?.Opening is not null : OpeningBegan;

    private bool IsVisible(TenderEvent @event) => TenderEventVisibility.Of(@event) switch
    {
        Visibility.Public => true,
        Visibility.AtOpening => IsShown((@event as LotEvent)?.Lot ?? (@event as WrittenObjectionStated)?.Lot ?? (@event as WrittenObjectionTakenBack)?.Lot),
        _ => false,
    };
}
