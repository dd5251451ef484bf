using Trading.Evaluation;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Arithmetic correction (算术修正): the first bid's price is lower in words than in figures. Bid checking finds this,
/// and the price that the bidder confirms is scored.
/// </summary>
public sealed class CorrectedBidTests
{
    private static readonly BidVerdict _verdict = TenderStageFixture.Opened.State.Lots[TestTenderTerms.Lot].Opening!.Verdicts!.Verdicts[0];

    private static readonly PartyId _party = _verdict.Bidder;

    private static readonly int _bidder = Array.FindIndex(TestParticipants.Bidders.ToArray(), one => one.Party == _party);

    private static readonly Money _openingPrice = EvaluatedBidSelector.PriceOf(TenderStageFixture.Opened.State.Lots[TestTenderTerms.Lot], _verdict)!.Value;

    private static readonly Money _corrected = _openingPrice - Money.FromYuan(10_000);

    private static readonly CloseReview _close = new(TestTenderTerms.Lot, null);

    private static readonly Competition _stillCompetitive = new(true, "两家报价差距明显，仍具有竞争性");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_confirmed_correction_is_the_price_that_is_scored_reported_and_published(bool hasLegacyTerms)
    {
        var scenario = hasLegacyTerms ? Reviewed().WithLegacyTerms() : Decided(Reviewed());
        var room = EvaluationViews.Of(scenario.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(1))!;
        Assert.Equal((_openingPrice, _corrected), (room.Corrected.Single().Read, room.Corrected.Single().Price));
        Assert.Equal(["ask_clarification", "close_review"], TasksOf(scenario, 0));
        scenario.AssertRefused(EvaluationRefusal.CorrectionNotConfirmed with { Article = "评标委员会和评标方法暂行规定 第十九条、第二十二条" }, CommitteeFixture.MemberActor(0), _close);

        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario));
        Assert.Equal(_corrected, EvaluationViews.Clarifications(asked.State, TenderStageFixture.BidderActor(_bidder)).Single().Corrected);
        Assert.DoesNotContain("ask_clarification", TasksOf(asked, 0));
        asked.AssertRefused(EvaluationRefusal.CorrectionNotConfirmed, CommitteeFixture.MemberActor(0), _close);

        var closed = asked.When(TenderStageFixture.BidderActor(_bidder), Answer(asked, _corrected)).When(CommitteeFixture.MemberActor(0), _close);
        var lot = closed.State.Lots[TestTenderTerms.Lot];
        Assert.Equal(_corrected, EvaluatedBidSelector.Of(closed.State, lot).Single(bid => bid.Bidder == _party).Price);

        var filed = CommitteeFixture.Score(closed, 20, 21, 22, 23, 24).When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null));
        var report = CommitteeFixture.Of(filed).Report!.Report;
        Assert.Equal(_corrected, report.Result!.Ranking.Single(one => one.Bid.Bidder == _party.Value).Bid.Price);
        Assert.Equal(_corrected, report.Conforming.Single(one => one.Bidder == _party).Price);
        Assert.Equal((_corrected, true), (report.Clarifications.Single().Corrected, report.Clarifications.Single().Accepted));

        // The published data alone must give the same result, because the committee's events are not public.
        var done = CommitteeFixture.ForEachMember(filed, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(all, n)));
        var published = done.PublishResult(TenderStageFixture.Host, done.Now.AddDays(5));
        var shown = published.State.Lots[TestTenderTerms.Lot] with { Evaluation = null, Cleared = null };
        var again = EvaluationResultCalculator.Of(published.State, shown, report.Result.Marks);
        Assert.Equal(CanonicalJson.DigestOf(report.Result), CanonicalJson.DigestOf(again));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_bidder_that_declines_or_ignores_a_price_correction_is_rejected_citing_the_legal_article(bool answers)
    {
        var scenario = Decided(Reviewed());
        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario));
        asked.After(TimeSpan.FromMinutes(30) - TimeSpan.FromMilliseconds(1)).AssertRefused(EvaluationRefusal.CorrectionNotConfirmed, CommitteeFixture.MemberActor(0), _close);
        var notAccepted = answers ? asked.When(TenderStageFixture.BidderActor(_bidder), Answer(asked, null)) : asked.After(TimeSpan.FromMinutes(30));

        var closed = notAccepted.When(CommitteeFixture.MemberActor(0), _close with { Competition = _stillCompetitive });

        var rejection = CommitteeFixture.Of(closed).Review!.Rejections.Single();
        Assert.Equal(
            (_party, PriceCorrectionRules.Ground, "评标委员会和评标方法暂行规定 第十九条、第二十二条"),
            (rejection.Bidder, rejection.Grounds.Single().Ground, rejection.Grounds.Single().Source));
        Assert.False(Assert.Single(CommitteeFixture.Of(closed).Review!.Corrections!.Value).Stated.Confirmed);
        Assert.Equal(2, EvaluatedBidSelector.Of(closed.State, closed.State.Lots[TestTenderTerms.Lot]).Count());
    }

    [Fact]
    public void A_bid_whose_corrected_price_exceeds_the_ceiling_is_rejected()
    {
        var scenario = Decided(Reviewed(words: TestTenderTerms.LotTerms.Ceiling + new Money(1)));
        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario));
        var closed = asked.When(TenderStageFixture.BidderActor(_bidder), Answer(asked, TestTenderTerms.LotTerms.Ceiling + new Money(1)))
            .When(CommitteeFixture.MemberActor(0), _close with { Competition = _stillCompetitive });

        Assert.Equal("law.price", CommitteeFixture.Of(closed).Review!.Rejections.Single().Grounds.Single().Ground);
    }

    [Fact]
    public void If_the_tender_forbids_price_correction_a_bid_with_inconsistent_prices_is_rejected_after_a_clarification()
    {
        var scenario = Decided(Reviewed(method: new LowestEvaluatedPrice { Transaction = Trading.Evaluation.Scoring.TransactionKind.Works, Mismatch = Mismatch.Reject }));
        scenario.AssertRefused(EvaluationRefusal.CorrectionUnknown, CommitteeFixture.MemberActor(0), Ask(scenario));
        scenario.AssertRefused(EvaluationRefusal.ClarificationNotGiven, CommitteeFixture.MemberActor(0), _close);

        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario) with { ConfirmsPrice = null });
        var closed = asked.When(TenderStageFixture.BidderActor(_bidder), Answer(asked, null)).When(CommitteeFixture.MemberActor(0), _close with { Competition = _stillCompetitive });

        Assert.Equal("law.response", CommitteeFixture.Of(closed).Review!.Rejections.Single().Grounds.Single().Ground);
    }

    [Fact]
    public void Accepting_a_correction_is_refused_for_a_different_price_or_from_a_bidder_that_was_not_asked()
    {
        var scenario = Decided(Reviewed());
        var other = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario) with { ConfirmsPrice = null });
        other.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(_bidder), Answer(other, _corrected));
        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario));
        asked.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(_bidder), Answer(asked, _openingPrice));
        asked.AssertRefused(EvaluationRefusal.ClarificationUnknown, TenderStageFixture.BidderActor((_bidder + 1) % 3), Answer(asked, _corrected, (_bidder + 1) % 3));

        var right = scenario.State.Lots[TestTenderTerms.Lot].Opening!.Verdicts!.Verdicts[1].Bidder;
        scenario.AssertRefused(EvaluationRefusal.CorrectionUnknown, CommitteeFixture.MemberActor(0), Ask(scenario) with { Bidder = right });
    }

    /// <summary>
    /// Price corrections are found by bid checking, so the review cannot be closed until bid checking has finished.
    /// </summary>
    [Fact]
    public void The_review_waits_for_bid_checking_if_the_lot_has_a_bill_of_quantities()
    {
        var scenario = Reviewed(words: _openingPrice, hasBill: true, isCleared: false);

        scenario.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), _close);
        Assert.Empty(TasksOf(scenario, 0));

        // If bid checking does not finish within the timeout, the review can be closed, and prices stay as read out at
        // the opening.
        var late = scenario.After(BidCheckRules.WaitTimeout);
        Assert.Equal(["close_review"], TasksOf(late, 0));
        Assert.Null(CommitteeFixture.Of(late.When(CommitteeFixture.MemberActor(0), _close)).Review!.Corrections);
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Pending_bid_check_findings_delay_the_review_only_if_the_lot_has_a_bill_of_quantities(bool hasBill, bool canClose)
    {
        var scenario = Reviewed(words: _openingPrice, hasBill: hasBill, isCleared: false);
        Assert.Equal(canClose, TasksOf(scenario, 0).Contains("close_review"));

        // Bid checking finishes after the chair's task list was read. Its one finding has not been passed to the
        // committee yet.
        var coefficient = BidCheckInputs.CoefficientOf(scenario.State.Lots[TestTenderTerms.Lot]);
        var checkedLot = scenario.When(Actor.Platform, TenderStageFixture.BidCheckResults(scenario, coefficient, findings: 1));

        Assert.Equal(canClose, TasksOf(checkedLot, 0).Contains("close_review"));
        if (canClose)
        {
            Assert.IsType<ReviewClosed>(Assert.Single(checkedLot.Then(CommitteeFixture.MemberActor(0), _close)));
        }
        else
        {
            checkedLot.AssertRefused(EvaluationRefusal.ClearingAwaited, CommitteeFixture.MemberActor(0), _close);
        }
    }

    [Theory]
    [InlineData("stage detailed_review", true)]
    [InlineData("stage detailed_review law.correction", false)]
    public void A_refused_correction_is_pointed_out_if_it_moves_a_fixed_benchmark(string stage, bool moves)
    {
        var scenario = Decided(Reviewed(method: new StepMethod
        {
            Transaction = Trading.Evaluation.Scoring.TransactionKind.Works,
            Name = "测试办法",
            AnswersMoveBenchmark = true,
            Steps = ["stage review", "let benchmark = mean(quoted)", stage, "rank abs(quoted - benchmark) up"],
        }));
        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario));

        var closed = asked.When(TenderStageFixture.BidderActor(_bidder), Answer(asked, null))
            .When(CommitteeFixture.MemberActor(0), _close with { Competition = _stillCompetitive }).State;

        var lot = closed.Lots[TestTenderTerms.Lot];
        Assert.Equal(moves, StepMethodRules.Findings(closed, lot).Any(one => one.Bidders.Contains(_party)));
        Assert.Equal(!moves, LateRejections.Of(lot).Contains(_party));
    }

    /// <summary>Older archives are verified under the rules that produced them.</summary>
    [Fact]
    public void Under_the_second_edition_of_the_committee_rules_prices_are_scored_without_correction()
    {
        var closed = Reviewed(edition: 2).When(CommitteeFixture.MemberActor(0), _close);

        Assert.Equal(_openingPrice, EvaluatedBidSelector.Of(closed.State, closed.State.Lots[TestTenderTerms.Lot]).Single(bid => bid.Bidder == _party).Price);
    }

    [Theory]
    [InlineData("C1", "1 处，首处 表-08!H9", true, true)]
    [InlineData("C2", "3 处，首处 表-04!C5", true, true)]
    [InlineData("F14", "1 处，首处 封面!B2", false, true)]
    [InlineData("C9", "1 处，首处 表-08!H9", true, true)]
    [InlineData("C9", "2 处，首处 表-08!H9", true, false)]
    [InlineData("C9", "1 处，首处 表-13!F6", true, false)]
    [InlineData("C1", "1 处，首处 表-08!H9", false, false)]
    [InlineData("F6", "1 处，首处 表-08!H9", true, false)]
    [InlineData("C1", "1 处，首处 表-08!H9", true, false, 10)]
    public void A_confirmed_correction_answers_only_the_findings_that_it_corrects(
        string rule, string place, bool isSummed, bool isAnswered, int edition = Grains.Evaluations.Evaluation.LatestEdition)
    {
        var finding = new EvaluationFinding(
            $"clearing {rule} {_party}", FindingWeight.Grave, null, [_party], "清标", $"清标 {rule}，{place}：不一致。", "A difference.");
        var found = Reviewed(edition: edition, bill: isSummed ? new StatedPrice { Sum = _corrected, Cells = ["表-08!H9"] } : null)
            .When(Actor.Platform, new RecordFindings(TestTenderTerms.Lot, [finding]));
        static (bool IsDue, bool IsFlagged) StateIn(TenderScenario scenario)
        {
            var room = EvaluationViews.Of(scenario.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(1))!;
            return (room.Findings.Single().IsDue(), room.Matrix!.Rows.Any(row => row.Id is "law.response" or "law.correction" && row.Flagged.Contains(_party)));
        }

        var decided = found.When(CommitteeFixture.MemberActor(0), new DecideCorrection(TestTenderTerms.Lot, _party, _corrected, true, "已对照原件"));

        Assert.Equal((true, true), StateIn(found));
        Assert.Equal((!isAnswered, !isAnswered), StateIn(decided));
    }

    [Fact]
    public void Members_see_during_the_review_that_bid_checking_has_no_result_yet()
    {
        var scenario = Reviewed(hasBill: true, isCleared: false);

        Assert.True(EvaluationViews.Of(scenario.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(1))!.AwaitsClearing);
    }

    [Fact]
    public void Every_evaluation_rule_pack_has_a_rejection_ground_for_an_unaccepted_price_correction() => Assert.All(
        EvaluationRulePack.All, pack => Assert.Contains(pack.Grounds, ground => ground.Id == PriceCorrectionRules.Ground));

    /// <summary>
    /// Builds the test tender up to the point where every member has reviewed the bids. The first bid's price written
    /// out in words is set to <c>words</c>.
    /// </summary>
    private static TenderScenario Reviewed(
        Money? words = null, EvaluationMethod? method = null, int edition = Grains.Evaluations.Evaluation.LatestEdition, bool? hasBill = null,
        bool isCleared = true, StatedPrice? bill = null)
    {
        var stated = new ContradictoryPrice(_party.Value, bill ?? new StatedPrice { Words = (words ?? _corrected).ToChinese() });
        var lot = TenderStageFixture.Drawn.State.Lots[TestTenderTerms.Lot];
        lot = lot with
        {
            Terms = method is null ? lot.Terms : lot.Terms! with { Method = null, Marks = null, Ranking = null, OtherMethod = method },
            Cleared = !isCleared ? null : new Grains.Clearings.BidsCleared(TestTenderTerms.Lot, "pack", null, default, default, [], 0, Contradictory: [stated])
            {
                At = TenderStageFixture.Drawn.Now, By = Actor.Platform,
            },
        };
        var scenario = TenderStageFixture.Confirm(TenderStageFixture.Drawn with { State = TenderStageFixture.Drawn.State with { Lots = TenderStageFixture.Drawn.State.Lots.SetItem(TestTenderTerms.Lot, lot) } })
            .When(TenderStageFixture.Host, CommitteeFixture.Form() with { Edition = edition, HasBill = hasBill });
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Declare(all, n)));
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => CommitteeFixture.Of(all).Leader is null ? all.When(CommitteeFixture.MemberActor(n), new VoteForLeader(TestTenderTerms.Lot, 1)) : all);
        return CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n)));
    }

    private static IEnumerable<string> TasksOf(TenderScenario scenario, int member) =>
        EvaluationTasks.OfMember(scenario.State, scenario.State.Lots[TestTenderTerms.Lot], CommitteeFixture.MemberActor(member), scenario.Now).Select(task => task.Command);

    private static AskClarification Ask(TenderScenario scenario) =>
        new(TestTenderTerms.Lot, _party, "大写与小写不一致，请确认修正后的报价", scenario.Now.AddMinutes(30), ConfirmsPrice: true);

    private static AnswerClarification Answer(TenderScenario scenario, Money? accepted, int? bidder = null)
    {
        var person = TestParticipants.Bidders[bidder ?? _bidder];
        return new(
            TestTenderTerms.Lot,
            person.SignStatement(new ClarificationRecord(
                TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, person.Party.Value, 1, [accepted is null ? "不接受修正" : "接受修正后的报价"], scenario.Now, accepted?.Fen)),
            person.Pem);
    }

    /// <summary>The chair confirms the correction that bid checking found.</summary>
    private static TenderScenario Decided(TenderScenario reviewed)
    {
        var due = PriceCorrectionDecisions.Due(reviewed.State, reviewed.State.Lots[TestTenderTerms.Lot]).Single();
        var decision = new DecideCorrection(TestTenderTerms.Lot, due.Bidder, due.Price, IsConfirmed: true, "以大写金额为准");
        return reviewed.When(CommitteeFixture.MemberActor(0), decision);
    }
}
