using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>推送: a person's webhooks. Nobody else learns that they exist. Each call may end with <see cref="FeedRefusedException"/>.</summary>
public interface IWebhooks
{
    /// <summary>Whether this centre calls any.</summary>
    bool IsOn { get; }

    /// <summary>Validates the URL and derives the id and secret. The same command id gives the same webhook.</summary>
    (WebhookId Id, string Secret) Prepare(Actor owner, CommandId command, string url);

    /// <summary>What was sent to it and what waits, the newest first.</summary>
    Task<ImmutableArray<WebhookDelivery>> Deliveries(Actor owner, WebhookId webhook, CancellationToken cancellation);

    /// <summary>Calls it once, now, with a message that says nothing.</summary>
    Task<WebhookDelivery> Test(Actor owner, WebhookId webhook, CancellationToken cancellation);
}

/// <summary>One message to one webhook.</summary>
/// <param name="Id">Its header <c>webhook-id</c>: the id of its item.</param>
/// <param name="Type">The kind of its item, or <c>test</c>.</param>
/// <param name="Tender">Null for a test.</param>
/// <param name="Last">Null before the first call.</param>
/// <param name="NextAt">When it is tried again; null where it is not, or at once.</param>
public sealed record WebhookDelivery(
    string Id, string Type, TenderId? Tender, DateTimeOffset QueuedAt, WebhookDeliveryState State, int Attempts, WebhookAttempt? Last, DateTimeOffset? NextAt);

public enum WebhookDeliveryState
{
    Waiting,

    Delivered,

    /// <summary>It is tried no more; its item is in the feed.</summary>
    GivenUp,
}

/// <summary>What came of one call. What the receiver wrote is never read.</summary>
/// <param name="Status">Of its answer; null where none came.</param>
public sealed record WebhookAttempt(DateTimeOffset At, WebhookOutcome Outcome, int? Status);

public enum WebhookOutcome
{
    /// <summary>It answered with 2xx.</summary>
    Accepted,

    /// <summary>It answered with another status; a redirect is not followed.</summary>
    Rejected,

    /// <summary>It did not answer in time.</summary>
    TimedOut,

    /// <summary>Its name has no address that the centre may call. Whether it has another is not told.</summary>
    NoPublicAddress,

    /// <summary>Its certificate is not trusted, or not for its name.</summary>
    TlsFailed,

    /// <summary>The connection was refused, or broke.</summary>
    Unreachable,
}
