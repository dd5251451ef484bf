using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Evaluations.MemberActScenarios;
using static Trading.Grains.Tests.Tenders.Support.OptionalTermsFixture;

namespace Trading.Grains.Tests.Evaluations;

/// <summary>A majority overturns one member's act. Without that act, the cheapest bid A wins.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class OverturnedActTests
{
    private static readonly Competition Lacking = new(false, "缺乏竞争"), Sufficient = new(true, "仍有竞争");

    private static CommitteeScenario Blind => Begin(Steps(ByScores) with { IsBlind = true });

    [Fact]
    public void A_lapsed_confirmation_is_reported_and_a_majority_has_the_bidder_asked_again()
    {
        var filed = Corrected(Lowest, 899).Lapse().EndReview(Sufficient).SubmitReport();
        Assert.Equal("BC", filed.Order());
        Assert.Contains("投标人没有答复", filed.Printed(), StringComparison.Ordinal);

        var minority = filed.When(2, filed.MotionOn(MemberActKind.Request)).When(3, filed.MotionOn(MemberActKind.Request));
        Assert.Equal(EvaluationStage.Signing, minority.Stage);
        Assert.Contains("support_motion", minority.Commands(4));
        minority.AssertRefused(EvaluationRefusal.MotionVotedAlready, 2, filed.MotionOn(MemberActKind.Request));

        var reopened = minority.When(4, filed.MotionOn(MemberActKind.Request)).SubmitReview();
        Assert.Contains("ask_clarification", reopened.Commands(1));
        reopened.AssertRefused(EvaluationRefusal.CorrectionNotConfirmed, 1, new CloseReview(filed.Lot.Id, null));
        var end = reopened.AskA(confirms: true).AnswerOfA(accepts: true).EndReview().CompleteReport();

        Assert.Equal("ABC", end.Order());
        Assert.Contains("过半数评委予以撤销：处理不当", end.Printed(), StringComparison.Ordinal);
    }

    [Fact]
    public void Asking_a_silent_bidder_again_counts_as_a_vote_and_survives_the_chairs_next_step()
    {
        var lapsed = Corrected(Lowest, 899).Lapse();
        var again = lapsed.RequestToA(confirms: true);

        var carried = lapsed.When(2, again).When(3, again).EndReview(Sufficient).When(4, again);

        Assert.Equal(EvaluationStage.Review, carried.Stage);
        Assert.Contains(carried.RoomOf(2).Bids, bid => bid.Bidder == Party('A'));
    }

    [Fact]
    public void A_majority_strikes_out_the_chairs_false_credit_entry_and_another_member_checks_again()
    {
        var (begun, at) = (Begin(Lowest), TestTenderTerms.Beijing(2027, 1, 4, 9, 0));
        var ban = new CreditEntry(CreditEntryKind.Collusion, "测试行政处罚决定书 1 号", new(2026, 3, 10), new(2027, 3, 10));
        LookUpCredit Check(params CreditEntry[] ofA) => new(
            begun.Lot.Id,
            [.. "ABC".Select(one => new CreditAnswer(Party(one), at, null, Digest.OfUtf8($"{one}"), one == 'A' ? [.. ofA] : []))]);
        var barred = (begun with { Play = begun.Play.At(at) }).When(1, Check(ban)).SubmitReview();
        barred.AssertRefused(EvaluationRefusal.CreditNotApplied, 1, new CloseReview(begun.Lot.Id, null));

        var struck = barred.Outvote(barred.MotionOn(MemberActKind.Credit));

        Assert.Contains("look_up_credit", struck.Commands(2));
        Assert.Equal("ABC", struck.When(2, Check()).SubmitReview().EndReview().CompleteReport().Order());
    }

    [Fact]
    public void A_majoritys_own_record_replaces_an_absence_and_the_chair_cannot_repeat_it()
    {
        var absent = Absent().SubmitScoreSheet(1, WithoutShowOfA);

        var corrected = absent.Outvote(absent.Attendance('A'));

        corrected.AssertRefused(EvaluationRefusal.ActOverturned, 1, new RecordDemonstration(absent.Lot.Id, Party('A'), new(IsAbsent: true)));
        var end = corrected.ScoreAll().CompleteReport();
        Assert.Equal("ABC", end.Order());
        VerifyArchives(end.Play);
    }

    [Fact]
    public void After_the_sheets_are_open_only_the_bid_with_an_overturned_absence_is_scored_again()
    {
        var filed = Absent().ScoreAll(WithoutShowOfA).SubmitReport();
        Assert.Equal("BCA", filed.Order());
        Assert.Contains("没有参加演示", filed.Printed(), StringComparison.Ordinal);

        var overturned = filed.Outvote(filed.MotionOn(MemberActKind.Demonstration));

        Assert.Equal("A", Letters(overturned.RoomOf(2).Bids.Select(bid => bid.Bidder)));
        var end = overturned.When(1, overturned.Attendance('A')).ScoreAll().CompleteReport();
        Assert.Equal("ABC", end.Order());
        VerifyArchives(end.Play);
    }

    [Fact]
    public void A_committee_formed_under_the_earlier_rules_has_no_such_motion()
    {
        var absent = Absent(edition: 12);

        Assert.Null(absent.RoomOf(2).Overturnable);
        absent.AssertRefused(EvaluationRefusal.NotLeader, 2, absent.Attendance('A'));
    }

    [Fact]
    public void A_majority_overturns_a_finding_of_no_competition_by_closing_with_the_opposite()
    {
        var reviewed = TwoLeft().EndReview(Lacking).Outvote(new CloseReview(TestTenderTerms.Lot, Sufficient)).SubmitReview();

        reviewed.AssertRefused(EvaluationRefusal.ActOverturned, 1, new CloseReview(TestTenderTerms.Lot, Lacking));
        var end = reviewed.EndReview(Sufficient).CompleteReport();
        Assert.Equal("BC", end.Order());
        VerifyArchives(end.Play);
    }

    [Theory]
    [InlineData(Latest, LotStage.Evaluating)]
    [InlineData(12, LotStage.Failed)]
    public void A_lot_does_not_fail_against_a_majoritys_dissent(int edition, LotStage stage)
    {
        var filed = TwoLeft(edition).EndReview(Lacking).SubmitReport();

        var signed = filed.Sign(1).Sign(5).ForEachMember((all, n) => all.Sign(n, "仍有竞争性"), 2, 3, 4);

        Assert.Equal(stage, signed.Lot.Stage);
        Assert.Equal(edition == Latest, signed.Stage == EvaluationStage.Review);
    }

    [Fact]
    public void A_majoritys_dissent_discards_the_report_and_alerts_the_supervisor()
    {
        var minority = Begin(Lowest).SubmitReview().EndReview().SubmitReport().Sign(1).Sign(2, "不同意").Sign(3, "不同意");
        Assert.Equal(LotStage.Evaluated, minority.Sign(4).Sign(5).Lot.Stage);

        var discarded = minority.Sign(4, "排序有误");

        Assert.Equal(EvaluationStage.Summary, discarded.Stage);
        Assert.Contains("reports_discarded", discarded.Warnings());
        var end = discarded.CompleteReport();
        Assert.Contains("第 2、3、4 号评委不同意此前的评标报告", end.Printed(), StringComparison.Ordinal);
        Assert.Contains("不同意（第 3 号评委）排序有误（第 4 号评委）", end.Printed(), StringComparison.Ordinal);
        VerifyArchives(end.Play);
    }

    [Fact]
    public void Ten_minutes_that_shrank_on_their_way_to_the_server_are_lengthened_instead_of_refused()
    {
        var reviewing = Begin(Lowest);
        var until = reviewing.Play.Now.AddMinutes(10).AddMilliseconds(-300);

        var asked = reviewing.When(1, new AskClarification(reviewing.Lot.Id, Party('A'), "请说明", until));

        Assert.True(asked.Lot.Evaluation!.Clarifications[0].Asked.Until >= reviewing.Play.Now.AddMinutes(30));
    }

    [Fact]
    public void A_majority_replaces_a_chair_who_does_not_act()
    {
        var reviewed = Begin(Lowest).SubmitReview();

        var elected = reviewed.Outvote(reviewed.MotionOn(MemberActKind.Chair)).CastVotes((2, 2), (3, 2), (4, 2));

        Assert.Equal("ABC", elected.EndReview().CompleteReport().Order());
        Assert.Equal(2, elected.Evaluation.Leader);
    }

    [Fact]
    public void Masking_a_whole_file_takes_a_majority_unless_nobody_can_read_it()
    {
        var blind = Blind;
        var mask = blind.MaskOfA(page: null);

        var proposed = blind.When(5, mask).When(2, mask);

        Assert.Empty(proposed.Evaluation.Covered);
        Assert.Equal([mask.Page], proposed.When(3, proposed.MotionOn(MemberActKind.MaskProposal)).Evaluation.Covered.AsEnumerable());
        Assert.Equal([mask.Page], blind.When(5, mask with { IsUnreadable = true }).Evaluation.Covered.AsEnumerable());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_majority_or_the_supervisor_lifts_a_members_masks_and_sealed_sheets_are_submitted_again(bool isSupervisor)
    {
        var blind = Blind;
        var masked = blind.When(5, blind.MaskOfA(1)).When(5, blind.MaskOfA(2)).SubmitScoreSheet(1);
        var motion = masked.MotionOn(MemberActKind.Mask);
        var shown = System.Text.Encoding.UTF8.GetString(CanonicalJson.Serialize(masked.When(2, motion).RoomOf(3)));
        Assert.DoesNotContain(Party('A').Value, shown, StringComparison.Ordinal);
        masked.Play.AssertRefused(EvaluationRefusal.MotionUnknown, Supervisor, masked.MotionOn(MemberActKind.Chair));

        var lifted = isSupervisor ? masked.When(Supervisor, motion) : masked.Outvote(motion);

        Assert.Contains("commit_sheet", lifted.Commands(1));
        var repeated = lifted.When(5, blind.MaskOfA(3));
        Assert.Empty(repeated.Evaluation.Covered);
        VerifyArchives(repeated.ScoreAll().SubmitReview().EndReview().CompleteReport().Play);
    }

    [Fact]
    public void A_majority_reopens_a_negotiation_that_left_a_supplier_without_a_final_offer()
    {
        var closed = NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3).RunRound().RequestFinalOffers()
            .SealFinalOffers(4_500_000, 4_600_000).After(3 * 24 * 60).EndFinalOffers();
        Assert.True(closed.Evaluation.Talks!.AreTooFew);

        var reopened = closed.Carry(closed.MotionOn(MemberActKind.LastOffers));

        Assert.Contains("open_round", reopened.Commands(1));
        Assert.Equal("CAB", reopened.RunToFinalOffers([4_500_000, 4_600_000, 4_400_000]).CompleteReport().Order());
    }

    private static CommitteeScenario TwoLeft(int edition = Latest) => Begin(Lowest, edition).AskA().AnswerOfA(accepts: false)
        .ForEachMember((all, n) => all.SubmitReview(n, new ReviewFault(Party('A').Value, "law.response", "未响应")));
}
