using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;

namespace Trading.Silo.Feeds;

/// <summary>Looks up subscribers in the feed index, reading only their subscriptions.</summary>
internal sealed class SubscriberDirectory(FeedProjection projection, IFeedUserResolver readers, IAtRestKey key) : ISubscriberDirectory
{
    public ImmutableArray<Grains.Feeds.Subscriptions>? Mailed =>
        projection.Now?.Index.Subscribed.Values.Select(party => party.Subscriptions)
            .Where(own => own.Searches.Any(one => one.Search.ByMail))
            .ToImmutableArray();

    public void EnsureStarted() => projection.Wake();

    public string NewToken(Actor person, CommandId command) =>
        key.KeyedHash(Encoding.UTF8.GetBytes($"feed token\n{person.Party}\n{person.Certificate}\n{command}"))
            .ToString();

    public async Task<(FeedUser Reader, Grains.Feeds.Subscriptions Subscriptions)?> HolderOf(string token, CancellationToken cancellation)
    {
        if (!Digest.TryParse(token, out _))
        {
            return null;
        }

        var index = (await projection.WaitForIndex(cancellation)).Index;
        return index.FindByToken(token)?.Subscriptions is { } own
            && await readers.Find(own.Party, own.Tokens.First(one => one.Token == token).Owner, cancellation) is { } reader ? (reader, own) : null;
    }
}
