using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.House;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Auctions;
using Trading.Web.Tests.Client;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>The whole machine is rolled back to a snapshot and starts by itself, so only receipts show the loss.</summary>
public sealed class MachineRollbackTests
{
    [Fact]
    public async Task A_lost_replacement_reaches_the_supervisor_and_health_and_is_restored_without_an_operator()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        var other = new TenderApiScenario(host) { Tender = new("OTHER"), Day = host.Clock.GetUtcNow().AddHours(1) };
        await other.Publish(usersFrom: scenario);
        var (tender, bidder) = (scenario.Tender, scenario.Bidders[0]);
        var kept = await (await scenario.Seal(bidder, 2, 900_000_002)).Submit(replaces: true);
        var bid = await scenario.Seal(bidder, 3, 900_000_003);
        var lost = await RollBack(host, () => bid.Submit(replaces: true));
        var forged = Receipt.Sign(lost.Record, Sm2PrivateKey.Generate(CentreHost.Entropy));

        Assert.Equal("NothingLost", await RefusalOf(() => bidder.Client.PresentReceipt(kept)));
        Assert.Equal("ReceiptNotOfCentre", await RefusalOf(() => bidder.Client.PresentReceipt(forged)));
        Assert.Null((await bidder.Client.Tender(tender)).LostPeriods);
        Assert.Equal("ReceiptNotLost", await RefusalOf(Restore));
        await bidder.Client.PresentReceipt(lost);

        var period = Assert.Single((await bidder.Client.Tender(tender)).LostPeriods!.Value);
        Assert.Null((await bidder.Client.Tender(other.Tender)).Pauses);
        var page = await Read(host, scenario.Supervisor, $"outages?tender={tender}");
        Assert.Contains("data-command=\"decide_lost_period\"", page, StringComparison.Ordinal);
        Assert.Contains("回执证明丢失的操作", page, StringComparison.Ordinal);
        Assert.DoesNotContain(bidder.Party.Value, page, StringComparison.Ordinal);
        await WaitForCause(host, HealthCause.ActsLost);

        await scenario.Supervisor.Client.Execute(tender, new DecideLostPeriod(period.Until, IsConfirmed: true, "快照回退属实"));
        await Restore();

        var own = Assert.Single((await bidder.Client.Mine(tender)).OwnBids);
        Assert.Equal((3, lost.Record.Received), (own.Version, own.ReceivedAt));
        Assert.DoesNotContain("回执证明丢失的操作", await Read(host, scenario.Supervisor, "outages"), StringComparison.Ordinal);

        async Task Restore()
        {
            foreach (var file in bid.Files)
            {
                await bidder.Client.Upload(file);
            }

            var statement = new SubmitRecord(
                true, tender.Value, lost.Record.Lot, bidder.Party.Value, 3, bid.Files[0].Header.Meta.Opening,
                (await bidder.Client.Tender(tender)).DocumentsSm3!.Value,
                [.. bid.Files.Select(file => new SubmittedPart(file.Part, file.Digest, file.Content.Length, file.Header.HeaderDigest))],
                [bidder.Encryption.Id], host.Clock.GetUtcNow());
            await bidder.Client.RestoreSubmission(lost, bidder.Identity.Sign(statement), [bidder.Encryption]);
        }
    }

    [Fact]
    public async Task After_a_lost_opening_the_supervisor_keeps_the_published_coefficient()
    {
        var scenario = await TenderApiScenario.Start(SavedStage.BidsSubmitted);
        await using var host = scenario.Host;
        var (tender, lot) = (scenario.Tender, TenderApiScenario.Lot);
        await scenario.Close();
        await scenario.Bidders[0].Client.PresentReceipt(ActReceipt.Parse((await RollBack(host, Begin)).Receipts[0]));
        Assert.Equal("LossPending", await RefusalOf(Begin));
        await scenario.Supervisor.Client.Execute(tender, new DecideLostPeriod((await Period()).Until, IsConfirmed: true, "属实"));
        host.Clock.MoveTo((await Period()).RestoreUntil!.Value);
        if ((await scenario.Tenderee.Client.Tender(tender)).IsDeadlineHeld == true)
        {
            await scenario.Tenderee.Client.Execute(tender, new KeepDeadline("没有丢失投标"));
        }

        await Begin();
        await scenario.RunToPriceReading(scenario.Bidders);
        await new AwardApiScenario(scenario).Draw((await Draw()).DrawId);
        var earlier = (await Draw()).DescribeCoefficients() == "3%" ? "1%" : "3%";

        Assert.Contains("note_lost_draw", await Read(host, scenario.Tenderee, $"outages?tender={tender}"), StringComparison.Ordinal);
        await scenario.Tenderee.Client.Execute(tender, new NoteLostDraw(lot, earlier));
        var page = await Read(host, scenario.Supervisor, $"outages?tender={tender}");
        Assert.Contains($"丢失之前公布的是 {earlier}", page, StringComparison.Ordinal);
        await scenario.Supervisor.Client.Execute(tender, new DecideLostDraw(lot, true, "已核对录像", earlier));

        Assert.Equal(earlier, (await Draw()).DescribeCoefficients());

        Task<ActAnswer> Begin() =>
            scenario.Organiser.Client.BeginOpening(tender, lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);

        async Task<LostPeriod> Period() => Assert.Single((await scenario.Tenderee.Client.Tender(tender)).LostPeriods!.Value);

        async Task<DrawView> Draw() => (await scenario.Tenderee.Client.Tender(tender)).Lots[0].Opening!.Draw!;
    }

    [NodeFact]
    public async Task The_seller_restores_a_lost_offer_and_a_later_receipt_counts_without_a_second_pause()
    {
        await using var host = await CentreHost.StartNew();
        var (scenario, id) = (new AuctionApiScenario(host), AuctionApiScenario.Id);
        await scenario.Announce(bidders: 2);
        await scenario.Organiser.Client.SignTerms(id);
        await scenario.Seller.Client.SignTerms(id);
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        await scenario.Offer(2);
        var (saved, last) = await RollBack(host, async () =>
        {
            await scenario.Offer(1, Money.FromYuan(7_000_000));
            await host.WaitUntilIdle();
            var leading = await Read(host, scenario.Seller, $"auctions/{id}?handler=Receipt");
            var answer = await scenario.Bidders[1].Client.MakeOffer(id, 2, Money.FromYuan(7_500_000), 3);
            return (leading, OfferReceipt.Parse(Assert.Single(answer.Receipts)));
        });
        using var seller = new CliTestUser(host.Url.ToString(), host.Clock);
        await seller.Write("keys/sign.key", Proofs.Certificates.KeyFile.Write((Sm2PrivateKey)scenario.Seller.Identity.Key));
        await seller.Write("keys/sign.crt", scenario.Seller.Identity.Certificate.ToPem());

        await seller.AssertSucceeds(["present", await seller.Write("leading.receipt", saved), .. seller.Identity]);

        var room = await scenario.Room;
        Assert.StartsWith("lost: ", seller.Out, StringComparison.Ordinal);
        Assert.Equal((AuctionStage.Paused, 1, Money.FromYuan(7_000_000)), (room.Stage, room.Top!.Number, room.Top.Price));
        Assert.Equal("AuctionLossUnconfirmed", await RefusalOf(() => scenario.Organiser.Client.Execute(id, new ResumeAuction())));
        Assert.DoesNotContain("id=\"resume_auction", await Read(host, scenario.Organiser, $"auctions/{id}"), StringComparison.Ordinal);
        host.Clock.MoveTo(room.Pause!.Due);
        Assert.Contains("id=\"resume_auction", await Read(host, scenario.Organiser, $"auctions/{id}"), StringComparison.Ordinal);
        Assert.Contains("核查丢失的操作", await Read(host, scenario.Supervisor, "desk"), StringComparison.Ordinal);
        await scenario.Supervisor.Client.Execute(new ReviewLoss(1, 1, "快照回退属实"));
        await scenario.Supervisor.Client.Execute(id, new ResumeAuction());
        host.Clock.Advance(TimeSpan.FromDays(4));

        await scenario.Bidders[0].Client.PresentReceipt(last);

        room = await scenario.Room;
        Assert.Equal(AuctionStage.Listing, room.Stage);
        host.Clock.MoveTo(room.Moments.End);
        var outcome = (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!;
        Assert.Equal((2, Money.FromYuan(7_500_000)), (outcome.Number!.Value, outcome.Price!.Value));
        await AssertArchiveVerifies(scenario, [OfferReceipt.Parse(saved), last]);
    }

    private static async Task AssertArchiveVerifies(AuctionApiScenario scenario, IReceipt[] receipts)
    {
        using var http = new HttpClient { BaseAddress = scenario.Host.Url };
        var zip = await Eventually.WaitFor("the archive", async () =>
        {
            using var response = await http.GetAsync($"api/auctions/{AuctionApiScenario.Id}/record");
            return response.StatusCode == HttpStatusCode.OK ? await response.Content.ReadAsByteArrayAsync() : null;
        });
        using var archive = ArchiveKinds.Open(new MemoryStream(zip));
        Assert.Empty(await ArchiveVerifier.VerifyAsync(archive).Where(check => check.IsFailed).ToListAsync());
        Assert.All(receipts, receipt => Assert.Null(ArchiveReceiptMatcher.FindMismatch(archive, receipt)));
        using var node = await NodeJsProcess.StartAsync("cross");
        var inBrowser = await BrowserVerifierParityTests.Check(node, zip, receipt: Receipts.ToText(receipts));
        Assert.DoesNotContain(inBrowser, check => check.Outcome == "failed");
        Assert.Equal(["held", "held", "held"], inBrowser.Where(check => check.Number is 0 or 16 or 19).Select(check => check.Outcome));
    }

    /// <summary>Takes a snapshot, does the work an hour later, and starts from the snapshot another hour later.</summary>
    private static async Task<T> RollBack<T>(CentreHost host, Func<Task<T>> work)
    {
        DiskImage snapshot = null!;
        await host.Restart(() => Task.Run(() => snapshot = DiskImage.Of(host.Data)));
        host.Clock.Advance(TimeSpan.FromHours(1));
        var result = await work();
        host.Clock.Advance(TimeSpan.FromHours(1));
        await host.Restart(() => Task.Run(snapshot.Restore));
        await host.WaitUntilIdle();
        return result;
    }

    private static Task<HealthView> WaitForCause(CentreHost host, string cause) => Eventually.WaitFor(cause, () =>
    {
        var health = host.App.Services.GetRequiredService<IHealthProvider>().GetHealth();
        return Task.FromResult(health.Causes.ContainsValue(cause) ? health : null);
    });

    private static async Task<string> Read(CentreHost host, TestUser user, string path)
    {
        using var pages = await BrowserLikeHttpClient.Of(host, user);
        return WebUtility.HtmlDecode(await pages.Http.GetStringAsync(path));
    }

    private static async Task<string> RefusalOf(Func<Task> send) =>
        (await Assert.ThrowsAsync<CentreRefusedException>(send)).Problem.Code;
}
