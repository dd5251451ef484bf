using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Questions and challenges (询问与质疑, 政府采购法 第五十一至五十四条): when each period starts, and which steps an
/// open challenge blocks.
/// </summary>
public sealed class ProcurementObjectionTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    /// <summary>
    /// The notice period runs from 2 to 9 March, so the displayed objection deadline is seven working days later, on 18
    /// March (政府采购法实施条例 第五十三条（一）). The documents stay on sale until 13 March, and a supplier that gets them that day
    /// also has seven working days, so objections are accepted until 24 March.
    /// </summary>
    [Fact]
    public void The_statutory_deadline_is_shown_but_later_recipients_of_the_documents_can_still_object()
    {
        var published = Procured(TenderStageFixture.Published).State;
        var longer = published with { Notice = published.Notice! with { Schedule = published.Notice.Schedule with { SaleTo = TestTenderTerms.Beijing(2026, 3, 13, 17, 0) } } };
        var scenario = TenderStageFixture.Published with { State = longer };
        var deadline = TenderViews.Of(longer)!.Enquiries.ObjectionsUntil!;

        Assert.Equal((TestTenderTerms.Beijing(2026, 3, 19, 0, 0), TestTenderTerms.Beijing(2026, 3, 25, 0, 0)), (deadline.At, deadline.TakenUntil));
        Assert.Equal("政府采购法实施条例 第五十三条（一）；政府采购质疑和投诉办法 第十一条", deadline.Article);
        scenario.At(deadline.TakenUntil!.Value.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
        scenario.At(deadline.TakenUntil.Value).AssertRefused(TenderRefusal.ObjectionTooLate, TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
    }

    /// <summary>
    /// A notice issued under revision 1 of the procurement rule pack announced 24 March as the objection deadline, so
    /// objections are still accepted until then. The view also shows the statutory deadline, 18 March, which is the
    /// date used when a complaint is judged.
    /// </summary>
    [Fact]
    public void A_running_tender_keeps_its_published_objection_deadline()
    {
        var published = Procured(TenderStageFixture.Published).State;
        var notice = published.Notice!;
        var before = published with
        {
            Notice = notice with
            {
                Schedule = notice.Schedule with { SaleTo = TestTenderTerms.Beijing(2026, 3, 13, 17, 0) },
                Deadlines = [.. notice.Deadlines.Select(one => one with { Pack = "procurement/2026@1" })],
            },
        };
        var deadline = TenderViews.Of(before)!.Enquiries.ObjectionsUntil!;

        Assert.Equal((TestTenderTerms.Beijing(2026, 3, 19, 0, 0), TestTenderTerms.Beijing(2026, 3, 25, 0, 0)), (deadline.At, deadline.TakenUntil));
    }

    /// <summary>
    /// In government procurement a supplier may ask a question at any stage, and it must be answered within three
    /// working days (政府采购法 第五十一条, 实施条例 第五十二条).
    /// </summary>
    [Fact]
    public void A_supplier_asks_at_any_time_and_is_answered_within_three_working_days()
    {
        var scenario = Procured(TenderStageFixture.Published).At(TestTenderTerms.Deadline.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(0), new AskQuestion("样品送到哪里？"));

        Assert.Null(TenderViews.Of(scenario.State)!.Enquiries.QuestionsUntil);
        var open = Assert.Single(EnquiryViews.Queue(scenario.State, Tenderee)!.Questions);
        Assert.Equal((TestTenderTerms.Beijing(2026, 3, 27, 0, 0), "政府采购法 第五十一条；政府采购法实施条例 第五十二条"), (open.Due!.At, open.Due.Article));
        Assert.Single(scenario.At(TestTenderTerms.Deadline.AddDays(1)).Then(Tenderee, TenderStageFixture.Answer(1, null, (Enquiry.Question, 1))));
        Procured(TenderStageFixture.Awarded).When(TenderStageFixture.BidderActor(0), new AskQuestion("何时签订合同？"));
        TenderStageFixture.Published.At(TestTenderTerms.Deadline.AddDays(-9)).AssertRefused(TenderRefusal.QuestionTooLate, TenderStageFixture.BidderActor(0), new AskQuestion("问"));
    }

    /// <summary>
    /// 政府采购法 第五十二条: an excluded supplier can object to the process without waiting for the result.
    /// </summary>
    [Fact]
    public void In_government_procurement_a_bidder_can_object_to_the_conduct_of_the_tender_after_the_bid_opening()
    {
        var process = Objection(ObjectionSubject.Process);

        Procured(TenderStageFixture.Evaluating).When(TenderStageFixture.BidderActor(1), process);
        Procured(TenderStageFixture.Evaluating).AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(1), Objection(ObjectionSubject.Result));
        TenderStageFixture.Evaluating.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.BidderActor(1), process);
        TenderStageFixture.Candidates.AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(1), process);
    }

    /// <summary>
    /// The lot fails (废标) on Monday 23 March 2026. Suppliers may object for seven working days, up to and including 1
    /// April, so the lot cannot be archived until then (政府采购质疑和投诉办法 第十条、第三十二条).
    /// </summary>
    [Fact]
    public void A_failed_procurement_lot_cannot_be_archived_until_its_objection_period_ends()
    {
        var (officer, end) = (TestParticipants.Officer.As(Role.Attestation), TestTenderTerms.Beijing(2026, 4, 2, 0, 0));
        var failed = Procured(TenderStageFixture.Close(TenderStageFixture.Published)).When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));

        Assert.Equal(end, TenderDeadlines.FailureObjectionsEnd(failed.State, TestTenderTerms.Deadline)!.At);
        failed.At(end.AddMilliseconds(-1)).AssertRefused(TenderRefusal.ObjectionsRunning, officer, new CloseRecord(TestTenderTerms.Lot));
        failed.At(end.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(1), Objection(ObjectionSubject.Result))
            .AssertRefused(TenderRefusal.ObjectionsRunning, officer, new CloseRecord(TestTenderTerms.Lot));
        failed.At(end).AssertRefused(TenderRefusal.PublicityOver, TenderStageFixture.BidderActor(1), Objection(ObjectionSubject.Result));
        Assert.Single(failed.At(end).Then(officer, new CloseRecord(TestTenderTerms.Lot)));
        var works = TenderStageFixture.Close(TenderStageFixture.Published).When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));
        works.AssertRefused(TenderRefusal.WrongStage, TenderStageFixture.BidderActor(1), Objection(ObjectionSubject.Result));
        Assert.Single(works.Then(officer, new CloseRecord(TestTenderTerms.Lot)));
    }

    /// <summary>
    /// The lot is awarded on 27 March. An objection is raised on 30 March and answered on 3 April. The days while it is
    /// open do not count towards the thirty days for signing the contract (政府采购法实施条例 第五十四条).
    /// </summary>
    [Fact]
    public void An_unanswered_objection_blocks_contract_signing_and_extends_the_signing_deadline()
    {
        var awarded = Procured(TenderStageFixture.Awarded);
        var objected = awarded.At(TestTenderTerms.Beijing(2026, 3, 30, 9, 0)).When(TenderStageFixture.BidderActor(2), TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot)).At(TestTenderTerms.Beijing(2026, 4, 3, 9, 0));
        var number = objected.State.Enquiries.Objections.Keys.Max();

        objected.AssertRefused(TenderRefusal.ContractHeld, Tenderee, new NoteContract(TestTenderTerms.Lot, new DateOnly(2026, 3, 30)));
        objected.When(Tenderee, new NoteContract(TestTenderTerms.Lot, new DateOnly(2026, 3, 29)));
        Assert.Null(TenderDeadlines.ContractDue(objected.State, objected.State.Lots[TestTenderTerms.Lot]));
        Assert.DoesNotContain(TenderTasks.Of(objected.State, Tenderee, objected.Now), task => task.Command == "note_contract");

        var answered = objected.When(Tenderee, TenderStageFixture.Answer(objected.State.Enquiries.Answers.Length + 1, null, (Enquiry.Objection, number)));
        answered.When(Tenderee, new NoteContract(TestTenderTerms.Lot, new DateOnly(2026, 4, 3)));
        Assert.Equal(TestTenderTerms.Beijing(2026, 4, 27, 0, 0), TenderDeadlines.ContractDue(awarded.State, awarded.State.Lots[TestTenderTerms.Lot])!.At);
        Assert.Equal(TestTenderTerms.Beijing(2026, 5, 1, 0, 0), TenderDeadlines.ContractDue(answered.State, answered.State.Lots[TestTenderTerms.Lot])!.At);
    }

    /// <summary>
    /// The result is due two working days after the winner is determined, not a fixed seven working days after the
    /// evaluation report (87号令 第六十八、六十九条). In this test the winner is determined the day after the report. A late
    /// result can still be published.
    /// </summary>
    [Fact]
    public void The_result_deadline_runs_from_the_determination_of_the_winner()
    {
        var (evaluated, until) = (Procured(TenderStageFixture.Evaluated), TestTenderTerms.Beijing(2026, 4, 10, 0, 0));
        var reported = Trading.Grains.Law.BeijingDay.Of(evaluated.State.Lots[TestTenderTerms.Lot].Award.Completed!.At);
        PublishCandidates Publish(int days) => evaluated.ResultPublication(until) with { Determined = reported.AddDays(days) };

        evaluated.After(TimeSpan.FromDays(1)).AssertRefused(TenderRefusal.DayImpossible, Tenderee, Publish(-1));
        evaluated.After(TimeSpan.FromDays(1)).AssertRefused(TenderRefusal.DayImpossible, Tenderee, Publish(2));
        var published = evaluated.After(TimeSpan.FromDays(14)).When(Tenderee, Publish(1));
        var task = TenderTasks.Of(published.State, Tenderee, published.Now).Single(one => one.Command == "award_lot");

        // The report is completed on Monday 23 March and the winner is determined on Tuesday, so the award letter is
        // due by the end of Thursday.
        Assert.Equal((new DateOnly(2026, 3, 24), TestTenderTerms.Beijing(2026, 3, 27, 0, 0)), (published.State.Lots[TestTenderTerms.Lot].Award.Published!.Determined, task.Due));
    }

    private static ObjectToResult Objection(ObjectionSubject subject) => new(
        TestTenderTerms.Lot, TestParticipants.Bidders[1].SignStatement(TenderStageFixture.Objection(TestParticipants.Bidders[1], TestTenderTerms.Lot) with { Subject = subject }), TestParticipants.Bidders[1].Pem);

    private static TenderScenario Procured(TenderScenario scenario) => scenario with
    {
        State = scenario.State with { Registration = scenario.State.Registration! with { RulePack = "procurement/2026", StateControlled = false } },
    };
}
