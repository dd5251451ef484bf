using Trading.Documents;
using Trading.Evaluation;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Findings;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Issuing;

public sealed class DocumentPlanTests
{
    private static readonly Actor Tenderee = QuotationScenarios.Tenderee;

    private static readonly Lazy<TenderScenario> _consulted = new(() =>
    {
        var published = NegotiationSteps.Begin(NegotiationSteps.Consultation, NegotiationSteps.Composite(), 3).RunToFinalOffers([5_000_000, 4_800_000, 5_900_000]).CompleteReport().Play
            .PublishResult(Tenderee, QuotationScenarios.PublicNoticeEnd);
        return published.When(Tenderee, TenderStageFixture.Award(published));
    });

    internal static TenderScenario Consulted => _consulted.Value;

    private static TenderScenario BothEnvelopes => TwoEnvelopeFixture.Report(TwoEnvelopeFixture.Review(TwoEnvelopeFixture.PricesOpen, new(true, "仍有竞争")));

    [Fact]
    public void Every_procedure_has_valid_documents_with_unique_numbers() => Assert.All(
        [TenderStageFixture.Recorded, Consulted, BothEnvelopes, ShortlistScenarios.Prequalified, ShortlistScenarios.Proposed, ShortlistScenarios.FrameworkAdmitted], scenario =>
        {
            var documents = scenario.Plan().Documents;

            Assert.Distinct(documents.Select(one => one.Number));
            Assert.DoesNotContain(documents, one => one.IsPending);
            Assert.All(documents, one =>
            {
                var content = one.Compose(IssuedDocumentFixture.Context);
                Assert.Empty(one.Confirmations.Select(signed => signed.Place).Except(content.SealPlaces().Select(place => place.Id)));
                Assert.All(content.SealPlaces(), place =>
                    IssuedDocumentFixture.AssertContains(IssuerSeal.Prepare(content, place.Id, TestParticipants.TendereeCode.Value, one.At), one.Number));
            });
        });

    [Fact]
    public void Each_envelope_has_its_own_opening_record_and_evaluation_report() => Assert.Equal(
        ["1-KBJL-1", "1-PBBG-1", "1-KBJL-2", "1-PBBG-2"],
        BothEnvelopes.Plan().Documents.Where(one => one is { Kind: IssuedKind.OpeningRecord or IssuedKind.EvaluationReport, IsCurrent: true })
            .Select(one => one.Id));

    [Fact]
    public void Consultation_documents_use_consultation_wording_but_leave_user_text_unchanged()
    {
        var plan = Consulted.WithEvents(e => e is TenderRegistered first ? first with { Name = "招标人{0}评标室" } : e).Plan();

        Assert.Empty("竞争性磋商公告 开启记录表 评审报告 成交结果公告 成交通知书 成交结果通知书".Split(' ').Except(plan.Documents.Select(one => one.Title)));
        Assert.All(plan.Documents, one =>
        {
            IssuedDocumentFixture.AssertContains(one.Text(), "招标人{0}评标室");
            IssuedDocumentFixture.AssertOmits(one.Text().Replace("招标人{0}", "", StringComparison.Ordinal), "招标人", "招标投标法", "招标响应");
        });
    }

    [Fact]
    public void Documents_for_a_supplier_or_the_public_omit_the_identity_and_price_of_other_losing_suppliers()
    {
        var plan = Consulted.Plan();

        Assert.All(plan.ReadableBy([TenderStageFixture.BidderActor(0)]), one => IssuedDocumentFixture.AssertOmits(one.Number + one.Text(), TenderStageFixture.BidderActor(2).Party.Value, "5,900,000"));
        Assert.All(plan.Archived(restricted: false), one => IssuedDocumentFixture.AssertOmits(one.Text(), TenderStageFixture.BidderActor(0).Party.Value, "5,000,000"));
        IssuedDocumentFixture.AssertContains(plan.ReadableBy([TenderStageFixture.BidderActor(0)]).Single(one => !one.IsPublic).Text(), "第 2 名");
        IssuedDocumentFixture.AssertOmits(plan.Last(IssuedKind.OpeningRecord).Text(), "报价（元）");
    }

    [Fact]
    public void An_objection_reply_is_hidden_from_centre_staff_and_visible_to_supervisors_only_after_the_opening()
    {
        Actor[] people = [TenderStageFixture.BidderActor(1), Tenderee, Actor.Platform with { Role = Role.Supervisor }, TenderStageFixture.Host, TenderStageFixture.BidderActor(0)];
        IEnumerable<Actor> Readers(DocumentPlan plan) => people.Where(one => plan.ReadableBy([one]).Contains(plan.Last(IssuedKind.ObjectionReply)));

        Assert.Equal(people[..2], Readers(TenderStageFixture.Closed.Plan()));
        Assert.Equal(people[..3], Readers(TenderStageFixture.Opened.Plan()));
    }

    [Fact]
    public void Outsiders_read_only_public_documents() => Assert.All(
        [TenderStageFixture.Recorded, Consulted], scenario => Assert.All(
            scenario.Plan().ReadableBy([.. Enum.GetValues<Role>().Except([Role.Auditor]).Select(role => TenderStageFixture.BidderActor(4) with { Role = role, Centre = new("other") })]),
            one => Assert.True(one.IsPublic, one.Id)));

    [Fact]
    public void A_members_dissent_is_printed_in_the_evaluation_report_without_changing_the_signed_digest()
    {
        var first = CommitteeScenario.Form(TenderStageFixture.Evaluating).DeclareAndElectChair().SubmitReview().EndReview().ScoreAll().SubmitReport().Sign(1);
        var all = first.Sign(2, "第一名的方案不可行").Sign(3).Sign(4).Sign(5);
        var (before, after) = (first.Play.Plan().Last(IssuedKind.EvaluationReport), all.Play.Plan().Last(IssuedKind.EvaluationReport));

        Assert.Equal((true, false, 5), (before.IsPending, after.IsPending, after.Confirmations.Length));
        Assert.Equal((before.Key, before.Compose(IssuedDocumentFixture.Context).Sm3()), (after.Key, after.Compose(IssuedDocumentFixture.Context).Sm3()));
        Assert.Null(first.Play.Plan().ReaderOf(before, [Tenderee, TenderStageFixture.Host]));
        var prices = all.Lot.Award.Completed!.Result.Prices!;
        IssuedDocumentFixture.AssertContains(after.Text(), "第一名的方案不可行", "评分表：评委5", $"评标基准价|{Money.FromYuan(prices.Benchmark!.Value)} 元", $"下浮系数 {prices.Coefficient * 100}%");
    }

    [Fact]
    public void An_objection_after_the_first_confirmation_replaces_the_opening_record_with_a_new_version()
    {
        var first = TenderStageFixture.Drawn.When(TenderStageFixture.Host, TenderStageFixture.ConfirmBy(TenderStageFixture.Drawn, TestParticipants.Host));
        var final = TenderStageFixture.Confirm(first.When(TenderStageFixture.BidderActor(2), new RaiseObjection(TestTenderTerms.Lot, "请复核")).When(Tenderee, new AnswerObjection(TestTenderTerms.Lot, 1, "无误")));
        var (before, after) = (first.Plan().Last(IssuedKind.OpeningRecord), final.Plan().Last(IssuedKind.OpeningRecord));

        Assert.Equal((before.Number, 2), (after.Number, after.Confirmations.Length));
        Assert.NotEqual(before.Key, after.Key);
    }

    [Fact]
    public void A_second_award_letter_supersedes_the_first_whose_text_stays_unchanged()
    {
        var passed = TenderStageFixture.Awarded.WithdrawCandidate(0);
        var plan = passed.When(Tenderee, TenderStageFixture.Award(TenderStageFixture.Candidates, 1)).Plan();
        var letters = plan.Documents.FindAll(one => one.Kind == IssuedKind.AwardLetter);

        Assert.Equal((1, "SZ2026-001-1-ZBTZ-2"), (letters[0].Withdrawal, letters[0].ReplacedBy));
        Assert.Equal(TenderStageFixture.Awarded.Text(IssuedKind.AwardLetter), letters[0].Text());
        IssuedDocumentFixture.AssertContains(letters[1].Text(), "取代编号为 SZ2026-001-1-ZBTZ-1");
        IssuedDocumentFixture.AssertContains(plan.Last(IssuedKind.ResultNotice).Text(), $"中标人|{letters[1].Addressee}");
        Assert.True(plan.Last(IssuedKind.Candidates).IsCurrent);
    }

    [Fact]
    public void An_amendment_lists_only_the_changed_terms()
    {
        var plan = TenderStageFixture.Published.Plan().Amend(TestTenderTerms.Documents with { Lots = [TestTenderTerms.LotTerms with { BidValidityDays = 120 }] });
        var text = plan.Last(IssuedKind.Amendment).Text();

        IssuedDocumentFixture.AssertContains(text, $"投标有效期|{TestTenderTerms.LotTerms.BidValidityDays} 天|120 天", "3月23日 10:00（北京时间）|2026年3月24日 10:00");
        IssuedDocumentFixture.AssertOmits(text, "最高投标限价", "文件：");
        Assert.Equal("SZ2026-001-GJXX-1", plan.Last(IssuedKind.KeyFacts).Replaces);
        Assert.Equal(IssuedKind.Notice, Assert.Single(plan.Documents, one => plan.AmendmentOf(one) is not null).Kind);
    }

    [Fact]
    public void Each_of_2000_bidders_gets_a_letter()
    {
        var (plan, lot) = (TenderStageFixture.Candidates.Plan(), ShortlistScenarios.LotOf(TenderStageFixture.Candidates));
        var bids = Enumerable.Range(0, 1997).Select(number => lot.LiveBids.First() with { Bidder = new PartyId($"B{number}") });
        var crowded = plan.Tender with { Lots = plan.Tender.Lots.SetItem(lot.Id, bids.Aggregate(lot, (all, bid) => all.WithBid(bid))) };

        var documents = (plan with { Tender = crowded }).Apply(TenderStageFixture.Awarded.Events.OfType<LotAwarded>().Single()).Documents;

        Assert.Equal(1999, documents.Where(one => one.Kind == IssuedKind.ResultLetter).DistinctBy(one => one.Number).Count());
    }
}
