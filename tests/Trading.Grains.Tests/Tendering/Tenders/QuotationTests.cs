using System.Text.Json;
using Trading.Evaluation;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Scoring;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Request for quotations (询价, 财政部令第74号): no public opening, the lowest quotation wins, and losing suppliers
/// stay anonymous.
/// </summary>
public sealed class QuotationTests
{
    private static readonly Lazy<TenderScenario> _opened = new(() => QuotationScenarios.Opened(QuotationScenarios.Published(), 5_200_000, 5_000_000, 5_500_000, 6_100_000));

    private static readonly Lazy<TenderScenario> _published = new(() => Publish(QuotationScenarios.Evaluated(_opened.Value)));

    private static Lot LotOf(TenderScenario scenario) => scenario.State.Lots[TestTenderTerms.Lot];

    [Fact] // The quotations are 5.0, 5.2, 5.5 and 6.1 million yuan, and the budget is 6 million.
    public void The_lowest_quotation_within_the_budget_wins_at_its_own_price()
    {
        var published = _published.Value;
        var awarded = published.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(published));

        Assert.Equal((LotStage.Awarded, TestParticipants.Bidders[1].Party, Money.FromYuan(5_000_000)), (LotOf(awarded).Stage, LotOf(awarded).Award.Awarded!.Winner, LotOf(awarded).Award.Awarded!.Price));
        Assert.Equal([1, 0, 2], LotOf(awarded).Award.Determined!.Candidates.Select(one => TestParticipants.Bidders.IndexOf(TestParticipants.Bidders.Single(p => p.Party == one))));
    }

    [Fact] // A budget of 5.4 million yuan leaves only the quotations of 5.0 and 5.2 million.
    public void The_procurement_fails_if_fewer_than_three_quotations_are_within_the_budget()
    {
        var terms = QuotationScenarios.LotTerms with { Ceiling = Money.FromYuan(5_400_000) };
        var end = QuotationScenarios.Evaluated(QuotationScenarios.Opened(QuotationScenarios.Published(terms), 5_200_000, 5_000_000, 5_500_000, 6_100_000));

        Assert.Equal("政府采购非招标采购方式管理办法 第五十条", LotOf(end).Failed!.Article);
    }

    [Fact]
    public void With_fewer_than_three_responses_nothing_is_decrypted()
    {
        var closed = TenderStageFixture.Close(QuotationScenarios.Submitted(QuotationScenarios.Published(), 2));

        Assert.Equal((LotStage.Failed, "政府采购非招标采购方式管理办法 第十二条、第五十条"), (LotOf(closed).Stage, LotOf(closed).Failed!.Article));
    }

    /// <summary>
    /// After each event, checks that the public view can be built from the public events alone. Neither the view nor
    /// those events may name a losing supplier.
    /// </summary>
    [Fact]
    public void Losing_suppliers_and_their_prices_are_never_public()
    {
        var whole = _published.Value.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(_published.Value));
        var codec = EventCodec<TenderEvent>.Instance;
        var losers = TestParticipants.Bidders.Where((_, n) => n != 1).Select(bidder => bidder.Party.Value).ToArray();
        for (var length = 1; length <= whole.Events.Length; length++)
        {
            var events = whole.Events[..length];
            var publicEvents = events.Where(one => codec.Encode(one).Visibility == Visibility.Public).ToArray();
            var full = events.Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve);
            var shown = ViewOf(full);
            Assert.Equal(shown, ViewOf(publicEvents.Aggregate(Tender.Initial(TestTenderTerms.Id.Value), Tender.Evolve)));
            Assert.Equal(LotOf(whole).Award.Published!.At <= events[^1].At && events.OfType<CandidatesPublished>().Any(), shown.Contains(TestParticipants.Bidders[1].Party.Value, StringComparison.Ordinal));
            var publicBodies = string.Concat(publicEvents.Select(one => codec.Encode(one).Body));
            Assert.All(losers, loser => Assert.DoesNotContain(loser, shown + publicBodies, StringComparison.Ordinal));
            Assert.All(new[] { "520000000", "550000000", "610000000" }, price => Assert.DoesNotContain(price, shown + publicBodies, StringComparison.Ordinal));
        }

        Assert.DoesNotContain(whole.Events, one => codec.Encode(one).BeginsOpening);
        Assert.False(whole.State.OpeningBegan);
    }

    [Fact]
    public void Each_participant_sees_only_the_data_that_its_role_needs()
    {
        var opened = _opened.Value.State;
        OpeningView? SeenBy(Actor actor) => ConfidentialOpeningViews.Of(opened, actor).SingleOrDefault()?.Opening;

        foreach (var actor in new[] { TenderStageFixture.Host, TestParticipants.Officer.As(Role.Attestation), TestParticipants.Supervisor.As(Role.Supervisor), TenderStageFixture.CustodianActor(1) })
        {
            var view = SeenBy(actor)!;
            Assert.Equal(4, view.Rows.Length);
            Assert.All(view.Rows, row => Assert.True(row.Price is null && row.Fields.IsEmpty));
        }

        var own = SeenBy(TenderStageFixture.BidderActor(2))!;
        Assert.Equal((TestParticipants.Bidders[2].Party, Money.FromYuan(5_500_000)), (own.Rows.Single().Bidder, own.Rows.Single().Price));
        Assert.All(TestParticipants.Bidders.Where((_, n) => n != 2), other => Assert.DoesNotContain(other.Party.Value, JsonSerializer.Serialize(own, GrainJson.Options), StringComparison.Ordinal));
        Assert.All(new[] { QuotationScenarios.Tenderee, TestParticipants.Stranger.As(Role.Bidder), TestParticipants.Stranger.As(Role.Supervisor) with { Centre = new("other") }, TestParticipants.Experts[0].As(Role.Expert) }, actor => Assert.Null(SeenBy(actor)));

        var group = CommitteeScenario.Form(_opened.Value, 3);
        OpeningView OfMember(CommitteeScenario panel) => ConfidentialOpeningViews.Of(panel.Play.State, panel.MemberActor(1)).Single().Opening;
        Assert.All(OfMember(group).Rows, row => Assert.Null(row.Price));
        Assert.All(OfMember(group.DeclareAndElectChair()).Rows, row => Assert.NotNull(row.Price));
        Assert.Empty(ConfidentialOpeningViews.Of(TenderStageFixture.Opened.State, TenderStageFixture.Host));
    }

    /// <summary>
    /// Under 第二十二条, a winner that does not sign the contract is passed over, and a new notice names the next candidate.
    /// If the last candidate is passed over too, the lot fails.
    /// </summary>
    [Fact]
    public void Passing_over_the_winner_requires_a_new_publication_for_the_next_candidate()
    {
        var published = _published.Value.WithLegacyTerms();
        published.AssertRefused(TenderRefusal.NotCandidate, QuotationScenarios.Tenderee, new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[0].Party, "放弃"));
        var next = published;
        foreach (var winner in new[] { 1, 0 })
        {
            next = next.When(QuotationScenarios.Tenderee, new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[winner].Party, "放弃成交"));
            Assert.Equal(LotStage.Evaluated, LotOf(next).Stage);
            next = Publish(next);
        }

        Assert.Equal(TestParticipants.Bidders[2].Party, LotOf(next).Award.Published!.Candidates.Single());
        Assert.Equal(LotStage.Failed, LotOf(next.When(QuotationScenarios.Tenderee, new PassOverCandidate(TestTenderTerms.Lot, TestParticipants.Bidders[2].Party, "放弃成交"))).Stage);
    }

    [Theory]
    [InlineData("services", "object", "政府采购非招标采购方式管理办法 第三条")]
    [InlineData("works", "object", "政府采购非招标采购方式管理办法 第三条")]
    [InlineData("marks", "other_method", "政府采购非招标采购方式管理办法 第四十八条")]
    [InlineData("other tie breaks", "other_method.tie_breaks", "政府采购非招标采购方式管理办法 第四十八条")]
    [InlineData("no rule for equal prices", "tie_rule", "docs/concepts/procedure.md 询价")]
    [InlineData("two are enough", "few_opened", "政府采购非招标采购方式管理办法 第五十条")]
    public void Terms_not_allowed_for_quotations_are_refused_with_the_field_and_legal_citation(string defect, string field, string article)
    {
        var method = (LowestEvaluatedPrice)QuotationScenarios.LotTerms.OtherMethod!;
        LowestEvaluatedPrice Buying(ProcurementObject bought) => method with { Price = new EvaluatedPrice { Policy = PolicyDeductions.Customary(bought) } };
        var terms = defect switch
        {
            "services" => QuotationScenarios.With(Buying(ProcurementObject.Services)),
            "works" => QuotationScenarios.With(Buying(ProcurementObject.Works)),
            "marks" => QuotationScenarios.With(new ProcurementComposite
            {
                Transaction = TransactionKind.GovernmentProcurement, Marks = TestTenderTerms.LotTerms.Marks!, Price = ProcurementPrice.Customary(ProcurementObject.Goods, 60),
            }),
            "other tie breaks" => QuotationScenarios.With(method with { TieBreaks = [TieBreak.PriceAscending, TieBreak.Lottery] }),
            "no rule for equal prices" => QuotationScenarios.LotTerms with { TieRule = null },
            _ => QuotationScenarios.LotTerms with { FewOpened = FewOpened.Evaluate },
        };
        var tender = QuotationScenarios.Published().State;
        var refusal = NoticeTermsValidator.CheckTerms(tender, TestTenderTerms.Documents with { Lots = [terms] }, TestTenderTerms.Published)!;

        Assert.Equal((field, article), (refusal.Facts["field"], refusal.Article));
    }

    [Theory] // 第七条: an odd number of members, at least three, or five at or above the open tendering threshold.
    [InlineData(3, false, true)]
    [InlineData(4, false, false)]
    [InlineData(3, true, false)]
    [InlineData(5, true, true)]
    public void The_minimum_panel_size_depends_on_the_tendering_threshold(int members, bool reaches, bool isEnough)
    {
        var opened = _opened.Value;
        var lot = LotOf(opened);
        var scenario = opened with { State = opened.State with { Lots = opened.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Plan = lot.Plan with { ReachesThreshold = reaches } }) } };
        var form = new FormCommittee(
            TestTenderTerms.Lot, [.. TestParticipants.Experts.Take(members).Select(CommitteeScenario.SeatOf)], TenderStageFixture.Session(), Edition: Grains.Evaluations.Evaluation.LatestEdition);

        if (isEnough)
        {
            Assert.Single(scenario.Then(TenderStageFixture.Host, form));
        }
        else
        {
            scenario.AssertRefused(TenderRefusal.CommitteeSize, TenderStageFixture.Host, form);
        }
    }

    [Fact] // 第四十七条: one price, which nothing changes after the deadline.
    public void A_quotation_can_be_replaced_only_before_the_deadline()
    {
        var submitted = QuotationScenarios.Submitted(QuotationScenarios.Published(), 3);
        var again = TestBids.Submit(TestParticipants.Bidders[0], 2, replaces: true, documents: submitted.State.Notice!.DocumentsSm3);

        Assert.Single(submitted.Then(TenderStageFixture.BidderActor(0), again));
        submitted.At(TestTenderTerms.Deadline).AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(0), again);
        TenderStageFixture.Close(submitted).AssertRefused(TenderRefusal.DeadlinePassed, TenderStageFixture.BidderActor(0), again);
    }

    private static TenderScenario Publish(TenderScenario evaluated) => evaluated.PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);

    private static string ViewOf(Tender tender) => JsonSerializer.Serialize(TenderViews.Of(tender with { Changes = 0 }), GrainJson.Options);
}
