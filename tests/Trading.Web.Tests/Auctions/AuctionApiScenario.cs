using System.Collections.Immutable;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Contracts;
using Trading.Grains.Deposits;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Auctions;

/// <summary>Test driver that runs a sample auction of a state-owned factory building through the HTTP API.</summary>
internal sealed class AuctionApiScenario(CentreHost host)
{
    public static readonly AuctionId Id = AuctionId.Create("ZC2026-001");

    public static readonly DateTimeOffset ListingStart = CentreHost.Start.AddDays(1);

    public static readonly DateTimeOffset ListingEnd = CentreHost.Start.AddDays(17);

    public static readonly Money Deposit = Money.FromYuan(600_000);

    public CentreHost Host => host;

    public TestUser Organiser { get; private set; } = null!;

    public TestUser Reception { get; private set; } = null!;

    public TestUser Finance { get; private set; } = null!;

    public TestUser SecondFinance { get; private set; } = null!;

    public TestUser Seller { get; private set; } = null!;

    public TestUser Supervisor { get; private set; } = null!;

    public ImmutableArray<TestUser> Bidders { get; private set; } = [];

    public Task<AuctionRoom> Room => Organiser.Client.Auction(Id);

    public AuctionTerms Terms => new(
        "state-assets-minor/2026", new AuctionAsset("测试资产一号厂房", ["旧厂房一处，建筑面积 3,200 平方米，按现状转让。"], []), Seller.Party,
        new PriceLadder(Money.FromYuan(6_000_000), Money.FromYuan(50_000)), Deposit, ListingStart, ListingEnd, AuctionTimes.Usual, []);

    /// <summary>Creates the users and announces the auction.</summary>
    public async Task Announce(int bidders = 3, Func<AuctionTerms, AuctionTerms>? change = null)
    {
        await CreateParticipants(bidders);
        await Organiser.Client.Execute(Id, new AnnounceAuction(change?.Invoke(Terms) ?? Terms));
    }

    public async Task CreateParticipants(int bidders)
    {
        (Organiser, Reception) = (await host.NewStaff("测试竞价组织员", Role.Organisation), await host.NewStaff("测试竞价受理员", Role.Reception));
        (Finance, SecondFinance) = (await host.NewStaff("测试财务员", Role.Finance), await host.NewStaff("测试财务复核员", Role.Finance));
        Seller = await host.NewParty("测试资产出让人", CentreHost.Code(21), PartyKind.Tenderee, Role.Tenderee);
        Seller.Client.Role = Role.Tenderee;
        Supervisor = await host.NewParty("测试竞价监督部门", CentreHost.Code(22), PartyKind.Supervisor, Role.Supervisor);
        for (var n = 1; n <= bidders; n++)
        {
            Bidders = Bidders.Add(await host.NewParty($"测试竞买人{n}公司", CentreHost.Code(30 + n), PartyKind.Bidder));
        }
    }

    /// <summary>
    /// Admits all bidders: each applies, has its deposit recorded and is admitted by reception staff. Bidder numbers
    /// follow the order of <c>Bidders</c>.
    /// </summary>
    public async Task Admit()
    {
        foreach (var (bidder, index) in Bidders.Select((bidder, index) => (bidder, index)))
        {
            await bidder.Client.ApplyToBid(Id);
            await EnterDeposit(Id, bidder.Party, Deposit, $"流水 {index + 1}");
            await Reception.Client.AdmitBidder(Id, index + 1);
        }
    }

    /// <summary>Has one officer enter a deposit by hand and a second officer confirm it.</summary>
    public async Task EnterDeposit(AuctionId auction, PartyId party, Money amount, string reference)
    {
        await Finance.Client.Execute(auction, new EnterDeposit(party, amount, reference));
        await SecondFinance.Client.Execute(auction, new ConfirmDeposit(party, amount, reference, IsConfirmed: true));
    }

    /// <summary>
    /// Makes an offer as the bidder with the given number, at the given price or, by default, the next valid price.
    /// </summary>
    public async Task Offer(int number, Money? price = null)
    {
        var room = await Room;
        await Bidders[number - 1].Client.MakeOffer(Id, number, price ?? room.Next!.Value, room.Height);
    }

    /// <summary>
    /// Makes nineteen offers in the listing phase, from 6,050,000 to 6,950,000 yuan, twelve hours apart.
    /// </summary>
    public async Task MakeListingOffers()
    {
        for (var n = 1; n <= 19; n++)
        {
            host.Clock.MoveTo(ListingStart.AddHours(12 * n));
            await Offer(1 + n % Bidders.Length, Money.FromYuan(6_000_000 + n * 50_000));
        }
    }

    /// <summary>
    /// Ends the listing phase, has the first two bidders confirm that they will continue, and advances the clock to the
    /// start of the timed auction.
    /// </summary>
    public async Task ContinueToTimedAuction()
    {
        host.Clock.MoveTo(ListingEnd);
        await Bidders[0].Client.Execute(Id, new GoOn());
        await Bidders[1].Client.Execute(Id, new GoOn());
        host.Clock.MoveTo(ListingEnd.AddMinutes(5));
    }

    /// <summary>
    /// Drafts the sale contract, with the full price due in one instalment, and has the seller and the buyer sign it.
    /// </summary>
    public async Task<ContractId> SignContract(AuctionId auction, CentreClient buyer, DateOnly due)
    {
        var contract = ContractId.Create(auction.Value);
        using var http = new HttpClient { BaseAddress = host.Url };
        await host.WaitUntilIdle();
        using var registered = await http.GetAsync($"/api/contracts/{contract}");
        registered.EnsureSuccessStatusCode();
        using var text = new MemoryStream("产权交易合同"u8.ToArray());
        var file = new ContractFile("合同.txt", await Seller.Client.Upload(text, DocumentClass.Restricted), text.Length);
        await Seller.Client.Execute(contract, new DraftPaper(new SalePaper("产权交易合同", [file], [new(due, (await Seller.Client.Contract(contract)).Price)])));
        await Seller.Client.SignPaper(contract, 1);
        await buyer.SignPaper(contract, 1);
        return contract;
    }

    public Task<AuctionRoom> WaitForStage(AuctionStage stage) =>
        Eventually.WaitFor($"the auction reaches {stage}", async () => await Room is { } room && room.Stage == stage ? room : null);
}
