using System.Collections.Immutable;
using Microsoft.Extensions.Options;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Feeds;

/// <summary>
/// Endpoints for saved searches, and for the feeds and calendars fetched with a user's token (docs/concepts/notifications/messages.md). These are
/// built only from the user's searches, the party's followed tenders and public notices. They use no bid data and do not name the
/// user.
/// </summary>
internal sealed class PersonalFeedApi(
    PartySubscriptionsQuery subscriptions, CentreOrigin origins, TimeProvider clock, INoticeIndex notices, PageLocalizer texts,
    ISubscriberDirectory subscribers, IGrainFactory grains, IOptions<PagesOptions> pageOptions)
    : IApiService
{
    private static readonly CommandRoute Commands = new("/api/feed/acts/", call => call.Actor.Party.Value);

    private static readonly (string, string) LanguageQuery = ("lang", "en for English words; Chinese where nothing is said");

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get(
            "saved_searches", "/api/feed/searches", RoleAccessRule.LoggedIn, "保存的搜索与订阅地址",
            "The caller's saved searches, and its addresses for a feed reader and a calendar.",
            Use<PersonalFeedApi>(api => api.GetSavedSearches))
            with { Answer = typeof(OwnSearches) },
        Commands.For<SaveSearch>(),
        Commands.For<RemoveSearch>(),
        Commands.For<RenewFeedToken>(),
        Commands.For<RevokeFeedToken>(),
        Get("own_notice_feed", "/api/feed/{token}/notices.atom", RoleAccessRule.Anybody, "我的公告订阅",
            "As Atom, the newest notices of the tenders that the token's holder follows or its saved searches find.",
            Use<PersonalFeedApi>(api => api.Notices)) with { MediaType = NoticeFeed.MediaType },
        Get("own_calendar", "/api/feed/{token}/dates.ics", RoleAccessRule.Anybody, "我的项目日历",
            "As iCalendar, the dates of the tenders that the token's holder follows or its saved searches find.",
            Use<PersonalFeedApi>(api => api.Dates))
            with { MediaType = TenderCalendarWriter.MediaType, Query = [LanguageQuery] },
        Get("tender_calendar", "/api/tenders/{tender}/dates.ics", RoleAccessRule.Anybody, "项目日历", "A tender's dates as iCalendar.",
            Use<PersonalFeedApi>(api => api.DatesOfTender))
            with { MediaType = TenderCalendarWriter.MediaType, Query = [LanguageQuery] },
    ];

    private async Task<IResult> GetSavedSearches(ApiRequestContext call) =>
        ApiResults.Json(await subscriptions.Searches(call.Actor, origins.Of(call.Http.Request)));

    private async Task<IResult> Notices(ApiRequestContext call)
    {
        var (searches, followed) = await ResolveToken(call);
        var (now, request) = (clock.GetUtcNow(), call.Http.Request);
        ImmutableArray<NoticeRow> rows =
        [
            .. searches.Select(search => SavedSearchParser.Read(search.Query).Notices(now))
                .Append(new NoticeQuery(Count: NoticeQuery.MaximumCount) { Tenders = followed })
                .SelectMany(query => notices.Find(query).Rows)
                .DistinctBy(row => row.Number)
                .OrderByDescending(row => row.Number)
                .Take(NoticeQuery.MaximumCount),
        ];
        var text = NoticeFeed.Write(new NoticePage(rows, rows.Length), CentreName(call), origins.Of(request), request.Path);
        return Results.Text(text, NoticeFeed.MediaType + "; charset=utf-8");
    }

    private async Task<IResult> Dates(ApiRequestContext call)
    {
        var (searches, followed) = await ResolveToken(call);
        var now = clock.GetUtcNow();

        // Search both the bidding and the opening state, so that a matching tender stays in the calendar through the
        // day of its bid opening.
        var found = searches.Where(search => search.InCalendar)
            .SelectMany(search => new[] { NoticeState.Bidding, NoticeState.Opening }
                .SelectMany(state => notices.FindLots(SavedSearchParser.Read(search.Query).Lots(now, NoticeQuery.MaximumCount) with { State = state }).Rows))
            .OrderBy(row => row.Deadline).Select(row => row.Tender).Distinct();
        var tenders = new List<TenderView?>();
        foreach (var id in followed.Take(FeedLimits.CalendarTenders).Union(found.Take(FeedLimits.CalendarTenders)))
        {
            tenders.Add(await View(call, id));
        }

        return Calendar(call, tenders.OfType<TenderView>(), CentreName(call));
    }

    private async Task<IResult> DatesOfTender(ApiRequestContext call) =>
        await View(call, call.Tender) is { } tender ? Calendar(call, [tender], tender.Name) : throw new RefusedException(ApiRefusals.NotFound);

    private IResult Calendar(ApiRequestContext call, IEnumerable<TenderView> tenders, string title) => Results.Text(
        TenderCalendarWriter.Write(tenders, title, origins.Of(call.Http.Request), texts), TenderCalendarWriter.MediaType + "; charset=utf-8");

    /// <summary>
    /// Returns the saved searches and followed tenders of the user who owns the feed token in the URL. Unknown tokens,
    /// replaced tokens and tokens of deactivated users all get the same 404.
    /// </summary>
    private async Task<(ImmutableArray<SavedSearch> Searches, ImmutableArray<TenderId> Followed)> ResolveToken(ApiRequestContext call) =>
        await subscribers.HolderOf(call.Route("token", text => text), call.Aborted) is var (reader, own)
            ? (own.SearchesOf(reader.Person), [.. PartySubscriptionsQuery.FollowedOf(own).Select(one => one.Tender)])
            : throw new RefusedException(ApiRefusals.NotFound);

    private Task<TenderView?> View(ApiRequestContext call, TenderId tender) => grains.GetGrain<ITenderGrain>(tender.Value).View();

    private string CentreName(ApiRequestContext call) => pageOptions.Value.Name;
}

/// <summary>
/// A user's saved searches, oldest first, and the user's token URLs for feed readers and calendar apps, which cannot
/// log in.
/// </summary>
/// <param name="Atom">The URL for a feed reader; absent until the user has a token.</param>
/// <param name="Calendar">The URL for a calendar; absent until the user has a token.</param>
internal sealed record OwnSearches(ImmutableArray<SavedSearch> Searches, string? Atom, string? Calendar);
