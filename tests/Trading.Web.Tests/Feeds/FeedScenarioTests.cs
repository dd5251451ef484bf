using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Feeds;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Tests.Deposits;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Feeds;

/// <summary>The feeds and webhooks of one tender, from the notice to the result letters.</summary>
public sealed class FeedScenarioTests
{
    private static readonly TenderId Tender = TenderApiScenario.Id;
    private static readonly LotId Lot = TenderApiScenario.Lot;

    [Fact]
    public async Task Feeds_cover_a_whole_tender_and_reveal_no_bids_to_others_before_the_opening()
    {
        await using var receiver = await MockWebhookReceiver.Start();
        // The webhook timeout exceeds every wait in this test, so a hanging call stays open.
        var scenario = await TenderApiScenario.Start(MockWebhookReceiver.AllowLoopbackSetting, "--Webhooks:Patience=01:00:00");
        await using var host = scenario.Host;
        var ledger = new DepositLedgerScenario(scenario);
        await ledger.Open();
        var (bidding, silent, third, follower) = (await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3), await scenario.NewBidder(4));
        TestUser[] bidders = [bidding, silent, third];
        host.Clock.Advance(TimeSpan.FromHours(2));
        var hanging = await follower.Client.AddWebhook(receiver.Url(MockWebhookReceiver.HangingPath));
        var (ofBidding, ofSilent, ofFollower) =
            (await bidding.Client.AddWebhook(receiver.Url("1")), await silent.Client.AddWebhook(receiver.Url("2")), await follower.Client.AddWebhook(receiver.Url("4")));
        Assert.Empty((await silent.Client.Feed()).Items);
        await bidding.Client.Follow(Tender);
        await follower.Client.Follow(Tender);

        // A bid changes no other user's feed or cursor.
        TestUser[] others = [follower, scenario.Tenderee, scenario.Organiser, scenario.Supervisor, scenario.Custodians[0]];
        var before = await Pages(others);
        Assert.Equal(["announcement tender_published", "task submit_bid"], Describe(await ReadFeed(follower)));
        foreach (var (bidder, i) in bidders.Select((bidder, i) => (bidder, i)))
        {
            await (await scenario.Seal(bidder, 1, 900_000_000 + i)).Submit();
        }

        Assert.Equal(before, await Pages(others));
        var receipt = Assert.Single(await ReadFeed(silent), item => item.Kind == FeedKind.Receipt);
        var issued = Assert.Single(await silent.Client.OwnReceipts(Tender));
        Assert.Equal((receipt.Digest, receipt.Digest), (issued.Event, ((IReceipt)Receipt.Parse(issued.Text)).Event));
        Assert.Equal(1, Assert.Single(await silent.Client.OwnBids()).Bid.Version);
        Assert.Empty(await follower.Client.OwnReceipts());

        // The tenderee's feed shows a bidder's question without the asker or the time of day. The answer is pushed by
        // webhook to every company that follows the tender, but not to a bidder that does not follow it.
        await silent.Client.Ask(Tender, "工期能否延长？");
        var asked = Assert.Single(await ReadFeed(scenario.Tenderee), item => item.Kind == FeedKind.Enquiry);
        Assert.Equal(("工期能否延长？", 0), (asked.Text, asked.At.ToOffset(TimeSpan.FromHours(8)).Hour));
        await scenario.Tenderee.Client.Answer(Tender, [new AnswerItem(Enquiry.Question, 1, ["工期能否延长？"], ["不能。"])]);
        var calls = await Task.WhenAll(new[] { hanging, ofBidding, ofFollower }.Select(webhook => receiver.WaitForCall(webhook, FeedKind.Answers)));
        Assert.Single(calls.Select(call => (call.Id, call.Body)).Distinct());
        Assert.Equal([true, false], new[] { ofBidding, ofFollower }.Select(calls[1].IsSignedFor));
        ledger.Pay("2026-03-20 10:00:00", "200000", "测试投标人2公司", "62170002", $"保证金{await ledger.CodeOf(silent)}");
        await scenario.Close();
        await ledger.Import();
        Assert.Equal(
            [(DepositState.NotPaid, Money.Zero), (DepositState.Valid, Money.FromYuan(200_000))],
            (await ReadFeed(bidding)).Concat(await ReadFeed(silent)).Select(item => item.Deposit).OfType<DepositNews>().Select(deposit => (deposit.State, deposit.Paid)));
        Assert.Contains(calls[0].Id, (await ReadFeed(silent)).Select(item => item.Id));
        Assert.Empty(await silent.Client.WebhookDeliveries(ofSilent.Id));
        Assert.Equal(
            Assert.Single(await follower.Client.WebhookDeliveries(ofFollower.Id)).QueuedAt, Assert.Single(await bidding.Client.WebhookDeliveries(ofBidding.Id)).QueuedAt);

        // Once the bid opening begins, a bidder's tasks are pushed by webhook even if it does not follow the tender. A
        // clarification request from the committee must also complete the bidder's pending long poll.
        await scenario.Organiser.Client.BeginOpening(Tender, Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        Assert.Equal("release_bid", (await receiver.WaitForCall(ofSilent, FeedKind.Task)).Item!.Command);
        await scenario.RunToPriceReading(bidders);
        var award = new AwardApiScenario(scenario);
        var committee = await award.RunToCommittee(bidding, next: "review_bids");
        Assert.Contains("task review_bids", Describe(await ReadFeed(committee[1])));
        var (cursor, until) = ((await silent.Client.Feed()).Cursor, host.Clock.GetUtcNow().AddHours(1));
        var waiting = silent.Client.Feed(cursor, waitSeconds: FeedLimits.MostWaitSeconds);
        await committee[0].Client.Execute(Tender, new AskClarification(Lot, silent.Party, "请说明工期", until));
        var news = await waiting;
        Assert.Equal(["clarification clarification_asked", "task answer_clarification"], Describe(news.Items));
        Assert.Equal(("请说明工期", 1, until, until), (news.Items[0].Text, news.Items[0].Number, news.Items[0].Due, news.Items[1].Due));
        Assert.Equal(news.Items[0], (await receiver.WaitForCall(ofSilent, FeedKind.Clarification)).Item);

        // The task to answer the clarification expires at its deadline. The feed must report it as closed even though
        // no event is recorded.
        host.Clock.MoveTo(until);
        Assert.Equal(news.Items[1].Id, Assert.Single((await silent.Client.Feed(news.Cursor)).Items).Closes);
        await award.RunToResult(bidding, committee);
        await award.RunToAward();
        var letters = new List<OwnLetter>();
        foreach (var bidder in bidders)
        {
            letters.Add(Assert.Single(await ReadFeed(bidder), item => item.Kind == FeedKind.Letter).Letter!);
            Assert.Equal(Json(letters[^1]), Json(Assert.Single(await bidder.Client.Letters(Tender))));
        }

        Assert.Equal(bidders.Select(bidder => bidder.Party == letters[0].Winner ? OwnLetterKind.Award : OwnLetterKind.Result), letters.Select(letter => letter.Kind));
        Assert.Equal([1, 2, 3], letters.Select(letter => letter.Rank ?? 0).Order());
        await receiver.WaitForCall(ofSilent, FeedKind.Letter);
        Assert.DoesNotContain(await ReadFeed(bidding), item => item.Kind == FeedKind.Clarification);
        Assert.Equal(
            ["announcement tender_published", "task submit_bid", "answers answers_published", "announcement opening_began", "announcement candidates_published",
                "announcement lot_awarded", "task_closed submit_bid"],
            Describe(await ReadFeed(follower)));
        Assert.Empty(await follower.Client.Letters(Tender));
        Assert.Single(receiver.CallsOf(hanging));
        Assert.Distinct(receiver.CallsOf(ofSilent).Select(call => call.Id));
    }

    /// <summary>Reads a whole feed in pages of three and checks that it equals a single-page read.</summary>
    internal static async Task<List<FeedItem>> ReadFeed(TestUser reader)
    {
        var (items, page) = (new List<FeedItem>(), (FeedPage?)null);
        do
        {
            page = await reader.Client.Feed(page?.Cursor, limit: 3);
            items.AddRange(page.Items);
        }
        while (page.HasMore);
        Assert.Equal(Json(items), Json((await reader.Client.Feed()).Items.Take(items.Count)));
        Assert.Distinct(items.Select(item => item.Id));
        return items;
    }

    internal static IEnumerable<string> Describe(IEnumerable<FeedItem> items) =>
        items.Select(item => $"{JsonNamingPolicy.SnakeCaseLower.ConvertName(item.Kind.ToString())} {item.Event ?? item.Command}");

    private static Task<string[]> Pages(IEnumerable<TestUser> readers) => Task.WhenAll(readers.Select(async reader => Json(await reader.Client.Feed())));

    private static string Json<T>(T value) => JsonSerializer.Serialize(value, GrainJson.Options);
}
