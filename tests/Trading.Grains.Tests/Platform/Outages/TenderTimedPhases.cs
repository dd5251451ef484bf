using Trading.Grains.Evaluations;
using Trading.Grains.Feeds;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.TenderStageFixture;

namespace Trading.Grains.Tests.Outages;

/// <summary>
/// Builds the tender phases that have a deadline, for the fault injection tests. The tests run each phase with and
/// without a fault, and compare the ranking, the prices and the status of each deposit.
/// </summary>
internal static class TenderTimedPhases
{
    public static readonly StreamId Stream = StreamId.Of(TenderGrain.Kind, TestTenderTerms.Id.Value);

    private static readonly Lazy<CommitteeScenario> Negotiation = new(() => NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3));
    private static readonly long[] Prices = [5_900_000, 5_800_000, 5_700_000];

    public static TenderScenario TwoBids => Published.When(BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]))
        .After(TimeSpan.FromHours(1)).When(BidderActor(1), TestBids.Submit(TestParticipants.Bidders[1]));

    /// <summary>
    /// A bid opening in which bidders 1 and 2 have released their bids for decryption. Bidder 0 has fetched the data
    /// needed to do so, but has not released its bid.
    /// </summary>
    public static TenderScenario OneUnreleased => Begun.When(BidderActor(1), Release(Begun, 1)).When(BidderActor(2), Release(Begun, 2))
        .When(BidderActor(0), new FetchForRelease(TestTenderTerms.Lot));

    private static Actor Authority => TestParticipants.Supervisor.As(Role.Supervisor);

    /// <summary>Returns the message that an event sends to the holders of the tender documents, or null.</summary>
    public static Notification? MessageOf(TenderEvent one)
    {
        var recorded = EventHashChain.Seal(
            Stream, StreamHead.Empty, one.At.ToUniversalTime(), EventCodec<TenderEvent>.Instance.Encode(one), TestParticipants.Entropy("message"));
        return PublicFeedItemBuilder.Of(recorded, "测试") is { } item && FollowerNotifications.Of(item) is { } news
            && FollowerNotifications.IsForDocumentHolders(news) ? news : null;
    }

    public static ITimedPhase Bidding() => Phase(
        TwoBids, TestTenderTerms.Deadline, (Actor.Platform, new CloseBidding(TestTenderTerms.Lot)), _ => (BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2])), FromBidding) with
    {
        WithReceipt = (command, received) => TestReceipts.Present((SubmitBid)command, received),
        Remedy = async node => Assert.Null((await node.Send<TenderCommand>(
            Stream, Host, SuspensionRulesTests.Reschedule(Published.At(node.Clock.Now), TestTenderTerms.Deadline.AddHours(3)))).Refusal),
    };

    public static ITimedPhase Decryption() => Phase(
        OneUnreleased, Begun.Now.AddMinutes(30), (Host, new CloseWindow(TestTenderTerms.Lot)), scenario => (BidderActor(0), Release(scenario, 0)), FromReleased);

    public static ITimedPhase CoefficientDraw() => Phase(
        SubmitAllEnvelopes(Opened).When(DrawActor(1), new RevealDraw(TestTenderTerms.Lot, DrawSecretOf(1))).When(DrawActor(2), new RevealDraw(TestTenderTerms.Lot, DrawSecretOf(2))),
        Opened.Now + DrawRoundRules.Patience, (DrawActor(1), new RecoverDrawReveal(TestTenderTerms.Lot, 3, DrawRoundRules.NoShare)),
        _ => (DrawActor(3), new RevealDraw(TestTenderTerms.Lot, DrawSecretOf(3))), FromDrawn);

    public static ITimedPhase Clarification()
    {
        var (bidder, until) = (TestParticipants.Bidders[0], CommitteeFixture.Reviewed.Now.AddHours(1));
        var fault = new ReviewFault(bidder.Party.Value, "law.qualification", "缺少许可证");
        var accused = CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (one, n) => one.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(one, n, fault)));
        var competition = new Competition(true, "仍具有竞争性");
        return Phase(
            accused.When(CommitteeFixture.MemberActor(0), new AskClarification(TestTenderTerms.Lot, bidder.Party, "请说明许可证", until)), until,
            (CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, competition)),
            scenario => (BidderActor(0), new AnswerClarification(
                TestTenderTerms.Lot, bidder.SignStatement(new ClarificationRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, bidder.Party.Value, 1, ["正在换证"], scenario.Now)),
                bidder.Pem)),
            scenario => FromReviewed(scenario, competition));
    }

    public static ITimedPhase NegotiationRound() => Negotiating(
        Negotiation.Value.StartRound().Respond(0, 1), new CallLastOffers(TestTenderTerms.Lot, Negotiation.Value.Play.Now.AddHours(4)),
        committee => committee.Response(2), committee => FromSealed(committee.RequestFinalOffers().SealFinalOffers(Prices)));

    public static ITimedPhase FinalOffer() => Negotiating(
        Negotiation.Value.RunRound().RequestFinalOffers().SealFinalOffers(Prices[..2]), new CloseLastOffers(TestTenderTerms.Lot), committee => committee.Offer(2, Prices[2]), FromSealed);

    public static ITimedPhase FinalOfferRelease() => Negotiating(
        Negotiation.Value.RunRound().RequestFinalOffers().SealFinalOffers(Prices).EndFinalOffers().ReleaseFinalOffers(Prices[..2]), new OpenLastOffers(TestTenderTerms.Lot),
        _ => NegotiationSteps.Release(2, Prices[2]), committee => committee.DecryptFinalOffers());

    public static TenderScenario FromReleased(TenderScenario scenario) => FromDrawn(Draw(Open(AfterWindowClosed(scenario.When(Host, new CloseWindow(TestTenderTerms.Lot))))));

    /// <summary>Publishes, awards and archives an evaluated lot.</summary>
    public static TenderScenario Archive(TenderScenario evaluated)
    {
        var (tenderee, until) = (TestParticipants.Tenderee.As(Role.Tenderee), BeijingDay.EndOf(BeijingDay.Of(evaluated.Now).AddDays(3)));
        var scenario = evaluated.PublishResult(tenderee, until).At(until);
        return scenario.When(tenderee, Award(scenario)).After(TimeSpan.FromDays(60)).When(Host, Recorded.Acts[^2].Act.Command)
            .When(TestParticipants.Officer.As(Role.Attestation), new CloseRecord(TestTenderTerms.Lot, "合同线下签订"));
    }

    private static CommitteeScenario FromSealed(CommitteeScenario committee) => committee.EndFinalOffers().ReleaseFinalOffers(Prices).DecryptFinalOffers();

    private static TenderScenario FromBidding(TenderScenario scenario) => FromReleased(Enumerable.Range(0, 3).Aggregate(
        Begin(scenario.At(scenario.State.LostPeriods.Max(one => one.RestoreUntil) ?? scenario.State.Notice!.Schedule.Deadline)
            .When(Actor.Platform, new CloseBidding(TestTenderTerms.Lot))),
        (one, n) => one.When(BidderActor(n), Release(one, n))));

    public static TenderScenario FromDrawn(TenderScenario scenario)
    {
        scenario = CommitteeFixture.ForEachMember(Confirm(scenario).When(Host, CommitteeFixture.Form()), (one, n) => one.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Declare(one, n)));
        scenario = CommitteeFixture.ForEachMember(scenario, (one, n) =>
            one.State.Lots[TestTenderTerms.Lot].Evaluation!.Leader is null ? one.When(CommitteeFixture.MemberActor(n), new VoteForLeader(TestTenderTerms.Lot, 1)) : one);
        return FromReviewed(CommitteeFixture.ForEachMember(scenario, (one, n) => one.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(one, n))));
    }

    private static TenderScenario FromReviewed(TenderScenario scenario, Competition? competition = null)
    {
        scenario = scenario.When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, competition));
        scenario = CommitteeFixture.ForEachMember(scenario, (one, n) => one.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Commit(one, n)));
        scenario = scenario.When(Actor.Platform, CommitteeFixture.Reveal(scenario)).When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null));
        return CommitteeFixture.ForEachMember(scenario, (one, n) => one.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(one, n)));
    }

    private static TimedPhase<Tender, TenderCommand, TenderEvent, TenderRules> Negotiating(
        CommitteeScenario committee, TenderCommand closing, Func<CommitteeScenario, TenderCommand> attempt, Func<CommitteeScenario, CommitteeScenario> finish) => Phase(
        committee.Play, committee.Play.Now.AddMinutes(30), (committee.Play.Events.OfType<RoundOpened>().First().By, closing),
        scenario => (BidderActor(2), attempt(committee with { Play = scenario })), scenario => finish(committee with { Play = scenario }).CompleteReport().Play);

    private static TimedPhase<Tender, TenderCommand, TenderEvent, TenderRules> Phase(
        TenderScenario before, DateTimeOffset deadline, (Actor, TenderCommand) closing, Func<TenderScenario, (Actor, TenderCommand)> attempt,
        Func<TenderScenario, TenderScenario> finish) => new(
        Stream, before.Events, one => one.At, deadline, closing, (state, now) => attempt(before with { State = state, Now = now }),
        (state, now) => Outcome(finish(before with { State = state, Now = now })))
    {
        Suspension = (Authority, new OrderStop("1号", "调查"), new LiftStop(1, "2号")),
        Duty = (state, now) => Duty(before with { State = state, Now = now }),
        Told = (_, events) => events.Select(MessageOf).Last(news => news?.Until is not null) is { Until: { } time } news
            ? time.AddMinutes(news.Template == MessageTemplates.ResumptionSet ? 1 : -1) : default,
    };

    private static (Actor, TenderCommand)? Duty(TenderScenario scenario)
    {
        var (tender, now, tenderee) = (scenario.State, scenario.Now, TestParticipants.Tenderee.As(Role.Tenderee));
        if (tender.Lots[TestTenderTerms.Lot].Opening?.IsSuspended == true)
        {
            return (Actor.Platform, new ResumeOpening(TestTenderTerms.Lot));
        }

        var tasks = new[] { Authority, tenderee, Host }.SelectMany(actor => TenderTasks.Of(tender, actor, now));
        return tasks.Select<OpenTask, (Actor, TenderCommand)?>(task => task.Command switch
        {
            "decide_lost_period" => (Authority, new DecideLostPeriod(tender.LostPeriods[0].Until, IsConfirmed: true, "属实")),
            "keep_deadline" when !tender.LostPeriods.IsEmpty => (tenderee, new KeepDeadline("凭回执恢复")),
            "keep_deadline" or "amend_documents" => (Host, SuspensionRulesTests.Reschedule(scenario, now.AddDays(2).AddHours(1))),
            "announce_tender_resumption" => (Host, new AnnounceTenderResumption()),
            _ => null,
        }).FirstOrDefault(step => step is not null);
    }

    private static string Outcome(TenderScenario scenario) => string.Join(' ', scenario.State.Lots[TestTenderTerms.Lot].Award.Completed!.Result.Ranking
        .Select(one => $"{one.Bid.Bidder}:{one.Bid.Price}")
        .Concat(LotBonds.Of(scenario.State, TestTenderTerms.Lot, scenario.Now, _ => true)!.Bonds!.Value.Select(one =>
            $"{one with { Due = null, ValidUntil = default }} {one.ValidUntil.DayNumber - BeijingDay.Of(scenario.State.Notice!.Schedule.Deadline).DayNumber}")));
}
