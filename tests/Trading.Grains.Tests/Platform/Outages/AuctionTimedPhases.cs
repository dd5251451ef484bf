using System.Globalization;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Journal;
using Trading.Grains.Notifications;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Outages;

/// <summary>
/// Builds the auction phases that have a deadline, for the fault injection tests. The tests run each phase with and
/// without a fault, then compare the buyer, the price and what happens to each deposit.
/// </summary>
internal static class AuctionTimedPhases
{
    public static readonly StreamId Stream = StreamId.Of(AuctionGrain.Kind, Id);

    public static ITimedPhase Listing() => Phase(Admitted(), Moments.Quiet, (state, now) => Offer(state, 1, at: now));

    public static ITimedPhase Confirmation() => Phase(
        Bidding(continuing: 1), Moments.Bidding, (_, now) => ByBidder(2, new GoOn(), now), scenario => scenario.When(Offer(scenario.State, 2)));

    public static ITimedPhase Countdown() => Phase(Bidding(), Moments.End, (state, now) => Offer(state, 2, at: now));

    public static ITimedPhase Quantity() =>
        Phase(AtCeiling(CeilingRule.Quantity), SealedPriceFixture.FinalOffersEnd, (state, now) => Offer(state, 2, at: now, quantity: 100));

    public static ITimedPhase FinalOffer()
    {
        var before = SealedPriceFixture.AtCeiling(CeilingRule.HighestOffer, Money.FromYuan(6_300_000));
        return Phase(
            before, SealedPriceFixture.FinalOffersEnd, (state, now) => ByBidder(2, SealedPriceFixture.Final(state, 2, Money.FromYuan(6_400_000)), now),
            scenario => SealedPriceFixture.Open(scenario, scenario.State.Moments!.End)) with
        {
            Closing = (TenderStageFixture.Host, SealedPriceFixture.KeyShareRelease(before.State, 1)),
        };
    }

    public static ITimedPhase Lottery()
    {
        var drawn = RunLotteryRounds(AtCeiling(CeilingRule.Lottery), SealedPriceFixture.FinalOffersStart);
        var before = drawn.Acts[..^1].Aggregate(Unannounced, (scenario, step) => scenario.When(step.Act));
        return Phase(before, SealedPriceFixture.FinalOffersStart + DrawRoundRules.Patience, (_, _) => drawn.Acts[^1].Act) with
        {
            Closing = (TenderStageFixture.Host, new DrawLots(new RecoverSecret(3, DrawRoundRules.NoShare))),
        };
    }

    public static Task PayDeposits(FaultInjectionNode node) => Task.WhenAll(Enumerable.Range(1, 3).Select(async n => Assert.Null(
        (await node.Send<DepositCommand>(
            StreamId.Of(DepositGrain.Kind, Id), TestParticipants.Host.As(Role.Finance), new EnterDeposit(Bidder(n).Party, Sale.Deposit, $"DEP-{n}"))).Refusal
        ?? (await node.Send<DepositCommand>(
            StreamId.Of(DepositGrain.Kind, Id), Actor.Platform, new FreezeDeposit(Bidder(n).Party, Sale.Deposit))).Refusal)));

    private static Story AtCeiling(CeilingRule rule)
    {
        var scenario = Bidding(WithCeiling(rule));
        return Enumerable.Range(1, 3).Aggregate(
            scenario.When(Offer(scenario.State, 1, scenario.State.Terms!.Ladder.Ceiling)), (one, n) => one.When(ByBidder(n, new GoOn(), Moments.Bidding)));
    }

    private static TimedPhase<Auction, AuctionCommand, AuctionEvent, AuctionRules> Phase(
        Story before, DateTimeOffset deadline, Func<Auction, DateTimeOffset, CommandEnvelope<AuctionCommand>> attempt, Func<Story, Story>? finish = null) => new(
        Stream, before.Events, one => one.At, deadline, (Actor.Platform, new CloseAuction()),
        (state, now) =>
        {
            var envelope = attempt(state, now);
            return (envelope.Actor, envelope.Command);
        },
        (state, now) => Outcome((finish ?? (scenario => scenario))(new Story(state, [])), now.AddDays(7)))
    {
        Prepare = PayDeposits,
        Suspension = (TestParticipants.Supervisor.As(Role.Supervisor), new StopAuction("1号", "调查"), new LiftAuctionStop("2号")),
        Duty = (auction, now) => AuctionRoom.Of(auction, now)!.Pause is null ? null : (TenderStageFixture.Host, new ResumeAuction()),
        Told = (auction, events) => DateTimeOffset.Parse(
            $"{AuctionNotifications.OfPause(auction, events.Last().At).First().News.Values["time"]} +08:00", CultureInfo.InvariantCulture)
            .ToUniversalTime().AddMinutes(1),
    };

    private static string Outcome(Story scenario, DateTimeOffset at)
    {
        var auction = scenario.State.Result is null ? scenario.When(BySystem(new CloseAuction(), at)).State : scenario.State;
        var sold = Assert.IsType<AssetSold>(auction.Result);
        return $"{sold.Buyer} {sold.Price} {sold.Quantity} {string.Join(' ', auction.Bidders.Values.Select(one => DepositDispositionRules.Of(auction, one, at)))}";
    }
}
