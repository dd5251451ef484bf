using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>A time that the chair or the host sets for a bidder does not run out at night.</summary>
public sealed class BidderDeadlineTests
{
    private static readonly DateTimeOffset Night = TestTenderTerms.Beijing(2026, 3, 25, 23, 30);
    private static readonly DateTimeOffset Morning = TestTenderTerms.Beijing(2026, 3, 26, 9, 30);

    [Theory]
    [InlineData(13, true)]
    [InlineData(12, false)]
    public void A_request_for_clarification_at_night_can_be_answered_in_the_morning(int edition, bool isLengthened)
    {
        var night = AtNight(CommitteeScenario.Form(TenderStageFixture.Evaluating, edition: edition).DeclareAndElectChair());
        var request = new AskClarification(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, "请说明", Night.AddMinutes(10));
        var asked = night.When(1, request).Play;

        var task = TenderTasks.Of(asked.State, TenderStageFixture.BidderActor(0), Night).Single(one => one.Command == "answer_clarification");
        Assert.Equal(isLengthened ? Morning : request.Until, task.Due);
        SimulationArchiveVerifier.Replay(night.Play.State, [asked.Events[^1]]);
    }

    [Fact]
    public void A_round_at_night_waits_only_for_suppliers_that_have_not_answered()
    {
        var round = Talks().StartRound();
        var waiting = round.Respond(0, 1).After(60);
        waiting.AssertRefused(EvaluationRefusal.RoundRunning, 1, waiting.Call());
        Assert.Equal(Morning, round.Evaluation.Talks!.Rounds[0].Opened.Until);
        waiting.Respond(2).RequestFinalOffers();
    }

    [Fact]
    public void Final_offers_at_night_close_at_the_requested_time_only_if_all_are_in()
    {
        var (two, close) = (Talks().RunRound().RequestFinalOffers().SealFinalOffers(5_000_000, 5_100_000), new CloseLastOffers(TestTenderTerms.Lot));
        two.After(30).AssertRefused(EvaluationRefusal.LastOffersRunning, 1, close);
        (two with { Play = two.Play.At(Morning) }).When(1, close);

        var all = two.SealFinalOffers(0, 0, 5_200_000);
        all.After(29).AssertRefused(EvaluationRefusal.LastOffersRunning, 1, close);
        Assert.Contains(all.After(30).TasksOf(1), task => task.Command == "close_last_offers");
        var closed = all.After(30).When(1, close);
        Assert.Equal(Morning, NegotiationRules.ReleaseEnds(closed.Play.State, closed.Lot));
    }

    [Theory]
    [InlineData(13, true, true)]
    [InlineData(13, false, true)]
    [InlineData(12, true, false)]
    public void An_opening_that_the_host_holds_at_night_takes_decryptions_until_the_morning(
        int rules, bool isAnnounced, bool isLengthened)
    {
        var closed = TenderStageFixture.Closed with { Law = LawInForce.OfRelease with { Rules = rules } };
        var due = isAnnounced ? closed.When(TenderStageFixture.Host, new PostponeOpening(TestTenderTerms.Lot, Night, "设备故障")) : closed;
        var begun = TenderStageFixture.Begin(due.At(Night));

        var window = TimeSpan.FromMinutes(begun.State.Notice!.Schedule.ReleaseWindowMinutes);
        Assert.Equal(isLengthened ? Morning : begun.Now + window, begun.State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds);
    }

    private static CommitteeScenario Talks() =>
        AtNight(NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3));

    private static CommitteeScenario AtNight(CommitteeScenario committee) => committee with { Play = committee.Play.At(Night) };
}
