using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using TransactionKind = Trading.Evaluation.Scoring.TransactionKind;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Tests the rules specific to government procurement, by running the standard works scenario with the procurement rule
/// pack.
/// </summary>
public sealed class ProcurementRulesTests
{
    private const string Measures = "政府采购货物和服务招标投标管理办法 ";

    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);

    private static readonly LotTerms Lot = TermsWith(new ProcurementComposite
    {
        Transaction = TransactionKind.GovernmentProcurement, Marks = TestTenderTerms.LotTerms.Marks!,
        Price = ProcurementPrice.Customary(ProcurementObject.Goods, 60),
    });

    [Fact]
    public void Procurement_terms_must_use_the_lowest_price_as_benchmark_and_require_three_opened_bids()
    {
        var tender = Procured(TenderStageFixture.Published).State;
        Refusal? Check(LotTerms terms) => NoticeTermsValidator.CheckTerms(tender, TestTenderTerms.Documents with { Lots = [terms] }, TestTenderTerms.Published);

        Assert.Null(Check(Lot));
        Assert.Equal(Measures + "第五十五条", Check(TestTenderTerms.LotTerms)!.Article);
        Assert.Equal("政府采购法 第三十六条", Check(Lot with { FewOpened = FewOpened.Evaluate })!.Article);
        var works = (ProcurementComposite)Lot.OtherMethod!;
        Assert.Equal(
            Measures + "第五十五条", Check(TermsWith(works with { Price = ProcurementPrice.Customary(ProcurementObject.Works, 60) }))!.Article);
        Assert.Null(NoticeTermsValidator.CheckTerms(TenderStageFixture.Published.State, TestTenderTerms.Documents, TestTenderTerms.Published));
    }

    [Fact] // 第五十四条、第五十六条: only procurement policy may adjust a price, and equal prices share a rank.
    public void In_government_procurement_the_lowest_price_method_needs_the_prescribed_price_deductions_and_tie_break()
    {
        var tender = Procured(TenderStageFixture.Published).State;
        var method = new LowestEvaluatedPrice
        {
            Transaction = TransactionKind.GovernmentProcurement, TieBreaks = [TieBreak.Lottery],
            Price = new EvaluatedPrice { Policy = PolicyDeductions.Customary(ProcurementObject.Goods) },
        };
        (string?, string?) Check(LowestEvaluatedPrice one) =>
            NoticeTermsValidator.CheckTerms(tender, TestTenderTerms.Documents with { Lots = [TermsWith(one)] }, TestTenderTerms.Published) is { } wrong ? (wrong.Facts["field"], wrong.Article) : default;

        Assert.Equal(default, Check(method));
        Assert.Equal(("other_method", Measures + "第五十四条"), Check(method with { Price = new EvaluatedPrice() }));
        Assert.Equal(
            ("other_method", Measures + "第五十四条"),
            Check(method with { Price = new EvaluatedPrice { Policy = PolicyDeductions.Customary(ProcurementObject.Works) } }));
        Assert.Equal(("other_method.tie_breaks", Measures + "第五十六条"), Check(method with { TieBreaks = [TieBreak.PriceAscending, TieBreak.Lottery] }));
        Assert.Equal(["supplier", "domestic"], TermsWith(method).OpeningList.Fields.TakeLast(2).Select(field => field.Name));
    }

    /// <summary>
    /// The documents are available from Monday 2 March, so five working days end with the following Monday.
    /// </summary>
    [Fact]
    public void Tender_documents_must_be_available_for_at_least_five_working_days()
    {
        var tender = Procured(TenderStageFixture.Published).State;
        var end = TestTenderTerms.Beijing(2026, 3, 10, 0, 0);
        Refusal? Check(DateTimeOffset saleTo) => NoticeTermsValidator.CheckTimeLimits(tender, TestTenderTerms.Schedule with { SaleTo = saleTo }, TestTenderTerms.SaleFrom);

        Assert.Equal((TenderRefusal.SaleTooShort.Code, "政府采购法实施条例 第三十一条"), (Check(end.AddMilliseconds(-1))!.Code, Check(end.AddMilliseconds(-1))!.Article));
        Assert.Null(Check(end));
        Assert.Equal(TestTenderTerms.Beijing(2026, 3, 19, 0, 0), TenderTimeLimitCalculator.Deadlines(tender, TestTenderTerms.SaleFrom, TestTenderTerms.Schedule with { SaleTo = end })[2].At);
    }

    /// <summary>
    /// The notice is published on Monday 2 March and runs for five working days, until 9 March. Objections are accepted
    /// for seven more working days, until the end of 18 March (政府采购法实施条例 第五十三条（一）).
    /// </summary>
    [Fact]
    public void Objections_to_the_documents_are_accepted_for_seven_working_days_after_the_notice_period()
    {
        var (scenario, end) = (Procured(TenderStageFixture.Published), TestTenderTerms.Beijing(2026, 3, 19, 0, 0));

        scenario.At(end.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
        scenario.At(end).AssertRefused(TenderRefusal.ObjectionTooLate, TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
        TenderStageFixture.Published.At(end.AddMilliseconds(-1)).AssertRefused(
            TenderRefusal.ObjectionTooLate, TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], null));
    }

    /// <summary>
    /// Objections are allowed for seven working days from the end of the notice (政府采购法实施条例 第五十三条). A notice that ends
    /// at 00:00 counts as ending on the previous day.
    /// </summary>
    [Theory]
    [InlineData("2026-06-16T00:00+08:00", "2026-06-26T00:00+08:00")] // 16 to 25 June, without the Dragon Boat Festival
    [InlineData("2026-06-15T17:00+08:00", "2026-06-26T00:00+08:00")]
    [InlineData("2026-12-24T00:00+08:00", "2027-01-05T00:00+08:00")]
    public void The_deadline_for_objecting_to_a_result_counts_from_the_end_of_its_notice(string until, string end) => Assert.Equal(
        DateTimeOffset.Parse(end, null), TenderDeadlines.ResultObjectionsEnd(Procured(TenderStageFixture.Published).State, DateTimeOffset.Parse(until, null))!.At);

    [Fact]
    public void The_deadline_after_a_result_notice_that_ends_at_midnight_reports_its_day_of_grace()
    {
        var (tender, midnight) = (Procured(TenderStageFixture.Published).State, TestTenderTerms.Beijing(2026, 6, 16, 0, 0));

        Assert.Equal(TestTenderTerms.Beijing(2026, 6, 27, 0, 0), TenderDeadlines.ResultObjectionsEnd(tender, midnight)!.TakenUntil);
        Assert.Null(TenderDeadlines.ResultObjectionsEnd(tender, midnight.AddMilliseconds(-1))!.TakenUntil);
        Assert.Null(TenderDeadlines.ResultObjectionsEnd(TenderStageFixture.Published.State, midnight)!.TakenUntil);
    }

    [Fact]
    public void A_works_tender_accepts_objections_to_the_result_until_the_candidate_notice_period_ends()
    {
        var until = TestTenderTerms.Beijing(2026, 3, 29, 0, 0);
        Assert.Equal(until, TenderDeadlines.ResultObjectionsEnd(TenderStageFixture.Published.State, until)!.At);
    }

    /// <summary>
    /// The working-day calendar ends in 2100, so the end of a later objection period cannot be computed. Such a period
    /// must count as still running, not as absent or expired.
    /// </summary>
    [Fact]
    public void An_objection_period_that_ends_outside_the_working_day_calendars_range_stays_open_and_blocks_archiving()
    {
        var published = Procured(TenderStageFixture.Evaluated).PublishResult(Tenderee, TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        var awarded = published.When(Tenderee, TenderStageFixture.Award(published))
            .When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));
        var until = TestTenderTerms.Beijing(2100, 12, 30, 0, 0);
        var late = awarded.At(until.AddDays(1)) with { State = WithNoticeEnd(awarded.State, until) };

        Assert.Null(TenderDeadlines.ResultObjectionsEnd(awarded.State, until));
        late.AssertRefused(TenderRefusal.BeyondCalendar, TestParticipants.Officer.As(Role.Attestation), new CloseRecord(TestTenderTerms.Lot));

        // The objection passes the deadline check and fails only on its long-expired certificate.
        late.AssertRefused(TenderRefusal.CertificateNotValid, TenderStageFixture.BidderActor(1), TenderStageFixture.Enquire(TestParticipants.Bidders[1], TestTenderTerms.Lot));
    }

    /// <summary>
    /// The first release had a working-day calendar only for 2026, and allowed archiving when it could not compute the
    /// end of the objection period. Archives made that way must still replay unchanged.
    /// </summary>
    [Fact]
    public void Archiving_during_the_objection_period_is_accepted_under_the_original_rules_but_refused_under_the_current_ones()
    {
        var published = Procured(TenderStageFixture.Evaluated).PublishResult(Tenderee, TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        var awarded = published.When(Tenderee, TenderStageFixture.Award(published))
            .When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));
        var until = TestTenderTerms.Beijing(2026, 12, 24, 0, 0);
        var state = WithNoticeEnd(awarded.State, until);

        Decision<TenderEvent> Close(LawInForce law) => TenderRules.Decide(state, new CommandEnvelope<TenderCommand>(
            CommandId.Create("c"), TestParticipants.Officer.As(Role.Attestation), until.AddHours(1), new CloseRecord(TestTenderTerms.Lot)) { Law = law });

        Assert.Null(Assert.IsType<RecordClosed>(Assert.IsType<Decision<TenderEvent>.Accepted>(Close(LawInForce.BeforeNotes)).Events[0]).Law);
        Assert.Equal(TenderRefusal.ObjectionsRunning.Code, Assert.IsType<Decision<TenderEvent>.Refused>(Close(LawInForce.OfRelease)).Refusal.Code);
    }

    /// <summary>
    /// The sale of the documents ends on Monday 9 March 2026, so the objection period of seven working days ends on the
    /// 18th. One holiday notice then makes the 18th a holiday, and a second undoes that. The extension stays, because a
    /// deadline that users have seen never moves earlier.
    /// </summary>
    [Fact]
    public void A_later_holiday_notice_can_extend_the_objection_period_but_never_shortens_it()
    {
        var (announced, longer) = (TestTenderTerms.Beijing(2026, 3, 19, 0, 0), TestTenderTerms.Beijing(2026, 3, 20, 0, 0));
        var year = WorkingCalendar.OfRelease.YearOf(2026)!;
        var withExtraHoliday = WorkingCalendar.OfRelease.With([year with { OfCentre = true, Holidays = [.. year.Holidays, new Holiday("测试", "Test", new(2026, 3, 18), new(2026, 3, 18), [])] }]);
        LawInForce Law(WorkingCalendar calendar) => new(calendar, LawInForce.CurrentRules) { Known = version => version == withExtraHoliday.Version ? withExtraHoliday : WorkingCalendar.OfRelease };
        var published = Procured(TenderStageFixture.Published).State;
        published = published with { Notice = published.Notice! with { Deadlines = TenderTimeLimitCalculator.Deadlines(published, TestTenderTerms.SaleFrom, published.Notice.Schedule) } };

        DateTimeOffset End(LawInForce law, params string[] noted) => TenderViews.Of(
            published with { Law = law, NotedLaws = [.. noted.Select(one => new LawNote(one, 1))] })!.Enquiries.ObjectionsUntil!.At;

        Assert.Equal(announced, End(Law(WorkingCalendar.OfRelease), "2026@1+2027@1"));
        Assert.Equal(longer, End(Law(withExtraHoliday), "2026@1+2027@1"));
        Assert.Equal(longer, End(Law(WorkingCalendar.OfRelease), "2026@1+2027@1", withExtraHoliday.Version));

        Assert.Null(TenderViews.Of(published)!.Lengthened);
        var shown = Assert.Single(TenderViews.Of(published with { Law = Law(withExtraHoliday) })!.Lengthened!.Value);
        Assert.Equal((longer, "2026@c1"), (shown.At, shown.Calendar));
    }

    private static Tender WithNoticeEnd(Tender tender, DateTimeOffset until)
    {
        var lot = tender.Lots[TestTenderTerms.Lot];
        return tender with { Lots = tender.Lots.SetItem(TestTenderTerms.Lot, lot with { Award = lot.Award with { Published = lot.Award.Published! with { Until = until } } }) };
    }

    /// <summary>
    /// The award notice (中标通知书) is issued with the result, and the first candidate wins regardless of the funding
    /// source.
    /// </summary>
    [Fact]
    public void A_procurement_award_need_not_wait_for_the_notice_period_to_end_but_must_go_to_the_first_candidate()
    {
        var (evaluated, end) = (Procured(TenderStageFixture.Evaluated), TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        evaluated.AssertRefused(TenderRefusal.PublicityTooShort, Tenderee, new PublishCandidates(TestTenderTerms.Lot, end.AddMilliseconds(-1)));
        var published = evaluated.PublishResult(Tenderee, end);

        published.AssertRefused(TenderRefusal.NotFirstRanked, Tenderee, TenderStageFixture.Award(published, candidate: 1));
        Assert.Equal(LotStage.Awarded, published.When(Tenderee, TenderStageFixture.Award(published)).State.Lots[TestTenderTerms.Lot].Stage);
        TenderStageFixture.Candidates.AssertRefused(TenderRefusal.PublicityRunning, Tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates));
    }

    /// <summary>
    /// The list of evaluation experts (评审专家名单) is published with a procurement result (政府采购法实施条例 第四十三条), but never with
    /// a works result.
    /// </summary>
    [Fact]
    public void Committee_names_are_published_with_a_procurement_result_but_not_for_works()
    {
        ImmutableArray<PublishedMember> names = [new("测试专家一", MemberKind.Expert)];
        var (evaluated, end) = (Procured(TenderStageFixture.Evaluated), TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        Assert.Null(TenderViews.Of(evaluated.State)!.Lots[0].Result);
        var published = evaluated.When(Tenderee, evaluated.ResultPublication(end) with { Committee = names });
        Assert.Equal(names, TenderViews.Of(published.State)!.Lots[0].Result!.Committee!.Value);
        published.AssertRefused(TenderRefusal.CommitteeSecret, Tenderee, TenderStageFixture.Award(published) with { Committee = names });
        TenderStageFixture.Evaluated.AssertRefused(
            TenderRefusal.CommitteeSecret, Tenderee, new PublishCandidates(TestTenderTerms.Lot, TestTenderTerms.Beijing(2026, 3, 27, 0, 0), names));
    }

    /// <summary>
    /// A result notice must give the contact details of purchaser and winner, and list the goods (第六十九条). Clients
    /// written for the first software release can still publish a notice without them.
    /// </summary>
    [Fact]
    public void A_result_notice_is_stored_unchanged_or_refused_with_its_invalid_field()
    {
        var (evaluated, end) = (Procured(TenderStageFixture.Evaluated.WithLegacyTerms()), TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        var notice = new ResultNotice(
            new("测试路 1 号", "0755-00000001"), null, "测试路 2 号", [new("办公椅", "B-2", "40 把", new Money(38_000), "含安装")], "本公司郑重声明");
        string RefusedField(ResultNotice wrong) => Assert.IsType<Decision<TenderEvent>.Refused>(
            evaluated.Decide(Tenderee, new PublishCandidates(TestTenderTerms.Lot, end) { Notice = wrong })).Refusal.Facts["field"];

        var published = evaluated.When(Tenderee, new PublishCandidates(TestTenderTerms.Lot, end) { Notice = notice });
        Assert.Same(notice, TenderViews.Of(published.State)!.Lots[0].Result!.Notice);
        Assert.Equal("purchaser", RefusedField(notice with { Purchaser = new("测试路 1 号", " ") }));
        Assert.Equal("agency", RefusedField(notice with { Agency = new(new string('路', 201), "0755") }));
        Assert.Equal("winner_address", RefusedField(notice with { WinnerAddress = "一\n二" }));
        Assert.Equal("goods", RefusedField(notice with { Goods = [] }));
        Assert.Equal("goods", RefusedField(notice with { Goods = [notice.Goods[0] with { UnitPrice = new Money(-1) }] }));
        Assert.Equal("declaration", RefusedField(notice with { Declaration = "" }));
    }

    /// <summary>
    /// The result notice ends on Wednesday 25 March, and objections are accepted for seven more working days. The lot
    /// can be archived only after that period has ended and every objection has been answered.
    /// </summary>
    [Fact]
    public void A_paused_objection_period_does_not_delay_the_contract_and_a_contract_does_not_prevent_the_pause()
    {
        var back = TestTenderTerms.Beijing(2026, 4, 10, 9, 0);
        var awarded = Procured(TenderStageFixture.Awarded);
        var outage = new InterruptTender(new(OutageCause.Down, awarded.Now, back));
        var contract = new NoteContract(TestTenderTerms.Lot, BeijingDay.Of(awarded.Now));
        var objection = TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot);

        awarded.At(back).When(Actor.Platform, outage).When(Tenderee, contract with { Day = BeijingDay.Of(back) });
        var paused = awarded.When(Tenderee, contract).At(back).When(Actor.Platform, outage);
        paused.When(TenderStageFixture.BidderActor(2), objection);
        var handed = paused with { State = paused.State with { Desk = Role.Attestation } };
        handed.AssertRefused(
            TenderRefusal.PublicityRunning, TestParticipants.Officer.As(Role.Attestation), new CloseRecord(paused.Lot));
    }

    [Fact]
    public void A_result_can_be_objected_to_after_the_award_and_archiving_waits_for_the_answer()
    {
        var end = TestTenderTerms.Beijing(2026, 4, 4, 0, 0);
        var officer = TestParticipants.Officer.As(Role.Attestation);
        var published = Procured(TenderStageFixture.Evaluated).PublishResult(Tenderee, TestTenderTerms.Beijing(2026, 3, 25, 0, 0));
        var awarded = published.When(Tenderee, TenderStageFixture.Award(published))
            .When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));
        var objection = TenderStageFixture.Enquire(TestParticipants.Bidders[2], TestTenderTerms.Lot);

        awarded.At(end).AssertRefused(TenderRefusal.PublicityOver, TenderStageFixture.BidderActor(2), objection);
        awarded.At(end.AddMilliseconds(-1)).AssertRefused(TenderRefusal.ObjectionsRunning, officer, new CloseRecord(TestTenderTerms.Lot));
        var shownEnd = TenderViews.Of(awarded.State)!.Lots[0].Result!.ObjectionsUntil!.At;
        var early = Assert.IsType<Decision<TenderEvent>.Refused>(
            awarded.At(shownEnd).Decide(officer, new CloseRecord(TestTenderTerms.Lot)));
        Assert.StartsWith("公布的质疑期限已满", early.Refusal.Chinese, StringComparison.Ordinal);
        Assert.Single(awarded.At(end).Then(officer, new CloseRecord(TestTenderTerms.Lot)));
        var objected = awarded.At(end.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(2), objection).At(end);
        objected.AssertRefused(TenderRefusal.WrittenObjectionUnanswered, officer, new CloseRecord(TestTenderTerms.Lot));
        Assert.Single(objected.When(Tenderee, TenderStageFixture.Answer(2, null, (Enquiry.Objection, 2))).Then(officer, new CloseRecord(TestTenderTerms.Lot)));
    }

    /// <summary>
    /// The procurement must fail (废标, 政府采购法 第三十六条): the committee may not declare that two bids are enough competition.
    /// </summary>
    [Fact]
    public void A_procurement_lot_fails_if_fewer_than_three_bids_conform()
    {
        var accused = TestParticipants.Bidders[0].Party;
        var scenario = CommitteeFixture.ForEachMember(Procured(CommitteeFixture.Reviewing), (all, n) => all.When(
            CommitteeFixture.MemberActor(n), CommitteeFixture.Review(all, n, new ReviewFault(accused.Value, "law.qualification", "缺少许可证"))));
        scenario = scenario.When(CommitteeFixture.MemberActor(0), new AskClarification(TestTenderTerms.Lot, accused, "请说明", scenario.Now.AddMinutes(30))).After(TimeSpan.FromMinutes(30));

        scenario.AssertRefused(EvaluationRefusal.TooFewConform, CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, new Competition(true, "仍具有竞争性")));
        scenario = scenario.When(CommitteeFixture.MemberActor(0), new CloseReview(TestTenderTerms.Lot, new Competition(false, "不足三家")))
            .When(CommitteeFixture.MemberActor(0), new FileReport(TestTenderTerms.Lot, null));
        scenario = CommitteeFixture.ForEachMember(scenario, (all, n) => all.When(CommitteeFixture.MemberActor(n), CommitteeFixture.Sign(all, n)));

        Assert.Equal("政府采购法 第三十六条", scenario.State.Lots[TestTenderTerms.Lot].Failed!.Article);
    }

    /// <summary>
    /// The test lot's budget is ten million yuan, so its committee needs at least seven members and five are too few.
    /// </summary>
    [Fact]
    public void A_committee_of_five_is_refused_for_a_procurement_of_ten_million_yuan()
    {
        var refused = (Decision<TenderEvent>.Refused)Procured(TenderStageFixture.Evaluating).Decide(TenderStageFixture.Host, CommitteeFixture.Form());

        Assert.Equal((TenderRefusal.CommitteeSize.Code, Measures + "第四十七条（一）"), (refused.Refusal.Code, refused.Refusal.Article));
        Assert.Contains("七人以上单数", refused.Refusal.Chinese, StringComparison.Ordinal);
    }

    private static LotTerms TermsWith(EvaluationMethod method)
    {
        var terms = TestTenderTerms.LotTerms with { Method = null, Marks = null, Ranking = null, OtherMethod = method, FewOpened = FewOpened.Retender };
        return terms with { OpeningList = new OpeningListSchema([.. terms.OpeningList.Fields, .. BidderDeclaredValues.MissingOf(terms)]) };
    }

    /// <summary>Converts the scenario to a procurement tender that is not state-controlled.</summary>
    private static TenderScenario Procured(TenderScenario scenario) => scenario with
    {
        State = scenario.State with { Registration = scenario.State.Registration! with { RulePack = "procurement/2026", StateControlled = false } },
    };
}
