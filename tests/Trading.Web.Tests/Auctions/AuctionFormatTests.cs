using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Auctions;

/// <summary>
/// Tests a descending-price auction and a lottery at the ceiling price, each from the announcement to verification of
/// the public archive.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class AuctionFormatTests
{
    [Fact]
    public async Task In_a_descending_auction_the_lowest_offer_wins_and_is_listed_publicly()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(bidders: 2, terms => terms with { Pack = "reverse/2026" });
        await scenario.Admit();
        using var http = new HttpClient { BaseAddress = host.Url };
        await WaitForPageText(http, "/", $"/auctions/{AuctionApiScenario.Id}");
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        await scenario.Offer(1);
        Assert.Equal("OfferNotBetter", (await Assert.ThrowsAsync<CentreRefusedException>(() => scenario.Offer(2, Money.FromYuan(6_000_000)))).Problem.Code);
        await scenario.Offer(2);
        await scenario.ContinueToTimedAuction();
        await scenario.Offer(1);
        host.Clock.MoveTo((await scenario.Room).Until!.Value);
        var sold = (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!;
        Assert.Equal((1, Money.FromYuan(5_900_000)), (sold.Number!.Value, sold.Price!.Value));
        await AssertArchiveVerifies(host);

        await WaitForPageText(http, "/results?q=" + Uri.EscapeDataString("测试竞买人1"), "1.67%");
        Assert.DoesNotContain($"/auctions/{AuctionApiScenario.Id}", await http.GetStringAsync("/"), StringComparison.Ordinal);
        Assert.DoesNotContain("1.67%", await http.GetStringAsync("/results?until=2026-03-01"), StringComparison.Ordinal);
        Assert.Contains($"/api/auctions/{AuctionApiScenario.Id}/record", await http.GetStringAsync("/records"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task At_the_ceiling_price_a_lottery_picks_the_buyer_and_the_public_archive_passes_verification()
    {
        await using var host = await CentreHost.StartNew();
        var scenario = new AuctionApiScenario(host);
        await scenario.Announce(change: terms => terms with { Ladder = terms.Ladder with { Ceiling = Money.FromYuan(6_100_000) } });
        await scenario.Admit();
        host.Clock.MoveTo(AuctionApiScenario.ListingStart);
        foreach (var number in new[] { 1, 2, 3 })
        {
            await scenario.Offer(number);
        }

        host.Clock.MoveTo(AuctionApiScenario.ListingEnd);
        await Task.WhenAll(scenario.Bidders.Select(bidder => bidder.Client.Execute(AuctionApiScenario.Id, new GoOn())));
        host.Clock.MoveTo(AuctionApiScenario.ListingEnd.AddMinutes(5));
        Assert.Equal(AuctionStage.Lottery, (await scenario.Room).Stage);
        Assert.Equal("PriceAtCeiling", (await Assert.ThrowsAsync<CentreRefusedException>(() => scenario.Offer(1, Money.FromYuan(6_150_000)))).Problem.Code);
        foreach (var party in new[] { scenario.Organiser, scenario.Seller, scenario.Supervisor })
        {
            using var visit = await BrowserLikeHttpClient.Of(host, party);
            await WaitForPageText(visit.Http, "/desk", "请参加摇号");
            await WaitForPageText(visit.Http, $"/auctions/{AuctionApiScenario.Id}", "data-round=\"commit\"");
        }

        await RunLottery(scenario, AuctionApiScenario.Id);
        var sold = (await scenario.WaitForStage(AuctionStage.Sold)).Outcome!;
        Assert.Equal(Money.FromYuan(6_100_000), sold.Price);
        Assert.Equal(scenario.Bidders[sold.Number!.Value - 1].Party, sold.Buyer);
        Assert.NotNull(sold.Seed);
        Assert.Equal([1, 2, 3], sold.Lots);
        using var anonymous = new HttpClient { BaseAddress = host.Url };
        await WaitForPageText(anonymous, $"/auctions/{AuctionApiScenario.Id}", "在 1、2、3 号之间摇号");
        await AssertArchiveVerifies(host);
    }

    /// <summary>
    /// Runs the commit-reveal lottery: the organiser, seller and supervisor each commit to a secret, submit a signed
    /// envelope and then reveal the secret.
    /// </summary>
    internal static async Task RunLottery(AuctionApiScenario scenario, AuctionId id)
    {
        var lottery = (await scenario.Organiser.Client.Auction(id)).Lottery!;
        var parties = new[] { (scenario.Organiser, Role.Organisation), (scenario.Seller, Role.Tenderee), (scenario.Supervisor, Role.Supervisor) };
        var secrets = new List<DrawSecret>();
        foreach (var ((party, role), place) in parties.Select((one, place) => (one, place)))
        {
            party.Client.Role = role;
            secrets.Add(await party.Client.CommitToLottery(
                id, lottery, party.Encryption,
                Enumerable.Range(0, 3).Where(other => other != place).ToDictionary(other => other + 1, Certificate (other) => parties[other].Item1.Encryption)));
        }

        foreach (var round in new Func<TestUser, DrawSecret, DrawCommand>[]
        {
            (party, secret) => new HandInEnvelope(party.Identity.Sign(secret.Envelope)), (_, secret) => new RevealSecret(secret.Reveal),
        })
        {
            foreach (var ((party, _), secret) in parties.Zip(secrets))
            {
                await party.Client.Execute(id, new DrawLots(round(party, secret)));
            }
        }
    }

    /// <summary>
    /// Polls a page until it contains the given text, because pages are updated shortly after a command completes.
    /// </summary>
    private static Task<string> WaitForPageText(HttpClient http, string path, string words) => Eventually.WaitFor($"{path} with {words}", async () =>
        await http.GetStringAsync(path) is { } page && page.Contains(words, StringComparison.Ordinal) ? page : null);

    private static async Task AssertArchiveVerifies(CentreHost host)
    {
        using var record = new MemoryStream(await AuctionScenarioTests.WaitForArchive(host, stage => stage == AuctionStage.Sold));
        await foreach (var check in ArchiveVerifier.VerifyAsync(ArchiveKinds.Open(record)))
        {
            Assert.False(check.IsFailed, $"{check.Number} {check.Id}: {check.Detail}");
        }
    }
}
