using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.Options;

namespace Trading.Grains.Tests.Tenders;

/// <summary>Lot 1 ranks A, B, C, D, and lot 2 ranks A, C, B, D. Each bidder may win one.</summary>
public sealed class LotLimitTests
{
    private static readonly Play _standing = Evaluated(new(1, EvaluatedTenders.Lots, AfterDropOut.OthersStand));
    private static readonly Play _cascading = Evaluated(new(1, EvaluatedTenders.Lots, AfterDropOut.Cascade));

    [Fact]
    public void The_lots_go_to_A_and_C_in_the_published_order()
    {
        var play = EvaluatedTenders.EachLot(_standing, Publish);

        _standing.Refuses(TermsRefusal.EarlierLotFirst, Lists.Tenderee, Publication(In(2, _standing)));
        Assert.Equal(["ABC", "CBD"], play.State.LotsInOrder.Select(lot => Letters(lot.Award.Published!.Candidates)));
        Assert.Equal("CBD", Letters(Lists.LotOf(play).Evaluation!.Report!.Report.Candidates));
        Assert.Equal("A", Letters(Lists.LotOf(play).Award.Published!.Skipped));
        play.Refuses(TenderRefusal.PassOverBaseless, Lists.Tenderee, AwardSteps.PassOver(0, PassOverGround.LotLimit));
    }

    [Theory]
    [InlineData(false, false, 2)]
    [InlineData(true, false, 1)]
    [InlineData(true, true, 2)]
    public void When_C_moves_up_in_lot_1_the_rule_says_which_lot_it_keeps(bool cascades, bool isSecondAwarded, int kept)
    {
        var play = AfterPublicity(EvaluatedTenders.EachLot(cascades ? _cascading : _standing, Publish));
        play = (isSecondAwarded ? play.When(Lists.Tenderee, Award(play, 'C')) : play)
            .When(Lists.Tenderee, AwardSteps.PassOver(0, PassOverGround.Withdrew)).When(Lists.Tenderee, AwardSteps.PassOver(1, PassOverGround.Withdrew));
        var lost = In(3 - kept, play);

        lost.Refuses(TermsRefusal.LotLimitReached, Lists.Tenderee, Award(lost, 'C'));
        Assert.Equal(lost.Lot, TenderTasks.Of(play.State, Lists.Tenderee, play.Now).Single(task => task.Command == "pass_over_candidate").Lot);

        // Giving way is no default, whatever the tenderee calls it, so the deposit is safe.
        var passed = lost.When(Lists.Tenderee, AwardSteps.PassOver(2, PassOverGround.Withdrew) with { Lot = lost.Lot });
        Assert.Equal(PassOverGround.LotLimit, Lists.LotOf(passed).PassOvers[^1].Ground);
    }

    [Fact]
    public void A_lot_fails_if_the_skipped_bidder_does_not_count_and_too_few_remain()
    {
        var play = EvaluatedTenders.EachLot(Evaluated(new(1, EvaluatedTenders.Lots, AfterDropOut.OthersStand, Fewest: 3), bidders: 3), Publish);

        Assert.Equal(FailureCause.NoCandidateLeft, TenderViews.Of(play.State)!.Lots[1].Failure!.Cause);
        VerifyArchives(play);
    }

    private static Play In(int lot, Play play) => play with { Lot = EvaluatedTenders.Lots[lot - 1] };

    private static Play Evaluated(LotLimit limit, int bidders = 4) => EvaluatedTenders.EachLot(
        Opened(Works, limit, lot => (lot.Lot == Terms.Lot ? [0, 1, 2, 3] : new[] { 0, 2, 1, 3 }).Take(bidders).Select(n => List(lot, 5_000_000 + (n * 100_000)))),
        EvaluatedTenders.Evaluate);
}
