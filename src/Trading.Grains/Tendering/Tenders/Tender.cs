using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tenders;

/// <summary>
/// A tender as its events left it. Folded from all events it is the grain's state; folded from the visible ones alone
/// it
/// is what the public may know, and its views are the same: that is the test of the secret before the opening.
/// </summary>
public sealed record Tender
{
    public required TenderId Id { get; init; }

    /// <summary>Null until 受理 registered it.</summary>
    public TenderRegistered? Registration { get; init; }

    /// <summary>The department that has the tender: 受理, 组织, then 见证.</summary>
    public Role Desk { get; init; } = Role.Reception;

    /// <summary>Which certificate acted for which of the three departments; nobody acts for two.</summary>
    public ImmutableDictionary<Digest, Role> Departments { get; init; } = ImmutableDictionary<Digest, Role>.Empty;

    /// <summary>The agency's mandate; null if none is in force.</summary>
    public Mandate? Mandate { get; init; }

    /// <summary>The notice in force; null until it is published.</summary>
    public Notice? Notice { get; init; }

    /// <summary>What the custodians of the policy did before the deadline, by their numbers.</summary>
    public ImmutableSortedDictionary<int, Custody> Custody { get; init; } = ImmutableSortedDictionary<int, Custody>.Empty;

    /// <summary>Questions, written objections and their answers.</summary>
    public Enquiries Enquiries { get; init; } = new();

    /// <summary>暂停, in their order.</summary>
    public ImmutableArray<TenderStop> Stops { get; init; } = [];

    /// <summary>The outages that affected it, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>The bid deadline that an outage endangered. The hold ends when the notice names another one.</summary>
    public DateTimeOffset? HeldDeadline { get; init; }

    /// <summary>The tenderee's reason for keeping the bid deadline after an outage; null if it gave none.</summary>
    public string? DeadlineKeptReason { get; init; }

    /// <summary>Decisions on complaints that are to be carried out, in their order.</summary>
    public ImmutableArray<RulingBound> Rulings { get; init; } = [];

    /// <summary>单一来源 of the lots for which one was stated.</summary>
    public ImmutableDictionary<LotId, Source> Sources { get; init; } = ImmutableDictionary<LotId, Source>.Empty;

    public ImmutableDictionary<LotId, Lot> Lots { get; init; } = ImmutableDictionary<LotId, Lot>.Empty;

    /// <summary>True from the first lot's opening on: what was masked of the bidding is shown.</summary>
    public bool OpeningBegan { get; init; }

    /// <summary>
    /// Number of visible changes. While bids are secret it stands still for them, and at the opening it does not
    /// catch up.
    /// </summary>
    public long Changes { get; init; }

    /// <summary>By what it is decided, and what runs is counted: the shell sets it, or who shows it. Not part of what happened.</summary>
    [JsonIgnore]
    public LawInForce Law { get; init; } = LawInForce.OfRelease;

    /// <summary>What the stream noted of it, each time it changed.</summary>
    public ImmutableArray<LawNote> NotedLaws { get; init; } = [];

    /// <summary>The last of them; null before the first.</summary>
    [JsonIgnore]
    public LawNote? NotedLaw => NotedLaws is [.., var last] ? last : null;

    public static Tender Initial(string key) => new() { Id = TenderId.Create(key) };

    /// <summary>The lots in the order of their registration.</summary>
    public IEnumerable<Lot> LotsInOrder =>
        Registration is null ? [] : Registration.Lots.Select(plan => Lots[plan.Id]);

    /// <summary>Total: takes every event in every state and never throws.</summary>
    public static Tender Evolve(Tender tender, TenderEvent @event)
    {
        var next = @event.Evolve(tender);
        return next with
        {
            OpeningBegan = next.OpeningBegan || @event is OpeningBegan { IsConfidential: not true },
            Changes = next.Changes + (tender.IsVisible(@event) ? 1 : 0),
            NotedLaws = @event.Law is { } law ? next.NotedLaws.Add(law) : next.NotedLaws,
            Departments = IsDepartment(@event.By.Role)
                ? next.Departments.SetItem(@event.By.Certificate, @event.By.Role)
                : next.Departments,
        };
    }

    /// <summary>The three departments that check each other.</summary>
    public static bool IsDepartment(Role role) => role is Role.Reception or Role.Organisation or Role.Attestation;

    internal Tender Register(TenderRegistered e) => this with
    {
        Registration = e,
        Lots = e.Lots.GroupBy(plan => plan.Id).ToImmutableDictionary(plan => plan.Key, plan => new Lot { Plan = plan.First() }),
    };

    internal Tender Publish(Notice? notice) => notice is null ? this : this with
    {
        Notice = notice,
        Lots = Lots.ToImmutableDictionary(pair => pair.Key, pair => pair.Value.Publish(notice.Documents)),
    };

    /// <summary>招标投标法 第二十二条: whether what was withheld of a lot's bidding is shown; of the whole tender with its first opening.</summary>
    public bool IsShown(LotId? lot) => lot is { } one ? Lots.GetValueOrDefault(one)?.Opening is not null : OpeningBegan;

    private bool IsVisible(TenderEvent @event) => TenderVisibility.Of(@event) switch
    {
        Visibility.Public => true,
        Visibility.AtOpening => IsShown((@event as LotEvent)?.Lot ?? (@event as WrittenObjectionStated)?.Lot ?? (@event as WrittenObjectionTakenBack)?.Lot),
        _ => false,
    };
}
