using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Parties;

/// <summary>
/// Recently registered or changed parties, whose people may be awaiting a role. Built from public events only.
/// </summary>
public sealed class RecentPartyProjection : VisibleEventProjection, IRecentPartyChanges
{
    private readonly TimeProvider _clock;
    private readonly ReadTable<RecentPartyChange> _changes;

    public RecentPartyProjection(SubscriptionRuntime runtime, TimeProvider clock)
        : base(runtime, "new-people", version: 1, EventFilter.Kind("party")) =>
        (_clock, _changes) = (clock, Table<RecentPartyChange>("changes", order: one => one.At.UtcTicks));

    /// <summary>The last change of each party, newest first.</summary>
    public RecentPartyChange[] All =>
    [
        .. _changes.Scan()
            .TakeWhile(one => _clock.GetUtcNow() - one.At < RecentPartyChange.Retention)
            .DistinctBy(one => one.Party)
    ];

    /// <summary>
    /// Removes parties from the list of recent changes. Call it after checking that none of their people is waiting to
    /// be given a role. A party that has changed again since that check stays listed.
    /// </summary>
    public Task MarkHandled(IEnumerable<RecentPartyChange> seen) => Update(() =>
    {
        foreach (var change in seen.Where(one => _changes.Get(one.Party.Value) == one))
        {
            _changes.Delete(change.Party.Value);
        }
    });

    protected override void Apply(RecordedEvent recorded)
    {
        if (_clock.GetUtcNow() - recorded.RecordedAt < RecentPartyChange.Retention && recorded.Stream.KeyOf("party") is { } party)
        {
            _changes.Put(party, new RecentPartyChange(new PartyId(party), recorded.Version, recorded.RecordedAt));
        }
    }
}
