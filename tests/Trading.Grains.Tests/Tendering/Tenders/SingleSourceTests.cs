using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Tests single-source procurement (单一来源, 政府采购法 第三十一条, 财政部令第74号 第三十八条至第四十三条). The legal justification, public notice
/// and approval come before publication. The purchaser then negotiates with one supplier.
/// </summary>
public sealed class SingleSourceTests
{
    private static readonly Actor Purchaser = QuotationScenarios.Tenderee;

    private static readonly ImmutableArray<SourceOpinion> Opinions = [new("测试专家", "测试研究院", "高级工程师", "专利不可替代。")];

    private static readonly SourceCase OnlySupplierCase = new(SourceGround.OnlySupplier, "持有不可替代的专利。", TestParticipants.Bidders[0].Party, "测试投标人1公司", "测试路一号", "采购人 000-1\n财政局 000-2")
    {
        Opinions = Opinions,
    };

    private static readonly SourceCase UrgentCase = OnlySupplierCase with { Ground = SourceGround.Unforeseeable, Opinions = null };

    private static readonly ObjectToSource Objection = new(TestTenderTerms.Lot, "本公司也能供应。");

    private static readonly ArgueSource Rejected = new(TestTenderTerms.Lot, IsUpheld: false, "异议人的产品不能替代。", Opinions);

    private static readonly DateTimeOffset Monday = TestTenderTerms.Beijing(2026, 12, 28, 10, 0);

    /// <summary>
    /// The end of a single-source public notice period that began on Monday 28 December 2026: 24:00 on 5 January 2027.
    /// </summary>
    private static readonly DateTimeOffset NoticeEnd = TestTenderTerms.Beijing(2027, 1, 6, 0, 0);

    private static readonly Lazy<TenderScenario> _published = new(() => Publish(Registered(6_000_000, at: TestTenderTerms.Registered).When(Purchaser, State(UrgentCase))));

    private static readonly Dictionary<string, (SourceCase Case, string Code, string? Field)> _invalidCases = new()
    {
        ["no such ground"] = (OnlySupplierCase with { Ground = (SourceGround)9 }, "SourceMalformed", "ground"),
        ["no reason"] = (OnlySupplierCase with { Reason = "" }, "SourceMalformed", "reason"),
        ["a reason too long"] = (OnlySupplierCase with { Reason = new string('a', 2_001) }, "SourceMalformed", "reason"),
        ["no credit code"] = (OnlySupplierCase with { Supplier = new PartyId("X1") }, "SourceMalformed", "supplier"),
        ["a name too long"] = (OnlySupplierCase with { SupplierName = new string('a', SingleSourceRules.LineLimit + 1) }, "SourceMalformed", "supplier_name"),
        ["no address"] = (OnlySupplierCase with { SupplierAddress = " " }, "SourceMalformed", "supplier_address"),
        ["nobody to write to"] = (OnlySupplierCase with { Contact = "" }, "SourceMalformed", "contact"),
        ["an expert without a title"] = (OnlySupplierCase with { Opinions = [Opinions[0] with { Title = "" }] }, "SourceMalformed", "opinions"),
        ["one expert twice"] = (OnlySupplierCase with { Opinions = [Opinions[0], Opinions[0]] }, "SourceMalformed", "opinions"),
        ["ten opinions"] = (OnlySupplierCase with { Opinions = [.. Enumerable.Range(0, SourceOpinion.Limit + 1).Select(n => Opinions[0] with { Name = $"专家{n}" })] }, "SourceMalformed", "opinions"),
        ["an addition to nothing"] = (OnlySupplierCase with { Ground = SourceGround.Addition }, "SourceMalformed", "first"),
        ["an addition to a contract of nothing"] = (OnlySupplierCase with { Ground = SourceGround.Addition, First = new("HT-1", Money.Zero) }, "SourceMalformed", "first"),
        ["a first contract without an addition"] = (OnlySupplierCase with { First = new("HT-1", Money.FromYuan(1)) }, "SourceMalformed", "first"),
        ["the purchaser itself"] = (OnlySupplierCase with { Supplier = TestParticipants.TendereeCode }, "SourceSupplierBarred", null),
        ["a publicity without opinions"] = (OnlySupplierCase with { Opinions = null }, "SourceOpinionsMissing", null),
    };

    public static TheoryData<string> InvalidCases => [.. _invalidCases.Keys];

    private static TenderScenario DuringPublicNotice => Registered(6_000_000, isLarge: true).When(Purchaser, State(OnlySupplierCase));

    [Fact] // Published on 2026-12-28.
    public void An_objection_during_the_public_notice_blocks_approval_until_a_further_justification_is_given()
    {
        var objected = DuringPublicNotice.At(NoticeEnd.AddMilliseconds(-1)).When(TenderStageFixture.BidderActor(1), Objection);
        Assert.Equal(NoticeEnd, SourceOf(objected).Stated.Until);
        objected.AssertRefused(SingleSourceRefusal.SourceInPublicity, Purchaser, Rejected);
        objected.AssertRefused(SingleSourceRefusal.SourceInPublicity, Purchaser, Approval(2027, 1, 5));

        var over = objected.At(NoticeEnd);
        over.AssertRefused(SingleSourceRefusal.SourceNotInPublicity, TenderStageFixture.BidderActor(2), Objection);
        over.AssertRefused(SingleSourceRefusal.SourceNotArgued, Purchaser, Approval(2027, 1, 6));
        var task = TenderTasks.Of(over.State, Purchaser, over.Now).Single();
        Assert.Equal(("argue_source", TestTenderTerms.Beijing(2027, 1, 13, 0, 0)), (task.Command, task.Due));

        var argued = over.At(TestTenderTerms.Beijing(2027, 1, 8, 9, 0)).When(Purchaser, Rejected);
        argued.AssertRefused(SingleSourceRefusal.SourceNotObjected, Purchaser, Rejected);
        argued.AssertRefused(SingleSourceRefusal.SourceApprovalDay, Purchaser, Approval(2027, 1, 7));
        argued.AssertRefused(SingleSourceRefusal.SourceApprovalDay, Purchaser, Approval(2027, 1, 9));
        Assert.DoesNotContain("publish_tender", TasksOf(argued, TenderStageFixture.Host));
        Assert.Contains("publish_tender", TasksOf(argued.When(Purchaser, Approval(2027, 1, 8)), TenderStageFixture.Host));
    }

    [Theory]
    [InlineData(SourceGround.OnlySupplier, true, false, SourceStage.Publicity)]
    [InlineData(SourceGround.Unforeseeable, true, false, SourceStage.AwaitsApproval)]
    [InlineData(SourceGround.Addition, true, false, SourceStage.AwaitsApproval)]
    [InlineData(SourceGround.OnlySupplier, false, false, SourceStage.Cleared)]
    [InlineData(SourceGround.Unforeseeable, true, true, SourceStage.Cleared)]
    public void Public_notice_and_approval_are_required_only_in_the_statutory_cases(SourceGround ground, bool isLarge, bool isEmergency, SourceStage stage)
    {
        var stated = Registered(6_000_000, isLarge).When(Purchaser, State(OnlySupplierCase with
        {
            Ground = ground, First = ground == SourceGround.Addition ? new("HT-1", Money.FromYuan(60_000_000)) : null, Emergency = isEmergency ? "洪水，局务会决定。" : null,
        }));

        Assert.Equal(stage, SourceOf(stated).StageAt(stated.Now));
        Assert.Equal(Visibility.Public, EventCodec<TenderEvent>.Instance.Encode(stated.Events[^1]).Visibility);
    }

    [Theory] // A contract of a million, to which 60,000 were added.
    [InlineData(40_000, false, null)]
    [InlineData(45_000, false, "政府采购法 第三十一条（三）")]
    [InlineData(45_000, true, null)]
    [InlineData(240_000, true, null)]
    [InlineData(240_001, true, "紧急采购管理暂行办法（财库〔2026〕12号） 第十五条")]
    public void Additional_purchases_total_at_most_ten_percent_or_thirty_in_an_emergency(long wanted, bool isEmergency, string? article)
    {
        var decision = Registered(wanted).Decide(Purchaser, State(Addition with { Emergency = isEmergency ? "地震，局务会决定。" : null }));

        Assert.Equal(article is null ? default : ("AdditionsTooHigh", article), RefusalOf(decision) is { } refusal ? (refusal.Code, refusal.Article) : default);
    }

    [Fact]
    public void Splitting_an_additional_purchase_into_lots_does_not_avoid_its_limit()
    {
        var plan = TestTenderTerms.Registration.Lots[0] with { Estimate = Money.FromYuan(30_000) };
        var scenario = TenderScenario.Empty.At(Monday).When(TestParticipants.Reception.As(Role.Reception), QuotationScenarios.Registration with { RulePack = "single-source/2026", Lots = [plan, plan with { Id = new LotId("2") }] });

        scenario.When(Purchaser, State(Addition)).When(Purchaser, State(Addition)).AssertRefused(SingleSourceRefusal.AdditionsTooHigh, Purchaser, new StateSource(new LotId("2"), Addition));
    }

    [Fact]
    public void An_emergency_purchase_is_refused_before_its_regulation_takes_effect() =>
        Registered(45_000, at: TestTenderTerms.Beijing(2026, 9, 30, 23, 59)).AssertRefused(SingleSourceRefusal.EmergencyNotInForce, Purchaser, State(Addition with { Emergency = "台风" }));

    [Theory]
    [MemberData(nameof(InvalidCases))]
    public void An_invalid_justification_is_refused_with_the_name_of_the_invalid_field(string name)
    {
        var refusal = RefusalOf(Registered(6_000_000, isLarge: true).Decide(Purchaser, State(_invalidCases[name].Case)))!;

        Assert.Equal((_invalidCases[name].Code, _invalidCases[name].Field), (refusal.Code, refusal.Facts.GetValueOrDefault("field")));
    }

    [Fact]
    public void A_single_source_tender_cannot_be_published_until_its_latest_justification_is_approved()
    {
        var (registered, notice) = (Registered(6_000_000, isLarge: true, TestTenderTerms.Registered), Notice(QuotationScenarios.LotTerms));
        registered.At(TestTenderTerms.Published).AssertRefused(SingleSourceRefusal.SourceNotStated, TenderStageFixture.Host, notice);
        registered.AssertRefused(SingleSourceRefusal.SourceNotStated, Purchaser, Approval(2026, 2, 26));

        var stated = registered.When(Purchaser, State(UrgentCase)).At(TestTenderTerms.Published);
        stated.AssertRefused(SingleSourceRefusal.SourceNotApproved, TenderStageFixture.Host, notice);
        stated.AssertRefused(SingleSourceRefusal.SourceNotInPublicity, TenderStageFixture.BidderActor(1), Objection);

        var approved = stated.When(Purchaser, Approval(2026, 2, 26));
        approved.AssertRefused(SingleSourceRefusal.SourceNeedsNoApproval, Purchaser, Approval(2026, 2, 26));
        approved.When(Purchaser, State(UrgentCase with { Supplier = TestParticipants.Bidders[1].Party })).AssertRefused(SingleSourceRefusal.SourceNotApproved, TenderStageFixture.Host, notice);
        approved.AssertRefused(TenderRefusal.TermsMalformed, TenderStageFixture.Host, Notice(QuotationScenarios.LotTerms with { Ceiling = new Money(600_000_001) }));
        approved.When(TenderStageFixture.Host, notice).AssertRefused(TenderRefusal.WrongStage, Purchaser, State(UrgentCase));
    }

    [Fact]
    public void An_objection_stays_pending_if_the_single_source_ground_is_restated_and_ends_the_procedure_if_upheld()
    {
        var objected = DuringPublicNotice.When(TenderStageFixture.BidderActor(1), Objection).At(NoticeEnd);
        Assert.Equal(SourceStage.Objected, SourceOf(objected.When(Purchaser, State(UrgentCase))).StageAt(NoticeEnd));
        objected.AssertRefused(SingleSourceRefusal.SourceOpinionsMissing, Purchaser, Rejected with { Opinions = null });

        var upheld = objected.When(Purchaser, Rejected with { IsUpheld = true });
        upheld.AssertRefused(SingleSourceRefusal.SourceAbandoned, Purchaser, State(UrgentCase));
        upheld.AssertRefused(SingleSourceRefusal.SourceAbandoned, Purchaser, Approval(2027, 1, 6));
        Assert.Equal(SingleSourceRefusal.SourceAbandoned.Code, SingleSourceRules.CheckNotice(upheld.State)!.Code);
    }

    [Fact]
    public void Objections_are_limited_in_number_and_a_paper_objection_must_name_its_author()
    {
        var scenario = Enumerable.Range(0, ObjectToSource.OwnLimit).Aggregate(DuringPublicNotice, (all, _) => all.When(TenderStageFixture.BidderActor(1), Objection));
        scenario.AssertRefused(SingleSourceRefusal.SourceObjectionsFull, TenderStageFixture.BidderActor(1), Objection);
        scenario.AssertRefused(SingleSourceRefusal.SourceMalformed, TenderStageFixture.BidderActor(2), Objection with { From = "别人" });
        scenario.AssertRefused(SingleSourceRefusal.SourceMalformed, Purchaser, Objection);

        var full = Enumerable.Range(0, ObjectToSource.Limit - ObjectToSource.OwnLimit - 1)
            .Aggregate(scenario.When(TestParticipants.Experts[0].As(Role.Expert), Objection), (all, _) => all.When(TestParticipants.Supervisor.As(Role.Supervisor), Objection with { From = "一位市民" }));
        full.AssertRefused(SingleSourceRefusal.SourceObjectionsFull, TenderStageFixture.BidderActor(2), Objection);
    }

    [Fact]
    public void A_single_source_justification_can_be_submitted_at_most_ten_times_and_is_refused_for_other_methods()
    {
        Enumerable.Range(1, StateSource.Limit - 1).Aggregate(DuringPublicNotice, (all, _) => all.When(Purchaser, State(OnlySupplierCase))).AssertRefused(SingleSourceRefusal.SourceStatedTooOften, Purchaser, State(OnlySupplierCase));
        TenderScenario.Empty.When(TestParticipants.Reception.As(Role.Reception), QuotationScenarios.Registration).AssertRefused(SingleSourceRefusal.SourceNotAsked, Purchaser, State(OnlySupplierCase));
    }

    [Fact]
    public void Only_the_named_supplier_can_respond()
    {
        var published = _published.Value;
        var refusal = RefusalOf(published.Decide(TenderStageFixture.BidderActor(1), TestBids.Submit(TestParticipants.Bidders[1], documents: published.State.Notice!.DocumentsSm3)))!;

        Assert.Equal((TenderRefusal.NotInvited.Code, "政府采购法 第三十一条"), (refusal.Code, refusal.Article));
        Assert.DoesNotContain("submit_bid", TasksOf(published, TenderStageFixture.BidderActor(1)));
        Assert.Contains("submit_bid", TasksOf(published, TenderStageFixture.BidderActor(0)));
        Assert.Equal(LotStage.Failed, TenderStageFixture.Close(published).State.Lots[TestTenderTerms.Lot].Stage);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_negotiated_price_is_signed_by_all_members_and_awarded(int members)
    {
        var reported = StartNegotiation(members).RunToFinalOffers([6_000_000]).CompleteReport().Play;
        var published = reported.PublishResult(Purchaser, QuotationScenarios.PublicNoticeEnd);
        var awarded = published.When(Purchaser, TenderStageFixture.Award(published)).State.Lots[TestTenderTerms.Lot].Award.Awarded!;

        Assert.Equal((TestParticipants.Bidders[0].Party, Money.FromYuan(6_000_000)), (awarded.Winner, awarded.Price));
        Assert.Equal(members, reported.Events.OfType<ReportSigned>().Count());
    }

    [Fact]
    public void A_price_above_the_budget_ends_the_procurement() =>
        Assert.Equal("政府采购非招标采购方式管理办法 第四十三条", StartNegotiation(2).RunToFinalOffers([6_000_001]).CompleteReport().Lot.Failed!.Article);

    private static SourceCase Addition => UrgentCase with { Ground = SourceGround.Addition, First = new("HT-1", Money.FromYuan(1_000_000), Money.FromYuan(60_000)) };

    private static StateSource State(SourceCase justification) => new(TestTenderTerms.Lot, justification);

    private static NoteSourceApproval Approval(int year, int month, int day) => new(TestTenderTerms.Lot, "测试市财政局", "测财采〔2027〕1号", new DateOnly(year, month, day));

    private static Source SourceOf(TenderScenario scenario) => TenderViews.Of(scenario.State)!.Lots[0].Invitation!.Source!.Source!;

    private static Refusal? RefusalOf(Decision<TenderEvent> decision) => (decision as Decision<TenderEvent>.Refused)?.Refusal;

    private static string[] TasksOf(TenderScenario scenario, Actor actor) => [.. TenderTasks.Of(scenario.State, actor, scenario.Now).Select(task => task.Command)];

    private static TenderScenario Registered(long yuan, bool isLarge = false, DateTimeOffset? at = null) => TenderScenario.Empty.At(at ?? Monday)
        .When(TestParticipants.Reception.As(Role.Reception), QuotationScenarios.Registration with
        {
            RulePack = "single-source/2026", Lots = [TestTenderTerms.Registration.Lots[0] with { Estimate = Money.FromYuan(yuan), ReachesThreshold = isLarge ? true : null }],
        })
        .When(TestParticipants.Reception.As(Role.Reception), TenderStageFixture.HandOver(TestParticipants.Reception, Proofs.Records.Department.Reception, Proofs.Records.Department.Organisation));

    private static PublishTender Notice(LotTerms terms) => TestTenderTerms.Publish(TestTenderTerms.Documents with { Lots = [terms with { Bond = Money.Zero, TieRule = null }] });

    private static TenderScenario Publish(TenderScenario cleared) => cleared.At(TestTenderTerms.Published).When(TenderStageFixture.Host, Notice(QuotationScenarios.LotTerms)).At(TestTenderTerms.SaleFrom);

    /// <summary>
    /// Starts the negotiation with a panel of the given size. The supplier's initial response is above the budget.
    /// </summary>
    private static CommitteeScenario StartNegotiation(int members) => CommitteeScenario.Form(QuotationScenarios.Opened(_published.Value, 6_500_000), members, hasRepresentative: true).DeclareAndElectChair().SubmitReview().EndReview();
}
