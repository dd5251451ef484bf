using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Contract signing (合同签订): comparison with the awarded bid, both signatures on the same terms, publication, and
/// archiving.
/// </summary>
public sealed class ContractSigningTests
{
    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly TestPerson Winner = TestParticipants.Bidders.Single(one => one.Party == TenderStageFixture.Awarded.State.Lots[TestTenderTerms.Lot].Award.Awarded!.Winner);

    /// <summary>An awarded tender under rules that require a contract before archiving.</summary>
    private static readonly TenderScenario Awarded = RegisteredUnder(TenderStageFixture.Awarded, 3).At(TestTenderTerms.Beijing(2026, 4, 8, 9, 0));

    private static readonly ContractTerms MatchingTerms = TermsFromBid(Awarded);

    private static readonly TenderScenario Drafted = Awarded.When(Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms));

    [Fact]
    public void The_thirty_day_period_for_signing_a_contract_is_extended_if_it_ends_on_a_holiday()
    {
        var due = RulePack.Load("works/2027").Due(RuleIds.Contract, TestTenderTerms.Beijing(2027, 1, 8, 15, 0), WorkingCalendar.OfRelease);

        Assert.Equal(new DateOnly(2027, 2, 14), due.LastDay);
    }

    [Fact]
    public void A_procurement_contract_must_be_published_within_two_working_days_and_filed_within_seven()
    {
        var pack = ContractPack.For(TransactionKind.Procurement);
        var signed = TestTenderTerms.Beijing(2026, 12, 31, 15, 0);

        Assert.Equal(new DateOnly(2027, 1, 5), pack.DueWhere(ContractRuleIds.Publication, signed, WorkingCalendar.OfRelease)!.LastDay);
        Assert.Equal(new DateOnly(2027, 1, 12), pack.DueWhere(ContractRuleIds.Filing, signed, WorkingCalendar.OfRelease)!.LastDay);
        Assert.False(ContractPack.For(TransactionKind.Works).HasClock(ContractRuleIds.Publication));
    }

    [Fact]
    public void A_contract_price_that_differs_from_the_award_needs_a_reason_and_raises_a_red_warning()
    {
        var lot = Awarded.State.Lots[TestTenderTerms.Lot];
        var award = lot.Award.Awarded! with { Price = Money.FromYuan(9_114_120) };
        var scenario = Awarded with { State = Awarded.State with { Lots = Awarded.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Award = lot.Award with { Awarded = award } }) } };
        var transposed = MatchingTerms with { Price = Money.FromYuan(9_114_210) };

        scenario.AssertRefused(TenderRefusal.DifferenceUnexplained, Tenderee, new DraftContract(TestTenderTerms.Lot, transposed));
        scenario.When(Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms with { Price = award.Price }));

        var explained = scenario.When(Tenderee, new DraftContract(TestTenderTerms.Lot, transposed with { Differences = [new ContractDifference(StandardContractTerms.Price, "暂列金额调整")] }));
        var row = ContractRow.Of(explained.State.Lots[TestTenderTerms.Lot])[0];
        Assert.True(row.Differs);
        Assert.Equal(("9,114,120.00", "9,114,210.00", "暂列金额调整"), (row.Bid, row.Contract, row.Reason));
        Assert.Contains(TenderWarnings.Of(explained.State, explained.Now), one => one is { Rule.Id: "contract_differences", Level: WarningLevel.Red, Value: 1 });
        Assert.DoesNotContain(TenderWarnings.Of(Drafted.State, Drafted.Now), one => one.Rule.Id == "contract_differences");
    }

    [Fact]
    public void A_contract_draft_is_refused_if_it_omits_a_field_of_the_bid_summary_form_or_has_an_unknown_item()
    {
        AssertMalformed(MatchingTerms with { Items = [.. MatchingTerms.Items.Where(item => item.Name != "manager")] }, "manager");
        AssertMalformed(MatchingTerms with { Items = [.. MatchingTerms.Items.Where(item => item.Name != StandardContractTerms.Payment)] }, StandardContractTerms.Payment);
        AssertMalformed(MatchingTerms with { Items = MatchingTerms.Items.Add(new ContractItem("bonus", "另付")) }, "bonus");
        AssertMalformed(MatchingTerms with { Items = MatchingTerms.Items.Add(MatchingTerms.Items[0]) }, "items");
        AssertMalformed(MatchingTerms with { Files = [] }, "files");
        AssertMalformed(MatchingTerms with { Differences = [new ContractDifference("bonus", "另付")] }, "bonus");
        AssertMalformed(MatchingTerms with { Price = Money.Zero }, "price");
        Awarded.AssertRefused(TenderRefusal.DifferenceUnexplained, Tenderee, new DraftContract(TestTenderTerms.Lot, WithItem("days", "9999")));
        Awarded.When(Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms with { Items = MatchingTerms.Items.Add(new ContractItem(StandardContractTerms.Quality, "合格")) }));

        static void AssertMalformed(ContractTerms terms, string field)
        {
            var refused = Assert.IsType<Decision<TenderEvent>.Refused>(Awarded.Decide(Tenderee, new DraftContract(TestTenderTerms.Lot, terms))).Refusal;
            Assert.Equal((TenderRefusal.ContractMalformed.Code, field), (refused.Code, refused.Facts.Single(fact => fact.Key == "field").Value));
        }
    }

    [Fact]
    public void Both_parties_must_sign_the_same_terms_and_deposit_refund_deadlines_count_from_the_last_signature()
    {
        Drafted.AssertRefused(TenderRefusal.StatementDiffers, Tenderee, Sign(Drafted, TestParticipants.Tenderee, text => text with { PriceFen = text.PriceFen + 1 }));
        Drafted.AssertRefused(TenderRefusal.StatementDiffers, Tenderee, Sign(Drafted, TestParticipants.Tenderee, text => text with { TermsSm3 = Digest.OfUtf8("other") }));
        var loser = TestParticipants.Bidders.First(one => one.Party != Winner.Party);
        Drafted.AssertRefused(TenderRefusal.PartyNotAllowed, loser.As(Role.Bidder), Sign(Drafted, loser));
        Awarded.AssertRefused(TenderRefusal.ContractNotDrafted, Tenderee, Sign(Drafted, TestParticipants.Tenderee));

        var one = Drafted.When(Winner.As(Role.Bidder), Sign(Drafted, Winner));
        one.AssertRefused(TenderRefusal.AlreadySigned, Winner.As(Role.Bidder), Sign(Drafted, Winner));
        Assert.Null(one.State.Lots[TestTenderTerms.Lot].Award.Contract);

        var both = one.After(TimeSpan.FromDays(1)).When(Tenderee, Sign(Drafted, TestParticipants.Tenderee));
        Assert.Equal(new DateOnly(2026, 4, 9), both.State.Lots[TestTenderTerms.Lot].Award.Contract!.Day);
        Assert.All(BondRefundRules.Due(both.State, both.State.Lots[TestTenderTerms.Lot]), refund => Assert.Equal(TestTenderTerms.Beijing(2026, 4, 15, 0, 0), refund.Due));
        both.AssertRefused(TenderRefusal.NotedAlready, Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms));
        both.AssertRefused(TenderRefusal.NotedAlready, Tenderee, new NoteContract(TestTenderTerms.Lot, new DateOnly(2026, 4, 9)));
    }

    [Fact]
    public void A_new_draft_voids_earlier_signatures()
    {
        var again = Drafted.When(Winner.As(Role.Bidder), Sign(Drafted, Winner)).When(Tenderee, new DraftContract(TestTenderTerms.Lot, WithItem(StandardContractTerms.Payment, "按月支付")));

        Assert.Empty(again.State.Lots[TestTenderTerms.Lot].Award.Signing!.Signatures);
        again.AssertRefused(TenderRefusal.StatementDiffers, Winner.As(Role.Bidder), Sign(Drafted, Winner));
        again.When(Winner.As(Role.Bidder), Sign(again, Winner));
    }

    [Fact]
    public void Archiving_needs_a_contract_or_a_reason_for_its_absence()
    {
        var officer = TestParticipants.Officer.As(Role.Attestation);
        var handed = HandOver(Awarded);
        handed.AssertRefused(TenderRefusal.ContractMissing, officer, new CloseRecord(TestTenderTerms.Lot));
        handed.AssertRefused(TenderRefusal.ReasonMissing, officer, new CloseRecord(TestTenderTerms.Lot, " "));
        Assert.Equal("中标人已注销", Assert.IsType<RecordClosed>(handed.Then(officer, new CloseRecord(TestTenderTerms.Lot, "中标人已注销"))[0]).NoContract);

        // Recording only the signing date does not allow archiving. The text of a contract signed on paper must be
        // stored too.
        var noted = Refund(handed.When(Tenderee, new NoteContract(TestTenderTerms.Lot, new DateOnly(2026, 4, 8))));
        noted.AssertRefused(TenderRefusal.ContractMissing, officer, new CloseRecord(TestTenderTerms.Lot));
        noted.When(Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms)).When(officer, new CloseRecord(TestTenderTerms.Lot));
        Refund(SignByBoth(HandOver(Drafted))).When(officer, new CloseRecord(TestTenderTerms.Lot));

        // Tenders registered under earlier rules can be archived without a contract.
        HandOver(RegisteredUnder(Awarded, 2)).When(officer, new CloseRecord(TestTenderTerms.Lot));
        HandOver(TenderStageFixture.Awarded).When(officer, new CloseRecord(TestTenderTerms.Lot));
    }

    [Fact]
    public void In_procurement_the_contract_must_be_published_before_the_archive_closes()
    {
        var scenario = SignByBoth(HandOver(Drafted with { State = Drafted.State with { Registration = Drafted.State.Registration! with { RulePack = "procurement/2026" } } }));
        var publish = new PublishContract(TestTenderTerms.Lot, [new PublishedFile("合同公告.pdf", Digest.OfUtf8("public"), 6, "application/pdf")], "单价分析涉及商业秘密");
        Assert.Equal(["publish_contract", "note_contract_filing"], TasksOf(scenario, Tenderee).Where(task => task.Contains("contract", StringComparison.Ordinal)));
        Assert.Equal(TestTenderTerms.Beijing(2026, 4, 11, 0, 0), TenderDeadlines.ContractPublicationDue(scenario.State, scenario.State.Lots[TestTenderTerms.Lot])!.At);

        Refund(scenario).At(TestTenderTerms.Beijing(2026, 4, 20, 9, 0)).AssertRefused(TenderRefusal.ContractUnpublished, TestParticipants.Officer.As(Role.Attestation), new CloseRecord(TestTenderTerms.Lot));
        Drafted.AssertRefused(TenderRefusal.ContractNotSigned, Tenderee, publish);
        Drafted.AssertRefused(TenderRefusal.FilingNotAsked, Tenderee, new NoteContractFiling(TestTenderTerms.Lot, new DateOnly(2026, 4, 8)));
        var published = Refund(scenario.When(Tenderee, publish).When(Tenderee, new NoteContractFiling(TestTenderTerms.Lot, new DateOnly(2026, 4, 8))));
        published.AssertRefused(TenderRefusal.NotedAlready, Tenderee, publish);
        Assert.DoesNotContain(TasksOf(published, Tenderee), task => task.Contains("contract", StringComparison.Ordinal));
        published.At(TestTenderTerms.Beijing(2026, 4, 20, 9, 0)).When(TestParticipants.Officer.As(Role.Attestation), new CloseRecord(TestTenderTerms.Lot));
    }

    [Fact]
    public void Only_tenderee_and_winner_get_contract_tasks()
    {
        Assert.Equal(["note_written_report", "draft_contract"], TasksOf(Awarded, Tenderee));
        Assert.Equal(["note_written_report", "sign_contract"], TasksOf(Drafted, Tenderee));
        Assert.Equal(["sign_contract"], TasksOf(Drafted, Winner.As(Role.Bidder)));
        Assert.Empty(TasksOf(Drafted, TestParticipants.Bidders.First(one => one.Party != Winner.Party).As(Role.Bidder)));
        var text = TenderTasks.Of(Drafted.State, Tenderee, Drafted.Now).Single(task => task.Command == "sign_contract").Text!;
        Drafted.When(Tenderee, new SignContract(TestTenderTerms.Lot, TestParticipants.Tenderee.SignStatement(text), TestParticipants.Tenderee.Pem));
    }

    [Fact]
    public void The_view_compares_contract_values_with_the_bid()
    {
        var result = TenderViews.Of(SignByBoth(Drafted).State)!.Lots[0].Result!;
        var (view, rows) = (result.Contract!, result.ContractRows);

        Assert.Equal((1, new DateOnly(2026, 4, 8)), (view.Number, view.Day));
        Assert.Equal(["price", "days", "manager", "subject", "payment"], rows.Select(row => row.Name));
        Assert.All(rows.Take(3), row => Assert.Equal(row.Bid, row.Contract));
        Assert.Equal(CanonicalJson.DigestOf(MatchingTerms), view.TermsSm3);
    }

    [Fact]
    public void A_winner_that_signed_cannot_be_recorded_as_refusing_even_if_the_contract_is_redrafted()
    {
        Drafted.AssertRefused(TenderRefusal.ContractStillDue, Tenderee, AwardSteps.PassOver(0, PassOverGround.ContractRefused));
        var late = Drafted.When(Winner.As(Role.Bidder), Sign(Drafted, Winner)).When(Tenderee, new DraftContract(TestTenderTerms.Lot, MatchingTerms)).After(TimeSpan.FromDays(30));

        late.AssertRefused(TenderRefusal.GroundAgainstRecord, Tenderee, new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Winner, "逾期未签"));
        Assert.All<PassOverGround?>(
            [PassOverGround.ContractRefused, PassOverGround.Withdrew, null],
            ground => late.WithLegacyTerms().AssertRefused(TenderRefusal.GroundAgainstRecord, Tenderee, AwardSteps.PassOver(0, ground) with { Reason = "放弃中标" }));
    }

    [Fact]
    public void A_winner_that_signed_the_contract_keeps_the_award_if_the_bid_expires_before_the_tenderee_signs()
    {
        var expired = Drafted.When(Winner.As(Role.Bidder), Sign(Drafted, Winner)).After(TimeSpan.FromDays(120));
        var refusal = new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Winner, "投标有效期已过");

        expired.AssertRefused(TenderRefusal.GroundAgainstRecord, Tenderee, AwardSteps.PassOver(0, PassOverGround.ValidityEnded));
        expired.AssertRefused(TenderRefusal.GroundAgainstRecord, Tenderee, refusal);
        Assert.NotNull(AwardSteps.LotOf(expired.When(Tenderee, Sign(expired, TestParticipants.Tenderee))).Award.Contract);
        Assert.Empty(AwardSteps.LotOf(expired.When(Winner.As(Role.Bidder), refusal)).Refusals);
    }

    [Fact]
    public void A_procurement_contract_stays_within_the_budget()
    {
        var full = MatchingTerms with { Price = AwardSteps.LotOf(Awarded).Plan.Estimate, Differences = [new(StandardContractTerms.Price, "双方协商")] };
        var above = new DraftContract(TestTenderTerms.Lot, full with { Price = full.Price + new Money(1) });

        Assert.Single(AwardSteps.AsProcurement(Awarded).Then(Tenderee, new DraftContract(TestTenderTerms.Lot, full)));
        AwardSteps.AsProcurement(Awarded).AssertRefused(TenderRefusal.PriceAboveBudget, Tenderee, above);
        var drafted = AwardSteps.AsProcurement(Awarded.When(Tenderee, above));
        drafted.AssertRefused(TenderRefusal.PriceAboveBudget, Tenderee, Sign(drafted, TestParticipants.Tenderee));
    }

    private static ContractTerms WithItem(string item, string text) =>
        MatchingTerms with { Items = [.. MatchingTerms.Items.Select(one => one.Name == item ? one with { Text = text } : one)] };

    /// <summary>Contract terms that match the awarded bid.</summary>
    private static ContractTerms TermsFromBid(TenderScenario scenario)
    {
        var lot = scenario.State.Lots[TestTenderTerms.Lot];
        return new ContractTerms(
            lot.Award.Awarded!.Price,
            [
                .. ContractRow.Of(lot).Skip(1).Where(row => row.Bid is not null).Select(row => new ContractItem(row.Name, row.Bid!)),
                new ContractItem(StandardContractTerms.Subject, "一标段"), new ContractItem(StandardContractTerms.Payment, "按进度支付"),
            ],
            [new PublishedFile("合同.pdf", Digest.OfUtf8("contract"), 8, "application/pdf")]);
    }

    private static SignContract Sign(TenderScenario scenario, TestPerson by, Func<ContractRecord, ContractRecord>? change = null)
    {
        var draft = scenario.State.Lots[TestTenderTerms.Lot].Award.Signing!.Draft;
        var text = new ContractRecord(TestTenderTerms.Id.Value, TestTenderTerms.Lot.Value, draft.Number, draft.Terms.Price.Fen, CanonicalJson.DigestOf(draft.Terms), scenario.Now);
        return new SignContract(TestTenderTerms.Lot, by.SignStatement(change?.Invoke(text) ?? text), by.Pem);
    }

    private static TenderScenario SignByBoth(TenderScenario drafted) => drafted.When(Winner.As(Role.Bidder), Sign(drafted, Winner)).When(Tenderee, Sign(drafted, TestParticipants.Tenderee));

    private static TenderScenario Refund(TenderScenario scenario) => BondRefundRules.Due(scenario.State, scenario.State.Lots[TestTenderTerms.Lot]).ToArray()
        .Aggregate(scenario, (one, refund) => one.When(Tenderee, new NoteRefund(TestTenderTerms.Lot, refund.To, BeijingDay.Of(scenario.Now))));

    private static TenderScenario HandOver(TenderScenario scenario) => scenario.When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));

    private static TenderScenario RegisteredUnder(TenderScenario scenario, int rules) => scenario with
    {
        State = scenario.State with { Registration = scenario.State.Registration! with { Law = new LawNote(WorkingCalendar.OfRelease.Version, rules) } },
    };

    private static string[] TasksOf(TenderScenario scenario, Actor actor) => [.. TenderTasks.Of(scenario.State, actor, scenario.Now).Select(task => task.Command)];
}
