using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;

namespace Trading.Silo.Feeds.Webhooks;

/// <summary>
/// Manages a webhook for its owner. Any other caller gets a <c>WebhookUnknown</c> refusal, as if the webhook did not
/// exist.
/// </summary>
internal sealed class WebhookService(
    FeedProjection projection,
    IGrainFactory grains,
    IAtRestKey key,
    WebhookAddressPolicy addresses,
    WebhookCaller caller,
    WebhookOptions options,
    SiloOptions silo) : IWebhookService
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    private readonly Lock _gate = new();

    /// <summary>The test calls of the last minute, oldest first.</summary>
    private readonly Queue<(PartyId Party, long At)> _tests = new();

    public bool IsOn => options.Enabled;

    public (WebhookId Id, string Secret) Prepare(Actor owner, CommandId command, string url)
    {
        if ((!IsOn ? FeedRefusal.WebhooksOff : !addresses.IsValidUrl(url) ? FeedRefusal.WebhookAddressWrong : null) is { } refusal)
        {
            throw new FeedRefusedException(refusal);
        }

        // Derive the id and secret from the command id and data key, so that they are unpredictable but identical on a retry.
        Digest Derive(string what) => key.KeyedHash(Encoding.UTF8.GetBytes($"webhook {what}\n{owner.Party}\n{owner.Certificate}\n{command}"));
        projection.Wake();
        return (new WebhookId(Derive("id").ToString()[..24]), WebhookCaller.SecretPrefix + Derive("secret").ToBase64());
    }

    public async Task<ImmutableArray<WebhookDelivery>> Deliveries(Actor owner, WebhookId webhook, CancellationToken cancellation)
    {
        var (_, queue) = await Find(owner, webhook, cancellation);
        return await projection.Store.Database.ReadAsync(queue.RecentDeliveries, cancellation);
    }

    public async Task<WebhookDelivery> Test(Actor owner, WebhookId webhook, CancellationToken cancellation)
    {
        var (found, queue) = IsOn ? await Find(owner, webhook, cancellation) : throw new FeedRefusedException(FeedRefusal.WebhooksOff);
        EnforceTestRateLimit(owner.Party);
        var test = new WebhookMessage(
            new WebhookDelivery(
                RandomNumberGenerator.GetHexString(32, lowercase: true), "test", null,
                WebhookQueue.Floor(silo.MachineTime.GetUtcNow()), WebhookDeliveryState.Waiting, 0, null, null),
            null);
        var (attempt, _) = await caller.Call(found, test.Delivery.Id, test.Body(), cancellation);
        var delivery = test.Delivery with
        {
            State = attempt.Outcome == WebhookOutcome.Accepted ? WebhookDeliveryState.Delivered : WebhookDeliveryState.GivenUp, Attempts = 1, Last = attempt,
        };
        await projection.Store.Database.WriteAsync(connection => queue.Add(connection, test with { Delivery = delivery }));
        return delivery;
    }

    private ISubscriptionsGrain Grain(Actor owner) => grains.GetGrain<ISubscriptionsGrain>(owner.Party.Value);

    private async Task<(Webhook Webhook, WebhookQueue Queue)> Find(Actor owner, WebhookId id, CancellationToken cancellation)
    {
        var webhook = (await Grain(owner).View()).WebhooksOf(owner).FirstOrDefault(one => one.Id == id)
            ?? throw new FeedRefusedException(FeedRefusal.WebhookUnknown);
        await projection.WaitForIndex(cancellation);
        return (webhook, new WebhookQueue(projection.Store, new WebhookKey(owner.Party, id)));
    }

    /// <summary>Rate-limits test calls, so that the centre cannot be used to flood a third party.</summary>
    private void EnforceTestRateLimit(PartyId party)
    {
        lock (_gate)
        {
            while (_tests.TryPeek(out var first) && silo.MachineTime.GetElapsedTime(first.At) >= Minute)
            {
                _tests.Dequeue();
            }

            if (_tests.Where(test => test.Party == party).ToList() is { Count: >= FeedLimits.TestsPerMinute } own)
            {
                throw new FeedRefusedException(
                    FeedRefusal.TooManyWebhookTests.With(
                        "retry_after_seconds",
                        (int)Math.Ceiling((Minute - silo.MachineTime.GetElapsedTime(own[0].At)).TotalSeconds)));
            }

            _tests.Enqueue((party, silo.MachineTime.GetTimestamp()));
        }
    }
}
