using Trading.Evaluation;
using Trading.Grains.Issuing;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Issuing;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

public sealed class ProjectCorrectionTests
{
    private static readonly LotPlan Plan = TestTenderTerms.Registration.Lots[0];

    private static readonly NoticeParticulars Particulars = TestTenderTerms.Documents.Particulars!;

    private static readonly PublishedFile OtherFile = TestTenderTerms.Documents.Files[0] with { Name = "招标文件（修改）.pdf" };

    private static TenderScenario LastHour => TenderStageFixture.Published.At(TestTenderTerms.Deadline.AddHours(-1));

    private static TenderDocuments Renamed => Corrected(Plan with { Name = "更正后的标段" });

    [Fact]
    public void Corrected_names_replace_the_registered_ones_and_outlast_the_next_amendment()
    {
        var amended = LastHour.When(TenderStageFixture.Host, Amend(LastHour, Renamed));
        var view = TenderViews.Of(amended.When(TenderStageFixture.Host, Amend(amended, TestTenderTerms.Documents, times => times with { Place = "第二开标室" })).State)!;

        Assert.Equal(("更正后的项目", "更正后的标段", TestTenderTerms.Deadline), (view.Name, view.Lots[0].Name, view.Schedule!.Deadline));
        var notice = amended.Text(IssuedKind.Amendment);
        IssuedDocumentFixture.AssertContains(notice, "更正后的项目|变更公告", $"项目名称|{TestTenderTerms.Registration.Name}|更正后的项目", $"名称|{Plan.Name}|更正后的标段", "无须重新递交", "说明不改变其他任何条款");
        IssuedDocumentFixture.AssertOmits(notice, "最高投标限价");
        IssuedDocumentFixture.AssertOmits(amended.Text(IssuedKind.KeyFacts), TestTenderTerms.Registration.Name);
    }

    [Fact]
    public void A_last_minute_amendment_must_postpone_the_bid_deadline_unless_it_cannot_affect_bids()
    {
        TenderDocuments[] minor =
        [
            TestTenderTerms.Documents with { Authority = new("测试县财政局") },
            TestTenderTerms.Documents with { Particulars = Particulars with { Tenderee = TestTenderTerms.Contact with { Phone = "000-00000009" } } },
        ];
        TenderDocuments[] substantive =
        [
            TestTenderTerms.Documents, Corrected(Plan with { Estimate = Plan.Estimate + new Money(1) }), Renamed with { Files = [OtherFile] },
            Renamed with { Particulars = Particulars with { Site = "另一个县" } }, Renamed with { Lots = [TestTenderTerms.LotTerms with { BidValidityDays = 365 }] },
        ];

        Assert.All(minor, documents => Assert.True(LastHour.Then(TenderStageFixture.Host, Amend(LastHour, documents)) is [DocumentsAmended { IsMinor: true }]));
        Assert.All(substantive, documents =>
        {
            LastHour.AssertRefused(TenderRefusal.ClarificationTooLate, TenderStageFixture.Host, Amend(LastHour, documents));
            Assert.True(LastHour.Then(TenderStageFixture.Host, Amend(LastHour, documents, Later(15))) is [DocumentsAmended { IsMinor: null }]);
        });
        LastHour.AssertRefused(TenderRefusal.ClarificationTooLate, TenderStageFixture.Host, Amend(LastHour, Renamed, times => times with { ReleaseWindowMinutes = 1 }));
        LastHour.AssertRefused(TenderRefusal.DeadlineAdvanced, TenderStageFixture.Host, Amend(LastHour, Renamed, Later(-0.01)));
        var earlier = TenderStageFixture.Published with { Law = LawInForce.OfRelease with { Rules = 8 } };
        Assert.True(earlier.Then(TenderStageFixture.Host, Amend(earlier, minor[0])) is [DocumentsAmended { IsMinor: null }]);
    }

    [Fact]
    public void An_amendment_that_only_postpones_the_deadline_briefly_is_minor_and_is_accepted_even_in_the_last_hour()
    {
        var (scenario, deadline) = (LastHour, TestTenderTerms.Deadline.AddDays(2));
        ScheduleRecord SignedNow(ScheduleRecord times) => Later(2)(times) with { Issued = scenario.Now };
        var postponed = scenario.When(TenderStageFixture.Host, Amend(scenario, TestTenderTerms.Documents, SignedNow));

        Assert.Equal(deadline, postponed.State.Notice!.Schedule.Deadline);
        IssuedDocumentFixture.AssertContains(postponed.Text(IssuedKind.Amendment), "无须重新递交", "说明不改变其他任何条款");
        scenario.AssertRefused(TenderRefusal.ClarificationTooLate, TenderStageFixture.Host, Amend(scenario, TestTenderTerms.Documents with { Files = [OtherFile] }, SignedNow));
        Assert.True(scenario.Then(TenderStageFixture.Host, Amend(scenario, TestTenderTerms.Documents, times => Later(15)(times) with { Issued = scenario.Now })) is [DocumentsAmended { IsMinor: null }]);

        // This postponement was signed early, when an amendment could still change the tender's terms. It therefore
        // counts as a full amendment, not a minor one. It is submitted only an hour before the deadline, which is too
        // late for a full amendment.
        scenario.AssertRefused(TenderRefusal.ClarificationTooLate, TenderStageFixture.Host, Amend(scenario, TestTenderTerms.Documents, Later(2)));
    }

    [Fact]
    public void A_bid_prepared_before_an_amendment_is_accepted_only_if_all_later_amendments_are_minor()
    {
        LastHour.When(TenderStageFixture.Host, Amend(LastHour, Renamed)).When(TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));

        var changed = LastHour.When(TenderStageFixture.Host, Amend(LastHour, TestTenderTerms.Documents with { Files = [OtherFile] }, Later(15)));
        changed.When(TenderStageFixture.Host, Amend(changed, Renamed with { Files = [OtherFile] }))
            .AssertRefused(TenderRefusal.StatementDiffers, TenderStageFixture.BidderActor(0), TestBids.Submit(TestParticipants.Bidders[0]));
    }

    [Fact]
    public void A_correction_is_validated_like_a_registration_and_cannot_add_lots_or_change_their_category()
    {
        (Refusal Refusal, TenderDocuments Documents)[] cases =
        [
            (TenderRefusal.NameMissing, Renamed with { Correction = Renamed.Correction! with { Name = new string('名', 301) } }),
            (TenderRefusal.LotsMalformed, Corrected(Plan with { Name = " " })),
            (TenderRefusal.EstimateMissing, Corrected(Plan with { Estimate = Money.Zero })),
            (TenderRefusal.BondTooHigh, Corrected(Plan with { Estimate = TestTenderTerms.LotTerms.Bond })),
            (TenderRefusal.LotsFixed, Corrected(Plan with { Category = LotCategory.Goods })),
            (TenderRefusal.LotsFixed, Corrected(Plan, Plan with { Id = new LotId("X") })),
        ];

        Assert.All(cases, one => TenderStageFixture.Published.AssertRefused(one.Refusal, TenderStageFixture.Host, Amend(TenderStageFixture.Published, one.Documents)));
        Assert.Equal("correction", NoticeRules.CheckNotice(LastHour.State, Renamed, LastHour.State.Notice!.Policy, TestTenderTerms.Schedule, TestTenderTerms.SaleFrom)!.Facts["field"]);
    }

    [Fact]
    public void Postponing_the_deadline_or_opening_moves_the_requested_committee_meeting()
    {
        var requested = LastHour.When(ShortlistScenarios.Tenderee, new RequestDraw(TestTenderTerms.Lot, [new("A080101", 5)], TestTenderTerms.Deadline.AddHours(1), []));
        var closed = TenderStageFixture.Closed.When(ShortlistScenarios.Tenderee, new RequestDraw(TestTenderTerms.Lot, [new("A080101", 5)], TestTenderTerms.Deadline.AddHours(1), []));

        Assert.Equal(TestTenderTerms.Deadline.AddDays(15).AddHours(1), Meeting(requested.When(TenderStageFixture.Host, Amend(requested, TestTenderTerms.Documents, Later(15)))));
        Assert.Equal(TestTenderTerms.Deadline.AddDays(1), Meeting(closed.When(TenderStageFixture.Host, new PostponeOpening(TestTenderTerms.Lot, TestTenderTerms.Deadline.AddDays(1), "停电"))));

        static DateTimeOffset Meeting(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot].DrawRequest!.Meeting;
    }

    private static TenderDocuments Corrected(params LotPlan[] lots) =>
        TestTenderTerms.Documents with { Correction = new("更正后的项目", TestTenderTerms.Registration.Approval, TestTenderTerms.Registration.StateControlled, [.. lots]) };

    private static Func<ScheduleRecord, ScheduleRecord> Later(double days) =>
        times => times with { Deadline = times.Deadline.AddDays(days), Opening = times.Opening.AddDays(days) };

    private static AmendDocuments Amend(TenderScenario scenario, TenderDocuments documents, Func<ScheduleRecord, ScheduleRecord>? change = null)
    {
        var notice = scenario.State.Notice!;
        var schedule = notice.Schedule with { Number = notice.Schedule.Number + 1, Supersedes = notice.ScheduleSm3, Documents = Notice.DigestOf(documents) };
        return new(documents, TestTenderTerms.BothSign(change?.Invoke(schedule) ?? schedule), "更正", [TestParticipants.CentreKey.Pem, TestParticipants.Tenderee.Pem]);
    }
}
