using Trading.Demo.Deposits;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Demo.Auctioning;

/// <summary>
/// One practice auction. Simulated participants (robots) run the bank, admit applicants who have paid, outbid visitors
/// a few times and then let them win. Each turn reloads the auction's state, because a visitor may have changed it with
/// a demo key. Not thread-safe.
/// </summary>
internal sealed class PracticeAuctionScenario(AuctionId id, DemoParticipants cast, DemoClock clock, IGrainFactory grains)
{
    public static readonly Money Deposit = Money.FromYuan(100_000);

    /// <summary>The maximum number of payers per auction, because each payment imports the whole statement again.</summary>
    public const int MaxPayers = 100;

    /// <summary>
    /// The rule pack with the shortest notice period. It is chosen to keep jumps of the demo clock small, because the
    /// practice tender uses the same clock.
    /// </summary>
    private const string Pack = "rural-assets/2026";

    /// <summary>
    /// The number of times that the simulated bidders outbid visitors in each stage (listing and timed auction).
    /// </summary>
    private const int MaxOutbids = 2;

    private static readonly PriceLadder Ladder = new(Money.FromYuan(1_000_000), Money.FromYuan(5_000));

    /// <summary>
    /// The practice auction's timers. One minute is long enough to unlock a key and short enough to wait for.
    /// </summary>
    private static readonly AuctionTimes Times = new(QuietSeconds: 0, AskingSeconds: 60, TimerSeconds: 60);

    /// <summary>
    /// The delay before a simulated bidder outbids a visitor, so that the visitor can see their own offer leading.
    /// </summary>
    private static readonly TimeSpan OutbidDelay = TimeSpan.FromSeconds(4);

    private readonly TestBank _bank = new(new BankAccount("测试公共资源交易中心", TestBank.NumberFor(id.Value), "测试银行营业部"), clock);
    private readonly HashSet<PartyId> _payers = [];
    private readonly Dictionary<AuctionStage, int> _outbidCounts = [];

    public AuctionId Id => id;

    /// <summary>
    /// The two robot bidders. The first demo bidder is left out, because its key is available to visitors.
    /// </summary>
    private DemoPerson[] Robots => [cast.Bidders[1], cast.Bidders[2]];

    public async Task<Auction> LoadAuction() => (await grains.GetGrain<IAuctionGrain>(id.Value).Dossier())!;

    public async Task<bool> HasPaid(PartyId party) =>
        (await grains.GetGrain<IDepositGrain>(id.Value).All()).Any(one => one.Party == party && one.Returned is null && one.Amount >= Deposit);

    /// <summary>
    /// Announces the auction with the shortest lawful listing period. Then runs it until both simulated bidders have
    /// made an offer.
    /// </summary>
    public async Task Announce()
    {
        var from = DateTimeOffset.FromUnixTimeSeconds(clock.GetUtcNow().ToUnixTimeSeconds() + 60);
        var to = DemoCalendar.First(
            from,
            TimeSpan.FromHours(10),
            at =>
                DemoCalendar.IsWorkingDay(at)
                && AuctionRulePack.Find(Pack)!.CheckTimeLimits(from, from, at, DemoCalendar.Days) is null);
        var asset = new AuctionAsset("练习标的：村集体仓库一处", ["建筑面积 860 平方米，按现状转让。本标的供练习，不具法律效力。", "保证金不用真的付款：在“练习竞价”页用测试银行转账。"], []);
        await cast.Organisation.Client.Execute(
            id,
            new AnnounceAuction(new AuctionTerms(
                Pack, asset, cast.Tenderee.Party, Ladder, Deposit, from, to, Times, [])));
        await cast.Organisation.Client.SignTerms(id);
        await cast.Tenderee.Client.SignTerms(id);
        await cast.Finance.Client.OpenLedger(id.Value, _bank.Account);
        foreach (var robot in Robots)
        {
            await robot.Client.ApplyToBid(id);
            await Pay(robot.Party, robot.Name);
        }

        await Admit(await LoadAuction());
        clock.AdvanceTo(from);
        foreach (var robot in Robots)
        {
            await Offer(await LoadAuction(), robot);
        }
    }

    /// <summary>
    /// Transfers a company's deposit under its payment code, unless already transferred. The finance officer then
    /// imports the bank statement.
    /// </summary>
    public async Task Pay(PartyId party, string name)
    {
        var key = ILedgerGrain.KeyOf(id.Value);
        if (!_payers.Contains(party))
        {
            if (_payers.Count == MaxPayers)
            {
                throw new DemoFailedException($"the test bank accepts deposits from at most {MaxPayers} companies per auction");
            }

            var code = PaymentCode.Of((await grains.GetGrain<ILedgerGrain>(key).Account())!.Codes.AsSpan(), key, party);
            _payers.Add(party);
            _bank.Book(new BankAccount(name, $"6217009901{_payers.Count:000000}", "测试银行营业部"), Deposit, $"竞买保证金 {PaymentCode.Format(code)}");
        }

        if (!await HasPaid(party))
        {
            await cast.Finance.Client.ImportStatement(key, new MemoryStream(_bank.Statement()));
        }
    }

    /// <summary>Performs the robot actions that are due.</summary>
    /// <returns>False once the auction has ended and the simulated participants have nothing more to do.</returns>
    public async Task<bool> RunDueActions()
    {
        var auction = await LoadAuction();
        var stage = auction.StageAt(clock.GetUtcNow());
        switch (stage)
        {
            case AuctionStage.Listing:
                await Admit(auction);
                await Outbid(auction, stage);
                return true;
            case AuctionStage.Asking:
                foreach (var robot in Robots.Where(robot =>
                    auction.BidderOf(robot.Party) is { IsAdmitted: true } bidder
                    && !auction.GoingOn.Contains(bidder.Number)))
                {
                    await robot.Client.Execute(id, new GoOn());
                }

                return true;
            case AuctionStage.Bidding:
                await Outbid(auction, stage);
                return true;
            case AuctionStage.Sold:
                foreach (var signer in Robots.Where(robot => robot.Party.Value == auction.Deal!.Buyer)
                    .Append(cast.Tenderee)
                    .Where(one => !auction.Letter.ContainsKey(one.Party)))
                {
                    await signer.Client.SignLetter(id);
                }

                return false;
            default:
                return auction.Result is null;
        }
    }

    private async Task Admit(Auction auction)
    {
        foreach (var bidder in auction.Bidders.Values.Where(bidder => bidder is { IsAdmitted: false, TurnedAway: null }))
        {
            if (await HasPaid(bidder.By.Party))
            {
                await cast.Reception.Client.AdmitBidder(id, bidder.Number);
            }
        }
    }

    /// <summary>
    /// Has the simulated bidders take turns to outbid a visitor. They also make the first offer of the timed auction,
    /// regardless of who leads.
    /// </summary>
    private async Task Outbid(Auction auction, AuctionStage stage)
    {
        var (top, outbids) = (auction.Top!, _outbidCounts.GetValueOrDefault(stage));
        var others = Robots.Where(robot => auction.BidderOf(robot.Party)!.Number != top.Number).ToArray();
        var opens = stage == AuctionStage.Bidding && top.IsOfListing;
        if (opens || (others.Length == Robots.Length && outbids < MaxOutbids && clock.GetUtcNow() - top.At >= OutbidDelay))
        {
            await Offer(auction, others[outbids % others.Length]);
            _outbidCounts[stage] = outbids + 1;
        }
    }

    private async Task Offer(Auction auction, DemoPerson robot)
    {
        if (Ladder.Next(auction.Top?.Price, isReverse: false) is { } price)
        {
            await robot.Client.MakeOffer(id, auction.BidderOf(robot.Party)!.Number, price, auction.Top?.Height ?? 0);
        }
    }
}
