using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Tests the purchaser's qualification review (资格审查), which takes place before a committee is formed (政府采购货物和服务招标投标管理办法
/// 第四十四条).
/// </summary>
public sealed class QualificationRulesTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    private static readonly FormCommittee Form = CommitteeFixture.Form() with { Edition = Grains.Evaluations.Evaluation.LatestEdition };

    private static readonly ImmutableArray<string> Bidders = [.. TestParticipants.Bidders.Take(3).Select(bidder => bidder.Party.Value)];

    [Fact]
    public void The_committee_is_formed_only_after_the_purchaser_checks_qualifications()
    {
        var scenario = Procured();
        scenario.AssertRefused(EvaluationRefusal.QualificationsAwaited, TenderStageFixture.Host, Form);
        Assert.Contains(TenderTasks.Of(scenario.State, Tenderee, scenario.Now), task => task.Command == "check_qualifications");
        Assert.Empty(TenderTasks.Of(scenario.State, Tenderee with { Party = PartyId.Create("X1") }, scenario.Now));
        Assert.Empty(TenderTasks.Of(scenario.State, Tenderee with { Party = PartyId.Create("X1"), Role = Role.Agency }, scenario.Now));
        Assert.DoesNotContain(TenderTasks.Of(scenario.State, TenderStageFixture.Host, scenario.Now), task => task.Command == "form_committee");

        var done = scenario.When(Tenderee, scenario.QualificationCheck());
        Assert.Contains(TenderTasks.Of(done.State, TenderStageFixture.Host, done.Now), task => task.Command == "form_committee");
        var formed = done.When(TenderStageFixture.Host, Form);
        formed.AssertRefused(TenderRefusal.CommitteeNamed, Tenderee, formed.QualificationCheck());

        // The committee does not review qualifications again.
        Assert.DoesNotContain(PreliminaryReviewRules.GroundsOf(formed.State, formed.State.Lots[TestTenderTerms.Lot]), ground => ground.Kind == GroundKind.Qualification);
        formed = CommitteeFixture.ForEachMember(formed, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Declare(all, n)));
        formed.AssertRefused(
            EvaluationRefusal.GroundUnknown, CommitteeFixture.MemberActor(0), CommitteeFixture.Review(formed, 0, new ReviewFault(Bidders[0], "law.qualification", "未附许可证")));
    }

    [Fact]
    public void The_purchaser_judges_each_published_requirement()
    {
        var scenario = Procured().WithLegacyTerms();
        var (notice, lot) = (scenario.State.Notice!, scenario.State.Lots[TestTenderTerms.Lot]);
        Assert.Equal("reviews_without_matrix", Assert.Single(EvaluationWarnings.Of(scenario.When(Tenderee, LegacyCheck(scenario, Bidders)).State)).Rule);
        scenario = scenario with
        {
            State = scenario.State with
            {
                Notice = notice with { Documents = notice.Documents with { Particulars = new(Qualifications: "依法缴纳税收；持有食品经营许可证") } },
                Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Terms = lot.Terms! with { RequiresReviewMatrix = true } }),
            },
        };
        var matrix = QualificationRules.ViewsFor(scenario.State, Tenderee)[0].Matrix!;
        CheckQualifications Sign(ReviewMatrix judged) => new(TestTenderTerms.Lot, TestParticipants.Tenderee.SignStatement(new MatrixQualificationRecord(
            TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value,
            judged.Judge((row, bidder) => row.Id == "notice:2" && bidder.Value == Bidders[0] ? new(false, "已过期") : new(true)), scenario.Now)), TestParticipants.Tenderee.Pem);

        Assert.Equal(["notice:1", "notice:2", "law.qualification"], matrix.Rows.Select(row => row.Id));
        scenario.AssertRefused(EvaluationRefusal.ReviewMatrixRequired, Tenderee, LegacyCheck(scenario, Bidders));
        scenario.AssertRefused(EvaluationRefusal.ReviewMatrixDiffers, Tenderee, Sign(matrix with { Rows = matrix.Rows[1..] }));
        var rejection = Assert.Single(Assert.IsType<QualificationsChecked>(scenario.Then(Tenderee, Sign(matrix))[0]).Rejections);
        Assert.Equal((Bidders[0], "【持有食品经营许可证】已过期"), (rejection.Bidder.Value, rejection.Grounds.Single().Reasons.Single()));
    }

    [Fact]
    public void The_lot_fails_if_fewer_than_three_bidders_are_qualified()
    {
        var scenario = Procured();
        var events = scenario.Then(Tenderee, scenario.QualificationCheck(new ReviewFault(Bidders[2], "law.qualification", "未附纳税证明")));

        Assert.Equal(Bidders[2], Assert.Single(Assert.IsType<QualificationsChecked>(events[0]).Rejections).Bidder.Value);
        Assert.Equal("政府采购货物和服务招标投标管理办法 第四十四条", Assert.IsType<LotFailed>(events[1]).Article);
        var after = events.Aggregate(scenario.State, Tender.Evolve);
        Assert.Equal(LotStage.Failed, after.Lots[TestTenderTerms.Lot].Stage);

        // A failed lot has no published result. Each bidder sees only the reasons for rejecting its own bid.
        var ownFaults = TestParticipants.Bidders.Where(bidder => Bidders.Contains(bidder.Party.Value))
            .Select(bidder => (Party: bidder.Party.Value, TenderViews.OwnBids(after, bidder.As(Role.Bidder)).Single().Faults));
        Assert.All(ownFaults, one => Assert.Equal(one.Party == Bidders[2] ? ["未附纳税证明"] : [], one.Faults.SelectMany(fault => fault.Reasons)));
    }

    [Fact]
    public void Each_opened_bid_needs_one_result_and_rejections_need_a_qualification_ground()
    {
        var scenario = Procured().WithLegacyTerms();
        ReviewFault Fault(string bidder, string ground) => new(bidder, ground, "理由");

        scenario.AssertRefused(EvaluationRefusal.QualificationsIncomplete, Tenderee, LegacyCheck(scenario, [Bidders[0], Bidders[1]]));
        scenario.AssertRefused(EvaluationRefusal.QualificationsIncomplete, Tenderee, LegacyCheck(scenario, Bidders.Add(TestParticipants.Bidders[4].Party.Value)));
        scenario.AssertRefused(EvaluationRefusal.GroundUnknown, Tenderee, LegacyCheck(scenario, [Bidders[0], Bidders[1]], Fault(Bidders[2], "law.price")));
        scenario.AssertRefused(TenderRefusal.StatementMalformed, Tenderee, LegacyCheck(scenario, Bidders) with { Statement = TestParticipants.Tenderee.SignStatement("qualification/1\n") });
        scenario.AssertRefused(TenderRefusal.RoleNotAllowed, TenderStageFixture.Host, LegacyCheck(scenario, Bidders));
        scenario.AssertRefused(TenderRefusal.PartyNotAllowed, TestParticipants.Stranger.As(Role.Tenderee), LegacyCheck(scenario, Bidders));
        TenderStageFixture.Evaluating.AssertRefused(EvaluationRefusal.QualificationsNotAsked, Tenderee, LegacyCheck(TenderStageFixture.Evaluating, Bidders));
    }

    [Fact]
    public void An_unqualified_bidder_is_neither_reviewed_nor_ranked_but_appears_in_the_result()
    {
        var scenario = Procured().When(Tenderee, Procured().QualificationCheck()).When(TenderStageFixture.Host, Form);
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        var rejection = new Rejection(new PartyId(Bidders[0]), [new RejectionGround("law.qualification", "第六十三条", [], [], ["未附许可证"])]);
        lot = lot with { Qualification = lot.Qualification! with { Rejections = [rejection] } };

        Assert.DoesNotContain(EvaluatedBidSelector.BeforeReview(scenario.State, lot), bid => bid.Bidder == rejection.Bidder);
        Assert.False(EvaluationResultCalculator.BidsOf(scenario.State, lot).Bids.Single(bid => bid.Bidder == Bidders[0]).Conforming);
        Assert.Same(rejection, Assert.Single(QualificationRules.AllRejections(lot, [])));
    }

    [Fact]
    public void Only_purchaser_and_agency_see_the_bids_to_check_and_only_until_a_committee_is_formed()
    {
        var scenario = Procured();
        var view = Assert.Single(QualificationRules.ViewsFor(scenario.State, Tenderee));
        Assert.Equal(Bidders.Order(), view.Bids.Select(bid => bid.Bidder.Value).Order());
        Assert.All(view.Grounds, ground => Assert.Equal(GroundKind.Qualification, ground.Kind));
        Assert.Single(QualificationRules.ViewsFor(scenario.State, new Actor(TestParticipants.AgencyCode, default, Role.Agency)));
        Assert.Empty(QualificationRules.ViewsFor(scenario.State, TenderStageFixture.Host));
        Assert.Empty(QualificationRules.ViewsFor(scenario.State, TestParticipants.Stranger.As(Role.Tenderee)));
        Assert.Empty(QualificationRules.ViewsFor(TenderStageFixture.Evaluating.State, Tenderee));

        scenario = scenario.When(Tenderee, scenario.QualificationCheck());
        Assert.Equal(Bidders.Order(), QualificationRules.ViewsFor(scenario.State, Tenderee)[0].Result!.Qualified.Order());
        Assert.Empty(QualificationRules.ViewsFor(scenario.When(TenderStageFixture.Host, Form).State, Tenderee));
    }

    /// <summary>
    /// A person who saw the bidders' names and bids during the qualification review must not take part in blind
    /// scoring, even if someone else signed that review.
    /// </summary>
    [Fact]
    public void A_person_who_read_bids_in_the_qualification_review_cannot_join_a_committee_that_scores_them_anonymously()
    {
        var scenario = Procured().When(Tenderee, Procured().QualificationCheck());
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        var blind = lot with { Terms = lot.Terms! with { IsBlind = true } };
        var (signer, reader, other) = (Of(TestParticipants.Tenderee.Sign.Id), Of(Digest.OfUtf8("reader")), Of(Digest.OfUtf8("other")));

        Assert.Null(CommitteeRules.CheckReaders(lot, [reader.Certificate], [signer, reader]));
        Assert.Null(CommitteeRules.CheckReaders(blind, [reader.Certificate], [other]));
        AssertMemberRefused(2, CommitteeRules.CheckReaders(blind, [reader.Certificate], [other, reader]));
        AssertMemberRefused(1, CommitteeRules.CheckReaders(blind, null, [signer]));

        static void AssertMemberRefused(int member, Refusal? refusal) =>
            Assert.Equal((TenderRefusal.CommitteeReadBids.Code, $"{member}"), (refusal?.Code, refusal?.Facts["member"]));

        static CommitteeMember Of(Digest certificate) => new(certificate, TestParticipants.Tenderee.Party, MemberKind.TendereeRepresentative, TestParticipants.TendereeCode);
    }

    /// <summary>
    /// The purchaser looks up each supplier's credit before the qualification review, and must reject on credit grounds
    /// all blacklisted suppliers and no others (财库〔2016〕125号). Tenders under earlier rules needed no credit check.
    /// </summary>
    [Fact]
    public void From_2027_the_purchaser_must_check_every_suppliers_credit_and_reject_blacklisted_suppliers()
    {
        var monday = TestTenderTerms.Beijing(2027, 1, 4, 9, 0);
        var scenario = Procured().At(monday);
        Assert.Equal("look_up_credit", Assert.Single(TenderTasks.Of(scenario.State, Tenderee, scenario.Now), task => task.Command is "look_up_credit" or "check_qualifications").Command);
        scenario.AssertRefused(EvaluationRefusal.CreditNotLookedUp, Tenderee, scenario.QualificationCheck());
        (scenario with { State = scenario.State with { Law = scenario.State.Law with { Rules = 2 } } }).WithLegacyTerms().Then(Tenderee, LegacyCheck(scenario, Bidders));

        var creditChecked = scenario.When(Tenderee, LookUp(CreditEntryKind.Tax));
        Assert.Equal("check_qualifications", Assert.Single(TenderTasks.Of(creditChecked.State, Tenderee, creditChecked.Now), task => task.Command is "look_up_credit" or "check_qualifications").Command);
        creditChecked.AssertRefused(EvaluationRefusal.CreditNotApplied, Tenderee, creditChecked.QualificationCheck());
        creditChecked.AssertRefused(EvaluationRefusal.CreditUnfounded, Tenderee, creditChecked.QualificationCheck(new ReviewFault(Bidders[0], "law.credit", "被列入名单"), new ReviewFault(Bidders[2], "law.credit", "被列入名单")));
        var done = creditChecked.Then(Tenderee, creditChecked.QualificationCheck(new ReviewFault(Bidders[0], "law.credit", "被列入名单")));
        Assert.Contains("财库〔2016〕125号", Assert.IsType<QualificationsChecked>(done[0]).Rejections.Single().Grounds.Single().Source, StringComparison.Ordinal);

        // Neither credit entry disqualifies the supplier: a ban from works tenders does not apply to government
        // procurement, and an entry of kind Notice is not a ban.
        foreach (var kind in new[] { CreditEntryKind.Collusion, CreditEntryKind.Notice })
        {
            var listed = scenario.When(Tenderee, LookUp(kind));
            Assert.Single(listed.Then(Tenderee, listed.QualificationCheck()));
        }

        LookUpCredit LookUp(CreditEntryKind kind) => new(TestTenderTerms.Lot,
        [
            .. Bidders.Select((bidder, at) => new CreditAnswer(
                new PartyId(bidder), monday, null, Digest.OfUtf8(bidder), at == 0 ? [new CreditEntry(kind, "测试决定1号", new(2026, 12, 1), null)] : [])),
        ]);
    }

    private static CheckQualifications LegacyCheck(TenderScenario scenario, ImmutableArray<string> qualified, params ImmutableArray<ReviewFault> faults) => new(
        TestTenderTerms.Lot, TestParticipants.Tenderee.SignStatement(new QualificationRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, qualified, faults, scenario.Now)), TestParticipants.Tenderee.Pem);

    /// <summary>
    /// Returns the test tender after its bid opening was confirmed, changed into a government procurement of less than
    /// ten million yuan.
    /// </summary>
    private static TenderScenario Procured()
    {
        var (scenario, lot) = (TenderStageFixture.Evaluating, TenderStageFixture.Evaluating.State.Lots[TestTenderTerms.Lot]);
        return scenario with
        {
            State = scenario.State with
            {
                Registration = scenario.State.Registration! with { RulePack = "procurement/2026" },
                Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Plan = lot.Plan with { Estimate = Money.FromYuan(9_999_999) } }),
            },
        };
    }
}
