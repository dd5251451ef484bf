using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Auctions;

namespace Trading.Web.Tests.Application;

/// <summary>Runs an auction on a <see cref="UseCaseHost"/>. Bidders are numbered from 1 and must apply in that order.</summary>
internal sealed class AuctionSteps(UseCaseHost host, IReadOnlyList<UseCaseUser> bidders)
{
    public static readonly string Key = AuctionApiScenario.Id.Value;

    public IAuctionGrain Grain => host.GrainFactory.GetGrain<IAuctionGrain>(Key);

    /// <summary>Registers the seller and the bidders, and announces the auction.</summary>
    public static async Task<AuctionSteps> Announce(UseCaseHost host, int bidders)
    {
        var seller = await host.NewParty("测试资产出让人", 21, PartyKind.Tenderee, Role.Tenderee);
        var users = new List<UseCaseUser>();
        for (var number = 1; number <= bidders; number++)
        {
            users.Add(await host.NewParty($"测试竞买人{number}公司", 30 + number, PartyKind.Bidder));
        }

        await host.Send(Key, host.Staff(Role.Organisation), new AnnounceAuction(new AuctionTerms(
            "state-assets-minor/2026", new AuctionAsset("测试资产一号厂房", ["旧厂房一处，按现状转让。"], []), seller.Party,
            new PriceLadder(Money.FromYuan(6_000_000), Money.FromYuan(50_000)), AuctionApiScenario.Deposit,
            AuctionApiScenario.ListingStart, AuctionApiScenario.ListingEnd, AuctionTimes.Usual, [])));
        return new AuctionSteps(host, users);
    }

    public UseCaseUser Bidder(int number) => bidders[number - 1];

    public Task Apply(int number) => host.Send(Key, Bidder(number).Actor, new ApplyToBid(Bidder(number).Identity.Certificate.ToPem()));

    public Task Admit(int number) => host.Send<AdmitBidderRequest, AdmitBidder>(Key, host.Staff(Role.Reception), new(number));

    /// <summary>Offers the next valid price.</summary>
    public async Task Offer(int number)
    {
        var room = (await Grain.View())!;
        var offer = new OfferRecord(Key, number, room.Next!.Value.Fen, room.Height, host.Clock.GetUtcNow());
        await host.Send(Key, Bidder(number).Actor, new MakeOffer(Bidder(number).Identity.Sign(offer)));
    }

    public Task EnterDepositManually(int number, string reference) =>
        host.Send(Key, host.Staff(Role.Finance), new EnterDeposit(Bidder(number).Party, AuctionApiScenario.Deposit, reference));

    public Task RefundManually(int number, string reference) =>
        host.Send(Key, host.Staff(Role.Finance), new ReturnDeposit(Bidder(number).Party, reference));

    public async Task<IReadOnlyList<Deposit>> Deposits() => await host.GrainFactory.GetGrain<IDepositGrain>(Key).All();
}
