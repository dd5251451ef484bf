using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

public sealed class PreliminaryReviewRulesTests
{
    private const string Ground = "law.qualification";

    private static PartyId Accused => TestParticipants.Bidders[0].Party;

    [Fact]
    public void Errors_in_a_review_are_checked_in_the_documented_order() => CommandDefects.AssertRefusedInOrder(
        new CommandTestCase(
            CommitteeFixture.Reviewing, CommitteeFixture.MemberActor(0), CommitteeFixture.Reviewing.ReviewStatement(TestParticipants.Experts[0]), TestParticipants.Experts[0],
            testCase => new ReviewBids(TestTenderTerms.Lot, testCase.Statement, testCase.Pem)),
        CommandDefects.NotRegistered,
        CommandDefects.LotUnknown,
        CommandDefects.RoleNotAllowed,
        CommandDefects.WrongStage(LotStage.Opened),
        new(TenderRefusal.CertificateMalformed, testCase => testCase with { Pem = "" }),
        new(TenderRefusal.SignatureMissing, testCase => testCase with { Tamper = signed => signed with { Signatures = [] } }),
        CommandDefects.MismatchedField<MatrixReviewRecord>(record => record with { Lot = "9" }),
        new(EvaluationRefusal.EvaluationStageOther, testCase => testCase.WithScenario(_ => CommitteeFixture.Scoring)),
        new(EvaluationRefusal.BidUnknown, testCase => WithFailure(testCase, new(TestParticipants.Stranger.Party.Value, Ground, "无此投标人"))),
        new(EvaluationRefusal.GroundUnknown, testCase => WithFailure(testCase, new(Accused.Value, "taste", "不喜欢"))));

    [Fact]
    public void With_legacy_terms_a_list_of_failures_may_name_only_the_lots_bids_and_grounds()
    {
        var scenario = CommitteeFixture.Reviewing.WithLegacyTerms();
        var (stranger, baseless) = (new ReviewFault(TestParticipants.Stranger.Party.Value, Ground, "无此投标人"), new ReviewFault(Accused.Value, "taste", "不喜欢"));

        scenario.AssertRefused(EvaluationRefusal.BidUnknown, CommitteeFixture.MemberActor(0), CommitteeFixture.Review(scenario, 0, stranger, baseless));
        scenario.AssertRefused(EvaluationRefusal.GroundUnknown, CommitteeFixture.MemberActor(0), CommitteeFixture.Review(scenario, 0, baseless));
    }

    [Theory]
    [InlineData(2, 0)]
    [InlineData(3, 1)]
    [InlineData(5, 1)]
    public void A_bid_is_rejected_only_if_a_majority_of_members_cite_the_same_ground(int votes, int rejected)
    {
        var closed = Reject(votes, clarify: true);
        var review = CommitteeFixture.Of(closed).Review!;

        Assert.Equal(rejected, review.Rejections.Length);
        Assert.Equal(3 - rejected, review.Conforming);
        if (rejected == 1)
        {
            var ground = Assert.Single(Assert.Single(review.Rejections).Grounds);
            Assert.Equal((Ground, votes, 5 - votes), (ground.Ground, ground.For.Length, ground.Against.Length));
            Assert.DoesNotContain(EvaluatedBidSelector.Of(closed.State, closed.State.Lots[TestTenderTerms.Lot]), bid => bid.Bidder == Accused);
        }
    }

    [Fact]
    public void Votes_to_reject_a_bid_are_counted_separately_for_each_ground()
    {
        var scenario = CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (all, n) => all.When(
            CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, new ReviewFault(Accused.Value, n < 2 ? Ground : "law.response", "理由"))));
        scenario = Clarified(scenario).When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive));

        Assert.Equal("law.response", Assert.Single(Assert.Single(CommitteeFixture.Of(scenario).Review!.Rejections).Grounds).Ground);
    }

    [Fact]
    public void A_bid_can_be_rejected_only_after_its_bidder_answers_a_clarification_request_or_runs_out_of_time()
    {
        var scenario = CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (all, n) => all.When(
            CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, new ReviewFault(Accused.Value, Ground, "缺少许可证"))));
        scenario.AssertRefused(EvaluationRefusal.ClarificationNotGiven, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive));
        scenario.AssertRefused(EvaluationRefusal.NotLeader, CommitteeFixture.MemberActor(1), new CloseReview(TestTenderTerms.Lot, StillCompetitive));

        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario, 30));
        asked.After(TimeSpan.FromMinutes(30) - TimeSpan.FromMilliseconds(1))
            .AssertRefused(EvaluationRefusal.ClarificationNotGiven, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive));
        Assert.NotEmpty(asked.After(TimeSpan.FromMinutes(30)).Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive)));
        Assert.NotEmpty(asked.When(TenderStageFixture.BidderActor(0), Answer(asked)).Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive)));
    }

    /// <summary>
    /// Before closing the review, the chair can see which bids would be rejected. Each member can also see the review
    /// that they submitted.
    /// </summary>
    [Fact]
    public void Pending_rejections_are_shown_once_all_reviews_are_submitted()
    {
        var fault = new ReviewFault(Accused.Value, Ground, "缺少许可证");
        var four = new[] { 0, 1, 2, 3 }.Aggregate(CommitteeFixture.Reviewing, (scenario, n) => scenario.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(scenario, n, fault)));
        var before = EvaluationViews.Of(four.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(0))!;
        var later = four.After(TimeSpan.FromMinutes(5));
        var after = EvaluationViews.Of(later.When(CommitteeFixture.MemberActor(4), CommitteeFixture.Review(later, 4)).State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(4))!;

        Assert.Equal(fault, Assert.Single(before.Reviewed!.Value));
        Assert.Empty(before.Rejections);
        Assert.Empty(after.Reviewed!.Value);
        Assert.Equal(Accused, Assert.Single(after.Rejections).Bidder);
        Assert.Equal(before.Since, after.Since);
    }

    /// <summary>The stage timer restarts each time the stage is entered.</summary>
    [Fact]
    public void A_stage_starts_at_the_time_of_the_command_that_enters_it()
    {
        var later = CommitteeFixture.Reviewing.After(TimeSpan.FromMinutes(5));
        var replaced = later.When(TenderStageFixture.Host, new ReplaceMember(
            TestTenderTerms.Lot, 2, new CommitteeMember(TestParticipants.Stranger.Sign.Id, TestParticipants.Stranger.Party, MemberKind.Expert, null), ReplacementCause.Left, "离开"));

        Assert.Equal(EvaluationStage.Recusal, CommitteeFixture.Of(replaced).Stage);
        Assert.Equal(later.Now, CommitteeFixture.Of(replaced).Since);
    }

    [Fact]
    public void A_clarification_answer_must_be_signed_by_the_questioned_bidder_before_the_deadline()
    {
        var asked = CommitteeFixture.Reviewing.When(CommitteeFixture.MemberActor(0), Ask(CommitteeFixture.Reviewing, 30));
        asked.AssertRefused(EvaluationRefusal.ClarificationUnknown, TenderStageFixture.BidderActor(1), Answer(asked, 1));
        asked.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(1), new AnswerClarification(
            TestTenderTerms.Lot, TestParticipants.Bidders[1].SignStatement(Record(asked, 0)), TestParticipants.Bidders[1].Pem));
        asked.AssertRefused(TenderRefusal.NoLiveBid, TenderStageFixture.BidderActor(3), Answer(asked, 3));
        asked.After(TimeSpan.FromMinutes(30)).AssertRefused(EvaluationRefusal.ClarificationOver, TenderStageFixture.BidderActor(0), Answer(asked));
        var answered = asked.After(TimeSpan.FromMinutes(30) - TimeSpan.FromMilliseconds(1)).When(TenderStageFixture.BidderActor(0), Answer(asked));
        answered.AssertRefused(EvaluationRefusal.ClarificationUnknown, TenderStageFixture.BidderActor(0), Answer(answered));
    }

    [Theory]
    [InlineData("pdf", 1, true)]
    [InlineData("xlsx", AnswerFile.MaximumBytes, true)]
    [InlineData("xlsx", AnswerFile.MaximumBytes + 1, false)]
    [InlineData("pdf", 0, false)]
    [InlineData("zip", 1, false)]
    [InlineData("bin", 1, false)]
    public void Clarification_attachments_must_be_readable_and_signed(string kind, long size, bool isAccepted)
    {
        var asked = CommitteeFixture.Reviewing.When(CommitteeFixture.MemberActor(0), Ask(CommitteeFixture.Reviewing, 30));
        var costs = new AttachedFile(Digest.OfUtf8("costs"), "成本测算.xlsx");
        var signed = TestParticipants.Bidders[0].SignStatement(Record(asked, 0) with { Files = [costs] });
        var answer = new AnswerClarification(TestTenderTerms.Lot, signed, TestParticipants.Bidders[0].Pem, [new AnswerFile(costs.Sm3, size, kind)]);
        if (!isAccepted)
        {
            asked.AssertRefused(EvaluationRefusal.AnswerFileUnusable, TenderStageFixture.BidderActor(0), answer);
            return;
        }

        var answered = asked.When(TenderStageFixture.BidderActor(0), answer);
        var shown = Assert.Single(EvaluationViews.Of(answered.State, TestTenderTerms.Lot, CommitteeFixture.MemberActor(1))!.Clarifications.Single().Files);
        Assert.Equal(new AnsweredFile("成本测算.xlsx", costs.Sm3, size, kind), shown);
        Assert.Equal(shown, Assert.Single(EvaluationViews.ClarificationsOf(CommitteeFixture.Of(answered)).Single().Files!.Value));

        // The attachments must be exactly those named in the signed statement.
        asked.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(0), answer with { Files = null });
        asked.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(0), Answer(asked) with { Files = answer.Files });
    }

    [Theory]
    [InlineData(9, false)]
    [InlineData(10, true)]
    [InlineData(7 * 24 * 60, true)]
    [InlineData(7 * 24 * 60 + 1, false)]
    public void The_clarification_period_must_be_ten_minutes_to_seven_days(int minutes, bool isAccepted)
    {
        var decision = CommitteeFixture.Reviewing.Decide(CommitteeFixture.MemberActor(0), Ask(CommitteeFixture.Reviewing, minutes));

        Assert.Equal(isAccepted ? null : nameof(EvaluationRefusal.ClarificationTime), (decision as Decision<TenderEvent>.Refused)?.Refusal.Code);
    }

    [Fact]
    public void The_committee_must_state_whether_competition_remains_only_if_fewer_than_three_bids_conform()
    {
        CommitteeFixture.Reviewed.AssertRefused(EvaluationRefusal.CompetitionNotAsked, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive));
        var scenario = Clarified(CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (all, n) => all.When(
            CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, new ReviewFault(Accused.Value, Ground, "缺少许可证")))));
        scenario.AssertRefused(EvaluationRefusal.CompetitionNotArgued, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));
        scenario.AssertRefused(EvaluationRefusal.CompetitionNotArgued, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, new Competition(true, "")));

        Assert.Equal(EvaluationStage.Scoring, CommitteeFixture.Of(scenario.When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, StillCompetitive))).Stage);
    }

    /// <summary>
    /// If the committee finds that the remaining bids are not competitive, scoring is skipped. The report names no
    /// candidates, and the lot fails when the last member signs it.
    /// </summary>
    [Fact]
    public void The_lot_fails_if_the_committee_reports_that_the_remaining_bids_are_not_competitive()
    {
        var scenario = Clarified(CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (all, n) => all.When(
            CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, new ReviewFault(Accused.Value, Ground, "缺少许可证")))))
            .When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, new Competition(false, "两家报价均接近最高限价")));
        Assert.Equal(EvaluationStage.Summary, CommitteeFixture.Of(scenario).Stage);
        scenario = scenario.When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null));
        Assert.Empty(CommitteeFixture.Of(scenario).Report!.Report.Candidates);
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(all, n)));

        Assert.Equal((LotStage.Failed, EvaluationReportRules.AllRejected), (scenario.State.Lots[TestTenderTerms.Lot].Stage, scenario.State.Lots[TestTenderTerms.Lot].Failed!.Article));
    }

    private static Competition StillCompetitive { get; } = new(true, "两家报价差距明显，仍具有竞争性");

    private static TenderScenario Reject(int votes, bool clarify)
    {
        var scenario = CommitteeFixture.ForEachMember(CommitteeFixture.Reviewing, (all, n) => all.When(CommitteeFixture.MemberActor(n), n < votes
            ? CommitteeFixture.Review(all, n, new ReviewFault(Accused.Value, Ground, "缺少许可证"))
            : CommitteeFixture.Review(all, n)));
        return (clarify ? Clarified(scenario) : scenario).When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, votes > 2 ? StillCompetitive : null));
    }

    private static TenderScenario Clarified(TenderScenario scenario)
    {
        var asked = scenario.When(CommitteeFixture.MemberActor(0), Ask(scenario, 30));
        return asked.When(TenderStageFixture.BidderActor(0), Answer(asked));
    }

    private static AskClarification Ask(TenderScenario scenario, int minutes) => new(TestTenderTerms.Lot, Accused, "请说明许可证在何处", scenario.Now.AddMinutes(minutes));

    private static ClarificationRecord Record(TenderScenario scenario, int bidder) =>
        new(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, TestParticipants.Bidders[bidder].Party.Value, 1, ["在附件三"], scenario.Now);

    private static AnswerClarification Answer(TenderScenario scenario, int bidder = 0) =>
        new(TestTenderTerms.Lot, TestParticipants.Bidders[bidder].SignStatement(Record(scenario, bidder)), TestParticipants.Bidders[bidder].Pem);

    private static CommandTestCase WithFailure(CommandTestCase testCase, CellReason cell) => testCase.With<MatrixReviewRecord>(
        record => record with { Verdicts = record.Verdicts with { Failed = record.Verdicts.Failed.Add(cell) } });
}
