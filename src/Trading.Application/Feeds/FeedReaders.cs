using Trading.Application.Parties;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Feeds;

/// <summary>Persons as a login finds them: a webhook goes on under a new key, and ends with its owner's certificate.</summary>
internal sealed class FeedReaders(People people, TimeProvider clock) : IFeedReaders
{
    public async Task<FeedReader?> Find(PartyId party, Digest key, CancellationToken cancellation) =>
        await people.View(party, cancellation) is { } view
        && view.Certificates.FirstOrDefault(one => view.IsPerson(one.Id) && one.IsGoodAt(clock.GetUtcNow()) && view.ActorOf(one.Id, Role.Public).Is(key)) is { } held
            ? new FeedReader(view.ActorOf(held.Id, Role.Public), [.. held.Roles.Select(role => view.ActorOf(held.Id, role))])
            : null;
}
