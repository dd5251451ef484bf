using Trading.Grains.Cards;
using Trading.Grains.Contracts;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Tenders.Support.AwardSteps;

namespace Trading.Grains.Tests.Tenders;

/// <summary>Tests that a finding has all its consequences. Revision 10 is the last one under which it had not.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class HearingFindingTests
{
    private static readonly AnswerHearing _admit = new(TestTenderTerms.Lot, 1, Admits: true, "属实");

    private static TenderScenario Published => UnderRevision(TenderStageFixture.Candidates).At(Awarded.Now);

    private static TenderScenario Awarded => UnderRevision(TenderStageFixture.Awarded);

    [Theory]
    [InlineData("documents", PassOverGround.Disqualified)]
    [InlineData("bid_revoked", PassOverGround.Withdrew)]
    public void A_finding_about_the_deposit_also_removes_the_bidder(string forfeiture, PassOverGround ground)
    {
        var found = Admitted(Published, Allege(0, null, forfeiture));

        found.AssertRefused(TenderRefusal.CandidateDisqualified, Tenderee, TenderStageFixture.Award(found));
        Assert.Equal(ground, HearingRules.ViewFor(found.State, TenderStageFixture.BidderActor(0))!.Value[0].Ground);
        Assert.Contains("pass_over_candidate", TasksOf(found, Tenderee));
        Assert.Equal(ground, LotOf(found.When(Tenderee, PassOver(0))).PassOvers[0].Ground);
        Assert.Single(UnderRevision(found, 10).Then(Tenderee, TenderStageFixture.Award(found)));
    }

    [Theory]
    [InlineData(null, PassOverGround.Disqualified)]
    [InlineData(PassOverGround.Withdrew, PassOverGround.Withdrew)]
    public void In_procurement_a_breach_of_the_documents_disqualifies_unless_another_ground_is_named(
        PassOverGround? named, PassOverGround implied)
    {
        var found = Admitted(AsProcurement(Published), Allege(0, named, "documents"));

        Assert.Equal(implied, HearingFindings.Proven(found.State, LotOf(found), TestParticipants.Bidders[0].Party).Single().Ground);
        found.AssertRefused(TenderRefusal.CandidateDisqualified, Tenderee, TenderStageFixture.Award(found));
    }

    [Fact]
    public void A_disqualification_also_makes_the_deposit_forfeitable()
    {
        var found = Admitted(Published, Allege(0, PassOverGround.Disqualified));

        Assert.True(BondOf(found, 0) is { AwaitsForfeiture: true, ProvenGrounds: ["documents"] });
        Assert.True(BondOf(UnderRevision(found, 10), 0) is { AwaitsForfeiture: false, ProvenGrounds: [] });
    }

    [Fact]
    public void Naming_another_ground_beside_a_breach_of_the_documents_does_not_lift_the_hold()
    {
        var pending = AsProcurement(Published).When(Tenderee, Allege(0, PassOverGround.Withdrew, "documents"));

        pending.AssertRefused(TenderRefusal.HearingPending, Tenderee, TenderStageFixture.Award(pending));
        pending.AssertRefused(TenderRefusal.HearingPending, Tenderee, new WithdrawHearing(TestTenderTerms.Lot, 1));
    }

    [Theory]
    [InlineData(0, true)]
    [InlineData(1, false)]
    public void Announcing_a_disqualified_bidder_in_first_place_alerts_the_supervisor(int bidder, bool isAlerted)
    {
        var found = Admitted(UnderRevision(TenderStageFixture.Evaluated), Allege(bidder, null, "documents"));
        var published = found.PublishResult(Tenderee, found.Now.AddDays(8));

        var warnings = RecordedWarnings.Of(new WarningRuleInputs(published.State, LotOf(published), published.Now));

        Assert.Equal(isAlerted, warnings.Any(one => one.Row.Id == "finding_against_winner"));
    }

    [Fact]
    public void The_award_task_names_the_hearing_that_it_waits_for()
    {
        var pending = Published.When(Tenderee, Allege(0, null, "documents"));

        var task = TenderTasks.Of(pending.State, Tenderee, pending.Now).Single(one => one.Command == "award_lot");

        Assert.Equal(TenderRefusal.HearingPending.Code, task.Wait?.Code);
    }

    [Fact]
    public void Works_registered_under_earlier_rules_keep_their_grounds_for_forfeiture() =>
        UnderRevision(Published, 10).AssertRefused(TenderRefusal.HearingMalformed, Tenderee, Allege(0, null, "documents"));

    [Fact]
    public void The_award_and_the_contract_wait_for_a_hearing_that_could_disqualify_that_bidder()
    {
        foreach (var (scenario, step) in new (TenderScenario, TenderCommand)[]
            { (Published, TenderStageFixture.Award(Published)), (Awarded, PaperContract(Awarded)) })
        {
            var pending = scenario.When(Tenderee, Allege(0, null, "documents"));

            pending.AssertRefused(TenderRefusal.HearingPending, Tenderee, step);
            Assert.Single(pending.When(Authority, Verdict(false)).Then(Tenderee, step));
            Assert.Single(scenario.When(Tenderee, Allege(1, null, "documents")).Then(Tenderee, step));
            Assert.Single(scenario.When(Tenderee, Allege(0, PassOverGround.Withdrew)).Then(Tenderee, step));
            Assert.Single(UnderRevision(pending, 10).Then(Tenderee, step));
        }
    }

    [Fact]
    public void An_allegation_that_could_disqualify_is_withdrawn_only_after_the_supervisors_silence_and_with_an_alert()
    {
        var (pending, withdraw) = (Published.When(Tenderee, Allege(0, PassOverGround.Disqualified)), new WithdrawHearing(TestTenderTerms.Lot, 1));
        var silent = pending.At(TestTenderTerms.Beijing(2026, 4, 7, 0, 0));

        silent.After(TimeSpan.FromTicks(-1)).AssertRefused(TenderRefusal.HearingPending, Tenderee, withdraw);
        Assert.DoesNotContain("withdraw_hearing", HearingRules.AvailableCommands(pending.State, LotOf(pending), Tenderee, pending.Now));
        var withdrawn = silent.When(Tenderee, withdraw);
        var awarded = withdrawn.When(Tenderee, TenderStageFixture.Award(withdrawn));
        Assert.Contains(
            RecordedWarnings.Of(new WarningRuleInputs(awarded.State, LotOf(awarded), awarded.Now)), one => one.Row.Id == "allegation_withdrawn");
        Assert.Single(UnderRevision(pending, 10).Then(Tenderee, withdraw));
    }

    [Theory]
    [InlineData("SignOnPaper", false)]
    [InlineData("Sign Sign", true)]
    public void A_drafts_price_replaces_the_awarded_price_only_with_both_signatures(string signing, bool isReplaced)
    {
        var centre = Run($"works Publish Wait Award Draft:0:841 {signing}").Centre;
        var awarded = centre.Tender.Lots[TestTenderTerms.Lot].Award.Awarded!.Price;

        Assert.Equal(isReplaced ? 1_200_000_000 : awarded.Fen, centre.ContractOf(TestTenderTerms.Lot)!.Price.Fen);
    }

    [Fact]
    public void A_disqualification_after_the_contract_suspends_it_until_the_authority_decides()
    {
        var run = Run("works+hearing Publish Wait Award Draft Sign Sign Pay OpenHearing:0:5 AnswerHearing:0:1");
        var (centre, lot) = (run.Centre, TestTenderTerms.Lot);
        IEnumerable<string> Alerts() => AlertsOf(new TenderScenario(centre.Tender, centre.Now, []));
        string? ArchivingRefusal() => AwardLifecycle.Check(centre.Tender, centre.Tender.Lots[lot], AwardStep.Close, centre.Now)?.Code;

        Assert.False(run.Runner.Try(new(SimulationStepKind.Pay)));
        Assert.Equal(ContractRefusal.ContractAwaitsDecision.Code, centre.LastRefusal!.Code);
        Assert.Equal(TenderRefusal.CandidateDisqualified.Code, ArchivingRefusal());
        Assert.Contains("finding_against_winner", Alerts());
        Assert.Contains("decide_contract", centre.TasksOf(lot));

        run.Run(new SimulationStep(SimulationStepKind.LetContractStand));
        Assert.True(run.Runner.Try(new(SimulationStepKind.Pay)));
        Assert.Null(ArchivingRefusal());
        Assert.DoesNotContain("finding_against_winner", Alerts());
        SimulationArchiveVerifier.Verify(run.Finish().Centre);
    }

    [Fact]
    public void Only_the_supervisor_can_establish_force_majeure()
    {
        var admitted = Admitted(Awarded, Allege(0, PassOverGround.ForceMajeure));

        admitted.AssertRefused(TenderRefusal.GroundUnproven, Tenderee, PassOver(0, PassOverGround.ForceMajeure));
        Assert.Equal(BidConduct.Released, BondOf(admitted.When(Authority, Verdict(true)).When(Tenderee, PassOver(0)), 0).Conduct);
        Assert.True(LotOf(Admitted(UnderRevision(Awarded, 10), Allege(0, PassOverGround.ForceMajeure))).Hearings[0].IsProven);
    }

    [Fact]
    public void A_winner_that_gave_up_stays_out_after_a_reevaluation()
    {
        var run = Run("works+hearing Publish Wait Award WinnerRefuses OrderReevaluation:0:420 Evaluate Publish Wait");
        var again = new TenderScenario(run.Centre.Tender, run.Centre.Now, []);
        var former = LotOf(again).PassOvers[0].Candidate;
        Assert.Equal(former, AwardLifecycle.LeadingCandidate(LotOf(again)));

        Assert.False(run.Runner.Try(new(SimulationStepKind.Award)));
        Assert.Equal(TenderRefusal.CandidateDisqualified.Code, run.Centre.LastRefusal!.Code);
        Assert.True(AwardLifecycle.Allows(UnderRevision(again, 10).State, LotOf(again), AwardStep.Award, again.Now));

        // Passing it over again changes nothing about its deposit, even after its bid has expired.
        var passed = again.After(TimeSpan.FromDays(100)).When(Tenderee, new PassOverCandidate(TestTenderTerms.Lot, former, "此前已经放弃"));
        var bonds = LotBonds.Of(passed.State, TestTenderTerms.Lot, passed.Now)!.Bonds!.Value;
        Assert.Equal(BidConduct.RefusedContract, bonds.Single(one => one.Bidder == former).Conduct);
        SimulationArchiveVerifier.Verify(run.Finish().Centre);
    }

    [Fact]
    public void A_ruling_is_overdue_until_the_record_shows_its_remedy()
    {
        var overdue = ApplyRuling(Published, RulingRemedy.NextCandidate, Party(0)).After(TimeSpan.FromDays(16));

        Assert.Contains("ruling_open_days", AlertsOf(overdue));
        Assert.DoesNotContain("ruling_open_days", AlertsOf(overdue.When(Tenderee, PassOver(0))));
    }

    [Fact]
    public void A_forfeitable_deposit_awaits_the_tenderee_until_the_day_before_its_refund_is_due()
    {
        var passed = Admitted(Published, Allege(0, PassOverGround.Withdrew)).When(Tenderee, PassOver(0)).After(TimeSpan.FromDays(10));
        var awarded = passed.When(Tenderee, TenderStageFixture.Award(passed, 1));
        var signed = awarded.At(TestTenderTerms.Beijing(2026, 4, 15, 10, 0));
        signed = signed.When(Tenderee, PaperContract(signed));
        var due = TestTenderTerms.Beijing(2026, 4, 20, 0, 0);

        Assert.True(BondOf(awarded, 0) is { IsNeeded: true, AwaitsForfeiture: true });
        Assert.Equal(new DateOnly(2026, 4, 19), BondOf(signed.At(due.AddMilliseconds(-1)), 0).ForfeitureDue);
        Assert.True(BondOf(signed.At(due), 0) is { IsNeeded: false, AwaitsForfeiture: false, Due.Day: 20 });
        Assert.False(BondOf(awarded.After(TimeSpan.FromDays(90)), 0).IsNeeded);
        Assert.False(BondOf(UnderRevision(awarded, 10), 0).IsNeeded);
    }

    [Fact]
    public void A_finding_after_the_refund_period_leaves_the_tenderee_five_days()
    {
        var late = Awarded.When(Tenderee, PaperContract(Awarded)).After(TimeSpan.FromDays(20));
        var found = Admitted(late, Allege(1, null, "documents"));

        Assert.True(BondOf(found.After(TimeSpan.FromDays(5)), 1).IsNeeded);
        Assert.False(BondOf(found.After(TimeSpan.FromDays(6)), 1).IsNeeded);
    }

    [Theory]
    [InlineData("prices", "（三）")]
    [InlineData("clarification", "（四）")]
    public void Works_are_reevaluated_for_an_unexamined_price_or_an_omitted_clarification(string cause, string item)
    {
        var ordered = TenderStageFixture.Evaluated.Then(Tenderee, new OrderReevaluation(TestTenderTerms.Lot, cause, "评标报告未作分析"));

        Assert.Equal(
            new ReevaluationOrder(cause, $"发改法规〔2025〕1358号 第二十五条{item}", false, "评标报告未作分析", null, null),
            Assert.IsType<ReevaluationOrdered>(ordered[0]).Order);
    }

    private static TenderScenario Admitted(TenderScenario scenario, OpenHearing allegation) => scenario.When(Tenderee, allegation)
        .When(TestParticipants.Bidders.Single(one => one.Party == allegation.Bidder).As(Role.Bidder), _admit);

    private static AwardSimulationRun Run(string steps)
    {
        var sequence = SimulationStepSequence.Parse(steps);
        return new AwardSimulationRun(sequence.Method).Run(sequence.Steps);
    }
}
