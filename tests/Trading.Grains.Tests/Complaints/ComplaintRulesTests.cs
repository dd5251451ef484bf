using System.Collections.Immutable;
using Trading.Grains.Complaints;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Complaints;

public sealed class ComplaintRulesTests
{
    private const string Id = "C-1";

    private static readonly Actor _authority = TestParticipants.Supervisor.As(Role.Supervisor);
    private static readonly Actor _complainant = TenderStageFixture.BidderActor(2);
    private static readonly Actor _tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly DateTimeOffset _now = TenderStageFixture.Awarded.Now;
    private static readonly AnsweredFile _scan = new("来函.pdf", Digest.OfUtf8("scan"), 9, "pdf");

    /// <summary>
    /// The subject of the test complaint: the test tender's result, to which the complainant has already objected and
    /// received an answer.
    /// </summary>
    private static ComplaintMatter Matter => ComplaintMatter.Of(TenderStageFixture.Awarded.State, TestTenderTerms.Lot, ComplaintSubject.Result, 2, TestParticipants.Bidders[2].Party)!;

    private static ComplaintRecord Letter { get; } = new(
        Id, TestTenderTerms.Id.Value, ComplaintSubject.Result, TestTenderTerms.Lot.Value, 2, TestParticipants.Bidders[2].Party.Value, [TestParticipants.TendereeCode.Value], ["答复与事实不符"], ["请求重新评审"], TestTenderTerms.Deadline);

    private static LodgeComplaint Lodge(ComplaintRecord? letter = null) => new(TestParticipants.Bidders[2].SignStatement(letter ?? Letter), TestParticipants.Bidders[2].Pem, Matter);

    private static ComplaintScenario Lodged => ComplaintScenario.Empty.When(_complainant, Lodge());

    private static ComplaintScenario Investigated => Lodged.When(_authority, new AcceptComplaint()).When(_authority, new SendCopies([TestParticipants.TendereeCode]));

    private static ReplyToComplaint Reply(TestPerson by, CaseStatement kind = CaseStatement.Reply) => new(by.SignStatement(Statement(by, kind)), by.Pem);

    private static CaseStatementRecord Statement(TestPerson by, CaseStatement kind) => new(Id, kind, by.Party.Value, ["说明如下"], TestTenderTerms.Deadline);

    [Fact]
    public void A_complaint_can_refer_only_to_the_complainants_own_objection()
    {
        Assert.Equal((2, TenderStageFixture.Candidates.Now), (Matter.Objection, Matter.AnsweredAt));
        Assert.Null(ComplaintMatter.Of(TenderStageFixture.Awarded.State, TestTenderTerms.Lot, ComplaintSubject.Result, 2, TestParticipants.Bidders[0].Party)!.Objection);
        Assert.Null(ComplaintMatter.Of(TenderStageFixture.Awarded.State, new LotId("9"), ComplaintSubject.Result, 2, TestParticipants.Bidders[2].Party));
    }

    [Fact]
    public void A_consortium_complaint_is_accepted_only_after_every_member_has_joined()
    {
        var lodged = ComplaintScenario.Empty.When(_complainant, Lodge() with { Matter = Matter with { Partners = [TenderStageFixture.BidderActor(3).Party, TenderStageFixture.BidderActor(4).Party] } });
        var partlyJoined = lodged.When(TenderStageFixture.BidderActor(3), new JoinComplaint());

        lodged.AssertRefused(ComplaintRefusal.ComplaintUnknown, TenderStageFixture.BidderActor(0), new JoinComplaint());
        partlyJoined.AssertRefused(ComplaintRefusal.NothingToJoin, TenderStageFixture.BidderActor(3), new JoinComplaint());
        partlyJoined.AssertRefused(ComplaintRefusal.ComplaintNotJoint, _authority, new AcceptComplaint());
        Assert.Equal((false, true), (ComplaintRules.IsWaitingFor(partlyJoined.State, TenderStageFixture.BidderActor(3)), ComplaintRules.IsWaitingFor(partlyJoined.State, TenderStageFixture.BidderActor(4))));
        Assert.Equal("join_complaint", Assert.Single(partlyJoined.View(TenderStageFixture.BidderActor(4))!.Acts));

        var accepted = partlyJoined.When(TenderStageFixture.BidderActor(4), new JoinComplaint()).When(_authority, new AcceptComplaint());
        Assert.Equal(ComplaintStage.Investigating, accepted.State.Stage);
        Assert.Null(accepted.When(_authority, new SendCopies([TenderStageFixture.BidderActor(0).Party])).View(TenderStageFixture.BidderActor(0))!.Matter.Partners);
    }

    [Fact]
    public void A_complaint_must_match_its_signed_statement_and_is_lodged_once()
    {
        Lodged.AssertRefused(ComplaintRefusal.ComplaintKnown, _complainant, Lodge());
        ComplaintScenario.Empty.AssertRefused(ComplaintRefusal.MatterUnknown, _complainant, Lodge() with { Matter = null });
        ComplaintScenario.Empty.AssertRefused(TenderRefusal.StatementDiffers, _complainant, Lodge(Letter with { Complainant = TestParticipants.TendereeCode.Value }));
        ComplaintScenario.Empty.AssertRefused(TenderRefusal.StatementDiffers, _complainant, Lodge(Letter with { Lot = null }));
        ComplaintScenario.Empty.AssertRefused(ComplaintRefusal.NotThisPerson, _tenderee, Lodge());
    }

    /// <summary>
    /// The tenderee sees the complaint, including the complainant's name, only once it is asked to reply.
    /// </summary>
    [Fact]
    public void A_complaint_is_visible_only_to_the_complainant_the_authority_and_parties_asked_to_reply()
    {
        Actor[] others = [TenderStageFixture.BidderActor(0), _tenderee, TenderStageFixture.Host, TestParticipants.Reception.As(Role.Reception), TestParticipants.Officer.As(Role.Attestation), TestParticipants.Experts[0].As(Role.Expert), new(PartyId.Withheld, default, Role.Public)];
        Assert.All(others, actor => Assert.Null(Lodged.View(actor)));
        Lodged.AssertRefused(ComplaintRefusal.ComplaintUnknown, _tenderee, Reply(TestParticipants.Tenderee));

        var seen = Investigated.View(_tenderee)!;
        Assert.Equal(TestParticipants.Bidders[2].Party, seen.Complainant);
        Assert.Equal("reply_to_complaint", Assert.Single(seen.Acts));
        Assert.Null(Investigated.View(TenderStageFixture.BidderActor(0)));

        var replied = Investigated.When(_tenderee, Reply(TestParticipants.Tenderee));
        Assert.Equal([CasePaperKind.Letter], replied.View(_complainant)!.Papers.Select(paper => paper.Kind));
        Assert.Equal([CasePaperKind.Letter, CasePaperKind.Reply], replied.View(_authority)!.Papers.Select(paper => paper.Kind));
    }

    [Fact]
    public void Only_the_authority_named_in_the_tender_can_handle_the_case()
    {
        var named = ComplaintScenario.Empty.When(_complainant, Lodge() with { Matter = Matter with { Authority = TestParticipants.AgencyCode } });

        Assert.Null(named.View(_authority));
        Assert.NotNull(named.View(_authority with { Party = TestParticipants.AgencyCode }));
        named.AssertRefused(ComplaintRefusal.ComplaintUnknown, _authority, new AcceptComplaint());
    }

    [Fact]
    public void The_authority_can_ask_the_complainant_to_correct_a_complaint_only_once()
    {
        var asked = Lodged.When(_authority, new AskCorrection("请补充营业执照", BeijingDay.Of(_now).AddDays(3)));
        Assert.Equal(ComplaintStage.Correcting, asked.State.Stage);
        asked.AssertRefused(ComplaintRefusal.ComplaintElsewhere, _authority, new AcceptComplaint());

        var corrected = asked.When(_complainant, new CorrectComplaint(TestParticipants.Bidders[2].SignStatement(Statement(TestParticipants.Bidders[2], CaseStatement.Correction)), TestParticipants.Bidders[2].Pem));
        Assert.Equal(ComplaintStage.Reviewing, corrected.State.Stage);
        corrected.AssertRefused(ComplaintRefusal.CorrectionAskedOnce, _authority, new AskCorrection("再补充", BeijingDay.Of(_now).AddDays(3)));
        Assert.DoesNotContain("ask_correction", corrected.View(_authority)!.Acts);
    }

    [Fact]
    public void The_time_for_a_correction_cannot_run_out_over_a_weekend()
    {
        var (friday, saturday) = (TestTenderTerms.Beijing(2026, 4, 17, 22, 0), new DateOnly(2026, 4, 18));
        var request = new CommandEnvelope<ComplaintCommand>(CommandId.Create("c"), _authority, friday, new AskCorrection("请补正", saturday));
        var accepted = Assert.IsType<Decision<ComplaintEvent>.Accepted>(ComplaintRules.Decide(Lodged.State, request));
        Assert.Equal(saturday.AddDays(2), accepted.Events.OfType<CorrectionAsked>().Single().Until);
    }

    [Fact]
    public void Rejecting_a_complaint_requires_a_statutory_ground()
    {
        Lodged.AssertRefused(ComplaintRefusal.ComplaintGroundUnknown, _authority, new RefuseComplaint("none", "理由"));

        var refused = Lodged.When(_authority, new RefuseComplaint("late", "超过时效"));
        Assert.Equal((ComplaintStage.Refused, "工程建设项目招标投标活动投诉处理办法 第十二条"), (refused.State.Stage, refused.View(_complainant)!.Refused!.Article));
    }

    [Fact]
    public void An_anonymous_complaint_counts_only_as_a_tip_off_and_one_forwarded_by_reception_counts_as_received_when_forwarded()
    {
        var reception = TestParticipants.Reception.As(Role.Reception);
        var letter = new EnterLetter(BeijingDay.Of(_now).AddDays(-1), "反映评标问题", _scan, Matter: Matter);
        var clue = ComplaintScenario.Empty.When(reception, letter);
        Assert.Equal((ComplaintStage.Clue, ComplaintNote.Anonymous), (clue.State.Stage, Assert.Single(clue.View(_authority)!.Notes)));
        clue.AssertRefused(ComplaintRefusal.ComplaintElsewhere, _authority, new AcceptComplaint());

        Assert.Equal(_now, ComplaintScenario.Empty.When(reception, letter with { SenderName = "张某" }).State.Received);
        Assert.Equal(BeijingDay.StartOf(letter.ReceivedOn), ComplaintScenario.Empty.When(_authority, letter with { SenderName = "张某" }).State.Received);
        ComplaintScenario.Empty.AssertRefused(ComplaintRefusal.CaseDayImpossible, reception, letter with { PostedOn = letter.ReceivedOn.AddDays(1) });
    }

    [Fact]
    public void The_decision_time_limit_is_paused_during_an_expert_examination()
    {
        var begun = Investigated.When(_authority, new BeginExamination("委托鉴定"));
        Assert.Equal(ComplaintStage.Examining, begun.State.Stage);
        Assert.DoesNotContain(begun.View(_authority)!.Clocks, clock => clock.Clock == ComplaintTimeLimitIds.Decision);
        var ended = begun.After(TimeSpan.FromDays(7)).When(_authority, new EndExamination("鉴定意见：证书有效"));

        Assert.Equal(5, WorkingDays(ComplaintTimeLimits.Decision(Investigated.State, WorkingCalendar.OfRelease)!, ComplaintTimeLimits.Decision(ended.State, WorkingCalendar.OfRelease)!));
    }

    [Fact]
    public void A_ruling_needs_a_document_number_and_orders_that_fit_its_outcome_and_only_its_publication_is_public()
    {
        var ruling = new IssueRuling("建监决〔2026〕1号", RulingOutcome.Upheld, "投诉成立，责令重新评审。", [RulingOrder.EvaluateAgain]);
        Investigated.AssertRefused(ComplaintRefusal.CaseNumberMissing, _authority, ruling with { Number = "" });
        Investigated.AssertRefused(ComplaintRefusal.OrdersMisplaced, _authority, ruling with { Outcome = RulingOutcome.Rejected });
        Investigated.AssertRefused(ComplaintRefusal.WithdrawalMissing, _authority, ruling with { Outcome = RulingOutcome.Ended, Orders = null });

        var published = Investigated.When(_authority, ruling).When(_authority, new ServeRuling(BeijingDay.Of(_now))).When(_authority, new PublishRuling("投诉成立。"));
        Assert.Equal(ComplaintStage.Published, published.State.Stage);
        Assert.Equal(["ruling_published"], published.Events.Select(EventCodec<ComplaintEvent>.Instance.Encode).Where(one => one.Visibility == Visibility.Public).Select(one => one.Type));
        Assert.Null(published.View(TenderStageFixture.BidderActor(0)));

        // Carrying out the ruling stays on the tenderee's list of actions until the tenderee reports that it is done.
        Assert.Equal("carry_out_ruling", Assert.Single(published.View(_tenderee)!.Acts));
        Assert.Empty(published.When(_tenderee, new CarryOutRuling("已组织重新评审。")).View(_tenderee)!.Acts);
    }

    [Fact]
    public void Withdrawing_a_complaint_ends_it_in_government_procurement_but_needs_a_ruling_in_a_works_tender()
    {
        var withdraw = new WithdrawComplaint(TestParticipants.Bidders[2].SignStatement(Statement(TestParticipants.Bidders[2], CaseStatement.Withdrawal)), TestParticipants.Bidders[2].Pem);
        var works = Investigated.When(_complainant, withdraw);
        Assert.Equal(ComplaintStage.Investigating, works.State.Stage);
        Assert.Equal(RulingOutcome.Ended, works.When(_authority, new IssueRuling("建监决〔2026〕1号", RulingOutcome.Ended, "准予撤回。")).State.Ruling!.Outcome);

        var procured = ComplaintScenario.Empty.When(_complainant, Lodge() with { Matter = Matter with { Kind = TransactionKind.Procurement } }).When(_complainant, withdraw);
        Assert.Equal(ComplaintStage.Withdrawn, procured.State.Stage);
    }

    [Fact]
    public void A_complaint_at_its_document_limit_refuses_a_partys_second_reply_but_can_still_be_investigated_and_decided()
    {
        var full = FillWithLastDocument(Investigated.When(_complainant, Reply(TestParticipants.Bidders[2])));
        full.AssertRefused(ComplaintRefusal.TooManyPapers, _complainant, Reply(TestParticipants.Bidders[2]));

        var published = full.When(_tenderee, Reply(TestParticipants.Tenderee)).When(_authority, new NoteInquiry("调取评标录像"))
            .When(_authority, new IssueRuling("建监决〔2026〕1号", RulingOutcome.Rejected, "驳回投诉。")).When(_authority, new PublishRuling("驳回投诉。"));
        Assert.Equal(ComplaintStage.Published, published.State.Stage);
    }

    [Fact]
    public void A_complaint_at_its_document_limit_refuses_new_notes_and_examinations_but_a_running_examination_can_end()
    {
        var full = FillWithLastDocument(Investigated.When(_authority, new BeginExamination("委托鉴定")).When(_authority, new NoteInquiry("调取评标录像")));

        full.AssertRefused(ComplaintRefusal.TooManyPapers, _authority, new NoteInquiry("调取评标录像"));
        full.When(_authority, new EndExamination("鉴定意见")).AssertRefused(ComplaintRefusal.TooManyPapers, _authority, new BeginExamination("委托鉴定"));
    }

    [Fact]
    public void Every_complaint_event_type_round_trips_through_its_golden_file()
    {
        var files = new AnswerFile(Digest.OfUtf8("evidence"), 9, "pdf");
        var by = _authority;
        ComplaintEvent[] sampleEvents =
        [
            new ComplaintLodged(Signed("letter"), "certificate", Matter with { KnownAt = _now, AnswerDue = new DateOnly(2026, 4, 1) }, [files]) { At = _now, By = _complainant },
            new LetterEntered(new DateOnly(2026, 4, 1), "反映问题", _scan, Matter, null, new DateOnly(2026, 3, 30), false, "张某") { At = _now, By = by },
            new CorrectionAsked("请补充", new DateOnly(2026, 4, 9)) { At = _now, By = by },
            new ComplaintCorrected(Signed("correction"), "certificate", [files]) { At = _now, By = _complainant },
            new ComplaintJoined { At = _now, By = _complainant },
            new ComplaintAccepted { At = _now, By = by },
            new ComplaintRefused("late", "工程建设项目招标投标活动投诉处理办法 第十二条", "超过时效") { At = _now, By = by },
            new ComplaintPassedOn("水利局", "属水利工程") { At = _now, By = by },
            new CopiesSent([TestParticipants.TendereeCode]) { At = _now, By = by },
            new ReplyMade(Signed("reply"), "certificate", [files]) { At = _now, By = _tenderee },
            new InquiryNoted("调取评标录像", [_scan]) { At = _now, By = by },
            new ExaminationBegun("委托鉴定") { At = _now, By = by },
            new ExaminationEnded("鉴定意见") { At = _now, By = by },
            new ComplaintWithdrawn(Signed("withdrawal"), "certificate", null, Ends: true) { At = _now, By = _complainant },
            new RulingIssued("建监决〔2026〕1号", RulingOutcome.PartlyUpheld, "部分成立", [RulingOrder.EvaluateAgain], _scan) { At = _now, By = by },
            new RulingCarriedOut("已组织重新评审") { At = _now, By = _tenderee },
            new RulingServed(new DateOnly(2026, 4, 20)) { At = _now, By = by },
            new RulingPublished(new ComplaintId(Id), TestTenderTerms.Id, "测试道路工程", TestTenderTerms.Lot, TestParticipants.Bidders[2].Party, TestParticipants.TendereeCode, "建监决〔2026〕1号", RulingOutcome.PartlyUpheld, "部分成立") { At = _now, By = by },
            new ReviewNoted(new DateOnly(2026, 5, 1), "已申请行政复议") { At = _now, By = by },
        ];
        Assert.Equal(EventCodec<ComplaintEvent>.Instance.Types, sampleEvents.Select(one => GrainJson.NameOf(one.GetType())).Order(StringComparer.Ordinal));
        GoldenFiles.Write("complaint", sampleEvents);
        GoldenFiles.Check<ComplaintEvent>("complaint");
    }

    private static ComplaintScenario FillWithLastDocument(ComplaintScenario scenario) => scenario with
    {
        State = scenario.State with { Papers = [.. scenario.State.Papers, .. Enumerable.Repeat(scenario.State.Papers[^1], ComplaintRules.MaximumPapers - 1)] },
    };

    private static SignedText Signed(string text) => new($"{text}\n", [new RecordSignature(Digest.OfUtf8("signer"), [1, 2, 3])]);

    private static int WorkingDays(ClockCheck before, ClockCheck after) => Enumerable.Range(1, 60)
        .Select(before.LastDay!.Value.AddDays).TakeWhile(day => day <= after.LastDay).Count(WorkingCalendar.OfRelease.IsWorkingDay);

    /// <summary>
    /// A given-when-then helper for complaints: sends a command to a case and checks the events or the refusal.
    /// </summary>
    private sealed record ComplaintScenario(Complaint State, DateTimeOffset Now, ImmutableArray<ComplaintEvent> Events)
    {
        public static ComplaintScenario Empty { get; } = new(new Complaint(new ComplaintId(Id)), _now, []);

        public ComplaintScenario After(TimeSpan time) => this with { Now = Now + time };

        public ComplaintScenario When(Actor actor, ComplaintCommand command) => Decide(actor, command) switch
        {
            Decision<ComplaintEvent>.Accepted { Events: var events } => this with { State = events.Aggregate(State, ComplaintRules.Evolve), Events = Events.AddRange(events) },
            Decision<ComplaintEvent>.Refused refused => throw new Xunit.Sdk.XunitException($"{command.GetType().Name}: {refused.Refusal.Code} {string.Join(' ', refused.Refusal.Facts)}"),
            _ => throw new InvalidOperationException(),
        };

        public void AssertRefused(Refusal refusal, Actor actor, ComplaintCommand command) =>
            Assert.Equal(refusal.Code, (Decide(actor, command) as Decision<ComplaintEvent>.Refused)?.Refusal.Code);

        public ComplaintView? View(Actor actor) => ComplaintView.Of(State, actor, WorkingCalendar.OfRelease);

        private Decision<ComplaintEvent> Decide(Actor actor, ComplaintCommand command) =>
            ComplaintRules.Decide(State, new CommandEnvelope<ComplaintCommand>(new CommandId("c"), actor, Now, command));
    }
}
