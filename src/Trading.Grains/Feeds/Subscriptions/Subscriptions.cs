using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Feeds;

/// <summary>
/// 关注与推送: the tenders that a party follows, and the saved searches, feed tokens and webhooks of its people. Nobody
/// else sees any of it (招标投标法 第二十二条).
/// </summary>
public sealed record Subscriptions(PartyId Party)
{
    /// <summary>The time each tender was followed, by tender id.</summary>
    public ImmutableDictionary<string, DateTimeOffset> Followed { get; init; } = ImmutableDictionary<string, DateTimeOffset>.Empty;

    /// <summary>The webhooks of the party's users, oldest first.</summary>
    public ImmutableArray<UserWebhook> Webhooks { get; init; } = [];

    /// <summary>The saved searches of the party's users, oldest first.</summary>
    public ImmutableArray<UserSavedSearch> Searches { get; init; } = [];

    /// <summary>The feed tokens of the party's users, at most one per user.</summary>
    public ImmutableArray<UserFeedToken> Tokens { get; init; } = [];

    /// <summary>
    /// The party's latest download of each tender's documents, by tender id. Only the most recent
    /// <c>FeedLimits.MostFollowed</c> tenders are kept here. All recorded downloads remain in the event stream.
    /// </summary>
    public ImmutableDictionary<string, ObtainedDocumentVersion> Obtained { get; init; } = ImmutableDictionary<string, ObtainedDocumentVersion>.Empty;

    /// <summary>Returns the latest version of a tender's documents that the party obtained, or null.</summary>
    public int? VersionObtained(TenderId tender) => Obtained.GetValueOrDefault(tender.Value)?.Version;

    public ImmutableArray<SavedSearch> SearchesOf(Actor person) => [.. Searches.Where(one => person.Is(one.Owner)).Select(one => one.Search)];

    /// <summary>Returns the user's feed token, or null.</summary>
    public string? TokenOf(Actor person) => Tokens.FirstOrDefault(one => person.Is(one.Owner))?.Token;

    public bool Follows(TenderId tender) => Followed.ContainsKey(tender.Value);

    /// <summary>Returns a user's webhooks, added with any of their keys.</summary>
    public ImmutableArray<Webhook> WebhooksOf(Actor person) => [.. Webhooks.Where(one => person.Is(one.Owner)).Select(one => one.Webhook)];
}

/// <summary>A webhook and the user who owns it.</summary>
/// <param name="Owner">The key of the user who added the webhook.</param>
public sealed record UserWebhook(Digest Owner, Webhook Webhook);

/// <summary>A webhook, as its owner sees it.</summary>
/// <param name="Secret">The signing secret: <c>whsec_</c> and 32 bytes in base64.</param>
public sealed record Webhook(WebhookId Id, string Url, string Secret, DateTimeOffset Since)
{
    /// <summary>Returns only the id, because the URL may contain a secret token.</summary>
    public override string ToString() => Id.Value;
}

/// <summary>A webhook's id, assigned by the server.</summary>
[JsonConverter(typeof(TextIdConverter<WebhookId>))]
public readonly record struct WebhookId(string Value) : ITextId<WebhookId>
{
    public static WebhookId Create(string value) => new(TextId.Check(value, 64, nameof(WebhookId)));

    public override string ToString() => Value;
}
