using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

/// <summary>Exceptional cases that end or delay a lot, and how they are shown afterwards.</summary>
public sealed class IncidentRulesTests
{
    private static readonly Actor _tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly Actor _authority = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly TerminateLot _terminate = new(TestTenderTerms.Lot, "force_majeure", "洪水淹没工程现场");

    private static string? CodeOf(Decision<TenderEvent> decision) => (decision as Decision<TenderEvent>.Refused)?.Refusal.Code;

    private static Lot LotOf(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot];

    private static LotView ViewOf(TenderScenario scenario) => TenderViews.Of(scenario.State)!.Lots[0];

    public static TheoryData<string> AllStages => [.. ScenarioByStage.Keys];

    private static Dictionary<string, Func<TenderScenario>> ScenarioByStage { get; } = new()
    {
        ["bidding"] = () => TenderStageFixture.Published,
        ["closed"] = () => TenderStageFixture.Closed,
        ["bidder_release"] = () => TenderStageFixture.Begun,
        ["window_shutting"] = () => TenderStageFixture.WindowClosing,
        ["custodian_release"] = TenderStageFixture.AfterWindowClosed,
        ["opened"] = () => TenderStageFixture.Opened,
        ["evaluating"] = () => TenderStageFixture.Evaluating,
        ["evaluated"] = () => TenderStageFixture.Evaluated,
        ["candidates_published"] = () => TenderStageFixture.Candidates,
    };

    /// <summary>
    /// The tenderee terminates a lot on a statutory ground; deposits are then refunded and the lot is archived.
    /// </summary>
    [Theory]
    [MemberData(nameof(AllStages))]
    public void A_lot_can_be_terminated_at_any_stage_before_the_award(string stage)
    {
        var scenario = ScenarioByStage[stage]();
        var ended = scenario.When(_tenderee, _terminate);
        var failure = ViewOf(ended).Failure!;

        Assert.Equal((FailureCause.Terminated, _terminate.Reason, 1), (failure.Cause, failure.Reason, failure.Failures));
        Assert.Equal("工程建设项目施工招标投标办法 第十五条；招标投标法实施条例 第三十一条", failure.Article);
        Assert.Equal(LotOf(scenario).Bids.Count, LotBonds.Of(ended.State, TestTenderTerms.Lot, ended.Now)!.Bonds!.Value.Count(bond => !bond.IsNeeded));

        // After termination the lot can only be wound up and archived. No more bids can be opened.
        ended.AssertRefused(TenderRefusal.WrongStage, _tenderee, _terminate);
        ended.AssertRefused(TenderRefusal.WrongStage, Actor.Platform, new RecordVerdicts(TestTenderTerms.Lot, [], []));
        ended.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.Host, new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session()));
        var closed = Archive(ended);
        Assert.Equal((LotStage.RecordClosed, failure), (ViewOf(closed).Stage, ViewOf(closed).Failure!));
        Assert.All(LotBonds.Of(closed.State, TestTenderTerms.Lot, closed.Now)!.Bonds!.Value, bond => Assert.False(bond.IsNeeded));
    }

    /// <summary>
    /// While the authority has suspended the tender, even termination is refused. Lifting the suspension restores the
    /// lot's stage and bids unchanged.
    /// </summary>
    [Theory]
    [MemberData(nameof(AllStages))]
    public void A_suspended_lot_cannot_be_terminated_and_resumes_unchanged(string stage)
    {
        var scenario = ScenarioByStage[stage]();
        var stopped = scenario.When(_authority, new OrderStop("建监停〔2026〕1号", "调查"));
        stopped.AssertRefused(TenderRefusal.Stopped, _tenderee, _terminate);

        var lifted = stopped.When(_authority, new LiftStop(1, "建监复〔2026〕1号"));
        Assert.Equal(LotOf(scenario).Stage, LotOf(lifted).Stage);
        Assert.Equal(LotOf(scenario).Bids.Keys.ToHashSet(), [.. LotOf(lifted).Bids.Keys]);
        Assert.Equal(FailureCause.Terminated, ViewOf(lifted.When(_tenderee, _terminate)).Failure!.Cause);
    }

    [Fact]
    public void Termination_needs_an_applicable_statutory_ground()
    {
        var scenario = TenderStageFixture.Candidates;
        scenario.AssertRefused(TenderRefusal.RoleNotAllowed, TenderStageFixture.Host, _terminate);
        scenario.AssertRefused(TenderRefusal.EndingUnknown, _tenderee, _terminate with { Ground = "task_cancelled" });
        scenario.AssertRefused(TenderRefusal.EndingNotMet, _tenderee, _terminate with { Ground = "objection_upheld", Objection = 1 });
        scenario.AssertRefused(TenderRefusal.EndingNotMet, _tenderee, _terminate with { Ground = "next_unsuitable" });
        scenario.AssertRefused(TenderRefusal.ReasonMissing, _tenderee, _terminate with { Reason = " " });
        TenderStageFixture.Awarded.AssertRefused(TenderRefusal.WrongStage, _tenderee, _terminate);

        var next = scenario.WithLegacyTerms().At(TestTenderTerms.Beijing(2026, 3, 27, 0, 0)).When(_tenderee, TenderStageFixture.Award(scenario)).When(_tenderee, new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, "放弃中标"));
        Assert.Null(CodeOf(next.Decide(_tenderee, _terminate with { Ground = "next_unsuitable" })));
    }

    [Fact]
    public void A_bid_on_a_terminated_lot_is_refused_with_WrongStage_before_the_deadline_and_DeadlinePassed_from_then_on()
    {
        var ended = TenderStageFixture.Published.When(_tenderee, _terminate);

        ended.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
        ended.At(TestTenderTerms.Deadline).AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
    }

    // ---- Upheld objections and complaints (异议成立, 投诉成立)

    private static TenderScenario Upheld(TenderScenario scenario)
    {
        var objected = scenario.When(TenderStageFixture.BidderActor(2), TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot));
        var answer = TenderStageFixture.Answer(2, null, (Enquiry.Objection, 2));
        objected.AssertRefused(TenderRefusal.NothingToAnswer, _tenderee, answer with { Upheld = [1] });
        objected.AssertRefused(TenderRefusal.NothingToAnswer, _tenderee, answer with { Upheld = [0, 1] });
        return objected.After(TimeSpan.FromHours(1)).When(_tenderee, answer with { Upheld = [2] });
    }

    [Fact]
    public void An_upheld_objection_blocks_the_award_until_the_tenderee_acts_on_it()
    {
        var over = Upheld(TenderStageFixture.Candidates.WithLegacyTerms()).At(TestTenderTerms.Beijing(2026, 3, 27, 0, 0));
        over.AssertRefused(TenderRefusal.UpheldNotDone, _tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates));
        Assert.Equal(2, Assert.Single(ViewOf(over).Upheld).Objection);
        var tasks = TenderTasks.Of(over.State, _tenderee, over.Now).Select(task => task.Command).ToArray();
        Assert.Contains("order_reevaluation", tasks);
        Assert.DoesNotContain("award_lot", tasks);

        var passed = over.When(_tenderee, new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, "异议成立：业绩不实"));
        Assert.Null(CodeOf(passed.Decide(_tenderee, TenderStageFixture.Award(passed, 1))));
        var again = over.When(_tenderee, new OrderReevaluation(TestTenderTerms.Lot, "conduct", "异议成立", Objection: 2));
        Assert.Equal(LotStage.Evaluating, LotOf(again).Stage);
        Assert.Equal(FailureCause.Terminated, ViewOf(over.When(_tenderee, new TerminateLot(TestTenderTerms.Lot, "objection_upheld", "不能补救", 2))).Failure!.Cause);
    }

    [Fact]
    public void An_upheld_objection_to_the_documents_blocks_the_opening()
    {
        var objected = TenderStageFixture.Published.When(TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
        var upheld = objected.When(_tenderee, TenderStageFixture.Answer(1, null, (Enquiry.Objection, 1)) with { Upheld = [1] });
        var bids = new[] { 0, 1, 2 }.Aggregate(upheld, (scenario, n) => scenario.When(TenderStageFixture.BidderActor(n), TestBids.Submit(TestParticipants.Bidders[n])));
        var closed = TenderStageFixture.Close(bids);
        var signed = closed.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.SignLiveSet(closed, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.SignLiveSet(closed, 3));

        signed.AssertRefused(TenderRefusal.UpheldNotDone, TenderStageFixture.Host, new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session()));
        Assert.Equal(FailureCause.Terminated, ViewOf(signed.When(_tenderee, new TerminateLot(TestTenderTerms.Lot, "documents_unlawful", "资格条件违法"))).Failure!.Cause);
    }

    [Theory]
    [InlineData(RulingRemedy.NextCandidate, true)]
    [InlineData(RulingRemedy.EvaluateAgain, false)]
    [InlineData(RulingRemedy.TenderAgain, false)]
    public void An_upheld_complaint_requires_the_remedy_that_the_authority_ordered(RulingRemedy remedy, bool isNext)
    {
        var bind = new BindRuling("建监决〔2026〕2号", TestTenderTerms.Lot, [remedy]);
        var over = TenderStageFixture.Candidates.WithLegacyTerms().After(TimeSpan.FromHours(1)).When(Actor.Platform, bind).At(TestTenderTerms.Beijing(2026, 3, 27, 0, 0));
        over.AssertRefused(TenderRefusal.UpheldNotDone, _tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates));
        over.AssertRefused(TenderRefusal.NotedAlready, Actor.Platform, bind);

        var pass = new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, "取消中标资格");
        Assert.Equal(isNext ? null : nameof(TenderRefusal.UpheldNotDone), CodeOf(over.Decide(_tenderee, pass)));
        Assert.Empty(ViewOf(over.When(_tenderee, new AnnulLot(TestTenderTerms.Lot, "建监决〔2026〕2号", "中标无效"))).Upheld);
    }

    // ---- Refusal to sign the contract (拒签合同)

    [Fact]
    public void A_winner_that_refuses_the_contract_loses_the_award_and_its_deposit_and_is_barred_from_the_retender()
    {
        var awarded = TenderStageFixture.Awarded;
        var refuse = new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Winner, "资金困难");
        awarded.AssertRefused(TenderRefusal.PartyNotAllowed, TenderStageFixture.BidderActor(1), refuse);
        awarded.AssertRefused(TenderRefusal.ContractStillDue, _tenderee, refuse);
        awarded.AssertRefused(TenderRefusal.PartyNotAllowed, TenderStageFixture.BidderActor(0), refuse with { Side = ContractSide.Tenderee });
        Assert.Null(CodeOf(awarded.WithLegacyTerms().After(TimeSpan.FromDays(40)).Decide(_tenderee, refuse)));

        var refused = awarded.When(TenderStageFixture.BidderActor(0), refuse);
        var view = ViewOf(refused);
        Assert.Equal(LotStage.CandidatesPublished, view.Stage);
        Assert.Null(view.Result!.Winner);
        Assert.Equal("招标投标法实施条例 第七十四条", Assert.Single(view.Refusals).Article);
        var next = refused.When(_tenderee, TenderStageFixture.Award(refused, 1));
        var bonds = LotBonds.Of(next.State, TestTenderTerms.Lot, next.Now)!.Bonds!.Value;
        Assert.True(bonds.Single(bond => bond.Bidder == TestParticipants.Bidders[0].Party).IsNeeded);

        var link = new FollowedLot(new TenderId("SZ2026-000"), TestTenderTerms.Lot, 1, [TestParticipants.Bidders[0].Party]);
        var again = TenderStageFixture.Published with { State = TenderStageFixture.Published.State with { Lots = TenderStageFixture.Published.State.Lots.SetItem(TestTenderTerms.Lot, LotOf(TenderStageFixture.Published) with { Plan = LotOf(TenderStageFixture.Published).Plan with { Follows = link } }) } };
        again.AssertRefused(TenderRefusal.RefusedBefore, TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
        Assert.Null(CodeOf(again.Decide(TenderStageFixture.BidderActor(1), TestBids.Submit(TestParticipants.Bidders[1]))));
        Assert.Equal(2, ViewOf(again.When(_tenderee, _terminate)).Failure!.Failures);
    }

    [Fact]
    public void If_the_tenderee_refuses_the_contract_the_lot_fails_and_all_deposits_are_released()
    {
        var refuse = new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Tenderee, "项目取消");
        TenderStageFixture.Awarded.AssertRefused(TenderRefusal.ContractStillDue, _authority, refuse);
        var refused = TenderStageFixture.Awarded.When(_tenderee, refuse);

        Assert.Equal((FailureCause.ContractRefused, "招标投标法实施条例 第七十三条（四）"), (ViewOf(refused).Failure!.Cause, ViewOf(refused).Failure!.Article));
        Assert.Null(ViewOf(refused).Result!.Winner);
        Assert.All(LotBonds.Of(refused.State, TestTenderTerms.Lot, refused.Now)!.Bonds!.Value, bond => Assert.False(bond.IsNeeded));
    }

    // ---- Change of procurement method (转为其他采购方式)

    [Fact]
    public void Changing_a_works_lots_procurement_method_needs_two_failed_tenders_an_approval_and_an_expert_opinion()
    {
        var failed = TenderStageFixture.Close(TenderStageFixture.Published);
        var change = new ChangeMethod(
            TestTenderTerms.Lot, ProcurementMethod.Negotiation, "发改批〔2026〕9号", BeijingDay.Of(failed.Now), "两次不足三家", new MethodOpinion(["甲", "乙", "丙"], "没有不合理条款"), "2026年3月2日，本平台");
        failed.AssertRefused(TenderRefusal.TenderedOnce, _tenderee, change);
        var twice = failed with
        {
            State = failed.State with { Lots = failed.State.Lots.SetItem(TestTenderTerms.Lot, LotOf(failed) with { Plan = LotOf(failed).Plan with { Follows = new FollowedLot(new TenderId("X"), TestTenderTerms.Lot, 1) } }) },
        };
        twice.AssertRefused(TenderRefusal.OpinionMissing, _tenderee, change with { Opinion = new MethodOpinion(["甲", "乙"], "没有不合理条款") });
        twice.AssertRefused(TenderRefusal.OpinionMissing, _tenderee, change with { Opinion = new MethodOpinion(["甲", "乙", "乙"], "没有不合理条款") });
        twice.AssertRefused(TenderRefusal.NameMissing, _tenderee, change with { Method = ProcurementMethod.OpenTender });
        twice.AssertRefused(TenderRefusal.DayImpossible, _tenderee, change with { Day = change.Day.AddDays(1) });
        var changed = twice.When(_tenderee, change);

        Assert.Equal("发改批〔2026〕9号", ViewOf(changed).Failure!.Method!.Approval);
        changed.AssertRefused(TenderRefusal.NotedAlready, _tenderee, change);
        Assert.Equal(["retender", "approved_without_tender"], LotTerminationRulePack.For(TransactionKind.Works).NextStepsAfter(2).Select(step => step.Id));
        Assert.Equal(["retender"], LotTerminationRulePack.For(TransactionKind.Works).NextStepsAfter(1).Select(step => step.Id));
    }

    // ---- Postponed opening (推迟开标)

    [Fact]
    public void An_opening_can_be_postponed_but_not_brought_forward()
    {
        var signed = TenderStageFixture.Closed.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.SignLiveSet(TenderStageFixture.Closed, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.SignLiveSet(TenderStageFixture.Closed, 3));
        var later = signed.Now.AddHours(3);
        var postpone = new PostponeOpening(TestTenderTerms.Lot, later, "开标地停电");
        signed.AssertRefused(TenderRefusal.OpeningNotLater, TenderStageFixture.Host, postpone with { Opening = signed.Now });
        signed.AssertRefused(TenderRefusal.ReasonMissing, TenderStageFixture.Host, postpone with { Reason = "" });
        var postponed = signed.When(TenderStageFixture.Host, postpone);

        postponed.AssertRefused(TenderRefusal.OpeningNotDue, TenderStageFixture.Host, new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session()));
        postponed.AssertRefused(TenderRefusal.OpeningNotLater, TenderStageFixture.Host, postpone with { Opening = later.AddMinutes(-1) });
        Assert.Equal((later, "开标地停电"), (ViewOf(postponed).NewOpening, ViewOf(postponed).Postponed));
        Assert.Null(CodeOf(postponed.At(later).Decide(TenderStageFixture.Host, new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session()))));
        TenderStageFixture.Begun.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.Host, postpone);
    }

    // ---- Absent custodians (保管人缺席)

    private static TenderScenario Agree(TenderScenario scenario, CustodyWay way) => scenario
        .When(TenderStageFixture.Host, new DecideCustody(TestTenderTerms.Lot, way, "两名保管人联系不上"))
        .When(_authority, new DecideCustody(TestTenderTerms.Lot, way, "两名保管人联系不上"));

    public static TheoryData<string> WaitingStages => ["closed", "window_shutting", "custodian_release"];

    [Theory]
    [MemberData(nameof(WaitingStages))]
    public void If_key_custodians_are_absent_the_host_and_supervisor_can_decide_how_to_proceed_only_after_the_waiting_period(string stage)
    {
        var scenario = ScenarioByStage[stage]();
        var decide = new DecideCustody(TestTenderTerms.Lot, CustodyWay.Retender, "两名保管人联系不上");
        var wait = AbsentCustodianRules.Of(scenario.State, LotOf(scenario))!;
        Assert.Equal((TimeSpan.FromHours(2), EvaluationThresholdIds.PlatformDefault), (wait.Until - wait.Since, wait.Source));

        scenario.At(wait.Until.AddMilliseconds(-1)).AssertRefused(TenderRefusal.CustodiansAwaited, TenderStageFixture.Host, decide);
        var due = scenario.At(wait.Until);
        Assert.Contains(TenderTasks.Of(due.State, TenderStageFixture.Host, due.Now), task => task.Command == "decide_custody");
        Assert.Contains(TenderTasks.Of(due.State, _authority, due.Now), task => task.Command == "decide_custody");
        var successor = Agree(due, CustodyWay.Successor);
        successor.AssertRefused(TenderRefusal.CustodiansAwaited, TenderStageFixture.Host, decide);
        successor.After(TimeSpan.FromHours(2)).AssertRefused(TenderRefusal.AlreadyDecided, TenderStageFixture.Host, decide with { Way = CustodyWay.Successor });

        var failed = Agree(due, CustodyWay.Retender);
        Assert.Equal(FailureCause.CustodiansMissing, ViewOf(failed).Failure!.Cause);
    }

    [Fact]
    public void If_all_custodians_are_absent_bids_can_be_decrypted_with_the_bidders_own_sealing_secrets()
    {
        var scenario = Agree(TenderStageFixture.Closed.After(TimeSpan.FromHours(2)), CustodyWay.SealRecords).When(TenderStageFixture.Host, new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session()));
        scenario = new[] { 0, 1, 2 }.Aggregate(scenario, (p, n) => p.When(TenderStageFixture.BidderActor(n), TenderStageFixture.Release(p, n))).When(TenderStageFixture.Host, new CloseWindow(TestTenderTerms.Lot));
        scenario = Agree(scenario, CustodyWay.SealRecords);
        Assert.Equal(LotStage.CustodianRelease, LotOf(scenario).Stage);

        scenario.AssertRefused(TenderRefusal.QuorumMissing, Actor.Platform, TenderStageFixture.Verdicts(scenario));
        scenario = scenario.When(TenderStageFixture.BidderActor(0), TenderStageFixture.HandInSecret(scenario, 0)).When(TenderStageFixture.BidderActor(1), TenderStageFixture.HandInSecret(scenario, 1));
        scenario.AssertRefused(TenderRefusal.WindowRunning, TenderStageFixture.Host, new CloseShares(TestTenderTerms.Lot));
        scenario = scenario.After(TimeSpan.FromMinutes(30)).When(TenderStageFixture.Host, new CloseShares(TestTenderTerms.Lot));
        var opened = scenario.When(Actor.Platform, TenderStageFixture.Verdicts(scenario));

        Assert.Equal([null, DecryptionFailureAttribution.TooFewShares, null], LotOf(opened).Opening!.Verdicts!.Verdicts.Select(one => one.Cause));
        TenderStageFixture.Opened.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.Host, new DecideCustody(TestTenderTerms.Lot, CustodyWay.Retender, "理由"));
    }

    private static TenderScenario Archive(TenderScenario failed) => failed.After(TimeSpan.FromDays(10))
        .When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation))
        .When(TestParticipants.Officer.As(Role.Attestation), new CloseRecord(TestTenderTerms.Lot));
}
