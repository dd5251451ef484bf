using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Evaluations.NegotiationSteps;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Competitive negotiation (竞争性谈判) and consultation (竞争性磋商): the winner, failure conditions and
/// confidentiality.
/// </summary>
public sealed class NegotiationTests
{
    private const string Regulation = "政府采购非招标采购方式管理办法";

    private static readonly Lazy<CommitteeScenario> _negotiating = new(() => Begin(Negotiation, Lowest, 4));

    private static readonly Lazy<CommitteeScenario> _consulting = new(() => Begin(Consultation, Composite(), 3));

    private static readonly long[] _offers = [5_010_000, 4_920_000, 5_230_000, 5_340_000];

    private static CommitteeScenario Negotiating => _negotiating.Value;

    private static CommitteeScenario Consulting => _consulting.Value;

    [Fact] // After deductions, the offers are 4,500,000, 4,600,000 and 4,550,000.
    public void A_small_firms_price_deduction_counts_for_ranking_final_offers_but_not_for_the_award_price()
    {
        var published = Publish(Begin(Negotiation, Lowest, 3, small: 0).RunToFinalOffers([5_000_000, 4_600_000, 4_550_000]).CompleteReport());
        var awarded = published.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(published)).State.Lots[TestTenderTerms.Lot].Award;

        Assert.Equal((SupplierId(0), Money.FromYuan(5_000_000)), (awarded.Awarded!.Winner, awarded.Awarded.Price));
        Assert.Equal([SupplierId(0), SupplierId(2), SupplierId(1)], awarded.Determined!.Candidates.ToArray());
    }

    [Fact]
    public void A_suppliers_price_score_is_the_weight_times_the_lowest_offer_divided_by_its_own_offer()
    {
        var ranking = Consulting.RunToFinalOffers([5_000_000, 4_800_000, 6_000_000]).CompleteReport().Lot.Award.Completed!.Result.Ranking;

        Assert.Equal(["28.80", "30.00", "24.00"], Enumerable.Range(0, 3).Select(n => ranking.Single(one => one.Bid.Bidder == SupplierId(n).Value).Bid.PriceScore.ToFixed(2)));
    }

    [Fact] // Price scores of 29.84, 30 and 30 give every supplier a total of 88.50.
    public void Equal_totals_are_ordered_by_final_offer_then_by_technical_points()
    {
        (decimal Plan, decimal Team)[] marks = [(53m, 5.66m), (51m, 7.5m), (52m, 6.5m)];
        var terms = Composite();
        var method = (ProcurementComposite)terms.OtherMethod!;
        var ranking = Begin(Consultation, terms with { OtherMethod = method with { Marks = method.Marks with { MarkDecimals = 2 } } }, 3)
            .RunToFinalOffers([4_750_000, 4_725_000, 4_725_000], (_, bidder, item) => marks[Enumerable.Range(0, 3).Single(n => SupplierId(n) == bidder)] is var one && item == "plan" ? one.Plan : one.Team)
            .CompleteReport().Lot.Award.Completed!.Result.Ranking;

        Assert.Equal([(SupplierId(2).Value, "88.50"), (SupplierId(1).Value, "88.50"), (SupplierId(0).Value, "88.50")], ranking.Select(one => (one.Bid.Bidder, one.Total.ToFixed(2))));
    }

    [Theory] // A ministry buys public services; a hospital buys a service.
    [InlineData(TwoSuffice.PublicServices, LotStage.Evaluated)]
    [InlineData(null, LotStage.Failed)]
    public void Two_final_offers_within_budget_suffice_only_on_a_statutory_ground(TwoSuffice? ground, LotStage stage)
    {
        var terms = Composite(ProcurementObject.Services) with { Talks = new TalkTerms([], ground) };
        var end = Begin(Consultation, terms, 3).RunToFinalOffers([5_000_000, 6_000_001, 6_000_000]).CompleteReport();

        Assert.Equal((stage, ground is null ? "财库〔2014〕214号 第二十一条、第三十四条" : null), (end.Lot.Stage, end.Lot.Failed?.Article));
        Assert.Equal(TalkStanding.AboveBudget, end.Evaluation.Report!.Report.Talks!.Suppliers.Single(one => one.Bidder == SupplierId(1)).Standing);
    }

    [Fact]
    public void A_negotiation_after_a_failed_tender_proceeds_with_two_suppliers_but_fails_with_one()
    {
        var plan = TestTenderTerms.Registration.Lots[0] with { Follows = new FollowedLot(TenderId.Create("T-FIRST"), TestTenderTerms.Lot, 1, null, "财采批〔2026〕1号") };
        var two = Begin(Negotiation, Lowest with { Talks = new TalkTerms([], TwoSuffice.AfterTender) }, 2, plan);

        Assert.Equal(LotStage.Evaluated, two.RunToFinalOffers([5_000_000, 5_100_000]).CompleteReport().Lot.Stage);
        var end = two.RunRound().WithdrawSupplier(1).CompleteReport();
        Assert.Equal($"{Regulation} 第三十三条、第三十七条", end.Lot.Failed!.Article);
        Assert.All(LotBonds.Of(end.Play.State, TestTenderTerms.Lot, end.Play.Now)!.Bonds!.Value, bond => Assert.False(bond.IsNeeded));
    }

    [Fact]
    public void The_lot_fails_if_only_two_of_four_suppliers_make_valid_final_offers() =>
        Assert.Equal(LotStage.Failed, Negotiating.RunToFinalOffers([5_000_000, 0, 6_000_001, 5_100_000]).CompleteReport().Lot.Stage);

    [Fact]
    public void Final_offers_are_not_decrypted_if_too_few_were_sealed()
    {
        var closed = Negotiating.RunRound().RequestFinalOffers().SealFinalOffers(5_000_000, 5_100_000).EndFinalOffers();

        closed.Play.AssertRefused(EvaluationRefusal.OfferReleaseNotAsked, TenderStageFixture.BidderActor(0), Release(0, 5_000_000));
        Assert.Equal(LotStage.Failed, closed.CompleteReport().Lot.Stage);
    }

    [Fact]
    public void The_lot_fails_with_only_two_responses_or_two_conforming_ones()
    {
        Assert.Equal($"{Regulation} 第十二条、第三十七条", TenderStageFixture.Close(QuotationScenarios.Submitted(QuotationScenarios.Published(Lowest, pack: Negotiation), 2)).State.Lots[TestTenderTerms.Lot].Failed!.Article);

        var committee = Reviewing(Negotiation, Lowest, 3);
        var found = committee.When(1, new AskClarification(TestTenderTerms.Lot, SupplierId(1), "请说明", committee.Play.Now.AddMinutes(30))).After(30)
            .ForEachMember((all, n) => all.SubmitReview(n, new Proofs.Records.ReviewFault(SupplierId(1).Value, "law.response", "未响应实质性要求")));
        found.AssertRefused(EvaluationRefusal.TooFewConform, 1, new CloseReview(TestTenderTerms.Lot, new Competition(true, "仍有竞争")));
        var closed = found.EndReview(new Competition(false, "不足三家"));
        Assert.Equal((TalkStanding.Rejected, "未响应实质性要求"), (closed.SeenBy(1).Own.Standing, closed.SeenBy(1).Faults.Single().Reasons.Single()));
        Assert.Equal(LotStage.Failed, closed.CompleteReport().Lot.Stage);
    }

    [Fact]
    public void A_supplier_that_withdraws_has_its_deposit_released_and_the_negotiation_continues()
    {
        var published = Publish(Negotiating.RunRound().WithdrawSupplier(3).RunToFinalOffers(_offers[..3]).CompleteReport());

        Assert.Equal([SupplierId(3)], LotBonds.Of(published.State, TestTenderTerms.Lot, published.Now)!.Bonds!.Value.Where(bond => !bond.IsNeeded).Select(bond => bond.Bidder));
    }

    [Fact]
    public void After_a_confirmed_change_of_requirements_only_suppliers_that_respond_can_make_final_offers()
    {
        var proposed = Negotiating.RunRound().SubmitProposal();
        Assert.Empty(proposed.SeenBy(0).Changes);
        Assert.Equal(["decide_change"], proposed.TasksOf(proposed.MemberActor(3)));
        Assert.Empty(proposed.DecideProposal(isConfirmed: false).SeenBy(0).Changes);

        var disclosed = proposed.DecideProposal();
        Assert.All(Enumerable.Range(0, 4), n => Assert.Equal("驻场人员增加到三人", disclosed.SeenBy(n).Changes.Single().Text));
        var called = disclosed.StartRound().Respond(0, 1, 3).After(30).RequestFinalOffers();
        Assert.Equal([SupplierId(0), SupplierId(1), SupplierId(3)], called.Evaluation.Talks!.Called!.Suppliers.OrderBy(one => one.Value, StringComparer.Ordinal));
        called.Play.AssertRefused(EvaluationRefusal.LastOfferNotAsked, TenderStageFixture.BidderActor(2), called.Offer(2, 5_000_000));
    }

    [Fact]
    public void A_supplier_sees_only_its_own_negotiation_and_the_host_sees_none()
    {
        var opened = Negotiating.RunToFinalOffers(_offers);
        var own = JsonSerializer.Serialize(opened.SeenBy(1), GrainJson.Options);

        Assert.Contains($"致 {SupplierId(1)}", opened.SeenBy(1).Own.Talks.Single().Text, StringComparison.Ordinal);
        Assert.All(new[] { 0, 2, 3 }, other => Assert.DoesNotContain(SupplierId(other).Value, own, StringComparison.Ordinal));
        Assert.Null(opened.RoomOf(TenderStageFixture.Host).Talks);
        Assert.Empty(NegotiationViews.OfSupplier(opened.Play.State, TenderStageFixture.BidderActor(4)));
    }

    [Fact]
    public void Final_offers_stay_hidden_until_scores_are_open_and_all_offers_are_decrypted()
    {
        var marked = Consulting.RunRound().RequestFinalOffers().SealFinalOffers(_offers[..3]).EndFinalOffers();
        Assert.Equal(EvaluationStage.Scoring, marked.Stage);
        marked.Play.AssertRefused(EvaluationRefusal.OfferReleaseNotAsked, TenderStageFixture.BidderActor(0), Release(0, _offers[0]));
        marked = marked.ScoreAll();
        Assert.DoesNotContain("501000000", string.Concat(marked.Play.Events.Select(one => EventCodec<TenderEvent>.Instance.Encode(one).Body)), StringComparison.Ordinal);

        var released = marked.ReleaseFinalOffers(_offers[..3]);
        string SerialiseViews(CommitteeScenario committee, Actor actor) => JsonSerializer.Serialize(new object[] { committee.RoomOf(actor), ConfidentialOpeningViews.Of(committee.Play.State, actor) }, GrainJson.Options);
        foreach (var actor in new[] { released.MemberActor(1), released.MemberActor(3), TestParticipants.Supervisor.As(Role.Supervisor) })
        {
            Assert.DoesNotContain("501000000", SerialiseViews(released, actor), StringComparison.Ordinal);
            Assert.Contains("501000000", SerialiseViews(released.DecryptFinalOffers(), actor), StringComparison.Ordinal);
        }

        // A replacement member who joins after the final offers were decrypted must still score without seeing them.
        var replaced = released.DecryptFinalOffers().Replace(2, CommitteeScenario.Reserves[0]).Declare(2).SubmitReview(2).EndReview();
        Assert.Equal(EvaluationStage.Scoring, replaced.Stage);
        Assert.DoesNotContain("501000000", SerialiseViews(replaced, replaced.MemberActor(2)), StringComparison.Ordinal);
        Assert.Equal(LotStage.Evaluated, replaced.ScoreAll().CompleteReport().Lot.Stage);
    }

    [Fact]
    public void A_supplier_that_does_not_decrypt_in_time_is_excluded()
    {
        var three = Negotiating.RunRound().RequestFinalOffers().SealFinalOffers(_offers).EndFinalOffers().ReleaseFinalOffers(_offers[0], 0, _offers[2], _offers[3]);
        var end = three.After(three.Play.State.Notice!.Schedule.ReleaseWindowMinutes).DecryptFinalOffers().CompleteReport();

        Assert.Equal((TalkStanding.NotReleased, SupplierId(0)), (end.SeenBy(1).Own.Standing, end.Evaluation.Report!.Report.Candidates[0]));
    }

    [Fact]
    public void A_low_final_offer_needs_a_clarification_request_before_the_report()
    {
        var opened = Negotiating.RunToFinalOffers([1_000_000, 4_920_000, 5_230_000, 5_340_000]);

        opened.AssertRefused(EvaluationRefusal.LowPriceNotExplained, 1, new FileReport(TestTenderTerms.Lot, null));
        Assert.Contains("ask_clarification", opened.TasksOf(opened.MemberActor(1)));
        Assert.Equal(LotStage.Evaluated, opened.When(1, new AskClarification(TestTenderTerms.Lot, SupplierId(0), "请说明成本", opened.Play.Now.AddMinutes(30), AboutPrice: true)).After(30).CompleteReport().Lot.Stage);
    }

    [Fact]
    public void Only_the_winner_and_its_offer_are_public_and_commands_rebuilt_from_negotiation_events_give_the_same_events()
    {
        var whole = Publish(Consulting.RunRound().SubmitProposal().DecideProposal().RunToFinalOffers(_offers[..3]).CompleteReport());
        var codec = EventCodec<TenderEvent>.Instance;
        var disclosed = string.Concat(whole.Events.Select(codec.Encode).Where(one => one.Visibility == Visibility.Public).Select(one => one.Body))
            + JsonSerializer.Serialize(TenderViews.Of(whole.State), GrainJson.Options);

        Assert.Contains("492000000", disclosed, StringComparison.Ordinal);
        Assert.All(new[] { SupplierId(0).Value, SupplierId(2).Value, "501000000", "523000000", "599000000" }, secret => Assert.DoesNotContain(secret, disclosed, StringComparison.Ordinal));
        foreach (var (before, act) in whole.Acts)
        {
            if (TenderRules.Decide(before, act) is Decision<TenderEvent>.Accepted { Events: [TalkEvent first] })
            {
                var again = (Decision<TenderEvent>.Accepted)TenderRules.Decide(before, act with { Command = first.ToCommand(null!)! });
                Assert.Equal(codec.Encode(first).Body, codec.Encode(again.Events.Single()).Body);
            }
        }
    }

    [Fact] // With 29.46 of 30 points for 5,010,000 anybody would know that a loser offered 4,920,000.
    public void Only_total_scores_are_disclosed_because_price_scores_would_reveal_the_lowest_offer()
    {
        var lot = Publish(Consulting.RunToFinalOffers(_offers[..3], (member, bidder, item) => item == "team" ? 8 : (bidder == SupplierId(0) ? 55 : 40) + member).CompleteReport()).State.Lots[TestTenderTerms.Lot];
        var (disclosed, loser) = (lot.Award.Published!.Result.Ranking.Single(), BidderScoreViews.Of(lot, SupplierId(2))!);

        Assert.Equal(new RankedBid(1, new ScoredBid(SupplierId(0).Value, Money.FromYuan(_offers[0]), 0, 0, 0), 0, 0, 0, Rational.Parse("94.46"), null, IsShared: false), disclosed);
        Assert.Equal((3, "78.22", 0), (loser.Rank, loser.Total.ToFixed(2), loser.Items.Length));
    }

    [Fact]
    public void A_reevaluation_uses_the_same_final_offers()
    {
        var ordered = Negotiating.WithdrawSupplier(3).RunToFinalOffers(_offers[..3]).CompleteReport().Play.When(QuotationScenarios.Tenderee, new OrderReevaluation(TestTenderTerms.Lot, "price", "价格计算错误"));
        var again = CommitteeScenario.Form(ordered, 3, isCleared: false, hasRepresentative: true).DeclareAndElectChair().SubmitReview().EndReview().CompleteReport();

        Assert.Equal(_offers[..3].Order().Select(yuan => Money.FromYuan(yuan)), again.Lot.Award.Completed!.Result.Ranking.Select(one => one.Bid.Price));
    }

    [Fact]
    public void Each_step_appears_as_a_task_of_the_responsible_party()
    {
        void AssertNextTasks(CommitteeScenario committee, string? chair, string? supplier) => Assert.Equal(
            (chair, supplier), (committee.TasksOf(committee.MemberActor(1)).SingleOrDefault(), committee.TasksOf(TenderStageFixture.BidderActor(0)).SingleOrDefault()));

        AssertNextTasks(Negotiating, "open_round", null);
        AssertNextTasks(Negotiating.StartRound(), null, "answer_round");
        AssertNextTasks(Negotiating.StartRound().After(30), "call_last_offers", null);
        AssertNextTasks(Negotiating.RunRound().SubmitProposal().DecideProposal(), "open_round", null);
        var called = Negotiating.RunRound().RequestFinalOffers();
        AssertNextTasks(called, null, "seal_last_offer");
        AssertNextTasks(called.SealFinalOffers(_offers).After(30), "close_last_offers", null);
        AssertNextTasks(called.SealFinalOffers(_offers).EndFinalOffers(), null, "release_last_offer");
        AssertNextTasks(called.SealFinalOffers(_offers).EndFinalOffers().ReleaseFinalOffers(_offers), "open_last_offers", null);
    }

    [Fact]
    public void A_suspension_extends_negotiation_deadlines_and_blocks_every_step_except_a_suppliers_withdrawal()
    {
        var round = Negotiating.StartRound().After(10);
        var called = Negotiating.RunRound().RequestFinalOffers().After(10);
        var releasing = called.SealFinalOffers(_offers).EndFinalOffers().After(1);
        var proposed = Negotiating.SubmitProposal();
        foreach (var (committee, actor, command) in new (CommitteeScenario, Actor, TenderCommand)[]
        {
            (Negotiating, round.MemberActor(1), Negotiating.Round()), (round, TenderStageFixture.BidderActor(0), round.Response(0)), (Negotiating, round.MemberActor(1), new ProposeChange(TestTenderTerms.Lot, Service, "变动")),
            (proposed, round.MemberActor(3), new DecideChange(TestTenderTerms.Lot, 1, true)), (Negotiating.RunRound(), round.MemberActor(1), Negotiating.Call()), (called, TenderStageFixture.BidderActor(0), called.Offer(0, 1)),
            (called.After(20), round.MemberActor(1), new CloseLastOffers(TestTenderTerms.Lot)), (releasing, TenderStageFixture.BidderActor(0), Release(0, _offers[0])),
            (releasing.ReleaseFinalOffers(_offers), round.MemberActor(1), new OpenLastOffers(TestTenderTerms.Lot)),
        })
        {
            Assert.Single(committee.Play.Then(actor, command));
            committee.Suspend().Play.AssertRefused(TenderRefusal.Stopped, actor, command);
            Assert.Single(committee.Suspend().After(600).Resume().Play.Then(actor, command is OpenRound ? committee.After(600).Round() : command is CallLastOffers ? committee.After(600).Call() : command));
        }

        Assert.Equal(TalkStanding.Left, round.Suspend().WithdrawSupplier(0).SeenBy(0).Own.Standing);

        // The suspension is lifted at night, so each 30-minute limit starts again at 09:30.
        var end = Outages.OfficeDay.MorningAfter(round.Play.Now).AddHours(1);
        round.Suspend().After(600).Resume().Play.At(end).AssertRefused(EvaluationRefusal.RoundOver, TenderStageFixture.BidderActor(0), round.Response(0));
        called.Suspend().After(600).Resume().Play.At(end).AssertRefused(EvaluationRefusal.LastOffersOver, TenderStageFixture.BidderActor(0), called.Offer(0, 1));
        Assert.Equal(end, releasing.Suspend().After(600).Resume().RoomOf(1).Talks!.ReleaseEnds);
    }

    [Theory]
    [InlineData("a round without one supplier", "ChancesUnequal", "第三十一条")]
    [InlineData("a round that names one twice", "ChancesUnequal", "第三十一条")]
    [InlineData("a round while one runs", "RoundRunning", "第三十一条")]
    [InlineData("a round before the representative decided", "ChangeUndecided", "第三十二条")]
    [InlineData("a round of less than 30 minutes", "TalkTime", null)]
    [InlineData("the 51st round", "TooManyRounds", null)]
    [InlineData("a round by a member who does not lead", "NotLeader", null)]
    [InlineData("a talk with one who left", "SupplierLeft", "第三十四条")]
    [InlineData("a response of one who left", "SupplierLeft", "第三十四条")]
    [InlineData("a last offer of one who left", "SupplierLeft", "第三十四条")]
    [InlineData("a second response", "RoundUnknown", "第三十二条")]
    [InlineData("a response at the end of the time", "RoundOver", "第三十二条")]
    [InlineData("a response to the needs of before", "NeedsChanged", "第三十二条")]
    [InlineData("a response in another's name", "StatementDiffers", null)]
    [InlineData("a response of a stranger", "NoLiveBid", null)]
    [InlineData("a change of the criteria", "NotChangeable", "第三十二条")]
    [InlineData("a change confirmed by an expert", "RoleNotAllowed", null)]
    [InlineData("a change confirmed twice", "ChangeUnknown", "第三十二条")]
    [InlineData("last offers without a talk", "RoundMissing", "第三十二条")]
    [InlineData("last offers right after a change", "RoundMissing", "第三十二条")]
    [InlineData("a last offer before the call", "LastOfferNotAsked", "第三十三条")]
    [InlineData("a last offer at the hour", "LastOffersOver", "第三十三条")]
    [InlineData("a second last offer", "LastOfferMade", "第三十四条")]
    [InlineData("an envelope that is too long", "OfferEnvelopeMalformed", null)]
    [InlineData("leaving after the last offer", "LastOfferMade", "第三十四条")]
    [InlineData("closing before the hour", "LastOffersRunning", "第三十三条")]
    [InlineData("a release before the hour", "OfferReleaseNotAsked", "第三十三条")]
    [InlineData("a release of another price", "OfferNotAsSealed", "第三十三条")]
    [InlineData("a release of a copied digest", "OfferNotAsSealed", "第三十三条")]
    [InlineData("opening while one has time", "OfferReleaseRunning", "第三十三条")]
    public void Invalid_negotiation_commands_are_refused_with_the_expected_code_and_legal_article(string variant, string code, string? article)
    {
        var (start, round, chair, own) = (Negotiating, Negotiating.StartRound(), Negotiating.MemberActor(1), TenderStageFixture.BidderActor(0));
        CommitteeScenario Called() => start.RunRound().RequestFinalOffers();
        (CommitteeScenario Group, Actor Actor, TenderCommand Command) act = variant switch
        {
            "a round without one supplier" => (start, chair, start.Round(0, 1, 2)),
            "a round that names one twice" => (start, chair, start.Round(0, 1, 2, 3, 3)),
            "a round while one runs" => (round, chair, round.Round()),
            "a round before the representative decided" => (start.SubmitProposal(), chair, start.Round()),
            "a round of less than 30 minutes" => (start, chair, start.Round() with { Until = start.Play.Now.AddMinutes(30).AddMilliseconds(-1) }),
            "the 51st round" => (Enumerable.Range(0, 50).Aggregate(start, (all, _) => all.RunRound()), chair, start.Round()),
            "a round by a member who does not lead" => (start, start.MemberActor(2), start.Round()),
            "a talk with one who left" => (start.WithdrawSupplier(0), chair, start.Round()),
            "a response of one who left" => (round.WithdrawSupplier(0), own, round.Response(0)),
            "a last offer of one who left" => (Called().WithdrawSupplier(0), own, start.Offer(0, 1)),
            "a second response" => (round.Respond(0), own, round.Response(0)),
            "a response at the end of the time" => (round.After(30), own, round.Response(0)),
            "a response to the needs of before" => (start.SubmitProposal().DecideProposal().StartRound(), own, round.Response(0)),
            "a response in another's name" => (round, own, round.Response(0, of: 1)),
            "a response of a stranger" => (round, TenderStageFixture.BidderActor(4), round.Response(4)),
            "a change of the criteria" => (start, chair, new ProposeChange(TestTenderTerms.Lot, "评审标准", "价格分改为 10 分")),
            "a change confirmed by an expert" => (start.SubmitProposal(), chair, new DecideChange(TestTenderTerms.Lot, 1, true)),
            "a change confirmed twice" => (start.SubmitProposal().DecideProposal(), start.MemberActor(3), new DecideChange(TestTenderTerms.Lot, 1, true)),
            "last offers without a talk" => (start, chair, start.Call()),
            "last offers right after a change" => (start.RunRound().SubmitProposal().DecideProposal(), chair, start.Call()),
            "a last offer before the call" => (round, own, start.Offer(0, 1)),
            "a last offer at the hour" => (Called().After(30), own, start.Offer(0, 1)),
            "a second last offer" => (Called().SealFinalOffers(2), own, start.Offer(0, 1)),
            "an envelope that is too long" => (Called(), own, start.Offer(0, 1) with { Envelope = new string('A', SealLastOffer.MaximumEnvelope + 4) }),
            "leaving after the last offer" => (Called().SealFinalOffers(2), own, start.Leave(0)),
            "closing before the hour" => (Called().SealFinalOffers(_offers).After(29), chair, new CloseLastOffers(TestTenderTerms.Lot)),
            "a release before the hour" => (Called().SealFinalOffers(_offers), own, Release(0, _offers[0])),
            "a release of another price" => (Called().SealFinalOffers(_offers).EndFinalOffers(), own, Release(0, _offers[0] - 1)),
            "a release of a copied digest" => (Called().When(own, start.Offer(0, 2, copies: 1)).SealFinalOffers(0, 2, 3).EndFinalOffers(), own, Release(1, 2)),
            _ => (Called().SealFinalOffers(_offers).EndFinalOffers().ReleaseFinalOffers(_offers[..3]), chair, new OpenLastOffers(TestTenderTerms.Lot)),
        };

        var refusal = Assert.IsType<Decision<TenderEvent>.Refused>(act.Group.Play.Decide(act.Actor, act.Command)).Refusal;

        Assert.Equal((code, article is null ? refusal.Article : $"{Regulation} {article}"), (refusal.Code, refusal.Article));
    }

    [Fact]
    public void Refusals_in_a_consultation_cite_the_regulation_on_competitive_consultation() => Assert.Equal(
        "财库〔2014〕214号 第十九条", Assert.IsType<Decision<TenderEvent>.Refused>(Consulting.Play.Decide(Consulting.MemberActor(1), Consulting.Round(0))).Refusal.Article);

    [Fact]
    public void A_panel_without_the_purchasers_representative_is_refused_if_requirements_are_negotiable() =>
        QuotationScenarios.Opened(QuotationScenarios.Published(Lowest, pack: Negotiation), 1_000, 2_000, 3_000).AssertRefused(
            EvaluationRefusal.RepresentativeMissing, TenderStageFixture.Host, new FormCommittee(TestTenderTerms.Lot, [.. TestParticipants.Experts.Take(3).Select(CommitteeScenario.SeatOf)], TenderStageFixture.Session()));

    [Theory]
    [InlineData(Negotiation, "marks", "other_method", Regulation + " 第三十五条")]
    [InlineData(Consultation, "lowest", "other_method", "财库〔2014〕214号 第二十三条、第二十五条")]
    [InlineData(Consultation, "goods 60", null, null)]
    [InlineData(Consultation, "goods 61", "other_method.price.points", "财库〔2014〕214号 第二十四条")]
    [InlineData(Consultation, "services 31", "other_method.price.points", "财库〔2014〕214号 第二十四条")]
    [InlineData(Consultation, "works 70", null, null)]
    [InlineData(Consultation, "blind", "is_blind", "财库〔2014〕214号 第十九条")]
    [InlineData(Negotiation, "the budget may change", "talks.changeable", Regulation + " 第十一条")]
    [InlineData(Negotiation, "21 things may change", "talks.changeable", Regulation + " 第十一条")]
    [InlineData(Negotiation, "two for research", "talks.two_suffice", Regulation + " 第三十七条")]
    [InlineData(Negotiation, "two without a failed tender", "talks.two_suffice", Regulation + " 第二十七条")]
    [InlineData(Consultation, "goods as public services", "talks.two_suffice", "财库〔2015〕124号")]
    public void Terms_that_the_procurement_method_does_not_allow_are_refused_citing_the_legal_article(string pack, string variant, string? field, string? article)
    {
        var terms = variant switch
        {
            "marks" => Composite(),
            "lowest" => Lowest,
            "goods 60" => Composite(points: 60),
            "goods 61" => Composite(points: 61),
            "services 31" => Composite(ProcurementObject.Services, 31),
            "works 70" => Composite(ProcurementObject.Works, 70),
            "blind" => Composite() with { IsBlind = true },
            "the budget may change" => Lowest with { Talks = new TalkTerms(["采购预算"]) },
            "21 things may change" => Lowest with { Talks = new TalkTerms([.. Enumerable.Range(0, 21).Select(n => $"第 {n} 项")]) },
            "two for research" => Lowest with { Talks = new TalkTerms([], TwoSuffice.Research) },
            "two without a failed tender" => Lowest with { Talks = new TalkTerms([], TwoSuffice.AfterTender) },
            _ => Composite() with { Talks = new TalkTerms([], TwoSuffice.PublicServices) },
        };

        var refusal = NoticeTermsValidator.CheckTerms((pack == Negotiation ? Negotiating : Consulting).Play.State, TestTenderTerms.Documents with { Lots = [terms] }, TestTenderTerms.Published);

        Assert.Equal((field, article), (refusal?.Facts["field"], refusal?.Article));
    }

    private static TenderScenario Publish(CommitteeScenario committee) => committee.Play.PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);
}
