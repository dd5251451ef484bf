using System.Net;
using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Trading.Client;
using Trading.Grains.Feeds;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Silo;
using Trading.Silo.Backups;
using Trading.Silo.Log;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Feeds;

/// <summary>Feeds and webhooks under bad input, unauthorised users, a failing receiver, a restart and a restore.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class FeedFailureTests
{
    private const string Page = "me/subscriptions";
    private const string NewLog = "trading.test/log/2";

    private static readonly TenderId Tender = TenderApiScenario.Id;

    [Fact]
    public async Task No_item_is_lost_or_duplicated_across_a_restart_and_a_restore()
    {
        await using var receiver = await MockWebhookReceiver.Start();
        var scenario = await TenderApiScenario.Start(MockWebhookReceiver.AllowLoopbackSetting);
        await using var host = scenario.Host;
        var (bidder, other) = (await scenario.NewBidder(1), await scenario.NewBidder(2));
        host.Clock.Advance(TimeSpan.FromHours(2));
        await bidder.Client.Follow(Tender);
        var webhook = await bidder.Client.AddWebhook(receiver.Url("with-token-4711"));
        receiver.Status = 503;
        await other.Client.Ask(Tender, "工期能否延长？");
        await scenario.Tenderee.Client.Answer(Tender, [new AnswerItem(Enquiry.Question, 1, ["工期能否延长？"], ["不能。"])]);
        var failed = await Eventually.WaitFor("a failed call", async () => (await bidder.Client.WebhookDeliveries(webhook.Id)).FirstOrDefault(one => one.Attempts > 0));
        Assert.Equal((WebhookDeliveryState.Waiting, WebhookOutcome.Rejected, 503), (failed.State, failed.Last!.Outcome, failed.Last.Status));
        var read = await bidder.Client.Feed();

        // A pending long poll must not delay shutdown. After the restart, the failed webhook delivery must be retried
        // without any client request.
        var waiting = bidder.Client.Feed(read.Cursor, waitSeconds: FeedLimits.MostWaitSeconds);
        Assert.Equal(read.Cursor, (await bidder.Client.Feed(read.Cursor, waitSeconds: 1)).Cursor);
        var calls = 0;
        await host.Restart(async () =>
        {
            Assert.Empty((await waiting).Items);
            (calls, receiver.Status) = (receiver.CallsOf(webhook).Length, 200);
            Assert.All(Directory.EnumerateFiles(host.Data, "*.db*").Select(File.ReadAllBytes), bytes =>
                Assert.All(new[] { webhook.Secret[6..], "with-token-4711" }, secret => Assert.Equal(-1, bytes.AsSpan().IndexOf(Encoding.UTF8.GetBytes(secret)))));
            var store = await File.ReadAllBytesAsync(Path.Combine(host.Data, "feed.db"));
            Assert.All(new[] { bidder.Party.Value, Tender.Value }, name => Assert.Equal(-1, store.AsSpan().IndexOf(Encoding.UTF8.GetBytes(name))));
        });
        await Eventually.WaitFor("the next call", () => Task.FromResult(receiver.CallsOf(webhook).ElementAtOrDefault(calls)));
        await Eventually.WaitFor("its note", async () => (await bidder.Client.WebhookDeliveries(webhook.Id)).SingleOrDefault(one => one.State == WebhookDeliveryState.Delivered));
        Assert.Equal(failed.Id, Assert.Single(receiver.CallsOf(webhook).DistinctBy(call => (call.Id, call.Body))).Id);
        await bidder.Client.Ask(Tender, "可以踏勘现场吗？");
        var next = await bidder.Client.Feed(read.Cursor);
        Assert.Equal(["receipt question_asked"], FeedScenarioTests.Describe(next.Items));

        // After a restore the old cursor is rejected. Reading from the start gives the same items with the same ids,
        // and one that announces the restore.
        var logKey = host.Keys.LogKey;
        var kept = Directory.CreateDirectory(host.Data + "-kept");
        CentreBackup.Make(new SiloOptions { Data = host.Data }, Path.Combine(kept.FullName, "backup"), TimeProvider.System);
        await host.Restart(
            () =>
            {
                Directory.Move(host.Data, Path.Combine(kept.FullName, "lost"));
                CentreRestore.Run(
                    Path.Combine(kept.FullName, "backup"), Path.Combine(kept.FullName, "lost"), new SiloOptions { Data = host.Data, Log = new LogOptions { Origin = NewLog } }, logKey, TimeProvider.System);
                kept.Delete(recursive: true);
                return Task.CompletedTask;
            },
            $"--Log:Origin={NewLog}");
        Assert.Equal((410, "CursorUnknown"), await GetRefusal(() => bidder.Client.Feed(next.Cursor)));
        await host.WaitUntilIdle();
        var restored = await FeedScenarioTests.ReadFeed(bidder);
        var announcement = Assert.Single(restored, item => item.Outage?.IsRestore == true);
        Assert.Equal(
            read.Items.Concat(next.Items).Append(announcement).Select(item => item.Id).Order(),
            restored.Select(item => item.Id).Order());
        Assert.Equal(webhook, Assert.Single(await bidder.Client.Webhooks()));
    }

    [Fact]
    public async Task Feeds_and_webhooks_are_private_to_their_user_and_reject_invalid_input()
    {
        await using var receiver = await MockWebhookReceiver.Start();
        var scenario = await TenderApiScenario.Start(MockWebhookReceiver.AllowLoopbackSetting);
        await using var host = scenario.Host;
        var (owner, stranger) = (await scenario.NewBidder(1), await scenario.NewBidder(2));
        var colleague = await host.NewPerson(owner, "测试同事", Role.Tenderee);
        using var browser = await BrowserLikeHttpClient.Of(host, owner);

        // Following a tender applies to all users of the company, so a colleague's second follow changes nothing.
        Assert.Equal(HttpStatusCode.Found, (await SubmitForm(browser, $"tenders/{Tender}", "Follow")).Status);
        Assert.Empty((await colleague.Client.Follow(Tender)).Events);
        Assert.Equal(Tender, Assert.Single(await colleague.Client.Follows()).Tender);
        Assert.Empty(await stranger.Client.Follows());
        Assert.Equal((404, "NotFound"), await GetRefusal(() => owner.Client.Follow(TenderId.Create("NO-SUCH"))));
        var read = await owner.Client.Feed();
        await colleague.Client.Feed();
        Assert.Equal((410, "CursorUnknown"), await GetRefusal(() => colleague.Client.Feed(read.Cursor)));
        Assert.Equal((410, "CursorUnknown"), await GetRefusal(() => owner.Client.Feed("7" + read.Cursor[1..])));
        foreach (var query in new[] { "after=", "after=17", $"after={new string('f', 32)}", $"after={read.Cursor}&after={read.Cursor}", "limit=0", "limit=501", "wait=31", "wait=-1" })
        {
            using var response = await browser.Http.GetAsync("api/feed?" + query);
            Assert.Equal("Malformed", await BrowserLikeHttpClient.CodeOf(response));
        }

        await SubmitForm(browser, $"tenders/{Tender}", "Unfollow");
        Assert.Equal(["task_closed submit_bid"], FeedScenarioTests.Describe((await owner.Client.Feed(read.Cursor, FeedLimits.MostItems)).Items));

        // A webhook is private to its user.
        var refused = await SubmitForm(browser, Page, "Add", "ftp://127.0.0.1/");
        Assert.Equal((HttpStatusCode.UnprocessableEntity, FeedRefusal.WebhookAddressWrong.Chinese), (refused.Status, refused.Page.QuerySelector(".notice.bad")!.TextContent));
        await SubmitForm(browser, Page, "Add", receiver.Url("own"));
        var webhook = Assert.Single(await owner.Client.Webhooks());
        await SubmitForm(browser, Page, "Test");
        Assert.True(Assert.Single(receiver.CallsOf(webhook)).IsSignedFor(webhook));
        Assert.Contains("HTTP 204", (await Read(browser, Page)).QuerySelector($"#webhook-{webhook.Id}")!.TextContent, StringComparison.Ordinal);
        foreach (var user in new[] { colleague, stranger, scenario.Supervisor })
        {
            Assert.Empty(await user.Client.Webhooks());
            Assert.Equal((404, "WebhookUnknown"), await GetRefusal(() => user.Client.TestWebhook(webhook.Id)));
            Assert.Equal((404, "WebhookUnknown"), await GetRefusal(() => user.Client.WebhookDeliveries(webhook.Id)));
            Assert.Equal((404, "WebhookUnknown"), await GetRefusal(() => user.Client.RemoveWebhook(webhook.Id)));
        }

        var id = owner.Client.NewCommandId();
        Assert.Equal(await owner.Client.AddWebhook(receiver.Url("twice"), id), await owner.Client.AddWebhook(receiver.Url("twice"), id));
        for (var test = 1; test < FeedLimits.TestsPerMinute; test++)
        {
            Assert.Equal(WebhookDeliveryState.Delivered, (await owner.Client.TestWebhook(webhook.Id)).State);
        }

        using (var response = await browser.Http.PostAsync($"api/webhooks/{webhook.Id}/tests", null))
        {
            Assert.Equal((HttpStatusCode.TooManyRequests, "TooManyWebhookTests"), (response.StatusCode, await BrowserLikeHttpClient.CodeOf(response)));
            Assert.InRange(response.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 60);
        }

        await SubmitForm(browser, Page, "Remove");
        Assert.DoesNotContain(webhook, await owner.Client.Webhooks());

        // The supervisor's command history must not show any command to follow a tender or manage a webhook, whether
        // accepted or refused. Register another bidder now: finding it in the history proves that the history is up to
        // date.
        var later = await scenario.NewBidder(3);
        using var supervisor = await BrowserLikeHttpClient.Of(host, scenario.Supervisor);
        await host.WaitUntilIdle();
        using var search = ApiReadRequests.Of("api/acts/searches");
        using var found = await supervisor.Http.SendAsync(search);
        var history = await found.Content.ReadAsStringAsync();
        Assert.Contains(later.Party.Value, history, StringComparison.Ordinal);
        Assert.DoesNotMatch("follow|webhook|subscriptions", history);
    }

    private static async Task<(int Status, string Code)> GetRefusal(Func<Task> call)
    {
        var problem = (await Assert.ThrowsAsync<CentreRefusedException>(call)).Problem;
        return (problem.Status, problem.Code);
    }

    private static async Task<IHtmlDocument> Read(BrowserLikeHttpClient browser, string page) => new HtmlParser().ParseDocument(await browser.Http.GetStringAsync(page));

    /// <summary>Submits the first form on the page whose action targets the given Razor Pages handler.</summary>
    private static async Task<(HttpStatusCode Status, IHtmlDocument Page)> SubmitForm(BrowserLikeHttpClient browser, string page, string handler, string url = "")
    {
        var form = (await Read(browser, page)).QuerySelector($"form[action$='handler={handler}']")!;
        using var fields = new FormUrlEncodedContent(
            form.QuerySelectorAll("input").ToDictionary(input => input.GetAttribute("name")!, input => input.Id == "url" ? url : input.GetAttribute("value")!));
        using var response = await browser.Http.PostAsync(form.GetAttribute("action"), fields);
        return (response.StatusCode, new HtmlParser().ParseDocument(await response.Content.ReadAsStringAsync()));
    }
}
