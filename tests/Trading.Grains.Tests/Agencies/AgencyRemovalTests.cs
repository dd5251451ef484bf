using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Selections.AgencySelectionFixture;
using Pool = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Agencies.AgencyPool, Trading.Grains.Agencies.AgencyCommand, Trading.Grains.Agencies.AgencyEvent, Trading.Grains.Agencies.AgencyRules>;

namespace Trading.Grains.Tests.Agencies;

/// <summary>
/// Tests the removal (清退) of an agency from the pool, and appeals. A removed agency keeps its history. An automatic
/// penalty is lifted if an appeal restores the credit points that caused it.
/// </summary>
public sealed class AgencyRemovalTests
{
    private static readonly PartyId AgencyParty = TestParticipants.Bidders[0].Party;

    private static readonly ApplyAgency Application = new(new Agency(AgencyParty, "测试造价咨询公司", [new AgencyOffer(Service)], 2, ""));

    private static readonly Pool Admitted = Pool.Initial("test").When(Agency(Application)).When(Reception(new ReviewAgency(AgencyParty, true)));

    private static readonly DateTimeOffset TwoWeeksLater = Monday.AddDays(14);

    private static DateTimeOffset BanEndsAt => TwoWeeksLater.AddMonths(AgencyMarketRulePack.Current.Credit.RemovedMonths);

    [Fact]
    public void A_removed_agency_can_reapply_after_its_ban_ends_and_keeps_its_credit_score_and_past_assignments()
    {
        var order = new AgencyOrder(SelectionId.Create("S1"), Service, TestParticipants.TendereeCode, SelectionMode.Draw, 1_000, TwoWeeksLater);
        var removed = Admitted.When(By(null, Role.Platform, new NoteOrder(AgencyParty, order), TwoWeeksLater)).When(Officer(new RemoveAgency(AgencyParty, "出具虚假报告"), TwoWeeksLater))
            // Credit points deducted after the removal still count when the agency reapplies.
            .When(Officer(new AssessAgency(AgencyParty, 30, "超期"), TwoWeeksLater.AddMonths(3)));
        var member = removed.State.Find(AgencyParty)!;
        Assert.Equal(("出具虚假报告", BanEndsAt, false), (member.Removed!.Reason, member.Removed.Until, member.IsAdmitted(TwoWeeksLater)));
        Assert.Equal(AgencyEligibility.NotAdmitted, AgencyEligibility.FindExclusionReason(
            TermsOf(SelectionMode.Draw), TestParticipants.TendereeCode, AgencyStanding.Of(removed.State, member, Service, TwoWeeksLater)));
        removed.AssertRefused(Officer(new RemoveAgency(AgencyParty, "再次"), TwoWeeksLater), AgencyRefusal.AgencyUnknown);

        removed.AssertRefused(Agency(Application, BanEndsAt.AddMilliseconds(-1)), AgencyRefusal.AgencyBarred);
        // The reapplying agency is not admitted yet: like a new applicant, it first needs a review and a public notice.
        var again = removed.When(Agency(Application, BanEndsAt)).State.Find(AgencyParty)!;
        Assert.Equal((70, 1, null, null), (again.Credit(BanEndsAt), again.Orders.Length, again.Removed, again.AdmittedAt));
    }

    [Theory]
    [InlineData(AgencyEligibility.Suspended)]
    [InlineData(AgencyEligibility.NotAdmitted)]
    [InlineData(AgencyEligibility.CreditLow)]
    public void Only_its_authoritys_sanction_takes_an_agency_out_of_a_running_selection(string exclusion)
    {
        AgencyCommand sanction = exclusion switch
        {
            AgencyEligibility.Suspended => new SuspendAgency(AgencyParty, BanEndsAt, "接受调查"),
            AgencyEligibility.NotAdmitted => new RemoveAgency(AgencyParty, "出具虚假报告"),
            _ => new AssessAgency(AgencyParty, 20, "超期"),
        };
        var (terms, authority) = (TermsOf(SelectionMode.Draw) with { CreditLine = 90 }, TestParticipants.Supervisor);
        var byOfficer = Admitted.When(Officer(sanction, TwoWeeksLater));
        var bySupervisor = Admitted.When(By(authority, Role.Supervisor, sanction, TwoWeeksLater));

        Assert.Null(Exclusion(byOfficer, TwoWeeksLater, authority.Party));
        Assert.Equal(exclusion, Exclusion(byOfficer, TwoWeeksLater.AddTicks(1), authority.Party));
        Assert.Equal(exclusion, Exclusion(bySupervisor, TwoWeeksLater, authority.Party));
        Assert.Null(Exclusion(bySupervisor, TwoWeeksLater, TestParticipants.AgencyCode));

        // Each sanction is judged by itself, whatever the other official adds.
        var onePoint = new AssessAgency(AgencyParty, 1, "迟报");
        var mixed = byOfficer.When(By(authority, Role.Supervisor, onePoint, TwoWeeksLater));
        Assert.Null(Exclusion(mixed, TwoWeeksLater, authority.Party));
        mixed = bySupervisor.When(Officer(onePoint, TwoWeeksLater));
        Assert.Equal(exclusion, Exclusion(mixed, TwoWeeksLater, authority.Party));

        string? Exclusion(Pool pool, DateTimeOffset published, PartyId approver) => AgencyEligibility.FindExclusionReason(
            terms, TestParticipants.TendereeCode,
            pool.State.StandingOf(AgencyParty, terms, published, approver, TwoWeeksLater.AddDays(3)));
    }

    [Fact]
    public void Only_the_authority_shortens_its_suspension_even_after_an_officer_has_extended_it()
    {
        static SuspendAgency For(int days) => new(AgencyParty, Monday.AddDays(days), "接受调查");
        var extended = Admitted.When(By(TestParticipants.Supervisor, Role.Supervisor, For(30))).When(Officer(For(40)));

        extended.AssertRefused(Officer(For(29)), AgencyRefusal.AgencySuspendedByAuthority);
        Assert.Equal(Monday.AddDays(30), extended.When(Officer(For(30))).State.Find(AgencyParty)!.SuspendedUntil);
        var shortened = extended.When(By(TestParticipants.Supervisor, Role.Supervisor, For(5)));
        Assert.Equal(Monday.AddDays(5), shortened.State.Find(AgencyParty)!.SuspendedUntil);
    }

    [Fact]
    public void A_legacy_removal_event_does_not_bar_a_new_application()
    {
        var old = AgencyRules.Evolve(Admitted.State, new AgencyRemoved(AgencyParty, "测试") { At = TwoWeeksLater, By = TestParticipants.Officer.As(Role.Attestation) });
        Assert.False(old.Find(AgencyParty)!.IsAdmitted(TwoWeeksLater));
        new Pool(old, []).When(Agency(Application, TwoWeeksLater));
    }

    [Fact]
    public void A_successful_appeal_lifts_the_suspension_caused_by_the_deducted_credit_points()
    {
        var suspended = Admitted.When(Officer(new AssessAgency(AgencyParty, 30, "超期"))).When(Officer(new AssessAgency(AgencyParty, 11, "未到场")));
        Assert.Equal(AgencyRules.CreditLow, suspended.State.Find(AgencyParty)!.Suspension);
        var appealed = suspended.When(Agency(new AppealAgency(AgencyParty, 2, "已到场")));
        Assert.True(DecideAppeal(appealed, 2, deductionUpheld: true).IsSuspended(Monday));
        Assert.Equal((false, 70), (DecideAppeal(appealed, 2, deductionUpheld: false).IsSuspended(Monday), DecideAppeal(appealed, 2, deductionUpheld: false).Credit(Monday)));

        // After a further deduction, the credit score stays below the threshold even if the appeal succeeds, so the
        // agency remains suspended.
        var lower = appealed.When(Officer(new AssessAgency(AgencyParty, 30, "转包")));
        Assert.True(DecideAppeal(lower, 2, deductionUpheld: false).IsSuspended(Monday));
    }

    [Fact]
    public void A_manual_suspension_stays_when_an_appeal_lifts_the_automatic_one()
    {
        var both = Admitted.When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, "接受调查"))).When(Officer(new AssessAgency(AgencyParty, 41, "超期")))
            .When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交")));
        var member = DecideAppeal(both, 1, deductionUpheld: false);
        Assert.Equal(("接受调查", TwoWeeksLater), (member.Suspension, member.SuspendedUntil));

        var later = Admitted.When(Officer(new AssessAgency(AgencyParty, 41, "超期"))).When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, "接受调查")))
            .When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交")));
        Assert.Equal("接受调查", DecideAppeal(later, 1, deductionUpheld: false).Suspension);
    }

    [Fact]
    public void A_manual_suspension_does_not_shorten_an_automatic_one()
    {
        var end = Monday.AddMonths(AgencyMarketRulePack.Current.Credit.SuspendedMonths);
        var automatic = Admitted.When(Officer(new AssessAgency(AgencyParty, 41, "超期")));
        var extended = automatic.When(Officer(new SuspendAgency(AgencyParty, end.AddDays(1), "接受调查")));
        Assert.Equal(end.AddDays(1), extended.State.Find(AgencyParty)!.SuspendedUntil);

        foreach (var pool in new[] { automatic, extended })
        {
            var member = pool.When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, "接受调查"))).State.Find(AgencyParty)!;
            Assert.Equal((AgencyRules.CreditLow, end), (member.Suspension, member.SuspendedUntil));
            Assert.Single(member.RuledOut);
        }
    }

    [Fact]
    public void An_appeal_lifts_an_automatic_suspension_that_a_longer_manual_one_covers()
    {
        var lifted = Admitted.When(Officer(new AssessAgency(AgencyParty, 41, "超期"))).When(Officer(new SuspendAgency(AgencyParty, Monday.AddYears(1), "接受调查")))
            .When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交")))
            .When(By(TestParticipants.Supervisor, Role.Supervisor, new DecideAgencyAppeal(AgencyParty, 1, false, "已核实")));
        Assert.Equal(Monday.AddYears(1), lifted.State.Find(AgencyParty)!.SuspendedUntil);
        Assert.Equal(TwoWeeksLater, lifted.When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, "调查结束"))).State.Find(AgencyParty)!.SuspendedUntil);
    }

    [Fact]
    public void Low_credit_during_a_longer_manual_suspension_starts_an_automatic_one_that_outlasts_a_shortened_manual_one()
    {
        var end = Monday.AddMonths(AgencyMarketRulePack.Current.Credit.SuspendedMonths);
        var both = Admitted.When(Officer(new SuspendAgency(AgencyParty, Monday.AddYears(1), "接受调查"))).When(Officer(new AssessAgency(AgencyParty, 41, "超期")));
        var member = both.State.Find(AgencyParty)!;
        Assert.Equal(("接受调查", Monday.AddYears(1), end), (member.Suspension, member.SuspendedUntil, member.Covered?.Until));

        var shortened = both.When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, "调查结束"))).State.Find(AgencyParty)!;
        Assert.Equal((AgencyRules.CreditLow, end), (shortened.Suspension, shortened.SuspendedUntil));

        var extended = both.When(Officer(new AssessAgency(AgencyParty, 1, "未到场"), TwoWeeksLater)).State.Find(AgencyParty)!;
        Assert.Equal((1, null), (extended.RuledOut.Length, extended.Removed));

        var restored = DecideAppeal(both.When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交"))), 1, deductionUpheld: false);
        Assert.Equal(("接受调查", Monday.AddYears(1), null), (restored.Suspension, restored.SuspendedUntil, restored.Covered));
    }

    [Fact]
    public void An_appeal_does_not_lift_a_manual_sanction_whose_reason_equals_a_cause_code()
    {
        var appealed = Admitted.When(Officer(new AssessAgency(AgencyParty, 1, "超期"))).When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交")));

        var suspended = DecideAppeal(appealed.When(Officer(new SuspendAgency(AgencyParty, TwoWeeksLater, AgencyRules.CreditLow))), 1, deductionUpheld: false);
        Assert.Equal((TwoWeeksLater, 0), (suspended.SuspendedUntil, suspended.RuledOut.Length));

        var removed = DecideAppeal(appealed.When(Officer(new RemoveAgency(AgencyParty, AgencyRules.RuledOutAgain))), 1, deductionUpheld: false);
        Assert.Equal("“SUSPENDED_AGAIN”", removed.Removed?.Reason);
    }

    [Fact]
    public void A_legacy_manual_suspension_event_still_replaces_an_automatic_suspension()
    {
        var automatic = Admitted.When(Officer(new AssessAgency(AgencyParty, 41, "超期")));
        var legacy = new AgencySuspended(AgencyParty, TwoWeeksLater, "接受调查") { At = Monday, By = TestParticipants.Officer.As(Role.Attestation) };
        Assert.Equal(TwoWeeksLater, AgencyRules.Evolve(automatic.State, legacy).Find(AgencyParty)!.SuspendedUntil);
    }

    [Fact]
    public void A_second_suspension_within_a_year_removes_the_agency_unless_an_appeal_reverses_one()
    {
        var rule = AgencyMarketRulePack.Current.Credit;
        var once = Admitted.When(Officer(new AssessAgency(AgencyParty, 41, "超期")));
        Assert.Null(once.When(Officer(new AssessAgency(AgencyParty, 1, "未到场"), TwoWeeksLater)).State.Find(AgencyParty)!.Removed);

        var suspensionEnd = Monday.AddMonths(rule.SuspendedMonths);
        var twice = once.When(Officer(new AssessAgency(AgencyParty, 1, "未到场"), suspensionEnd));
        Assert.Equal(AgencyRules.RuledOutAgain, twice.State.Find(AgencyParty)!.Removed!.Reason);

        var appealed = twice.When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交"), suspensionEnd));
        Assert.NotNull(DecideAppeal(appealed, 1, deductionUpheld: true, suspensionEnd).Removed);
        var undone = DecideAppeal(appealed, 1, deductionUpheld: false, suspensionEnd);
        Assert.Equal((null, true, false), (undone.Removed, undone.IsAdmitted(suspensionEnd), undone.IsSuspended(suspensionEnd)));

        // An agency that an officer removed manually stays removed even if an appeal restores its credit points.
        var removed = once.When(Officer(new RemoveAgency(AgencyParty, "出具虚假报告"))).When(Agency(new AppealAgency(AgencyParty, 1, "已按期提交")));
        Assert.NotNull(DecideAppeal(removed, 1, deductionUpheld: false).Removed);
    }

    private static AgencyMember DecideAppeal(Pool pool, int assessment, bool deductionUpheld, DateTimeOffset? at = null) =>
        pool.When(By(TestParticipants.Supervisor, Role.Supervisor, new DecideAgencyAppeal(AgencyParty, assessment, deductionUpheld, "已核实"), at)).State.Find(AgencyParty)!;

    private static CommandEnvelope<AgencyCommand> Agency(AgencyCommand command, DateTimeOffset? at = null) => By(TestParticipants.Bidders[0], Role.Bidder, command, at);

    private static CommandEnvelope<AgencyCommand> Reception(AgencyCommand command, DateTimeOffset? at = null) => By(TestParticipants.Reception, Role.Reception, command, at);

    private static CommandEnvelope<AgencyCommand> Officer(AgencyCommand command, DateTimeOffset? at = null) => By(TestParticipants.Officer, Role.Attestation, command, at);

    private static CommandEnvelope<AgencyCommand> By(TestPerson? person, Role role, AgencyCommand command, DateTimeOffset? at = null) =>
        new(CommandId.Create(Guid.NewGuid().ToString("N")), person?.As(role) ?? Actor.Platform, at ?? Monday, command);
}
