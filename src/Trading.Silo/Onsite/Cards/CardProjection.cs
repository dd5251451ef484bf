using Trading.Grains.Cards;
using Trading.Grains.Experts;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Cards;

/// <summary>The stored supervision alerts, including sealed ones. Only alerts that can be in an inbox stay in memory.</summary>
internal sealed class CardProjection : JournalSubscriber, IReadModel
{
    /// <summary>Longer than the time to contest a decision, and than an optional item stays in an inbox.</summary>
    private static readonly TimeSpan ArchivedAfter = TimeSpan.FromDays(45);

    private static readonly EventFilter Events = EventFilter.Kind(ICardGrain.Kind) | EventFilter.Kind(ExpertPoolGrain.Kind)
        | EventFilter.Kind(TenderGrain.Kind, typeof(OpeningBegan), typeof(LotFailed));

    private readonly JobScheduler _jobs;
    private readonly TimeProvider _clock;
    private readonly ReadTable<Entry> _cards;
    private readonly ReadTable<string> _pools;
    private long _lastChange;
    private long _lastOpening;

    public CardProjection(SubscriptionRuntime runtime, TimeProvider clock, JobScheduler jobs)
        : base(runtime, "cards", version: 1, Events)
    {
        (_clock, _jobs) = (clock, jobs);
        _cards = Table<Entry>("cards", entry => !entry.IsArchived, TermsOf);
        _pools = Table<string>("pools", isOpen: _ => true);
    }

    /// <summary>Signals that a lot opened or failed.</summary>
    public Pulse LotOpened { get; } = new();

    /// <summary>The position of the last alert event since this start.</summary>
    public long LastChange => Volatile.Read(ref _lastChange);

    /// <summary>The position at which a lot last opened or failed since this start.</summary>
    public long LastOpening => Volatile.Read(ref _lastOpening);

    public IEnumerable<Card> Active => _cards.Open.Values.Select(entry => entry.Card);

    /// <summary>Reads the whole table.</summary>
    public IEnumerable<Card> All => _cards.Scan().Select(entry => entry.Card).DistinctBy(card => card.Id);

    /// <summary>Sealed alerts, and clues whose time limit is running.</summary>
    public ICollection<Card> Waiting => [.. Active.Where(card => card.IsSealed || card.IsChecked)];

    /// <summary>The regions that have a pool of experts.</summary>
    public IEnumerable<string> Pools => _pools.Open.Keys.Order(StringComparer.Ordinal);

    public Card? Find(CardId id) => _cards.Get(id.Value)?.Card;

    public IEnumerable<Card> Of(TenderId tender) => _cards.Find($"tender {tender}").Select(entry => entry.Card);

    /// <summary>Returns the archived alerts that name a party or were raised by it.</summary>
    public IEnumerable<Card> ArchivedOf(PartyId party) =>
        _cards.Find($"party {party}").Concat(_cards.Find($"author {party}")).Select(entry => entry.Card);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(ICardGrain.Kind) is { } key)
        {
            var card = CardRules.Evolve(_cards.Get(key)?.Card ?? CardRules.Initial(key), EventCodec<CardEvent>.Instance.Decode(recorded));
            _cards.Put(key, new Entry(card, IsFinished(card)));
            AfterCommit(() => Volatile.Write(ref _lastChange, recorded.Position));
        }
        else if (recorded.Stream.KeyOf(ExpertPoolGrain.Kind) is not { } pool)
        {
            Volatile.Write(ref _lastOpening, recorded.Position);
            AfterCommit(LotOpened.Beat);
        }
        else if (recorded.Version == 1)
        {
            _pools.Put(pool, pool);
        }

        return ValueTask.CompletedTask;
    }

    protected override Task RunAfterCatchUp(CancellationToken cancellation) =>
        _jobs.Every("alert-archiving", TimeSpan.FromHours(1), _ => Update(Archive), cancellation, startNow: true);

    private static IEnumerable<string> TermsOf(Entry entry)
    {
        var card = entry.Card;
        var named = card.Finding.Concerns.Append(card.Matter.Tenderee).Append(card.Matter.Agency ?? card.Matter.Tenderee);
        return
        [
            $"tender {card.Finding.Tender}",
            .. entry.IsArchived ? named.Select(party => $"party {party}").Append($"author {card.Raised.By.Party}") : [],
        ];
    }

    private void Archive()
    {
        foreach (var card in Active.Where(IsFinished))
        {
            _cards.Put(card.Id.Value, new Entry(card, IsArchived: true));
        }
    }

    private bool IsFinished(Card card) =>
        card is { Stage: CardStage.Ended } or { Stage: CardStage.Answered, Row.Kind: not CardKind.Clue }
            or { Stage: CardStage.Open, Row.Kind: CardKind.Hint }
        && card is not { Row.Kind: CardKind.Reminder, ShownAt: not null, Matter.Pool: not null, IsKnownToPool: false }
        && !CardClocks.IsPushLate(card, _clock.GetUtcNow())
        && _clock.GetUtcNow() - card.History[^1].At > ArchivedAfter;

    private sealed record Entry(Card Card, bool IsArchived);
}
