using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>
/// Tests bidder credit checks (信用查询, 招标投标领域信用管理暂行办法 第九条), which are required from 1 January 2027 whatever the tender's
/// rule pack.
/// </summary>
public sealed class CreditCheckRulesTests
{
    private static readonly DateTimeOffset Monday = TestTenderTerms.Beijing(2027, 1, 4, 9, 0);

    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    private static readonly PartyId Accused = TestParticipants.Bidders[0].Party;

    /// <summary>A committee that was formed in 2026 and is reviewing bids in 2027.</summary>
    private static TenderScenario Reviewing => CommitteeFixture.Reviewing.At(Monday);

    [Fact]
    public void The_command_date_decides_whether_a_credit_check_is_required()
    {
        var lastDay = TestTenderTerms.Beijing(2026, 12, 31, 23, 59);
        var reviewed = CommitteeFixture.ForEachMember(Reviewing.WithLegacyTerms(), (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n)));

        reviewed.At(lastDay).AssertRefused(EvaluationRefusal.CreditNotAsked, CommitteeFixture.MemberActor(0), LookUp(lastDay));
        Assert.Single(reviewed.At(lastDay).Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null)));
        reviewed.AssertRefused(EvaluationRefusal.CreditNotLookedUp, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));
        Assert.Contains(EvaluationTasks.OfMember(reviewed.State, reviewed.State.Lots[TestTenderTerms.Lot], CommitteeFixture.MemberActor(0), reviewed.Now), task => task.Command == "look_up_credit");
        Assert.Single(reviewed.When(CommitteeFixture.MemberActor(3), LookUp(Monday)).Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null)));
    }

    /// <summary>
    /// The ban expires on 10 March 2027 (期限届满之日), so it applies on the 9th but not on the 10th.
    /// </summary>
    [Theory]
    [InlineData(9, true)]
    [InlineData(10, false)]
    public void Rejection_on_credit_grounds_is_required_for_barred_bidders_and_refused_for_others(int dayOfMarch, bool isBarred)
    {
        var at = TestTenderTerms.Beijing(2027, 3, dayOfMarch, 9, 0);
        var scenario = CommitteeFixture.Reviewing.At(at).When(CommitteeFixture.MemberActor(0), LookUp(at, new CreditEntry(CreditEntryKind.Collusion, "测试行政处罚决定书 1 号", new(2026, 3, 10), new(2027, 3, 10))));
        var fault = new ReviewFault(Accused.Value, CreditCheckRules.Ground, "取消投标资格的期限未满");
        if (!isBarred)
        {
            scenario.AssertRefused(EvaluationRefusal.CreditUnfounded, CommitteeFixture.MemberActor(0), CommitteeFixture.Review(scenario, 0, fault));
            return;
        }

        var silent = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n)));
        silent.AssertRefused(EvaluationRefusal.CreditNotApplied, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));
        var voted = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, fault)));
        voted.AssertRefused(EvaluationRefusal.ClarificationNotGiven, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null));
        voted = voted.When(CommitteeFixture.MemberActor(0), new AskClarification(TestTenderTerms.Lot, Accused, "请说明处罚是否撤销", voted.Now.AddMinutes(30))).After(TimeSpan.FromMinutes(30));
        var closed = (ReviewClosed)voted.Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, new Competition(true, "报价差距明显，仍具有竞争性")))[0];
        Assert.Equal((Accused, "招标投标领域信用管理暂行办法 第九条"), (closed.Rejections[0].Bidder, closed.Rejections[0].Grounds[0].Source));
    }

    /// <summary>
    /// The credit lookup fails because both the credit service connector and the website are down. The failure is
    /// recorded and the evaluation continues.
    /// </summary>
    [Fact]
    public void A_bidder_cannot_be_rejected_because_the_credit_lookup_was_unavailable()
    {
        var scenario = Reviewing.When(CommitteeFixture.MemberActor(0), new LookUpCredit(TestTenderTerms.Lot, [.. Bidders(Reviewing).Select(bidder => new CreditAnswer(bidder, Monday, null, null, [], "网站无法访问"))]));
        var fault = new ReviewFault(Accused.Value, CreditCheckRules.Ground, "查询不到");

        scenario.AssertRefused(EvaluationRefusal.CreditUnfounded, CommitteeFixture.MemberActor(0), CommitteeFixture.Review(scenario, 0, fault));
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n)));
        Assert.Single(scenario.Then(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, null)));
    }

    [Fact]
    public void Credit_checks_appear_in_the_report()
    {
        var scenario = Reviewing.When(CommitteeFixture.MemberActor(2), LookUp(Monday)).When(Tenderee, LookUp(Monday));
        var report = CreditCheckRules.Reported(scenario.State.Lots[TestTenderTerms.Lot])!.Value;

        Assert.Equal(Bidders(scenario).Length * 2, report.Length);
        Assert.Equal([3, null], report.Select(one => one.Member).Distinct());
        Assert.Null(CreditCheckRules.Reported(Reviewing.State.Lots[TestTenderTerms.Lot]));
    }

    /// <summary>
    /// The winner's credit is checked on the award date, because an award is void if a credit check would have changed
    /// it (第二十七条).
    /// </summary>
    [Fact]
    public void The_winner_needs_a_credit_check_on_the_award_date()
    {
        var scenario = AwardSteps.ValidUntil2027(TenderStageFixture.Candidates).At(Monday);
        var award = TenderStageFixture.Award(scenario);
        var winner = new PartyId(AwardRecord.Parse(award.Statement.Text).Winner);
        var answer = new CreditAnswer(winner, Monday.AddMinutes(-5), null, Digest.OfUtf8("page"), []);

        scenario.AssertRefused(EvaluationRefusal.WinnerNotLookedUp, Tenderee, award);
        scenario.AssertRefused(EvaluationRefusal.WinnerNotLookedUp, Tenderee, award with { Credit = answer with { At = Monday.AddDays(-1) } });
        scenario.AssertRefused(EvaluationRefusal.WinnerNotLookedUp, Tenderee, award with { Credit = answer with { Bidder = TestParticipants.Stranger.Party } });
        scenario.AssertRefused(EvaluationRefusal.WinnerNotLookedUp, Tenderee, award with { Credit = answer with { Page = null, Missing = "网站无法访问" } });
        scenario.AssertRefused(EvaluationRefusal.WinnerBarred, Tenderee, award with
        {
            Credit = answer with { Entries = [new CreditEntry(CreditEntryKind.Defaulter, "测试执行案号 1 号", new(2026, 12, 1), null)] },
        });
        Assert.Equal(answer, ((LotAwarded)scenario.Then(Tenderee, award with { Credit = answer })[0]).Credit);
        Assert.Contains(TenderTasks.Of(scenario.State, Tenderee, scenario.Now), task => task.Command == "look_up_credit");
        Assert.DoesNotContain(TenderTasks.Of(scenario.When(Tenderee, LookUp(Monday)).State, Tenderee, scenario.Now), task => task.Command == "look_up_credit");
    }

    /// <summary>
    /// If one member of a consortium is on the defaulters' list, the whole consortium is barred (法〔2016〕285号).
    /// </summary>
    [Fact]
    public void Credit_checks_cover_every_consortium_member_including_at_the_award()
    {
        var partner = TestParticipants.Stranger.Party;
        var listed = new CreditEntry(CreditEntryKind.Defaulter, "测试执行案号 1 号", new(2026, 12, 1), null) { Company = partner };
        var reviewing = Reviewing.When(CommitteeFixture.MemberActor(0), LookUp(Monday, listed) is var lookup ? lookup with { Answers = [lookup.Answers[0] with { Partners = [partner] }, .. lookup.Answers[1..]] } : null!);
        Assert.True(CreditCheckRules.IsBarred(reviewing.State, reviewing.State.Lots[TestTenderTerms.Lot], lookup.Answers[0].Bidder, Monday));

        var scenario = AwardSteps.ValidUntil2027(TenderStageFixture.Candidates).At(Monday);
        var award = TenderStageFixture.Award(scenario);
        var winner = new PartyId(AwardRecord.Parse(award.Statement.Text).Winner);
        var answer = new CreditAnswer(winner, Monday.AddMinutes(-5), null, Digest.OfUtf8("page"), []);
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        var known = lot with { Credit = [new CreditLookedUp(TestTenderTerms.Lot, 1, [answer with { Partners = [partner] }]) { At = Monday, By = CommitteeFixture.MemberActor(0) }] };
        scenario = scenario with { State = scenario.State with { Lots = scenario.State.Lots.SetItem(TestTenderTerms.Lot, known) } };
        Assert.Equal([partner], CreditCheckRules.ViewsFor(scenario.State, Tenderee, Monday).Single().Bidders.Single(one => one.Bidder == winner).Partners.ToArray());
        scenario.AssertRefused(EvaluationRefusal.WinnerNotLookedUp, Tenderee, award with { Credit = answer });
        scenario.Then(Tenderee, award with { Credit = answer with { Partners = [partner] } });
    }

    [Theory]
    [InlineData("partners")]
    [InlineData("at")]
    [InlineData("page")]
    [InlineData("missing")]
    [InlineData("entries")]
    public void A_malformed_credit_result_is_refused_with_its_field(string field)
    {
        var answer = new CreditAnswer(Accused, Monday, null, Digest.OfUtf8("page"), []);
        var wrong = field switch
        {
            "partners" => answer with { Partners = [Accused] },
            "at" => answer with { At = Monday.AddYears(-1) },
            "page" => answer with { Page = null },
            "missing" => answer with { Page = null, Missing = " " },
            _ => answer with { Entries = [new CreditEntry(CreditEntryKind.Fraud, "测试决定", new(2027, 1, 4), new(2027, 1, 4))] },
        };
        var refused = (Decision<TenderEvent>.Refused)Reviewing.Decide(CommitteeFixture.MemberActor(0), new LookUpCredit(TestTenderTerms.Lot, [wrong]));

        Assert.Equal((EvaluationRefusal.CreditMalformed.Code, field), (refused.Refusal.Code, refused.Refusal.Facts["field"]));
    }

    /// <summary>
    /// A credit check before the opening would reveal a bidder, so it is neither offered nor accepted.
    /// </summary>
    [Fact]
    public void A_credit_check_before_the_opening_is_refused()
    {
        var closed = TenderStageFixture.Closed with { State = TenderStageFixture.Closed.State };
        closed.At(Monday).AssertRefused(TenderRefusal.WrongStage, Tenderee, LookUp(Monday));
        Assert.Empty(CreditCheckRules.ViewsFor(closed.State, Tenderee, Monday));
        Assert.Empty(CreditCheckRules.ViewsFor(Reviewing.State, TenderStageFixture.Host, Monday));
        Reviewing.AssertRefused(TenderRefusal.NotCommitteeMember, TestParticipants.Make("测试路人专家", new PartyId("P00000000000000077"), isNatural: true).As(Role.Expert), LookUp(Monday));
    }

    private static ImmutableArray<PartyId> Bidders(TenderScenario scenario) => [.. EvaluatedBidSelector.BeforeCommittee(scenario.State, scenario.State.Lots[TestTenderTerms.Lot]).Select(bid => bid.Bidder)];

    private static LookUpCredit LookUp(DateTimeOffset at, params ImmutableArray<CreditEntry> ofAccused) => new(
        TestTenderTerms.Lot,
        [.. Bidders(CommitteeFixture.Reviewing).Select(bidder => new CreditAnswer(bidder, at, null, Digest.OfUtf8($"page {bidder}"), bidder == Accused ? ofAccused : []))]);
}
