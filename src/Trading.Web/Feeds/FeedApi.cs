using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Pipeline;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Feeds;

/// <summary>
/// Endpoints for the caller's activity feed, followed tenders and webhooks (docs/integration/feed.md).
/// </summary>
internal sealed class FeedApi(
    IFeed feed, PartySubscriptionsQuery subscriptions, CommandPipeline pipeline, HttpCommandAdapter commands, IWebhookService webhooks)
    : IApiService
{
    private static readonly CommandRoute FollowCommands = new("/api/follows/acts/", call => call.Actor.Party.Value);
    private static readonly CommandRoute WebhookCommands = FollowCommands with { Path = "/api/webhooks/acts/" };

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("feed", "/api/feed", RoleAccessRule.LoggedIn, "我的动态", "Returns the caller's feed across all tenders and roles, oldest first.",
            Use<FeedApi>(api => api.Read)) with
        {
            Answer = typeof(FeedPage),
            Query =
            [
                ("after", "the cursor of the last answer; the beginning where nothing is said"),
                ("limit", $"most items, 1 to {FeedLimits.MostItems}; {FeedLimits.UsualItems} where nothing is said"),
                ("wait", $"seconds to wait for an item where there is none, 0 to {FeedLimits.MostWaitSeconds}"),
            ],
        },
        Get("follows", "/api/follows", RoleAccessRule.LoggedIn, "我的关注", "The tenders that the caller's party follows, the last one first.",
            Use<FeedApi>(api => api.Followed))
            with { Answer = typeof(ImmutableArray<FollowedTender>) },
        FollowCommands.For<FollowTender>(),
        FollowCommands.For<UnfollowTender>(),
        Get("webhooks", "/api/webhooks", RoleAccessRule.LoggedIn, "我的推送地址", "The caller's own webhooks, with their secrets.",
            Use<FeedApi>(api => api.Webhooks)) with { Answer = typeof(ImmutableArray<Webhook>) },
        ForCommand<AddWebhookRequest, AddWebhook>(WebhookCommands.Path, Use<FeedApi>(api => api.Add)) with { Answer = typeof(Webhook) },
        WebhookCommands.For<RemoveWebhook>(),
        Post(
            "test_webhook", "/api/webhooks/{webhook}/tests", RoleAccessRule.LoggedIn, "测试推送地址",
            "Sends one test call to the caller's webhook and returns the result.",
            Use<FeedApi>(api => api.Test))
            with { Answer = typeof(WebhookDelivery) },
        Get(
            "webhook_deliveries", "/api/webhooks/{webhook}/deliveries", RoleAccessRule.LoggedIn, "推送记录",
            "The last messages to a webhook of the caller, the newest first.",
            Use<FeedApi>(api => api.Deliveries))
            with { Answer = typeof(ImmutableArray<WebhookDelivery>) },
    ];

    /// <summary>
    /// Returns a page of the caller's feed. The feed always covers all of the caller's roles, regardless of the role in
    /// the request, because a cursor is valid for only one feed.
    /// </summary>
    private async Task<IResult> Read(ApiRequestContext call) => ApiResults.Json(await feed.Read(
        new FeedUser(call.As(Role.Public), [.. call.Roles.Select(call.As)]),
        ParseQuery(call, "after", FeedCursor.Parse, default),
        ParseQuery(call, "limit", text => ParseNumber(text, 1, FeedLimits.MostItems), FeedLimits.UsualItems),
        TimeSpan.FromSeconds(ParseQuery(call, "wait", text => ParseNumber(text, 0, FeedLimits.MostWaitSeconds), 0)),
        call.Aborted));

    private async Task<IResult> Followed(ApiRequestContext call) => ApiResults.Json(await subscriptions.ListFollowed(call.Actor));

    private async Task<IResult> Webhooks(ApiRequestContext call) => ApiResults.Json(await subscriptions.Webhooks(call.Actor));

    private async Task<IResult> Add(ApiRequestContext call)
    {
        var result = await pipeline.Execute<AddWebhookRequest, AddWebhook>(
            call.Actor.Party.Value, commands.Source<AddWebhookRequest>(call), call.Aborted);
        var added = (AddWebhook)result.Command!;
        return HttpCommandAdapter.Respond(result, () => new Webhook(added.Webhook, added.Url, added.Secret, result.Answer.Events[0].RecordedAt));
    }

    private async Task<IResult> Test(ApiRequestContext call) =>
        ApiResults.Json(await webhooks.Test(call.Actor, call.Route("webhook", WebhookId.Create), call.Aborted));

    private async Task<IResult> Deliveries(ApiRequestContext call) =>
        ApiResults.Json(await webhooks.Deliveries(call.Actor, call.Route("webhook", WebhookId.Create), call.Aborted));

    /// <summary>
    /// Parses a query parameter, or returns a default if it is absent. A repeated parameter is rejected as malformed,
    /// because treating a repeated cursor as absent would replay the whole feed.
    /// </summary>
    private static T ParseQuery<T>(ApiRequestContext call, string name, Func<string, T> read, T unsaid) =>
        call.Http.Request.Query.TryGetValue(name, out var values) ? call.Parse($"query/{name}", values.ToString(), read) : unsaid;

    private static int ParseNumber(string text, int least, int most) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most ? number
            : throw new FormatException($"expected a whole number from {least} to {most}");
}
