using Trading.Application.Parties;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Feeds;

/// <summary>
/// Resolves a feed's owner to a user with a currently valid certificate. A webhook therefore keeps working after its
/// owner replaces a key, and stops when the owner has no valid certificate.
/// </summary>
internal sealed class FeedUserResolver(UserDirectory users, TimeProvider clock) : IFeedUserResolver
{
    public async Task<FeedUser?> Find(PartyId party, Digest key, CancellationToken cancellation) =>
        await users.View(party, cancellation) is { } view
        && view.Certificates.FirstOrDefault(one =>
            view.IsPerson(one.Id) && one.IsGoodAt(clock.GetUtcNow()) && view.ActorOf(one.Id, Role.Public).Is(key))
                is { } held
            ? new FeedUser(view.ActorOf(held.Id, Role.Public), [.. held.Roles.Select(role => view.ActorOf(held.Id, role))])
            : null;
}
