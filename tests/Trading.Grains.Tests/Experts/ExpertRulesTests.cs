using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Draws.ExpertDrawFixture;
using static Trading.Grains.Tests.Experts.ExpertPoolFixture;

namespace Trading.Grains.Tests.Experts;

public sealed class ExpertRulesTests
{
    private static readonly ApproveExperts Approval = new([Expert(1).Number], Noon.AddYears(1));

    [Fact]
    public void Only_reception_staff_enter_experts_and_a_different_attestation_officer_approves_them()
    {
        Empty.AssertRefused(ByOfficer(new EnterExperts([Expert(1)])), ExpertRefusal.NotThisRole);
        var entered = Empty.When(ByReception(new EnterExperts([Expert(1), Expert(2)])));
        Assert.False(entered.State.Members[Expert(1).Number].IsApproved(Noon));
        entered.AssertRefused(ByReception(Approval), ExpertRefusal.NotThisRole);
        entered.AssertRefused(By(TestParticipants.Reception.As(Role.Attestation), Approval), ExpertRefusal.EnteredBySame);
        var approved = entered.When(ByOfficer(Approval)).State.Members;
        Assert.True(approved[Expert(1).Number].IsApproved(Approval.Until.AddMilliseconds(-1)));
        Assert.False(approved[Expert(1).Number].IsApproved(Approval.Until));
        Assert.False(approved[Expert(2).Number].IsApproved(Noon));
    }

    [Fact]
    public void An_approval_with_a_missing_number_is_refused() =>
        Entered.AssertRefused(ByOfficer(Approval with { Numbers = [default] }), ExpertRefusal.ExpertUnknown);

    [Fact]
    public void Expert_counts_per_specialty_are_published_once_a_month()
    {
        var pool = Empty.When(ByReception(new EnterExperts([Expert(1), Expert(2) with { Specialties = [Specialty, "B01"] }])));
        pool.AssertRefused(ByOfficer(new CountExperts()), ExpertRefusal.NotThisRole);
        CommandEnvelope<ExpertCommand> Count(DateTimeOffset at) => By(Actor.Platform, new CountExperts()) with { ReceivedAt = at };

        var counted = pool.When(Count(Noon));
        Assert.Equal(
            [new SpecialtyCount(Specialty, 2), new SpecialtyCount("B01", 1)], Assert.IsType<ExpertsCounted>(counted.Events[^1]).Specialties.AsEnumerable());
        var next = ExpertRules.NextMonth(Noon);
        Assert.Equal(new DateTimeOffset(2026, 4, 1, 0, 0, 0, TimeSpan.FromHours(8)), next);
        Assert.Empty(Assert.IsType<Decision<ExpertEvent>.Accepted>(ExpertRules.Decide(counted.State, Count(next.AddTicks(-1)))).Events);
        Assert.Single(Assert.IsType<Decision<ExpertEvent>.Accepted>(ExpertRules.Decide(counted.State, Count(next))).Events);
    }

    [Fact]
    public void Changing_an_experts_details_clears_the_experts_approval()
    {
        var approved = Empty.When(ByReception(new EnterExperts([Expert(1)]))).When(ByOfficer(Approval));
        var changed = approved.When(ByReception(new EnterExperts([Expert(1) with { Title = "另一职称" }])));
        Assert.Null(changed.State.Members[Expert(1).Number].ApprovedUntil);
    }

    [Fact]
    public void An_expert_stays_suspended_after_the_experts_details_are_changed()
    {
        var suspended = Empty.When(ByReception(new EnterExperts([Expert(1)]))).When(ByOfficer(new SuspendExpert(Expert(1).Number, Meeting, "测试")));
        Assert.True(suspended.When(ByReception(new EnterExperts([Expert(1) with { Title = "另一职称" }]))).State.Members[Expert(1).Number].IsSuspended(Noon));
    }

    [Fact]
    public void Penalty_points_exclude_an_expert_from_draws_until_the_points_expire_or_an_appeal_succeeds()
    {
        var number = Expert(1).Number;
        var pool = Empty.When(ByReception(new EnterExperts([Expert(1), Expert(2)]))).When(ByOfficer(Approval));
        foreach (var wrong in new[] { 0, 13 })
        {
            pool.AssertRefused(ByOfficer(new AssessExpert(number, wrong, "迟到")), ExpertRefusal.PointsMalformed);
        }

        pool = pool.When(ByOfficer(new AssessExpert(number, 5, "无故缺席"))).When(ByOfficer(new AssessExpert(number, 7, "泄露评审情况")));
        var member = pool.State.Members[number];
        Assert.Equal((12, 12, 0), (member.PointsLost(Noon), member.PointsLost(Noon.AddYears(1).AddMilliseconds(-1)), member.PointsLost(Noon.AddYears(1))));
        Assert.Equal(Grains.Draws.DrawCandidates.PointsLost, Grains.Draws.DrawCandidates.Of(Conditions, [member], Grains.Draws.PreviouslyDrawnExperts.Nobody, Noon).Excluded.Single().Reason);

        pool.AssertRefused(BySupervisor(new DecideAppeal(number, 2, false, "查无此事")), ExpertRefusal.NothingToAppeal);
        pool.AssertRefused(ByExpert(2, new AppealAssessment(number, 2, "没有此事")), ExpertRefusal.NotThisRole);
        pool = pool.When(ByExpert(1, new AppealAssessment(number, 2, "没有此事")));
        pool.AssertRefused(ByExpert(1, new AppealAssessment(number, 2, "没有此事")), ExpertRefusal.NothingToAppeal);
        pool.AssertRefused(By(TestParticipants.Officer.As(Role.Supervisor), new DecideAppeal(number, 2, true, "查实")), ExpertRefusal.DecidedBySame);
        Assert.Equal(5, pool.When(BySupervisor(new DecideAppeal(number, 2, false, "查无此事"))).State.Members[number].PointsLost(Noon));
        Assert.Equal(12, pool.When(BySupervisor(new DecideAppeal(number, 2, true, "查实"))).State.Members[number].PointsLost(Noon));
    }

    [Fact]
    public void Entering_the_same_person_twice_is_refused()
    {
        var pool = Empty.When(ByReception(new EnterExperts([Expert(1)])));
        foreach (var twice in new[]
        {
            Expert(2) with { Party = Expert(1).Party }, Expert(2) with { Certificate = Expert(1).Certificate },
        })
        {
            pool.AssertRefused(ByReception(new EnterExperts([twice])), ExpertRefusal.ExpertTwice);
        }

        Empty.AssertRefused(ByReception(new EnterExperts([Expert(1), Expert(1)])), ExpertRefusal.ExpertTwice);
    }

    [Fact]
    public void A_malformed_expert_is_refused_with_the_row_number()
    {
        foreach (var wrong in new[]
        {
            Expert(2) with { Name = "" }, Expert(2) with { Name = "张\t三" }, Expert(2) with { Certificate = default },
            Expert(2) with { Specialties = [] }, Expert(2) with { Specialties = ["A8"] }, Expert(2) with { Specialties = ["A08", "A08"] },
        })
        {
            Assert.Equal("2", Empty.AssertRefused(ByReception(new EnterExperts([Expert(1), wrong])), ExpertRefusal.ExpertMalformed).Facts["row"]);
        }

        Empty.AssertRefused(ByReception(new EnterExperts([])), ExpertRefusal.TooManyExperts);
        Empty.AssertRefused(ByReception(new EnterExperts([.. Enumerable.Range(1, ExpertRules.EntryLimit + 1).Select(n => Expert(n))])), ExpertRefusal.TooManyExperts);
    }

    [Fact]
    public void Suspension_and_removal_need_a_reason_and_a_known_expert()
    {
        var pool = Empty.When(ByReception(new EnterExperts([Expert(1)])));
        pool.AssertRefused(ByOfficer(new SuspendExpert(Expert(2).Number, Meeting, "测试")), ExpertRefusal.ExpertUnknown);
        pool.AssertRefused(ByOfficer(new SuspendExpert(Expert(1).Number, Meeting, "")), ExpertRefusal.ReasonNeeded);
        pool.AssertRefused(ByOfficer(new SuspendExpert(Expert(1).Number, Noon, "测试")), ExpertRefusal.TimeMalformed);
        Assert.True(pool.When(ByOfficer(new SuspendExpert(Expert(1).Number, Meeting, "测试"))).State.Members[Expert(1).Number].IsSuspended(Noon));
        Assert.Empty(pool.When(ByOfficer(new RemoveExpert(Expert(1).Number, "测试"))).State.Members);
    }
}
