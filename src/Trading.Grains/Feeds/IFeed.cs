using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Feeds;

/// <summary>What is new for a person, across all tenders.</summary>
public interface IFeed
{
    /// <summary>The items after a cursor, with all that was recorded before this call.</summary>
    /// <param name="wait">How long to wait for one where there is none; the end of the node cuts it short.</param>
    /// <exception cref="FeedRefusedException">The cursor is not of this feed, or the feed is still being made.</exception>
    Task<FeedPage> Read(FeedReader reader, FeedCursor after, int limit, TimeSpan wait, CancellationToken cancellation);

    /// <summary>Who follows a tender: for the platform, which tells them all alike, and for no page.</summary>
    Task<ImmutableArray<PartyId>> FollowersOf(TenderId tender, CancellationToken cancellation);
}

/// <summary>A person in all its roles. Its feed stays with it when its key is succeeded.</summary>
/// <param name="Person">The person in no role.</param>
public sealed record FeedReader(Actor Person, ImmutableArray<Actor> Roles)
{
    public PartyId Party => Person.Party;

    /// <summary>The person's first key.</summary>
    public Digest Key => Person.Keys.Last();

    public bool Is(Role role) => Roles.Any(actor => actor.Role == role);

    /// <summary>Whether it holds the role now that an item is for.</summary>
    public bool MayRead(AddressedItem item) => item.Role is not { } role || Is(role);
}

/// <summary>Persons as they count now.</summary>
public interface IFeedReaders
{
    /// <summary>Who holds a key, or the one that succeeded it; null where that is nobody any more.</summary>
    Task<FeedReader?> Find(PartyId party, Digest key, CancellationToken cancellation);
}

/// <summary>Leaves a call of the feed or of a webhook with its refusal.</summary>
public sealed class FeedRefusedException(Refusal refusal) : RefusedException(refusal);
