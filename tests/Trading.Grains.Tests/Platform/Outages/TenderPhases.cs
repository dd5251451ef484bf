using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.Stages;

namespace Trading.Grains.Tests.Outages;

/// <summary>The timed phases of a tender. The outcome is the ranking with prices, and each deposit's standing.</summary>
internal static class TenderPhases
{
    public static readonly StreamId Stream = StreamId.Of(TenderGrain.Kind, Terms.Id.Value);

    private static readonly Lazy<Panel> Negotiation = new(() => Talking.Begin(Talking.Negotiation, Talking.Lowest, 3));
    private static readonly long[] Prices = [5_900_000, 5_800_000, 5_700_000];

    public static Play TwoBids => Published.When(B(0), Bids.Submit(Cast.Bidders[0]))
        .After(TimeSpan.FromHours(1)).When(B(1), Bids.Submit(Cast.Bidders[1]));

    /// <summary>Bidder 0 has fetched its data but not released its bid.</summary>
    public static Play OneUnreleased => Begun.When(B(1), Release(Begun, 1)).When(B(2), Release(Begun, 2))
        .When(B(0), new FetchForRelease(Terms.Lot));

    public static ITimedPhase Bidding() => Phase(
        TwoBids, Terms.Deadline, (Actor.Platform, new CloseBidding(Terms.Lot)), _ => (B(2), Bids.Submit(Cast.Bidders[2])), FromBidding) with
    {
        Remedy = async node => Assert.Null((await node.Send<TenderCommand>(
            Stream, Host, StopRulesTests.NewTimes(Published.At(node.Clock.Now), Terms.Deadline.AddHours(3)))).Refusal),
    };

    public static ITimedPhase Decryption() => Phase(
        OneUnreleased, Begun.Now.AddMinutes(30), (Host, new CloseWindow(Terms.Lot)), play => (B(0), Release(play, 0)), FromReleased);

    public static ITimedPhase CoefficientDraw() => Phase(
        HandedIn(Opened).When(D(1), new RevealDraw(Terms.Lot, R(1))).When(D(2), new RevealDraw(Terms.Lot, R(2))),
        Opened.Now + RoundRules.Patience, (D(1), new RecoverDrawReveal(Terms.Lot, 3, RoundRules.NoShare)),
        _ => (D(3), new RevealDraw(Terms.Lot, R(3))), FromDrawn);

    public static ITimedPhase Clarification()
    {
        var (bidder, until) = (Cast.Bidders[0], Committee.Reviewed.Now.AddHours(1));
        var fault = new ReviewFault(bidder.Party.Value, "law.qualification", "缺少许可证");
        var accused = Committee.All(Committee.Reviewing, (one, n) => one.When(Committee.M(n), Committee.Review(one, n, fault)));
        var competition = new Competition(true, "仍具有竞争性");
        return Phase(
            accused.When(Committee.M(0), new AskClarification(Terms.Lot, bidder.Party, "请说明许可证", until)), until,
            (Committee.M(0), new CloseReview(Terms.Lot, competition)),
            play => (B(0), new AnswerClarification(
                Terms.Lot, bidder.Signs(new ClarificationRecord(Terms.Id.Value, Terms.Lot.Value, bidder.Party.Value, 1, ["正在换证"], play.Now)),
                bidder.Pem)),
            play => FromReviewed(play, competition));
    }

    public static ITimedPhase NegotiationRound() => Negotiating(
        Negotiation.Value.Opens().Responds(0, 1), new CallLastOffers(Terms.Lot, Negotiation.Value.Play.Now.AddHours(4)),
        group => group.Response(2), group => FromSealed(group.Calls().Seals(Prices)));

    public static ITimedPhase FinalOffer() => Negotiating(
        Negotiation.Value.Talks().Calls().Seals(Prices[..2]), new CloseLastOffers(Terms.Lot), group => group.Offer(2, Prices[2]), FromSealed);

    public static ITimedPhase FinalOfferRelease() => Negotiating(
        Negotiation.Value.Talks().Calls().Seals(Prices).EndsOffers().Releases(Prices[..2]), new OpenLastOffers(Terms.Lot),
        _ => Talking.Release(2, Prices[2]), group => group.OpensOffers());

    public static Play FromReleased(Play play) => FromDrawn(Draw(Open(Shut(play.When(Host, new CloseWindow(Terms.Lot))))));

    private static Panel FromSealed(Panel group) => group.EndsOffers().Releases(Prices).OpensOffers();

    private static Play FromBidding(Play play) => FromReleased(Enumerable.Range(0, 3).Aggregate(
        Begin(play.At(play.State.Notice!.Schedule.Deadline).When(Actor.Platform, new CloseBidding(Terms.Lot))),
        (one, n) => one.When(B(n), Release(one, n))));

    private static Play FromDrawn(Play play)
    {
        play = Committee.All(Confirm(play).When(Host, Committee.Form()), (one, n) => one.When(Committee.M(n), Committee.Declare(one, n)));
        play = Committee.All(play, (one, n) =>
            one.State.Lots[Terms.Lot].Evaluation!.Leader is null ? one.When(Committee.M(n), new VoteForLeader(Terms.Lot, 1)) : one);
        return FromReviewed(Committee.All(play, (one, n) => one.When(Committee.M(n), Committee.Review(one, n))));
    }

    private static Play FromReviewed(Play play, Competition? competition = null)
    {
        play = play.When(Committee.M(0), new CloseReview(Terms.Lot, competition));
        play = Committee.All(play, (one, n) => one.When(Committee.M(n), Committee.Commit(one, n)));
        play = play.When(Actor.Platform, Committee.Reveal(play)).When(Committee.M(0), new FileReport(Terms.Lot, null));
        return Committee.All(play, (one, n) => one.When(Committee.M(n), Committee.Sign(one, n)));
    }

    private static TimedPhase<Tender, TenderCommand, TenderEvent, TenderRules> Negotiating(
        Panel group, TenderCommand closing, Func<Panel, TenderCommand> attempt, Func<Panel, Panel> finish) => Phase(
        group.Play, group.Play.Now.AddMinutes(30), (group.Play.Events.OfType<RoundOpened>().First().By, closing),
        play => (B(2), attempt(group with { Play = play })), play => finish(group with { Play = play }).Reports().Play);

    private static TimedPhase<Tender, TenderCommand, TenderEvent, TenderRules> Phase(
        Play before, DateTimeOffset deadline, (Actor, TenderCommand) closing, Func<Play, (Actor, TenderCommand)> attempt,
        Func<Play, Play> finish) => new(
        Stream, before.Events, one => one.At, deadline, closing, (state, now) => attempt(before with { State = state, Now = now }),
        (state, now) => Outcome(finish(before with { State = state, Now = now })));

    private static string Outcome(Play play) => string.Join(' ', play.State.Lots[Terms.Lot].Award.Completed!.Result.Ranking
        .Select(one => $"{one.Bid.Bidder}:{one.Bid.Price}")
        .Concat(LotBonds.Of(play.State, Terms.Lot, play.Now, _ => true)!.Bonds!.Value.Select(one => $"{one with { Due = null }}")));
}
