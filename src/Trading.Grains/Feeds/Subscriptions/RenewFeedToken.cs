using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Feeds;

/// <summary>
/// Creates a new token for the user's subscription URLs (生成订阅地址), for feed readers and calendars, which cannot log in.
/// The server sets the token.
/// </summary>
[Act("生成或更换订阅地址", "Creates new feed and calendar URLs for the caller and invalidates the previous ones.")]
[By(IsForItself = true)]
public sealed record RenewFeedToken(string Token) : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        new FeedTokenRenewed(Token) { At = act.ReceivedAt, By = act.Actor };
}

[Title("生成订阅地址", "Feed URLs generated")]
[Visible(Visibility.Restricted)]
public sealed record FeedTokenRenewed([property: Private] string? Token) : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions)
    {
        var others = subscriptions.Tokens.RemoveAll(one => By.Is(one.Owner));
        return subscriptions with { Tokens = Token is null ? others : others.Add(new UserFeedToken(By.Certificate, Token)) };
    }
}

/// <summary>停用订阅地址: revokes the feed token. Idempotent.</summary>
[Act("停用订阅地址", "Disables the caller's feed and calendar URLs.")]
[By(IsForItself = true)]
public sealed record RevokeFeedToken : SubscriptionCommand
{
    internal override Decision<SubscriptionEvent> Decide(Subscriptions subscriptions, CommandEnvelope<SubscriptionCommand> act) =>
        subscriptions.TokenOf(act.Actor) is null ? Nothing : new FeedTokenRevoked { At = act.ReceivedAt, By = act.Actor };
}

[Title("停用订阅地址", "Feed URLs revoked")]
[Visible(Visibility.Restricted)]
public sealed record FeedTokenRevoked : SubscriptionEvent
{
    internal override Subscriptions Evolve(Subscriptions subscriptions) =>
        subscriptions with { Tokens = subscriptions.Tokens.RemoveAll(one => By.Is(one.Owner)) };
}

/// <summary>A user's secret token for reading feeds and calendars without logging in.</summary>
/// <param name="Owner">The key of the user who created the token.</param>
public sealed record UserFeedToken(Digest Owner, string Token)
{
    /// <summary>Omits the token, so that it cannot be logged by mistake.</summary>
    public override string ToString() => Owner.ToString();
}
