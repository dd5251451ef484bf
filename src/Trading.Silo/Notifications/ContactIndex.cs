using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Notifications;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Notifications;

/// <summary>All users' contact details, for the message services.</summary>
internal interface IContactIndex : IReadModel
{
    /// <summary>Completes once any user has entered an address. Until then messaging is idle and creates no store.</summary>
    Task Wanted { get; }

    UserContactSettings? Find(Recipient person);
}

/// <summary>
/// Indexes each party's people who have contact details. Addresses must stay erasable, so they are not copied into the
/// table: they are read from the journal on first use and cached in memory.
/// </summary>
internal sealed class ContactIndex : JournalSubscriber, IContactIndex
{
    private const string WithContacts = "contacts";

    private readonly ReadTable<Row> _parties;
    private readonly ConcurrentDictionary<string, (long Version, UserContactSettings Contacts)> _cache = [];
    private readonly ConcurrentDictionary<PartyId, long> _changed = [];
    private readonly TaskCompletionSource _firstContactAdded = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private long _lastChange;

    public ContactIndex(SubscriptionRuntime runtime)
        : base(runtime, "contacts", 1, EventFilter.Kind(IContactsGrain.Kind) | EventFilter.Kind("party", typeof(RoleGranted))) =>
        _parties = Table<Row>("parties", row => row.HasRoles && !row.People.IsEmpty, row => row.People.IsEmpty ? [] : [WithContacts]);

    public Task Wanted => _firstContactAdded.Task;

    /// <summary>The position of the last change to anyone's contacts since startup, or 0.</summary>
    public long LastChange => Volatile.Read(ref _lastChange);

    /// <summary>
    /// The contact settings of everyone in an organisation where a role has ever been granted explicitly. This leaves
    /// out companies that only bid.
    /// </summary>
    public IEnumerable<UserContactSettings> OfStaff => _parties.Open.Keys.SelectMany(party => Of(new PartyId(party)));

    /// <summary>The contact settings of everyone who has entered an address.</summary>
    public IEnumerable<UserContactSettings> Everybody =>
        _parties.All().SelectMany(row => row.People).Select(one => Read(one.Key, one.Value)).Where(one => !one.Addresses.IsEmpty);

    /// <summary>
    /// Returns the contact settings of the party's people who have entered at least one contact address.
    /// </summary>
    public IEnumerable<UserContactSettings> Of(PartyId party) => RowOf(party.Value).People.OrderBy(one => one.Key, StringComparer.Ordinal)
        .Select(one => Read(one.Key, one.Value)).Where(one => !one.Addresses.IsEmpty);

    /// <summary>
    /// Returns the journal position of the latest change to a party's contact details; 0 if they have not changed since
    /// startup.
    /// </summary>
    public long ChangeOf(PartyId party) => _changed.GetValueOrDefault(party);

    public UserContactSettings? Find(Recipient person) =>
        UserContactSettings.KeyOf(person) is var key && RowOf(person.Party.Value).People.TryGetValue(key, out var version) ? Read(key, version) : null;

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(IContactsGrain.Kind) is { } key)
        {
            var party = EventCodec<ContactEvent>.Instance.Decode(recorded).By.Party;
            var row = RowOf(party.Value);
            _parties.Put(party.Value, row with { People = row.People.SetItem(key, recorded.Version) });
            AfterCommit(() =>
            {
                _cache.TryRemove(key, out _);
                Volatile.Write(ref _lastChange, _changed[party] = recorded.Position);
                _firstContactAdded.TrySetResult();
            });
        }
        else if (recorded.Stream.KeyOf("party") is { } id && RowOf(id) is { HasRoles: false } row)
        {
            _parties.Put(id, row with { HasRoles = true });
        }

        return default;
    }

    protected override Task Prepare(CancellationToken cancellation)
    {
        if (_parties.Page(WithContacts, 0, 1).Count > 0)
        {
            _firstContactAdded.TrySetResult();
        }

        return Task.CompletedTask;
    }

    private Row RowOf(string party) => _parties.Get(party) ?? new Row([], HasRoles: false);

    private UserContactSettings Read(string key, long version)
    {
        if (!_cache.TryGetValue(key, out var cached) || cached.Version < version)
        {
            _cache[key] = cached = (version, Journal.Read(StreamId.Of(IContactsGrain.Kind, key)).ToBlockingEnumerable()
                .Select(EventCodec<ContactEvent>.Instance.Decode).Aggregate(ContactRules.Initial(key), ContactRules.Evolve));
        }

        return cached.Contacts;
    }

    /// <summary>A party's row in the contact index.</summary>
    /// <param name="People">
    /// The versions of the event streams that hold each person's contact details, by stream key.
    /// </param>
    private sealed record Row(ImmutableDictionary<string, long> People, bool HasRoles);
}
