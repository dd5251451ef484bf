using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Tenders.Support.TenderStageFixture;

namespace Trading.Grains.Tests.Tenders;

/// <summary>The organisation department signs its handover with the committee, and it takes effect later.</summary>
public sealed class AdvanceHandOverTests
{
    private static readonly Actor Attestor = TestParticipants.Officer.As(Role.Attestation);
    private static readonly CloseRecord Archive = new(TestTenderTerms.Lot);

    private static HandOver InAdvance => new(
        TestParticipants.Host.SignStatement(new HandoverRecord(
            TestTenderTerms.Id.Value, Department.Organisation, Department.Attestation, TestParticipants.Host.Sign.Id,
            Grains.Tenders.HandOver.AdvanceRemarks, TestTenderTerms.Deadline)),
        Role.Attestation, TestParticipants.Host.Pem);

    [Fact]
    public void It_is_accepted_once_from_the_evaluation_on_and_only_if_the_statement_says_so()
    {
        var plain = TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation);
        var earlier = Evaluating with { Law = LawInForce.OfRelease with { Rules = 10 } };
        var signed = Evaluating.When(Host, InAdvance);

        Drawn.AssertRefused(TenderRefusal.LotsNotFinished, Host, InAdvance);
        Evaluating.AssertRefused(TenderRefusal.LotsNotFinished, Host, plain);
        earlier.AssertRefused(TenderRefusal.LotsNotFinished, Host, InAdvance);
        signed.AssertRefused(TenderRefusal.AlreadySigned, Host, InAdvance);
        Assert.Equal<bool?>(
            [null, true, null, null],
            new[] { Drawn, Evaluating, signed, Awarded }.Select(one => TenderViews.Of(one.State)!.AcceptsAdvanceHandOver));
    }

    [Fact]
    public void The_organisation_department_stays_responsible_until_attestation_archives_the_finished_tender()
    {
        var signed = Candidates.When(Host, InAdvance);
        var awarded = signed.At(Awarded.Now).When(TestParticipants.Tenderee.As(Role.Tenderee), Award(Candidates));

        signed.AssertRefused(TenderRefusal.DeskElsewhere, Attestor, Archive);
        Assert.Equal(Role.Organisation, awarded.State.Desk);
        Assert.DoesNotContain(TenderTasks.Of(awarded.State, Host, awarded.Now), task => task.Command == "hand_over");
        Assert.Equal("close_record", Assert.Single(TenderTasks.Of(awarded.State, Attestor, awarded.Now)).Command);
        awarded.AssertRefused(TenderRefusal.ActedInOtherDepartment, TestParticipants.Host.As(Role.Attestation), Archive);
        Assert.Equal(Role.Attestation, awarded.When(Attestor, Archive).State.Desk);
    }
}
