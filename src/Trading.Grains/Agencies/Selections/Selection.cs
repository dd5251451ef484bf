using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;

namespace Trading.Grains.Selections;

/// <summary>
/// The state of an agency selection (中介服务选取). Eligibility is fixed before anyone can predict or influence the result,
/// and quotes stay sealed until all are submitted.
/// </summary>
public sealed record Selection(SelectionId Id)
{
    public SelectionPublished? Published { get; init; }

    /// <summary>
    /// The approvals of the selection's terms, keyed by approver: 1 for the centre, 2 for the supervisor.
    /// </summary>
    public ImmutableSortedDictionary<int, SelectionApproved> Approvals { get; init; } = ImmutableSortedDictionary<int, SelectionApproved>.Empty;

    /// <summary>The agencies' applications, keyed by the agency's credit code.</summary>
    public ImmutableSortedDictionary<string, AgencyEntered> Entries { get; init; } =
        ImmutableSortedDictionary.Create<string, AgencyEntered>(StringComparer.Ordinal);

    public EntriesClosed? Closed { get; init; }

    public DrawRounds Rounds { get; init; } = new();

    /// <summary>The draw attempt, from 1. A voided draw restarts under the next number.</summary>
    public int Attempt { get; init; } = 1;

    public AgenciesDrawn? Drawn { get; init; }

    /// <summary>
    /// The key shares released to decrypt the quotes, keyed by holder: 1 for the centre, 2 for the supervisor.
    /// </summary>
    public ImmutableSortedDictionary<int, QuotesReleased> Halves { get; init; } = ImmutableSortedDictionary<int, QuotesReleased>.Empty;

    public QuotesOpened? Quotes { get; init; }

    /// <summary>
    /// The remaining candidate agencies, in the order in which they would be selected. The order has no meaning if the
    /// project owner chooses.
    /// </summary>
    public ImmutableArray<PartyId> Waiting { get; init; } = [];

    public AgencySelected? Selected { get; init; }

    /// <summary>
    /// The legal rules and working-day calendar used for decisions and deadlines. They are set by the code that loads
    /// the state, not rebuilt from events.
    /// </summary>
    [JsonIgnore]
    public LawInForce Law { get; init; } = LawInForce.OfRelease;

    /// <summary>The versions of the legal rules recorded in this selection's events, oldest first.</summary>
    public ImmutableArray<LawNote> NotedLaws { get; init; } = [];

    /// <summary>The latest version of the legal rules recorded in this selection's events, or null.</summary>
    [JsonIgnore]
    public LawNote? NotedLaw => NotedLaws is [.., var last] ? last : null;

    /// <summary>Selected agencies that declined, or were replaced for not responding in time.</summary>
    public ImmutableArray<PartyId> Declined { get; init; } = [];

    /// <summary>
    /// The members of <see cref="Declined"/> that were replaced for not responding; null if there are none.
    /// </summary>
    public ImmutableArray<PartyId>? PassedOver { get; init; }

    /// <summary>When an agency last declined or was replaced, or null.</summary>
    public DateTimeOffset? LastReplacedAt { get; init; }

    public SelectionAccepted? Accepted { get; init; }

    /// <summary>The latest copy of the sealed printout of the result; null if no printout has been requested.</summary>
    public LetterCopy? Copy { get; init; }

    public ContractRecorded? Contract { get; init; }

    public ContractConfirmed? Confirmed { get; init; }

    public ServiceReported? Reported { get; init; }

    public ServiceRated? Rated { get; init; }

    public ImmutableArray<Complaint> Complaints { get; init; } = [];

    public SelectionFailed? Failed { get; init; }

    /// <summary>
    /// The suspensions (暂停) of the related tender that currently also halt this agency selection, keyed by suspension
    /// number.
    /// </summary>
    public ImmutableSortedDictionary<int, SelectionHeld> Holds { get; init; } = ImmutableSortedDictionary<int, SelectionHeld>.Empty;

    /// <summary>The start of the current suspension, or null.</summary>
    public DateTimeOffset? HeldSince { get; init; }

    /// <summary>The latest resumption, or null.</summary>
    public SelectionResumed? Resumed { get; init; }

    /// <summary>The extended application deadline (报名截止); null if the deadline in the terms applies.</summary>
    public DateTimeOffset? MovedTo { get; init; }

    /// <summary>The service outages that affected the selection, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>The latest outage that stopped the time limits, or null.</summary>
    public RecordedOutage? Paused { get; init; }

    /// <summary>The application deadline (报名截止), exclusive; null before publication.</summary>
    [JsonIgnore]
    public DateTimeOffset? Deadline => MovedTo ?? Terms?.Deadline;

    /// <summary>The selection's terms; null before publication.</summary>
    public SelectionTerms? Terms => Published?.Terms;

    public PartyId? Owner => Published?.By.Party;

    /// <summary>The eligible agencies, sorted by code.</summary>
    public IEnumerable<Entrant> Eligible => Closed?.Entrants.Where(entrant => entrant.Against is null) ?? [];

    /// <summary>Whether a complaint awaits the supervisor's decision, which blocks the contract.</summary>
    public bool HasOpenComplaint => Complaints.Any(one => one.IsUpheld is null);

    /// <summary>
    /// Whether the selection notice requires the selected agency to accept, and the agency has not yet done so.
    /// Acceptance is no longer needed once a contract is recorded.
    /// </summary>
    internal bool AwaitsResponse => this is { Terms.ResponseDays: not null, Selected: not null, Accepted: null, Contract: null };

    /// <summary>
    /// The time from which the project owner may replace an agency that has not responded; null if the agency has
    /// nothing to confirm or a complaint is pending.
    /// </summary>
    public DateTimeOffset? MayPassOverFrom
    {
        get
        {
            if (HasOpenComplaint)
            {
                return null;
            }

            if (Contract is not null)
            {
                var due = AgencyMarketRulePack.Current.Due("contract", EffectiveStart(Contract.At), Law.Calendar);
                return due.NotBefore;
            }

            if (AwaitsResponse)
            {
                var due = AgencyMarketRulePack.Current.ResponseDue(
                    Terms!.ResponseDays!.Value, EffectiveStart(Selected!.At), Law.Calendar);
                return due.NotBefore;
            }

            return null;
        }
    }

    /// <summary>
    /// The deadline for complaints about the result; null if there is no result, or if the working-day calendar does
    /// not reach that far.
    /// </summary>
    public DateTimeOffset? ComplaintsEnd => ComplaintsStart is { } start && !PausedClock.IsStopped(start)
        ? Law.Longest(NotedLaws, calendar => AgencyMarketRulePack.Current.Due("complaint", start, calendar)).Tolerated
        : ComplaintsStart;

    /// <summary>When the period for complaints starts again after a pause; null if it was never stopped.</summary>
    public DateTimeOffset? ComplaintsResumeAt { get; init; }

    internal DateTimeOffset? ComplaintsStart => Selected is null ? null : ComplaintsResumeAt ?? Selected.At;

    /// <summary>The id of the current draw.</summary>
    public string DrawNumber => DrawNumberOf(Id, Attempt);

    public SelectionStage Stage
    {
        get
        {
            if (Failed is not null)
            {
                return SelectionStage.Failed;
            }

            if (Published is null || Approvals.Count < SelectionKeyShareHolders.RequiredRoles(Terms!).Length)
            {
                return SelectionStage.Reviewing;
            }

            if (Rated is not null)
            {
                return SelectionStage.Done;
            }

            if (Reported is not null)
            {
                return SelectionStage.Rating;
            }

            if (Confirmed is not null)
            {
                return SelectionStage.Serving;
            }

            if (Selected is not null)
            {
                return SelectionStage.Selected;
            }

            if (Closed is null)
            {
                return SelectionStage.Entering;
            }

            if (Terms!.HasQuotes)
            {
                return SelectionStage.Opening;
            }

            if (Terms.Mode == SelectionMode.CreditChoice && !Waiting.IsEmpty)
            {
                return SelectionStage.Choosing;
            }

            return SelectionStage.Drawing;
        }
    }

    /// <summary>
    /// The time from which the selection has stalled, so that its authority may end it. The keepers, the parties to
    /// the draw and the owner get as long for a step as the agency has to confirm the contract. Null if none of them
    /// is awaited.
    /// </summary>
    [JsonIgnore]
    public DateTimeOffset? StalledFrom => Holds.IsEmpty && !HasOpenComplaint && AwaitedSince is { } since
        ? AgencyMarketRulePack.Current.Due("contract", EffectiveStart(since), Law.Calendar).NotBefore
        : null;

    private DateTimeOffset? AwaitedSince => Stage switch
    {
        SelectionStage.Opening or SelectionStage.Drawing => Closed!.At,
        SelectionStage.Choosing => LastReplacedAt ?? Drawn?.At ?? Closed!.At,
        SelectionStage.Selected => MayPassOverFrom ?? Accepted?.At ?? Selected!.At,
        _ => null,
    };

    /// <summary>The authority that approved the terms; null until one has.</summary>
    internal PartyId? Authority => Approvals.Values.FirstOrDefault(one => one.By.Role == Role.Supervisor)?.By.Party;

    /// <summary>Whether a user acts for the authority that approved the terms or, until one has, for any.</summary>
    internal bool IsSupervisedBy(Actor actor) => actor.Role == Role.Supervisor
        && (!Law.Switches.SelectionHasOwnAuthority || Authority is null || Authority == actor.Party);

    /// <summary>Whether a user may end the selection because it has stalled.</summary>
    internal bool MayEnd(Actor actor, DateTimeOffset now) =>
        Law.Switches.SelectionHasOwnAuthority && IsSupervisedBy(actor) && now >= StalledFrom;

    internal static string DrawNumberOf(SelectionId id, int attempt) =>
        string.Create(System.Globalization.CultureInfo.InvariantCulture, $"{id}.{attempt}");

    public static Selection Evolve(Selection selection, SelectionEvent @event) =>
        @event.Law is { } law ? Apply(selection, @event) with { NotedLaws = selection.NotedLaws.Add(law) } : Apply(selection, @event);

    private static Selection Apply(Selection selection, SelectionEvent @event) => @event switch
    {
        SelectionPublished e => selection with { Published = e },
        SelectionApproved e => selection with { Approvals = selection.Approvals.SetItem(e.Keeper, e) },
        AgencyEntered e => selection with { Entries = selection.Entries.SetItem(e.Party.Value, e) },
        AgencyLeft e => selection with { Entries = selection.Entries.Remove(e.Party.Value) },
        EntriesClosed e => selection with { Closed = e },
        RoundTaken { Step: RoundsVoided } => selection with { Rounds = new DrawRounds(), Attempt = selection.Attempt + 1 },
        RoundTaken e => selection with { Rounds = DrawRounds.Evolve(selection.Rounds, e.Step) },
        AgenciesDrawn e => selection with { Drawn = e, Waiting = e.Order },
        QuotesReleased e => selection with { Halves = selection.Halves.SetItem(e.Keeper, e) },
        QuotesOpened e => selection with { Quotes = e, Waiting = e.Ranking },
        AgenciesListed e => selection with { Waiting = e.Parties },
        AgencySelected e => selection with
        {
            Selected = e, Waiting = selection.Waiting.Remove(e.Party), Contract = null, ComplaintsResumeAt = null,
        },
        SelectionDeclined e => selection.Without(e.Party, e.At),
        AgencyPassedOver e => selection.Without(e.Party, e.At) with { PassedOver = [.. selection.PassedOver ?? [], e.Party] },
        SelectionAccepted e => selection with { Accepted = e },
        SelectionLetterApproved e => selection with
        {
            Copy = SealedPrintingRules.ApplyApproval(selection.Copy, new(e.Number, e.Printer, e.Reason), e.Keeper, envelope: null),
        },
        SelectionLetterNoted e => selection with
        {
            Copy = SealedPrintingRules.ApplyStep(selection.Copy, new(e.Number, e.Step, e.Text) { At = e.At, By = e.By }),
        },
        ContractRecorded e => selection with { Contract = e },
        ContractConfirmed e => selection with { Confirmed = e },
        ServiceReported e => selection with { Reported = e },
        ServiceRated e => selection with { Rated = e },
        ComplaintMade e => selection with { Complaints = selection.Complaints.Add(new Complaint(e.Number, e.Party, e.Text, e.At)) },
        ComplaintDecided e => selection with
        {
            Complaints =
            [
                .. selection.Complaints.Select(one =>
                    one.Number == e.Number
                        ? one with { IsUpheld = e.IsUpheld, Decision = e.Reason, DecidedAt = e.At }
                        : one)
            ],
        },
        SelectionFailed e => selection with { Failed = e, Selected = null },
        SelectionHeld e => selection with { Holds = selection.Holds.SetItem(e.Stop, e), HeldSince = selection.HeldSince ?? e.At },
        SelectionResumed e => selection.Resume(e),
        SelectionInterrupted e => e.Evolve(selection),
        SelectionResumptionAnnounced e => e.Evolve(selection),
        _ => selection,
    };

    private Selection Resume(SelectionResumed e)
    {
        var holds = Holds.Remove(e.Stop);
        var start = e.Pause is not null || PausedClock.IsStopped(Rounds.Deadline) ? PausedClock.Origin : e.At;
        return !holds.IsEmpty ? this with { Holds = holds } : this with
        {
            Holds = holds, HeldSince = null, Resumed = e, MovedTo = e.Deadline ?? MovedTo, Rounds = Rounds.Resume(start),
            Paused = e.Pause?.AsOutage(e.At) ?? Paused,
        };
    }

    /// <summary>
    /// Returns the effective start of the agency's time limit, which restarts when a complaint is decided or a
    /// suspension ends.
    /// </summary>
    private DateTimeOffset EffectiveStart(DateTimeOffset start) =>
        Complaints.Select(one => one.DecidedAt).Append(start).Append(Resumed?.At).Max()!.Value;

    private Selection Without(PartyId party, DateTimeOffset at) =>
        this with { Selected = null, Accepted = null, Contract = null, Declined = Declined.Add(party), LastReplacedAt = at };
}

/// <summary>A complaint (投诉) about a selection, and its outcome.</summary>
/// <param name="IsUpheld">Whether the complaint was upheld; null until it is decided.</param>
/// <param name="Decision">The decision's reason.</param>
/// <param name="DecidedAt">The time of the decision; null until the complaint is decided.</param>
public sealed record Complaint(
    int Number, PartyId Party, string Text, DateTimeOffset At, bool? IsUpheld = null, string? Decision = null, DateTimeOffset? DecidedAt = null);
