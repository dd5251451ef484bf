using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Auctions;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Auctions.AuctionScene;
using Story = Trading.Grains.Tests.Support.Given<
    Trading.Grains.Auctions.Auction, Trading.Grains.Auctions.AuctionCommand, Trading.Grains.Auctions.AuctionEvent, Trading.Grains.Auctions.AuctionRules>;

namespace Trading.Grains.Tests.Outages;

/// <summary>The timed phases of an auction. The outcome is the buyer, the price and each deposit's fate.</summary>
internal static class AuctionPhases
{
    public static readonly StreamId Stream = StreamId.Of(AuctionGrain.Kind, Id);

    public static ITimedPhase Listing() => Phase(Admitted(), Moments.Quiet, (state, now) => Offer(state, 1, at: now));

    public static ITimedPhase Confirmation() => Phase(
        Bidding(goingOn: 1), Moments.Bidding, (_, now) => ByBidder(2, new GoOn(), now), story => story.Done(Offer(story.State, 2)));

    public static ITimedPhase Countdown() => Phase(Bidding(), Moments.End, (state, now) => Offer(state, 2, at: now));

    public static ITimedPhase Quantity() =>
        Phase(AtCeiling(CeilingRule.Quantity), SealedPriceScene.FinalTo, (state, now) => Offer(state, 2, at: now, quantity: 100));

    public static ITimedPhase FinalOffer()
    {
        var before = SealedPriceScene.AtCeiling(CeilingRule.HighestOffer, Money.FromYuan(6_300_000));
        return Phase(
            before, SealedPriceScene.FinalTo, (state, now) => ByBidder(2, SealedPriceScene.Final(state, 2, Money.FromYuan(6_400_000)), now),
            story => SealedPriceScene.Open(story, story.State.Moments!.End)) with
        {
            Closing = (Stages.Host, SealedPriceScene.Halves(before.State, 1)),
        };
    }

    public static ITimedPhase Lottery()
    {
        var drawn = AfterRounds(AtCeiling(CeilingRule.Lottery), SealedPriceScene.FinalFrom);
        var before = drawn.Acts[..^1].Aggregate(Nothing, (story, step) => story.Done(step.Act));
        return Phase(before, SealedPriceScene.FinalFrom + RoundRules.Patience, (_, _) => drawn.Acts[^1].Act) with
        {
            Closing = (Stages.Host, new DrawLots(new RecoverSecret(3, RoundRules.NoShare))),
        };
    }

    public static Task PayDeposits(FaultyNode node) => Task.WhenAll(Enumerable.Range(1, 3).Select(async n => Assert.Null(
        (await node.Send<DepositCommand>(
            StreamId.Of(DepositGrain.Kind, Id), Cast.Host.As(Role.Finance), new EnterDeposit(Bidder(n).Party, Sale.Deposit, $"DEP-{n}"))).Refusal
        ?? (await node.Send<DepositCommand>(
            StreamId.Of(DepositGrain.Kind, Id), Actor.Platform, new FreezeDeposit(Bidder(n).Party, Sale.Deposit))).Refusal)));

    private static Story AtCeiling(CeilingRule rule)
    {
        var story = Bidding(WithCeiling(rule));
        return Enumerable.Range(1, 3).Aggregate(
            story.Done(Offer(story.State, 1, story.State.Terms!.Ladder.Ceiling)), (one, n) => one.Done(ByBidder(n, new GoOn(), Moments.Bidding)));
    }

    private static TimedPhase<Auction, AuctionCommand, AuctionEvent, AuctionRules> Phase(
        Story before, DateTimeOffset deadline, Func<Auction, DateTimeOffset, Act<AuctionCommand>> attempt, Func<Story, Story>? finish = null) => new(
        Stream, before.Events, one => one.At, deadline, (Actor.Platform, new CloseAuction()),
        (state, now) =>
        {
            var act = attempt(state, now);
            return (act.Actor, act.Command);
        },
        (state, now) => Outcome((finish ?? (story => story))(new Story(state, [])), now.AddDays(1)))
    {
        Prepare = PayDeposits,
    };

    private static string Outcome(Story story, DateTimeOffset at)
    {
        var auction = story.State.Result is null ? story.Done(ByMachine(new CloseAuction(), at)).State : story.State;
        var sold = Assert.IsType<AssetSold>(auction.Result);
        return $"{sold.Buyer} {sold.Price} {sold.Quantity} {string.Join(' ', auction.Bidders.Values.Select(one => DepositFates.Of(auction, one, at)))}";
    }
}
