using System.Text.Json;
using Trading.Grains.Cards;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Draws.ExpertDrawFixture;

namespace Trading.Grains.Tests.Experts;

/// <summary>The notifier cannot shape a committee unnoticed, and does not know whose committee it calls.</summary>
public sealed class RecordedRefusalTests
{
    internal static readonly RecordedRefusal Recorded =
        new(Expert(1).Number, Expert(1).Party, "R1", Conditions.Tender, Conditions.Lot, Meeting);

    [Fact]
    public void Only_the_expert_disputes_a_recorded_refusal_once_and_within_a_week_of_the_meeting()
    {
        var noted = ExpertPoolFixture.Entered.When(ExpertPoolFixture.By(Actor.Platform, new NoteRefusal(Recorded)));
        var dispute = ExpertPoolFixture.ByExpert(1, new DisputeRefusal("R1"));

        noted.AssertRefused(ExpertPoolFixture.ByExpert(2, dispute.Command), ExpertRefusal.NothingToDispute);
        noted.AssertRefused(dispute with { ReceivedAt = Meeting.AddDays(7) }, ExpertRefusal.NothingToDispute);
        noted.When(dispute with { ReceivedAt = Meeting.AddDays(7).AddTicks(-1) }).AssertRefused(dispute, ExpertRefusal.NothingToDispute);
    }

    [Theory]
    [InlineData(2, 2, 13, false)]
    [InlineData(4, 3, 13, true)]
    [InlineData(6, 3, 13, true)]
    [InlineData(7, 3, 13, false)]
    [InlineData(4, 3, 12, false)]
    public void A_run_of_refusals_is_recorded_for_the_supervisor(int seats, int refused, int rules, bool isRecorded)
    {
        var tender = TenderStageFixture.Published.State with { NotedLaws = [new("", rules)] };
        var room = DrawRoom.Of(Calling.State)! with
        {
            Terms = Conditions with { Take = seats }, Calls = new(seats + refused, seats, refused) { Refused = refused },
        };
        var warnings = RecordedWarnings.Of(new WarningRuleInputs(tender, tender.Lots[TestTenderTerms.Lot], Noon) { Draws = [room] });
        Assert.Equal(isRecorded, warnings.Any(one => one.Row.Id == "expert_refusals"));
    }

    [Fact]
    public void The_notifier_sees_the_meeting_but_nothing_of_the_project()
    {
        var room = DrawRoom.Of(Calling.State)!;
        Actor[] notifier = [ByNotifier(new NoteTold(0)).Actor];
        var seen = room.AsSeenBy(notifier, Noon)!;

        Assert.False(room.IsVisibleTo(notifier, Noon));
        Assert.Equal((Meeting, room.Terms.Notifier, room.Calls), (seen.Terms.Meeting, seen.Terms.Notifier, seen.Calls));
        var json = JsonSerializer.Serialize(seen, GrainJson.Options);
        Assert.All(
            [Conditions.Tender.Value, Conditions.Specialty, TestParticipants.TendereeCode.Value],
            secret => Assert.DoesNotContain(secret, json, StringComparison.Ordinal));
        Assert.Null(room.AsSeenBy([TestParticipants.Bidders[0].As(Role.Bidder)], Noon));
    }

    [Fact]
    public void An_expert_whom_another_committee_expects_is_replaced_but_not_told_to_stay_away()
    {
        var place = Calling.State.Waiting.First();
        var replaced = Calling.When(ByNotifier(new NoteAnswer(place, SeatAnswer.Accepts)))
            .When(BySystem(new NoteAnswer(place, SeatAnswer.DrawnBefore) { SitsElsewhere = true }));
        Assert.Empty(replaced.State.Accepted);
        Assert.Empty(replaced.State.ToDismiss);
    }
}
