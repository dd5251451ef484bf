using System.IO.Compression;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Similarity;
using Trading.Evaluation.Tests.Bills;
using Trading.Grains.Clearings;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Grains.Traders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Projections;
using Trading.Silo.Records;
using Trading.Silo.Tendering.Clearings;
using Trading.Silo.Tests.Journal;

namespace Trading.Silo.Tests.Clearings;

/// <summary>Tests how the platform's own data about bidders becomes collusion indicators in bid checking.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class BidderFactCollectorTests : IDisposable
{
    private const string OfficeAddress = "203.0.113.7";

    private static readonly BidSubmitted[] Submitted = [.. TenderStageFixture.Opened.Events.OfType<BidSubmitted>()];

    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Bidders_sharing_an_address_phone_or_group_are_flagged_and_the_report_is_reproducible()
    {
        using var node = await BidCheckServiceTests.Start(_folder, withService: false);
        await RegisterBidder(node, 0, new("测试甲", "138 0000 0001"), OfficeAddress);
        await RegisterBidder(node, 1, new("测试乙", "+86 13800000001"), $"::ffff:{OfficeAddress}");
        await RegisterBidder(node, 2, new("测试丙", "13800000003"), "203.0.113.8", Submitted[0].Bidder);
        await WaitForProjections(node);
        Assert.Equal(2, node.Services.GetRequiredService<IPartyIndex>().GroupOf(Submitted[2].Bidder).Length);

        var (cleared, signals) = await RunBidCheck(node);
        Assert.Equal(["S14 02", "S5 01", "S6 01"], signals.Select(NameOf).Order(StringComparer.Ordinal));

        // The report can still be reproduced after the personal data is erased, because it is computed from a stored
        // file of bidder facts that contains no IP addresses or phone numbers.
        var files = node.Services.GetRequiredService<BidCheckFileSource>();
        var facts = await files.ReadAll(cleared.Facts!.Value, default);
        Assert.DoesNotContain("203.0", Encoding.UTF8.GetString(facts), StringComparison.Ordinal);
        Assert.DoesNotContain("1380000", Encoding.UTF8.GetString(facts), StringComparison.Ordinal);
        foreach (var one in Submitted.Take(3))
        {
            Assert.True(await node.Services.GetRequiredService<IPersonalDataEraser>().Erase(StreamId.Of("party", one.Bidder.Value), 1));
        }

        Assert.Equal(cleared.Report, await RepeatBidCheck(node, PlatformFacts.Parse(facts)));
        Assert.NotEqual(cleared.Report, await RepeatBidCheck(node, null));
        await node.StopAsync();
    }

    [Fact]
    public async Task Bidders_are_not_flagged_for_collusion_for_sharing_a_private_IP_address_or_for_missing_data()
    {
        using var node = await BidCheckServiceTests.Start(_folder, withService: false);
        await RegisterBidder(node, 0, new("测试甲", "13800000001"), "192.168.1.7");
        await RegisterBidder(node, 1, new("测试乙", "13800000002"), "192.168.1.7");

        Assert.Empty((await RunBidCheck(node)).Signals);
        await node.StopAsync();
    }

    [Theory]
    [InlineData("one person", "S6 01")]
    [InlineData("left after the bid", "S6 01")]
    [InlineData("left before the bid", "")]
    [InlineData("namesake", "")]
    [InlineData("signed for another", "S6 21")]
    public async Task Two_bidders_with_the_same_authorised_representative_are_flagged(string situation, string expected)
    {
        using var node = await BidCheckServiceTests.Start(_folder, withService: false);
        var person = new TraderPersonalData("测试交易员", Digest.OfUtf8("one"), "0001");
        var namesake = person with { Identity = Digest.OfUtf8("other") };
        await Register(0, person, situation switch { "left before the bid" => -1, "left after the bid" => 1, _ => null });
        await Register(1, situation switch
        {
            "namesake" => namesake,
            "signed for another" => namesake with { Name = Certificate.FromPem(Submitted[2].Certificate).CommonName },
            _ => person,
        }, null);

        Assert.Equal(expected, string.Concat((await RunBidCheck(node)).Signals.Select(NameOf)));
        await node.StopAsync();

        async Task Register(int bidder, TraderPersonalData trader, int? leavesAfterMinutes)
        {
            var (bid, streamBuilder) = (Submitted[bidder], new EventStreamBuilder($"traders-{Submitted[bidder].Bidder}"));
            var journal = node.Services.GetRequiredService<IJournal>();
            Assert.True(await journal.Append(streamBuilder.Entry(null, streamBuilder.Next<TraderEvent>(
                new TraderRegistered(1, [TraderScope.Bidding], new DateOnly(2027, 1, 1), trader) { At = TestTenderTerms.Registered, By = bid.By }))));
            if (leavesAfterMinutes is { } minutes)
            {
                Assert.True(await journal.Append(streamBuilder.Entry(null, streamBuilder.Next<TraderEvent>(
                    new TraderRemoved(1) { At = bid.At.AddMinutes(minutes), By = bid.By }))));
            }
        }
    }

    /// <summary>
    /// The first of three bidders won every past lot, so three pairs are flagged: each loser with the winner, and the
    /// two losers together.
    /// </summary>
    [Theory]
    [InlineData(9, 0)]
    [InlineData(10, 3)]
    public async Task Bidders_who_bid_together_ten_times_without_winning_are_flagged(int lots, int signals)
    {
        using var node = await BidCheckServiceTests.Start(_folder, withService: false);
        for (var i = 0; i < lots; i++)
        {
            var past = new EventStreamBuilder($"tender-PAST{i}");
            Assert.True(await node.Services.GetRequiredService<IJournal>().Append(
                past.Entry(null, [.. TenderStageFixture.Recorded.Events.Select(one => past.Next<TenderEvent>(one))])));
        }

        var credit = node.Services.GetRequiredService<ICompanyTrackRecords>();
        await WaitForProjections(node);
        Assert.Equal(lots, credit.PastTendersOf([.. Submitted.Select(one => one.Bidder)]).Length);

        Assert.Equal(signals, (await RunBidCheck(node)).Signals.Count(signal => signal.Rule == "S15"));
        await node.StopAsync();
    }

    /// <summary>
    /// The first two bids share a photograph, and all three contain the tender's picture. Rule packs that predate picture comparison flag
    /// nothing.
    /// </summary>
    [Fact]
    public async Task The_same_picture_in_two_bids_is_flagged_unless_the_tender_published_it()
    {
        static byte[] Picture(string of) => Encoding.ASCII.GetBytes(of.PadRight(PaperPictures.LeastBytes));
        static byte[] Bid(int bidder, string picture) => BidCheckServiceTests.Zip(
            ("报价/已标价工程量清单.xlsx", SampleBillBuilder.Bytes(SampleBillBuilder.Priced(bidder: bidder))),
            ("资格/业绩.docx", BidCheckServiceTests.Zip(("word/media/image1.png", Picture(picture)), ("word/media/image2.png", Picture("the tender's")))));

        var bill = new MemoryStream();
        bill.Write(SampleBillBuilder.Bytes(SampleBillBuilder.Tender()));
        using (var workbook = new ZipArchive(bill, ZipArchiveMode.Update, leaveOpen: true))
        {
            await using var logo = workbook.CreateEntry("xl/media/image1.png").Open();
            logo.Write(Picture("the tender's"));
        }

        using var node = await BidCheckServiceTests.Start(_folder, withService: false);
        var (cleared, signals) = await RunBidCheck(node, bill.ToArray(), Bid(1, "a bridge"), Bid(2, "a bridge"), Bid(3, "a road"));
        Assert.Equal("S12", Assert.Single(signals).Rule);
        Assert.Equal(cleared.Bids.Take(2).Select(one => one.Bidder.Value), signals[0].Bidders.AsEnumerable());

        var known = PlatformFacts.Parse(await node.Services.GetRequiredService<BidCheckFileSource>().ReadAll(cleared.Facts!.Value, default));
        Assert.Empty(LotReport.Parse(await Report(node, known, ClearingPack.Find("clearing/works-2026@3")!)).Signals.Where(one => one.Rule == "S12"));
        await node.StopAsync();
    }

    /// <summary>Registers a bidder and records a login from the given IP address one minute before its bid.</summary>
    private static async Task RegisterBidder(IHost node, int bidder, PartyContact contact, string address, params PartyId[] controllers)
    {
        var (submitted, streamBuilder) = (Submitted[bidder], new EventStreamBuilder($"party-{Submitted[bidder].Bidder}"));
        var signing = TakenCertificate.Of(Certificate.FromPem(submitted.Certificate));
        Assert.True(await node.Services.GetRequiredService<IJournal>().Append(streamBuilder.Entry(
            null,
            streamBuilder.Next<PartyEvent>(new PartyRegistered(
                submitted.Bidder, signing.Name, PartyKind.Bidder, new SignedText("register", []), signing, [], [], contact, default(Digest))
                {
                    At = TestTenderTerms.Registered, By = Actor.Platform,
                }),
            streamBuilder.Next<PartyEvent>(new ControlStated([.. controllers], contact.Person) { At = TestTenderTerms.Registered, By = Actor.Platform }))));
        await node.Services.GetRequiredService<IAccessHistory>().Record(new AccessEvent.LoggedIn("cookie", Digest.OfUtf8($"{bidder}"))
        {
            At = submitted.At.AddMinutes(-1), Party = submitted.Bidder, Certificate = submitted.By.Certificate, Address = address,
        });
    }

    private static Task<(BidsCleared Cleared, Signal[] Signals)> RunBidCheck(IHost node) => RunBidCheck(
        node, SampleBillBuilder.Bytes(SampleBillBuilder.Tender()), BidCheckServiceTests.BidPackage(1), BidCheckServiceTests.BidPackage(2), BidCheckServiceTests.BidPackage(3));

    private static async Task<(BidsCleared Cleared, Signal[] Signals)> RunBidCheck(IHost node, byte[] bill, params byte[][] bids)
    {
        await BidCheckServiceTests.Open(node, bill, bids);
        var files = node.Services.GetRequiredService<BidCheckFileSource>();
        files.DeleteLeftovers();
        Assert.Equal(BidCheckState.Done, await node.Services.GetRequiredService<BidCheckRunner>().CheckLot(TestTenderTerms.Id, TestTenderTerms.Lot, (_, _) => { }, default));
        var cleared = (await Read(node)).Lots[TestTenderTerms.Lot].Cleared!;
        return (cleared, [.. (await files.Read(cleared, default)).Report.Signals.Where(signal => signal.Rule is "S5" or "S6" or "S12" or "S14" or "S15")]);
    }

    /// <summary>
    /// Repeats the bid check as a verifier would, from the tender, its files and the given bidder facts. Returns the
    /// report's digest.
    /// </summary>
    private static async Task<Digest> RepeatBidCheck(IHost node, PlatformFacts? facts) => Digest.Of(await Report(node, facts, ClearingPack.Works2026));

    private static async Task<byte[]> Report(IHost node, PlatformFacts? facts, ClearingPack pack)
    {
        var tender = await Read(node);
        using var basis = await BidCheckInputs.Of(
            tender, tender.Lots[TestTenderTerms.Lot], null, pack, facts, node.Services.GetRequiredService<IBidCheckFileSource>());
        return (await basis.CheckBids()).Report;
    }

    private static async Task<Tender> Read(IHost node) =>
        TenderArchiveCollector.Replay(TestTenderTerms.Id, await TenderArchiveCollector.Events(node.Services.GetRequiredService<IJournal>(), TestTenderTerms.Id, default));

    private static string NameOf(Signal signal) =>
        $"{signal.Rule} {string.Concat(signal.Bidders.Select(bidder => Array.FindIndex(Submitted, one => one.Bidder.Value == bidder)))}";

    private static Task WaitForProjections(IHost node) =>
        node.Services.GetRequiredService<ProjectionRunner>().CatchUp().WaitAsync(TimeSpan.FromMinutes(1));
}
