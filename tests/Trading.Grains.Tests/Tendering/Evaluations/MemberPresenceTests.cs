using Trading.Grains.Dossiers;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Grains.Venues;
using Trading.Grains.Workstations;

namespace Trading.Grains.Tests.Evaluations;

public sealed class MemberPresenceTests
{
    private static readonly LotId Lot = TestTenderTerms.Lot;
    private static readonly Actor Supervisor = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly ExcusePresence Excuse = new(Lot, 2, "门禁故障");
    private static readonly CommitteeScenario Formed = CommitteeScenario.Form(TenderStageFixture.Evaluating);
    private static readonly CommitteeScenario Scoring = Formed.DeclareAndElectChair().SubmitReview().EndReview();
    private static readonly DateTimeOffset Now = Scoring.Play.Now;
    private static readonly TenderId TenderId = Scoring.Play.State.Id;
    private static readonly SeatBooking Booking = new(1, [], Now, Now.AddHours(1), TenderId, Lot, null);

    private static readonly SeatCheckIn FirstCheckIn = new(
        1, 1, Booking.Until, TenderId, Lot, new Workstation("A-1", "评标室", "评标区", true), null,
        Scoring.MemberActor(1).Certificate, CheckInKind.Seen, null, false, false, Now, Actor.Platform);

    [Theory]
    [InlineData(Seating.NotCheckedIn)]
    [InlineData(Seating.CheckedOut)]
    [InlineData(Seating.LeftSeat)]
    public void An_absent_member_can_write_but_neither_read_nor_sign_and_the_supervisor_is_warned(Seating seating)
    {
        var absent = Note(Scoring, seating);

        Assert.Empty(absent.RoomOf(2).Readable());
        absent.AssertRefused(EvaluationRefusal.MemberNotPresent, 2, Scoring.ScoreSheetCommand(2));
        Assert.Single(absent.When(2, new PostDiscussion(Lot, "我被签退了")).Evaluation.Messages);
        Assert.Equal(["members_not_seated"], Warnings(absent));
        Assert.NotEmpty(absent.RoomOf(1).Bids);
        Assert.False(MemberPresenceRules.HasLongAbsence(absent.Evaluation, Now.AddHours(1)));
    }

    [Fact]
    public void A_lost_picture_warns_but_does_not_bar() =>
        Assert.Equal(["members_not_seated"], Warnings(Note(Scoring, Seating.CameraLost).SubmitScoreSheet(2)));

    [Fact]
    public void A_committee_of_an_earlier_release_is_not_barred()
    {
        var evaluation = Note(Scoring, Seating.NotCheckedIn).Evaluation;
        var earlier = evaluation with { Formed = evaluation.Formed with { Edition = 11 } };

        Assert.False(MemberPresenceRules.IsBarred(earlier, earlier.Seats[1]));
    }

    [Fact]
    public void A_member_who_never_checked_in_needs_an_officers_exception()
    {
        var absent = Note(Scoring, Seating.NotCheckedIn);
        var longest = Excuse with { Reason = new string('字', ExcusePresence.MaximumReason) };

        absent.AssertRefused(EvaluationRefusal.MemberNotPresent, 2, Excuse);
        absent.AssertRefused(TenderRefusal.NotCommitteeMember, 1, Excuse);
        absent.Play.AssertRefused(TenderRefusal.SeatUnknown, Supervisor, Excuse with { Member = 6 });
        absent.AssertRefused(TenderRefusal.TextMalformed, 2, longest with { Reason = longest.Reason + "字" });
        var tooLong = absent.Play.Decide(Supervisor, longest with { Reason = longest.Reason + "字" });
        Assert.StartsWith(
            "Enter 1 to 200 characters", Assert.IsType<Decision<TenderEvent>.Refused>(tooLong).Refusal.English,
            StringComparison.Ordinal);
        Assert.Equal(["presence_exceptions"], Warnings(absent.When(Supervisor, longest).SubmitScoreSheet(2)));
    }

    [Fact]
    public void Neither_a_check_out_nor_a_late_booking_can_silence_a_member()
    {
        var signing = Note(Scoring.After(30).ScoreAll().SubmitReport(), Seating.NotCheckedIn);

        Assert.NotEmpty(Note(Scoring, Seating.CheckedOut).When(2, Excuse).RoomOf(2).Bids);
        Assert.NotNull(signing.When(2, Excuse).Sign(2, "不同意").Evaluation.Seats[1].Signed);
    }

    [Fact]
    public void A_barred_member_reads_neither_the_report_nor_the_scores()
    {
        var signing = Note(Scoring.After(30).ScoreAll().SubmitReport(), Seating.NotCheckedIn);
        (bool, bool) Reads(int member) => (
            ReportView.Of(signing.Play.State, Lot, signing.MemberActor(member)) is not null,
            EvaluationViews.SeesSheets(signing.Play.State, signing.Lot, signing.MemberActor(member)));

        Assert.Equal(((true, true), (false, false)), (Reads(1), Reads(2)));
    }

    [Fact]
    public void An_exception_ends_with_its_day_or_its_cause()
    {
        var excused = Note(Scoring, Seating.NotCheckedIn).When(Supervisor, Excuse);
        var midnight = BeijingDay.StartOf(BeijingDay.Of(Now).AddDays(1));
        bool IsBarredAt(DateTimeOffset at) =>
            Note(excused with { Play = excused.Play.At(at) }, Seating.NotCheckedIn).RoomOf(2).IsBarred();

        Assert.False(IsBarredAt(midnight.AddTicks(-1)));
        Assert.True(IsBarredAt(midnight));
        Assert.True(Note(Note(excused, Seating.Seated), Seating.CheckedOut).RoomOf(2).IsBarred());
    }

    [Theory]
    [InlineData(null, Seating.CameraLost)]
    [InlineData(SeatFinding.There, Seating.Seated)]
    [InlineData(SeatFinding.Excused, Seating.LeftSeat)]
    [InlineData(SeatFinding.Left, Seating.LeftSeat)]
    public void A_person_decides_what_a_lost_picture_means(SeatFinding? finding, Seating expected)
    {
        var look = finding is { } found ? new SeatLook(found, null, Now, Actor.Platform) : null;
        var loss = new SeatLoss(Now, SeatSign.PageClosed) { Look = look };
        static Seating After(SeatLoss one) => SeatingRules.Of(
            new DoorDay(null, BeijingDay.Of(Now)) { CheckIns = [FirstCheckIn with { Losses = [one] }] },
            TenderId, FirstCheckIn.Certificate);

        Assert.Equal(expected, After(loss));
        Assert.Equal(Seating.Seated, After(loss with { BackAt = Now }));
    }

    [Fact]
    public void Only_a_booking_cancelled_before_it_began_or_an_earlier_committees_does_not_count()
    {
        Assert.True(SeatingRules.IsBooked([Booking with { IsReleased = true }], Lot, Now));
        Assert.False(SeatingRules.IsBooked([Booking with { IsReleased = true, Until = Now }], Lot, Now));
        Assert.False(SeatingRules.IsBooked([Booking], Lot, Now.AddDays(1)));
    }

    [Fact]
    public void The_dossier_accounts_for_every_member()
    {
        var state = Note(Scoring, Seating.NotCheckedIn).When(Supervisor, Excuse)
            .Replace(3, CommitteeScenario.Reserves[0]).Play.State;
        var collector = new DossierDocumentCollector(state, Lot, new Dictionary<PartyId, string>());

        PresenceDocumentFiler.Add(collector, new TenderAttendance([], [Booking], [FirstCheckIn], []));

        var rows = collector.Papers.SelectMany(one => one.Tables ?? []).SelectMany(one => one.Rows).ToArray();
        Assert.Equal(["2", "3", "3", "4", "5"], rows.Where(row => row.Contains("从未签到")).Select(row => row[0]));
        Assert.Contains(rows, row => row.Contains(Excuse.Reason));
        Assert.Equal(DossierGaps.CheckIns, Assert.Single(collector.Missing));
    }

    private static CommitteeScenario Note(CommitteeScenario scenario, Seating seating) =>
        scenario.When(Actor.Platform, new NoteAbsence(Lot, 2, null) { Seating = seating });

    private static IEnumerable<string> Warnings(CommitteeScenario scenario) => scenario.RoomOf(Supervisor).Signs
        .Select(one => one.Rule).Where(rule => rule is "members_not_seated" or "presence_exceptions");
}
