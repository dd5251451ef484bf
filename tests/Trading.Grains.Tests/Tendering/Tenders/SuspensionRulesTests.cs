using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

public sealed class SuspensionRulesTests
{
    private static readonly Actor _authority = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor _tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly OrderStop _suspend = new("建监停〔2026〕1号", "对投诉事项进行调查");
    private static readonly LiftStop _lift = new(1, "建监复〔2026〕1号");

    private static string? CodeOf(Decision<TenderEvent> decision) => (decision as Decision<TenderEvent>.Refused)?.Refusal.Code;

    /// <summary>
    /// Lists the commands that no suspension blocks, so that adding a command forces a decision about it.
    /// </summary>
    [Fact]
    public void Only_the_listed_commands_are_exempt_from_suspension() => Assert.Equal(
        [
            "accept_custody", "address_committee", "amend_documents", "announce_site_visit", "announce_tender_resumption", "annul_lot", "answer_clarification", "answer_hearing", "answer_hold", "answer_invitation", "answer_objection", "answer_validity_extension", "argue_source", "ask_custody_test", "ask_question", "bind_ruling", "change_method", "close_bidding",
            "confirm_amendment", "confirm_custodian_key", "decide_hearing", "decide_lost_period", "excuse_presence", "hand_over", "interrupt_tender", "keep_contract", "keep_deadline", "leave_talks", "lift_stop", "list_invitees", "look_up_credit", "note_absence", "note_contract", "note_contract_end", "note_contract_filing", "note_fees", "note_place",
            "note_reevaluation_report", "note_refund", "note_site_attendance", "note_source_approval", "note_written_report", "object_to_documents", "object_to_result", "object_to_source", "open_hearing", "order_reevaluation", "order_stop", "publish_answers", "publish_contract", "publish_tender",
            "raise_objection", "record_site_visit", "register_tender", "reopen_session", "request_draw", "request_validity_extension", "resume_opening", "revoke_mandate", "sign_live_set", "sign_mandate", "state_source", "suspend_opening", "withdraw_bid", "withdraw_hearing", "withdraw_objection",
        ],
        TenderCommandDefinition.All.Where(definition => definition.PhaseAt(LotStage.Evaluating) is null).Select(definition => definition.Name).Order(StringComparer.Ordinal));

    [Fact]
    public void During_a_suspension_score_sheets_are_refused_with_the_suspension_order_number_but_objections_are_accepted()
    {
        var scenario = CommitteeFixture.Scoring;
        var suspended = scenario.When(_authority, _suspend with { Phases = [TenderPhase.Evaluation] });

        Assert.Null(CodeOf(scenario.Decide(CommitteeFixture.MemberActor(0), CommitteeFixture.Commit(scenario, 0))));
        var refused = Assert.IsType<Decision<TenderEvent>.Refused>(suspended.Decide(CommitteeFixture.MemberActor(0), CommitteeFixture.Commit(scenario, 0))).Refusal;

        Assert.Equal(TenderRefusal.Stopped.Code, refused.Code);
        Assert.Equal(_suspend.Notice, refused.Facts["notice"]);
        Assert.Null(CodeOf(TenderStageFixture.Candidates.When(_authority, _suspend).After(TimeSpan.FromMinutes(1)).Decide(TenderStageFixture.BidderActor(2), TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot))));
    }

    [Fact]
    public void A_suspension_hides_blocked_tasks_and_gives_the_authority_a_task_to_lift_it()
    {
        var suspended = CommitteeFixture.Scoring.When(_authority, _suspend);

        Assert.Contains(TenderTasks.Of(CommitteeFixture.Scoring.State, CommitteeFixture.MemberActor(0), CommitteeFixture.Scoring.Now), task => task.Command == "commit_sheet");
        Assert.Empty(TenderTasks.Of(suspended.State, CommitteeFixture.MemberActor(0), suspended.Now));
        Assert.Contains(TenderTasks.Of(suspended.State, _authority, suspended.Now), task => task.Command == "lift_stop");
        Assert.Equal(suspended.State.Stops[0].Ordered.Notice, Assert.Single(TenderViews.Of(suspended.State)!.Stops).Notice);
    }

    [Fact]
    public void If_the_deadline_passes_during_a_suspension_bidding_continues_until_an_extended_deadline()
    {
        // The suspension is ordered five days before the bid deadline.
        var ordered = TestTenderTerms.Beijing(2026, 3, 18, 15, 0);
        var suspended = TenderStageFixture.Published.At(ordered).When(_authority, _suspend);
        var late = suspended.At(TestTenderTerms.Deadline.AddHours(3)).When(TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
        late.AssertRefused(TenderRefusal.DeadlineSuspended, Actor.Platform, new CloseBidding(TestTenderTerms.Lot));
        Assert.True(TenderViews.Of(late.State)!.IsDeadlineSuspended);

        var lifted = late.At(TestTenderTerms.Beijing(2026, 4, 1, 9, 0)).When(_authority, _lift);
        lifted.AssertRefused(TenderRefusal.DeadlineSuspended, Actor.Platform, new CloseBidding(TestTenderTerms.Lot));
        Assert.Contains(TenderTasks.Of(lifted.State, TenderStageFixture.Host, lifted.Now), task => task.Command == "amend_documents");

        // The 16 suspended days from 18 March to 2 April are not counted, so the deadline moves from 23 March to 8
        // April.
        var published = lifted.At(TestTenderTerms.Beijing(2026, 4, 2, 9, 0));
        published.AssertRefused(TenderRefusal.DeadlineAfterStop, TenderStageFixture.Host, Reschedule(published, TestTenderTerms.Beijing(2026, 4, 8, 9, 59)));
        var rescheduled = published.When(TenderStageFixture.Host, Reschedule(published, TestTenderTerms.Beijing(2026, 4, 8, 10, 0)));

        Assert.False(TenderViews.Of(rescheduled.State)!.IsDeadlineSuspended);
        rescheduled.At(TestTenderTerms.Beijing(2026, 4, 8, 10, 0)).AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(1), TestBids.Submit(TestParticipants.Bidders[1]));
        Assert.IsType<LotFailed>(Assert.Single(rescheduled.At(TestTenderTerms.Beijing(2026, 4, 8, 10, 0)).Then(Actor.Platform, new CloseBidding(TestTenderTerms.Lot))));
    }

    [Fact]
    public void A_suspension_lifted_before_the_bid_deadline_leaves_the_deadline_unchanged()
    {
        var lifted = TenderStageFixture.Published.When(_authority, _suspend).At(TestTenderTerms.Deadline.AddMinutes(-1)).When(_authority, _lift);

        Assert.False(SuspensionRules.IsDeadlineSuspended(lifted.State));
        lifted.At(TestTenderTerms.Deadline).AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
    }

    [Fact]
    public void An_opening_missed_during_a_suspension_must_be_announced_again()
    {
        var signed = TenderStageFixture.Closed.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.SignLiveSet(TenderStageFixture.Closed, 1)).When(TenderStageFixture.CustodianActor(3), TenderStageFixture.SignLiveSet(TenderStageFixture.Closed, 3));
        var begin = new BeginOpening(TestTenderTerms.Lot, TenderStageFixture.Session());
        var suspended = signed.When(_authority, _suspend);
        suspended.AssertRefused(TenderRefusal.Stopped, TenderStageFixture.Host, begin);

        var lifted = suspended.After(TimeSpan.FromDays(2)).When(_authority, _lift);
        lifted.AssertRefused(TenderRefusal.OpeningNotCalled, TenderStageFixture.Host, begin);
        var called = lifted.When(TenderStageFixture.Host, new CallOpening(TestTenderTerms.Lot, lifted.Now.AddDays(1)));
        called.AssertRefused(TenderRefusal.OpeningNotDue, TenderStageFixture.Host, begin);

        Assert.Null(CodeOf(called.After(TimeSpan.FromDays(1)).Decide(TenderStageFixture.Host, begin)));
        signed.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.Host, new CallOpening(TestTenderTerms.Lot, signed.Now.AddDays(1)));
    }

    [Theory]
    [InlineData(10, 300)]
    [InlineData(12, 350)]
    public void The_decryption_window_regains_its_remaining_time_or_since_revision_12_restarts_after_notice(int rules, int minutes)
    {
        var ends = TenderStageFixture.Begun.State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds;
        var suspended = (TenderStageFixture.Begun with { Law = LawInForce.OfRelease with { Rules = rules } }).At(ends.AddMinutes(-10)).When(_authority, _suspend);
        var lifted = suspended.After(TimeSpan.FromHours(5)).When(_authority, _lift);

        Assert.Equal(ends.AddMinutes(minutes), lifted.State.Lots[TestTenderTerms.Lot].Opening!.WindowEnds);
        Assert.Equal(new MovedEnd(TestTenderTerms.Lot, StoppedClock.Window, ends.AddMinutes(minutes)), Assert.Single(((StopLifted)lifted.Events[^1]).Moved));
    }

    /// <summary>
    /// The public notice runs from 23 March to 24:00 on the 26th. A suspension from the 25th to the 30th extends it by
    /// six days.
    /// </summary>
    [Fact]
    public void A_suspension_extends_the_public_notice_by_whole_days_and_objections_stay_open()
    {
        var suspended = TenderStageFixture.Candidates.At(TestTenderTerms.Beijing(2026, 3, 25, 16, 30)).When(_authority, _suspend);
        var over = suspended.At(TestTenderTerms.Beijing(2026, 3, 28, 9, 0));
        over.AssertRefused(TenderRefusal.Stopped, _tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates));
        Assert.Null(CodeOf(over.Decide(TenderStageFixture.BidderActor(2), TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot))));

        var lifted = over.At(TestTenderTerms.Beijing(2026, 3, 30, 9, 0)).When(_authority, _lift);
        var end = TestTenderTerms.Beijing(2026, 4, 2, 0, 0);

        Assert.Equal(end, lifted.State.Lots[TestTenderTerms.Lot].Award.Published!.Until);
        lifted.At(end.AddMilliseconds(-1)).AssertRefused(TenderRefusal.PublicityRunning, _tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates));
        Assert.Null(CodeOf(lifted.At(end).Decide(_tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates))));
    }

    [Fact]
    public void A_result_delayed_by_a_suspension_is_not_late()
    {
        var at = TestTenderTerms.Beijing(2026, 5, 6, 9, 0);
        var publish = TenderStageFixture.Evaluated.ResultPublication(TestTenderTerms.Beijing(2026, 5, 12, 0, 0));
        Assert.True(TenderStageFixture.Evaluated.At(at).Then(_tenderee, publish) is [CandidatesPublished { IsLate: true }]);

        Assert.True(TenderStageFixture.Evaluated.When(_authority, _suspend).At(at).When(_authority, _lift).Then(_tenderee, publish) is [CandidatesPublished { IsLate: null }]);
    }

    [Fact]
    public void A_suspension_pauses_the_contract_deadline_but_allows_recording_an_earlier_signing()
    {
        var awarded = TenderStageFixture.Awarded;
        var suspended = awarded.After(TimeSpan.FromDays(3)).When(_authority, _suspend);
        var today = BeijingDay.Of(suspended.Now);

        Assert.Null(CodeOf(suspended.Decide(_tenderee, new NoteContract(TestTenderTerms.Lot, today.AddDays(-1)))));
        suspended.AssertRefused(TenderRefusal.Stopped, _tenderee, new NoteContract(TestTenderTerms.Lot, today));
        suspended.AssertRefused(TenderRefusal.Stopped, _tenderee, new SignContract(TestTenderTerms.Lot, new SignedText("", []), ""));
        Assert.Null(TenderDeadlines.ContractDue(suspended.State, suspended.State.Lots[TestTenderTerms.Lot]));
        var lifted = suspended.After(TimeSpan.FromDays(9)).When(_authority, _lift);
        Assert.Equal(
            TenderDeadlines.ContractDue(awarded.State, awarded.State.Lots[TestTenderTerms.Lot])!.At.AddDays(10), TenderDeadlines.ContractDue(lifted.State, lifted.State.Lots[TestTenderTerms.Lot])!.At);
    }

    [Fact]
    public void Invalid_repeated_or_unauthorized_suspension_commands_are_refused()
    {
        var published = TenderStageFixture.Published;
        published.AssertRefused(TenderRefusal.NameMissing, _authority, _suspend with { Notice = " " });
        published.AssertRefused(TenderRefusal.ReasonMissing, _authority, _suspend with { Reason = "" });
        published.AssertRefused(TenderRefusal.LotUnknown, _authority, _suspend with { Lots = [TestTenderTerms.Lot, new LotId("9")] });
        published.AssertRefused(TenderRefusal.NameMissing, _authority, _suspend with { Phases = [] });
        published.AssertRefused(TenderRefusal.StopEndImpossible, _authority, _suspend with { Until = new DateOnly(2026, 1, 1) });
        published.AssertRefused(TenderRefusal.RoleNotAllowed, TenderStageFixture.Host, _suspend);
        TenderStageFixture.Recorded.AssertRefused(TenderRefusal.WrongStage, _authority, _suspend);

        var suspended = published.When(_authority, _suspend);
        suspended.AssertRefused(TenderRefusal.StopKnown, _authority, _suspend);
        suspended.AssertRefused(TenderRefusal.StopOfAnother, _authority with { Party = TestParticipants.AgencyCode }, _lift);
        suspended.AssertRefused(TenderRefusal.StopRunning, Actor.Platform, new LiftStop(1, null));
        suspended.AssertRefused(TenderRefusal.StopUnknown, _authority, _lift with { Stop = 2 });
        suspended.When(_authority, _lift).AssertRefused(TenderRefusal.StopUnknown, _authority, _lift);
    }

    /// <summary>
    /// The suspension's last day is a Saturday, so it runs to the end of the next working day, Monday, when the
    /// platform lifts it.
    /// </summary>
    [Fact]
    public void The_platform_lifts_an_expired_suspension()
    {
        var suspended = TenderStageFixture.Published.When(_authority, _suspend with { Until = new DateOnly(2026, 3, 14) });
        var ends = TestTenderTerms.Beijing(2026, 3, 17, 0, 0);
        suspended.At(ends.AddMilliseconds(-1)).AssertRefused(TenderRefusal.StopRunning, Actor.Platform, new LiftStop(1, null));

        Assert.IsType<StopLifted>(Assert.Single(suspended.At(ends).Then(Actor.Platform, new LiftStop(1, null))));
    }

    /// <summary>
    /// A suspension lasts at most thirty days (政府采购法 第五十七条). In this test the thirtieth day is a holiday, so the
    /// suspension runs to the end of the next working day.
    /// </summary>
    [Fact]
    public void A_procurement_is_suspended_for_at_most_thirty_days()
    {
        var state = TenderStageFixture.Published.State;
        var procured = (TenderStageFixture.Published with { State = state with { Registration = state.Registration! with { RulePack = "procurement/2026" } } }).At(TestTenderTerms.Beijing(2026, 3, 5, 9, 0));
        procured.AssertRefused(TenderRefusal.StopEndImpossible, _authority, _suspend with { Until = new DateOnly(2026, 4, 8) });
        var suspended = (StopOrdered)Assert.Single(procured.Then(_authority, _suspend));

        // 4 April 2026 is in the Qingming holiday (清明), which lasts through Monday the 6th.
        Assert.Equal(TestTenderTerms.Beijing(2026, 4, 8, 0, 0), suspended.Ends);
    }

    internal static AmendDocuments Reschedule(TenderScenario scenario, DateTimeOffset deadline)
    {
        var notice = scenario.State.Notice!;
        var schedule = notice.Schedule with { Number = 2, Supersedes = notice.ScheduleSm3, Issued = scenario.Now.AddMinutes(-1), Deadline = deadline, Opening = deadline };
        return new AmendDocuments(notice.Documents, TestTenderTerms.BothSign(schedule), "暂停结束，重新确定投标截止时间", [TestParticipants.CentreKey.Pem, TestParticipants.Tenderee.Pem]);
    }
}
