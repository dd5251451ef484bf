using System.Collections.Concurrent;
using System.Net;
using System.Xml.Linq;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Grains.Feeds;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Feeds;
using Trading.Web.Feeds;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Feeds;

public sealed class SavedSearchTests
{
    private const string Page = "me/subscriptions";

    [Fact]
    public async Task Atom_and_calendar_feeds_list_followed_and_searched_tenders_but_reveal_no_bids()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        using var me = await BrowserLikeHttpClient.Of(host, bidder);
        using var reader = BrowserLikeHttpClient.Of(host);
        var (_, page) = await me.Send(await me.Read(Page), "form[action*=Renew]");
        var (atom, calendar) = (page.QuerySelector("#atom-address")!.TextContent, page.QuerySelector("#calendar-address")!.TextContent);
        async Task<(string Atom, string Calendar)> Fetch() => (await reader.Http.GetStringAsync(atom), await reader.Http.GetStringAsync(calendar));
        static (int Notices, int Dates) Count((string Atom, string Calendar) got) => (
            XDocument.Parse(got.Atom).Descendants().Count(one => one.Name.LocalName == "entry"),
            Ical.Net.Calendar.Load(got.Calendar)!.Events.Count(one => one.Summary == "投标截止 · 测试道路工程" && one.Start!.AsUtc == TenderApiScenario.Deadline));

        // Submitting a bid adds nothing to the feeds.
        await host.WaitUntilIdle();
        Assert.NotEmpty(host.App.Services.GetRequiredService<INoticeIndex>().Find(new NoticeQuery()).Rows);
        var nothing = await Fetch();
        await (await scenario.Seal(bidder, 1, 900_000_000)).Submit();
        Assert.Equal(nothing, await Fetch());
        Assert.Equal((0, 0), Count(nothing));

        await bidder.Client.Follow(TenderApiScenario.Id);
        var followed = await Fetch();
        Assert.Equal((1, 1), Count(followed));
        Assert.DoesNotContain(bidder.Party.Value, followed.Atom + followed.Calendar, StringComparison.Ordinal);
        Assert.Equal(Events(await reader.Http.GetStringAsync($"api/tenders/{TenderApiScenario.Id}/dates.ics")), Events(followed.Calendar));
        await bidder.Client.Unfollow(TenderApiScenario.Id);

        await me.Send(await me.Read(Page), "#save-search", ("q", "桥梁"), ("inCalendar", "true"));
        Assert.Equal((0, 0), Count(await Fetch()));
        var offered = (await me.Read("?q=道路&kind=works&until=2026-03-02")).QuerySelector("a[href$='#save-search']")!.GetAttribute("href")!;
        (_, page) = await me.Send(await me.Read(offered), "#save-search");
        Assert.Equal(["“桥梁”", "“道路” · 工程建设"], page.QuerySelectorAll("#searches tbody th").Select(cell => cell.TextContent));
        Assert.Equal((1, 0), Count(await Fetch()));
        await me.Send(await me.Read(offered), "#save-search", ("inCalendar", "true"));
        await host.Restart();
        Assert.Equal((1, 1), Count(await Fetch()));

        foreach (var query in new[] { "", "from=2026-03-02", "q=a&least=much", "q=a&q=b", $"q={new string('a', FeedLimits.SearchCharacters)}" })
        {
            Assert.Equal("SearchWrong", await me.Post("api/feed/acts/save_search", new { command_id = "wrong", command = new { query } }));
        }

        // Renewing the feed token invalidates the old feed URLs. Retrying with the same command id must keep the new
        // token instead of issuing another.
        Assert.Null(await me.Post("api/feed/acts/renew_feed_token", new { command_id = "renew", command = new { } }));
        var renewed = (await me.Http.GetFromJsonAsync<OwnSearches>("api/feed/searches", GrainJson.Options))!;
        Assert.Null(await me.Post("api/feed/acts/renew_feed_token", new { command_id = "renew", command = new { } }));
        Assert.Equal(2, renewed.Searches.Length);
        Assert.Equal((HttpStatusCode.NotFound, HttpStatusCode.NotFound, HttpStatusCode.OK), (await reader.Get(atom), await reader.Get(calendar), await reader.Get(renewed.Calendar!)));
        await me.Send(await me.Read(Page), "form[action*=Revoke]");
        Assert.Equal(HttpStatusCode.NotFound, await reader.Get(renewed.Atom!));
    }

    [Fact]
    public async Task New_results_of_a_saved_search_are_mailed_the_next_morning_with_one_idempotency_key()
    {
        var mails = new RecordingMessenger();
        var first = await TenderApiScenario.Start();
        await using var host = first.Host;
        var bidder = await first.NewBidder(1);
        using var me = await BrowserLikeHttpClient.Of(host, bidder);
        host.Clock.Advance(TimeSpan.FromMinutes(1));
        foreach (var (id, query, by_mail) in new[] { ("a", "q=道路", true), ("b", "q=桥梁", true), ("c", "kind=works", false) })
        {
            Assert.Null(await me.Post("api/feed/acts/save_search", new { command_id = id, command = new { query, by_mail } }));
        }

        await new TenderApiScenario(host) { Tender = new TenderId("LATER"), Day = TenderApiScenario.Published.AddMinutes(5) }.Publish(first);
        var services = host.App.Services;
        await host.WaitUntilIdle();
        Assert.Equal(2, services.GetRequiredService<INoticeIndex>().Find(new NoticeQuery()).Total);
        Assert.True(services.GetRequiredService<ISubscriberDirectory>().Mailed is [{ Searches.Length: 3 }]);
        Assert.Single(services.GetServices<IHostedService>().OfType<SavedSearchMailer>());
        using var mailer = ActivatorUtilities.CreateInstance<SavedSearchMailer>(services, mails);
        var morning = TenderApiScenario.Published.AddHours(23);

        host.Clock.MoveTo(morning.AddMilliseconds(-1));
        await mailer.SendDue(default);
        Assert.Empty(mails.Sent);
        host.Clock.MoveTo(morning);
        await mailer.SendDue(default);
        await mailer.SendDue(default);
        var mail = Assert.Single(mails.Sent);
        Assert.Equal((bidder.Party, "2026-03-02 的新公告（1 条）：“道路”", $"/?q={Uri.EscapeDataString("道路")}"), (mail.To.Party, mail.Subject.Chinese, mail.Link));
        Assert.Contains("LATER", mail.Text.English, StringComparison.Ordinal);
        Assert.DoesNotContain(TenderApiScenario.Id.Value, mail.Text.Chinese, StringComparison.Ordinal);

        // After downtime the mailer catches up, reusing the same idempotency key.
        host.Clock.Advance(TimeSpan.FromDays(SavedSearchMailer.DaysBack - 1));
        using var restarted = ActivatorUtilities.CreateInstance<SavedSearchMailer>(services, mails);
        await restarted.SendDue(default);
        Assert.Equal([mail.Key, mail.Key], mails.Sent.Select(one => one.Key));
    }

    private static string Events(string calendar) => calendar[calendar.IndexOf("BEGIN:VEVENT", StringComparison.Ordinal)..];

    private sealed class RecordingMessenger : INotificationSender
    {
        public ConcurrentQueue<(Recipient To, string Key, Wording Subject, Wording Text, string Link)> Sent { get; } = [];

        public Task<bool> AcceptsEmail(Recipient person, CancellationToken cancellation) => Task.FromResult(true);

        public Task<bool> QueueEmail(Recipient person, string key, Wording subject, Wording text, string link, CancellationToken cancellation)
        {
            Sent.Enqueue((person, key, subject, text, link));
            return Task.FromResult(true);
        }
    }
}
