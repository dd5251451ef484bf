using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Pools;
using Trading.Grains.Records;
using Trading.Grains.Shell;

namespace Trading.Demo;

/// <summary>
/// Demonstrates a state asset auction (资产挂牌竞价). Nineteen listing offers raise the price from 6,000,000 to 6,950,000 yuan, and the timed auction to
/// 9,400,000.
/// </summary>
internal sealed class DemoAuction(DemoParticipants cast, DemoClock clock, DemoSchedule schedule, DemoNarrator narrator, Uri centre)
{
    public static readonly AuctionId Id = AuctionId.Create("TEST-ZC-001");

    public const string Pack = "state-assets-minor/2026";

    private const int ListingOffers = 19;

    private const int TimedOffers = 49;

    private static readonly Money Start = Money.FromYuan(6_000_000);

    private static readonly Money Step = Money.FromYuan(50_000);

    private static readonly Money Deposit = Money.FromYuan(600_000);

    private readonly DemoAuctionDeposits _deposits = new(cast, clock, Id);

    /// <summary>The auction firm and its simulated auctioneer; null if the centre hosts the auction itself.</summary>
    public (AuctionHost Host, DemoPerson Auctioneer)? Firm { get; init; }

    private Task<AuctionRoom> Room => cast.Tenderee.Client.Auction(Id);

    public async Task Run()
    {
        narrator.Chapter("资产挂牌竞价", "An asset is listed and auctioned");
        await Announce();
        if (Firm is var (_, auctioneer))
        {
            await auctioneer.Client.Execute(Id, new TellRoom("本场由测试拍卖师主持，标的按现状转让。"));
            auctioneer.Client.Role = Role.Bidder;
            var why = await DemoTenderContext.ExpectRefusal("AuctioneerCannotBid", () => auctioneer.Client.ApplyToBid(Id));
            await narrator.Step($"拍卖师主持竞价；其报名被拒绝：{why}", "The auctioneer hosts the auction, and is refused as a bidder.");
        }

        await RunListing();
        await ConfirmContinuation();
        await RunTimedAuction();
        await Confirm();
    }

    private async Task Announce()
    {
        var terms = new AuctionTerms(
            Pack,
            new AuctionAsset("测试资产：旧厂房一处", ["建筑面积 3,200 平方米，按现状整体转让。", "本标的为测试数据，不具法律效力。"], []),
            cast.Tenderee.Party, new PriceLadder(Start, Step), Deposit, schedule.ListingFrom, schedule.ListingTo, AuctionTimes.Usual, []) { Host = Firm?.Host };
        await DemoTenderContext.ExpectRefusal("AuctionClockShort", () =>
            cast.Organisation.Client.Execute(Id, new AnnounceAuction(terms with { ListingEnd = schedule.ListingFrom.AddDays(5) })));
        await cast.Organisation.Client.Execute(Id, new AnnounceAuction(terms));
        await cast.Organisation.Client.SignTerms(Id);
        await cast.Tenderee.Client.SignTerms(Id);
        await _deposits.Open();
        for (var number = 1; number <= 3; number++)
        {
            var bidder = Bidder(number);
            await bidder.Client.ApplyToBid(Id);
            await DemoTenderContext.ExpectRefusal("DepositMissing", () => cast.Reception.Client.AdmitBidder(Id, number));
            await _deposits.Pay(bidder, Deposit);
            await cast.Reception.Client.AdmitBidder(Id, number);
        }

        await DemoTenderContext.ExpectRefusal("DepositIsNeeded", _deposits.PrepareRefunds);
        await narrator.Step(
            "厂房挂牌，起始价 600 万元。三家报名，保证金到账并冻结之后才确认资格；期限不足的公告、提前退保证金都被拒绝。",
            "A workshop is listed at a starting price of 6,000,000 yuan. Three bidders are admitted once their deposits are frozen. A short notice period and an early refund are refused.");
        narrator.Link(new Uri(centre, $"auctions/{Id}"));
    }

    private async Task RunListing()
    {
        for (var n = 1; n <= ListingOffers; n++)
        {
            clock.JumpTo(schedule.ListingFrom.AddHours(12 * n));
            await Offer(1 + n % 3, new Money(Start.Fen + n * Step.Fen));
            await narrator.Pause(0.2);
        }

        await narrator.Step(
            $"挂牌期 {ListingOffers} 次报价，升至 {(await Room).Top!.Price} 元。大厅里只见竞买号。",
            $"{ListingOffers} offers during the listing raise the price to {(await Room).Top!.Price} yuan. The room shows bidder numbers, not names.");
    }

    private async Task ConfirmContinuation()
    {
        clock.JumpTo(schedule.ListingTo);
        await Bidder(1).Client.Execute(Id, new GoOn());
        clock.JumpTo(schedule.ListingTo + AuctionTimes.Usual.Asking);
        await DemoTenderContext.ExpectRefusal("BidderDidNotGoOn", () => Offer(3));
        await narrator.Step("挂牌截止，询问谁继续：一家确认即进入限时竞价，领先者自动参加；没有确认的一家再报价被拒绝。",
            "The listing ends. One bidder challenges the leader, who stays in automatically, and the timed auction begins. The third did not confirm, so its offer is refused.");
    }

    private async Task RunTimedAuction()
    {
        for (var n = 0; n < TimedOffers; n++)
        {
            clock.JumpTo(clock.GetUtcNow().AddSeconds(20));
            await Offer(1 + n % 2);
            await narrator.Pause(0.2);
        }

        var room = await Room;
        clock.FreezeAt(room.Until!.Value);
        await DemoTenderContext.ExpectRefusal("OffersOver", () => Offer(2, room.Next));
        clock.JumpTo(room.Until.Value);
        await DemoTenderContext.WaitUntil(async () => (await Room).Stage == AuctionStage.Sold, "the auction to be closed");
        await Bidder(2).Client.CountersignEnd(Id, room.Height);
        await Bidder(3).Client.CountersignEnd(Id, room.Height);
        await narrator.Step(
            $"限时竞价 {TimedOffers} 次报价，每次重新计时五分钟，以 {room.Top!.Price} 元成交；时间到的那一毫秒报价，被拒绝。另两家见证了结束：谁也不能再删去最后一次报价。",
            $"After {TimedOffers} offers, each restarting the five-minute countdown, the auction ends at {room.Top.Price} yuan. An offer at the exact closing time is refused. The other two bidders countersign the end, so the last offer cannot be dropped unnoticed.");
    }

    private async Task Confirm()
    {
        if (Firm is { Auctioneer: var auctioneer })
        {
            await auctioneer.Client.SignLetter(Id);
        }

        await Bidder(1).Client.SignLetter(Id);
        await cast.Tenderee.Client.SignLetter(Id);
        var (passed, _) = await DemoVerification.VerifyArchive(
            narrator, () => cast.LateBidder.Client.AuctionRecord(Id), printChecks: false, record => record is AuctionArchive { Auction.Letter.Count: 2 });
        await narrator.Step(
            $"买卖双方签署成交确认书。竞价档案：{passed} 项核验成立，每次报价都重新判定。",
            $"The buyer and seller sign the sale confirmation. Every offer in the auction archive is replayed: {passed} checks passed.");
        await DemoContract.Sell(cast, narrator, Id, clock.GetUtcNow());
        await _deposits.RefundAll();
    }

    /// <summary>Offers the given price, or else the next increment, based on the latest state.</summary>
    private async Task Offer(int number, Money? price = null)
    {
        var room = await Room;
        await Bidder(number).Client.MakeOffer(Id, number, price ?? room.Next!.Value, room.Height);
    }

    private DemoPerson Bidder(int number) => cast.Bidders[number - 1];
}
