using Trading.Grains.Outages;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Register = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Outages.OutageRegister, Trading.Grains.Outages.OutageCommand, Trading.Grains.Outages.OutageEvent,
    Trading.Grains.Outages.OutageRules>;

namespace Trading.Grains.Tests.Outages;

/// <summary>The register of losses. The machine was rolled back to 10:00 and started again at 12:00.</summary>
public sealed class ProvenLossTests
{
    private static readonly DateTimeOffset Snapshot = TestTenderTerms.Beijing(2026, 3, 10, 10, 0).ToUniversalTime();
    private static readonly DateTimeOffset Started = Snapshot.AddHours(2), Now = Snapshot.AddHours(4), Began = Snapshot.AddDays(-8);
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly SupervisedProcedure Tender = new("tender", "T1", "测试", null, [Supervisor.Party]);

    private static readonly Register RolledBack = Register.Initial(IOutageGrain.Key)
        .When(By(Actor.Platform, new RecordOutage(new(OutageCause.Down, Snapshot, Started))));

    [Fact]
    public void All_receipts_of_one_rollback_make_one_loss_for_each_procedure_and_name_nobody()
    {
        var register = RolledBack.When(Present(Snapshot.AddHours(1))).When(Present(Snapshot.AddSeconds(-30)))
            .When(Present(Snapshot.AddHours(1))).When(Present(Snapshot.AddHours(1), Tender with { Id = "T2" }));

        Assert.Equal([("T1", 2), ("T2", 1)], register.State.Losses.Select(loss => (loss.Procedure.Id, loss.Acts.Length)));
        Assert.All(register.State.Losses, loss => Assert.Equal(Proven(Snapshot.AddMinutes(-1), Started), loss.Period));
        Assert.All(register.Events.OfType<LossProven>(), one => Assert.Equal(Actor.Withheld, one.By));
        Assert.Single(register.State.Pending);
    }

    [Fact]
    public void Without_a_recorded_outage_the_loss_covers_every_receipt_that_exists_by_then()
    {
        var register = Register.Initial(IOutageGrain.Key).When(Present(Snapshot)).When(Present(Began.AddHours(1)));

        Assert.Equal(Proven(Began, Now), Assert.Single(register.State.Losses).Period);
    }

    [Fact]
    public void A_receipt_from_an_operators_restore_proves_no_further_period()
    {
        var restore = new ServiceOutage(OutageCause.Down, Snapshot, Started) { IsRestore = true };
        var register = Register.Initial(IOutageGrain.Key).When(By(Actor.Platform, new RecordOutage(restore))).When(Present(Snapshot));

        Assert.Equal(restore, Assert.Single(register.State.Losses).Period);
    }

    [Fact]
    public void Only_the_procedures_own_supervisor_reviews_and_an_act_that_it_has_not_seen_stays_open()
    {
        var (two, review) = (RolledBack.When(Present(Snapshot)).When(Present(Snapshot.AddMinutes(5))), new ReviewLoss(1, 1, "属实"));

        two.AssertRefused(By(TestParticipants.Host.As(Role.Supervisor), review), SettingsRefusal.NotThisActor);
        two.AssertRefused(By(Supervisor, review with { Acts = 3 }), OutageRefusal.LossUnknown);
        two.AssertRefused(By(Supervisor, review with { Reason = " " }), FieldRefusal.Of("reason"));
        var partly = two.When(By(Supervisor, review));
        partly.AssertRefused(By(Supervisor, review), OutageRefusal.LossUnknown);
        var reviewed = partly.When(By(Supervisor, review with { Acts = 2 }));

        // Three working hours remain at 14:00.
        DateTimeOffset? due = TestTenderTerms.Beijing(2026, 3, 11, 10, 0);
        Register[] steps = [partly, reviewed, reviewed.When(Present(Snapshot)), reviewed.When(Present(Snapshot.AddMinutes(9)))];
        Assert.Equal([due, null, null, due], steps.Select(one => one.State.Losses[0].Due));
    }

    [Fact]
    public void One_loss_lists_a_limited_number_of_acts()
    {
        var register = Enumerable.Range(0, ProvenLoss.ActLimit + 1).Aggregate(RolledBack, (one, n) => one.When(Present(Snapshot.AddSeconds(n))));

        Assert.Equal(ProvenLoss.ActLimit, Assert.Single(register.State.Losses).Acts.Length);
    }

    private static ServiceOutage Proven(DateTimeOffset since, DateTimeOffset until) =>
        new(OutageCause.Down, since, until) { IsRestore = true, IsProven = true };

    private static CommandEnvelope<OutageCommand> Present(DateTimeOffset received, SupervisedProcedure? procedure = null) => By(
        TestParticipants.Bidders[0].As(Role.Bidder),
        new PresentReceipt(procedure ?? Tender, Began, new("bid_submitted", Digest.OfUtf8($"{received:O}"), received)));

    private static CommandEnvelope<OutageCommand> By(Actor actor, OutageCommand command) => new(CommandId.Create("c"), actor, Now, command);
}
