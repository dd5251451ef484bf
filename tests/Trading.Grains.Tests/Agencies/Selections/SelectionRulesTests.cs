using Trading.Grains.Agencies;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using static Trading.Grains.Selections.SelectionCommand;
using static Trading.Grains.Tests.Selections.AgencySelectionFixture;

namespace Trading.Grains.Tests.Selections;

public sealed class SelectionRulesTests
{
    private static readonly SelectionTerms LowestQuoteTerms = TermsOf(SelectionMode.LowestQuote);

    private static readonly SelectionTerms DrawTerms = TermsOf(SelectionMode.Draw);

    [Fact]
    public void The_lowest_quote_within_the_budget_is_selected()
    {
        long[] quotes = [4_100_000, 3_900_000, 4_900_000, 4_000_000];
        var opened = Opened(Closed(LowestQuoteTerms, quotes)).State;
        Assert.Equal(TestParticipants.Bidders[1].Party, opened.Selected!.Party);
        Assert.Equal(3_900_000, opened.Selected.PriceFen);
        Assert.Equal(900_000, SelectionRoom.Of(opened)!.SavingFen);
        Assert.Equal("above_budget", opened.Quotes!.Quotes.Single(quote => quote.Party == TestParticipants.Bidders[2].Party).Fault);
        Assert.Equal<PartyId>([TestParticipants.Bidders[3].Party, TestParticipants.Bidders[0].Party], opened.Waiting);
    }

    /// <summary>
    /// The quotes of 10, 12, 14 and 16 yuan average 13. The quotes of 12 and 14 are equally near the mean, so the lower
    /// quote wins.
    /// </summary>
    [Fact]
    public void The_quote_nearest_the_mean_is_selected_and_a_tie_goes_to_the_lower_quote()
    {
        long[] quotes = [1_000, 1_600, 1_400, 1_200];
        Assert.Equal(TestParticipants.Bidders[3].Party, Opened(Closed(TermsOf(SelectionMode.MeanQuote), quotes)).State.Selected!.Party);
    }

    [Fact]
    public void Equal_quotes_are_ordered_by_credit_then_by_entry_time()
    {
        RankedQuote[] quotes = [new(TestParticipants.Bidders[0].Party, 5, 90, Monday), new(TestParticipants.Bidders[1].Party, 5, 95, Monday.AddHours(1)), new(TestParticipants.Bidders[2].Party, 5, 95, Monday)];
        Assert.Equal<PartyId>([TestParticipants.Bidders[2].Party, TestParticipants.Bidders[1].Party, TestParticipants.Bidders[0].Party], QuoteRanking.Of(SelectionMode.LowestQuote, [.. quotes]));
    }

    [Fact]
    public void The_draw_among_the_entrants_is_reproducible()
    {
        var closed = Closed(DrawTerms, 0, 0, 0, 0, 0);
        var drawn = Drawn(closed).State;
        var pool = PublicPool.Of(TestParticipants.Bidders.Select(one => one.Party.Value));
        var again = DrawCore.Draw(DrawRecord.Parse(drawn.Rounds.Record!), drawn.Rounds.Secrets);
        Assert.Equal(again.Indices.Concat(again.Reserves).Select(index => pool.Entries[index].Entry), drawn.Drawn!.Order.Select(party => party.Value));
        Assert.Equal((drawn.Drawn.Order[0], DrawTerms.BudgetFen), (drawn.Selected!.Party, drawn.Selected.PriceFen));
        Assert.Equal(2, drawn.Waiting.Length);
    }

    [Fact]
    public void An_agency_that_declines_is_replaced_by_the_next_one_drawn_and_the_selection_fails_when_none_is_left()
    {
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0));
        var order = scenario.State.Drawn!.Order;
        foreach (var next in order.Skip(1))
        {
            scenario = scenario.When(BySelectedAgency(scenario.State, new DeclineSelection("人员不足")));
            Assert.Equal(next, scenario.State.Selected!.Party);
        }

        scenario = scenario.When(BySelectedAgency(scenario.State, new DeclineSelection("人员不足")));
        Assert.Equal("NOBODY_LEFT", scenario.State.Failed!.Cause);
        Assert.Equal(SelectionStage.Failed, scenario.State.Stage);
    }

    [Fact]
    public void The_owner_chooses_from_a_shortlist_drawn_among_agencies_with_better_credit()
    {
        var terms = TermsOf(SelectionMode.CreditChoice);
        var open = Open(terms);
        for (var n = 1; n <= 5; n++)
        {
            open = open.When(Agency(n, Entry(open.State, n, 0)));
        }

        // The fourth agency's credit score has fallen since it entered.
        var closed = open.When(BySystem(new CloseEntries([.. Enumerable.Range(1, 5).Select(n => Standing(n, n == 4 ? 80 : 100))]), Deadline));
        Assert.Equal(SelectionStage.Drawing, closed.State.Stage);
        var drawn = Drawn(closed);
        Assert.Equal(SelectionStage.Choosing, drawn.State.Stage);
        Assert.Equal(2, drawn.State.Waiting.Length);
        Assert.DoesNotContain(TestParticipants.Bidders[3].Party, drawn.State.Waiting);

        drawn.AssertRefused(By(2, new ChooseAgency(TestParticipants.Bidders[3].Party, "业绩较好")), SelectionRefusal.AgencyNotListed);
        drawn.AssertRefused(By(2, new ChooseAgency(drawn.State.Waiting[1], "")), SelectionRefusal.SelectionReasonNeeded);
        var chosen = drawn.When(By(2, new ChooseAgency(drawn.State.Waiting[1], "同类项目业绩较多")));
        Assert.Equal(drawn.State.Waiting[1], chosen.State.Selected!.Party);

        // If the chosen agency declines, the owner chooses among the rest.
        Assert.Equal(SelectionStage.Choosing, chosen.When(BySelectedAgency(chosen.State, new DeclineSelection("人员不足"))).State.Stage);
        Assert.Equal(SelectionStage.Choosing, Closed(terms, 0, 0).State.Stage);
    }

    [Fact]
    public void The_owner_can_select_an_agency_directly_for_a_small_budget()
    {
        var terms = TermsOf(SelectionMode.Direct);
        Unpublished.AssertRefused(By(2, new PublishSelection(terms with { BudgetFen = 5_000_001 })), SelectionRefusal.SelectionTermsMalformed);
        Unpublished.AssertRefused(By(2, new PublishSelection(terms with { Reason = null })), SelectionRefusal.SelectionTermsMalformed);
        var open = Open(terms);
        open.AssertRefused(Agency(2, new EnterSelection(null, Standing(2), null)), SelectionRefusal.EntryOver);
        var selected = open.When(BySystem(new CloseEntries([Standing(1)]), Monday));
        Assert.Equal((TestParticipants.Bidders[0].Party, terms.Reason), (selected.State.Selected!.Party, selected.State.Selected.Reason));
        Assert.Equal("TOO_FEW_AGENCIES", open.When(BySystem(new CloseEntries([Standing(1, credit: 59)]), Monday)).State.Failed!.Cause);
    }

    [Fact]
    public void An_agency_selection_refuses_an_application_period_that_is_too_short_and_ineligible_applicants()
    {
        Unpublished.AssertRefused(By(2, new PublishSelection(LowestQuoteTerms with { Deadline = Monday.AddDays(1) })), SelectionRefusal.EntryTooShort);
        var open = Open(DrawTerms with { Rotation = 2, CreditLine = 90 });
        foreach (var (reason, standing) in new (string, AgencyStanding)[]
        {
            (AgencyEligibility.NotAdmitted, Standing(1) with { IsAdmitted = false }), (AgencyEligibility.NoOffer, Standing(1) with { HasOffer = false }),
            (AgencyEligibility.Suspended, Standing(1) with { IsSuspended = true }), (AgencyEligibility.CreditLow, Standing(1, credit: 89)),
            (AgencyEligibility.AtCapacity, Standing(1) with { OpenOrders = 3 }), (AgencyEligibility.InRotation, Standing(1) with { DrawsSince = 1 }),
        })
        {
            var refused = open.AssertRefused(Agency(1, new EnterSelection(null, standing, null)), SelectionRefusal.AgencyNotEligible);
            Assert.Equal(reason, refused.Facts["against"]);
        }

        open.When(Agency(1, new EnterSelection(null, Standing(1) with { DrawsSince = 2 }, null)));
        Open(DrawTerms with { Recused = [TestParticipants.Bidders[0].Party] }).AssertRefused(Agency(1, new EnterSelection(null, Standing(1), null)), SelectionRefusal.AgencyNotEligible);
        open.AssertRefused(Agency(1, new EnterSelection(null, Standing(1), null), Deadline), SelectionRefusal.EntryOver);
        open.AssertRefused(BySystem(new CloseEntries([]), Deadline.AddMilliseconds(-1)), SelectionRefusal.EntryNotOver);
        Assert.Equal("TOO_FEW_AGENCIES", Closed(DrawTerms, 0, 0).State.Failed!.Cause);
    }

    [Fact]
    public void A_quote_is_refused_unless_the_agency_encrypted_it_for_this_selections_terms_and_key_holders()
    {
        var open = Open(LowestQuoteTerms);
        var own = Quote(open.State, 1, 100);
        open.AssertRefused(Agency(1, new EnterSelection(TestParticipants.Bidders[0].Pem, Standing(1), null)), SelectionRefusal.QuoteWrong);
        open.AssertRefused(Agency(2, new EnterSelection(TestParticipants.Bidders[1].Pem, Standing(2), own)), SelectionRefusal.QuoteWrong);
        open.AssertRefused(Agency(1, new EnterSelection(TestParticipants.Bidders[1].Pem, Standing(1), own)), TenderRefusal.CertificateNotActors);
        Open(LowestQuoteTerms with { BudgetFen = 4_700_000 }).AssertRefused(Agency(1, new EnterSelection(TestParticipants.Bidders[0].Pem, Standing(1), own)), SelectionRefusal.QuoteWrong);
        Open(DrawTerms).AssertRefused(Agency(1, new EnterSelection(TestParticipants.Bidders[0].Pem, Standing(1), own)), SelectionRefusal.QuoteWrong);

        var closed = Closed(LowestQuoteTerms, 1, 2, 3);
        closed.AssertRefused(By(1, KeyShareRelease(closed.State, 3), Deadline), SelectionRefusal.QuoteHalfWrong);
        closed.AssertRefused(By(1, new ReleaseQuotes([.. KeyShareRelease(closed.State, 1).Halves.Skip(1)]), Deadline), SelectionRefusal.QuoteHalfWrong);
        closed.AssertRefused(BySystem(new OpenQuotes([]), Deadline), SelectionRefusal.QuoteHalfReleased);
    }

    [Fact]
    public void Unsigned_mismatched_or_corrupted_quotes_are_invalid()
    {
        var released = Released(Closed(LowestQuoteTerms, 1, 2, 3, 4));
        var stranger = TestParticipants.Bidders[4].SignStatement(new Proofs.Records.QuoteRecord("S1", LowestQuoteTerms.ToDigest(), TestParticipants.Bidders[0].Party.Value, 1, Monday));
        var other = TestParticipants.Bidders[1].SignStatement(new Proofs.Records.QuoteRecord("S2", LowestQuoteTerms.ToDigest(), TestParticipants.Bidders[1].Party.Value, 1, Monday));
        var opened = released.When(BySystem(new OpenQuotes(
        [
            new OpenedQuote(TestParticipants.Bidders[0].Party, stranger), new OpenedQuote(TestParticipants.Bidders[1].Party, other),
            new OpenedQuote(TestParticipants.Bidders[2].Party, null), new OpenedQuote(TestParticipants.Bidders[3].Party, null, "MAC"),
        ]), Deadline));
        Assert.Equal(["not_signed", "of_another", "not_signed", "MAC"], opened.State.Quotes!.Quotes.Select(quote => quote.Fault));
        Assert.Equal("TOO_FEW_AGENCIES", opened.State.Failed!.Cause);
    }

    [Fact]
    public void A_selection_completes_after_the_contract_is_confirmed_and_the_service_rated()
    {
        var document = Digest.OfUtf8("contract");
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0));
        scenario.AssertRefused(BySelectedAgency(scenario.State, new ConfirmContract(document)), SelectionRefusal.ContractOther);
        scenario = scenario.When(By(2, new RecordContract(document)));
        scenario.AssertRefused(BySelectedAgency(scenario.State, new ConfirmContract(Digest.OfUtf8("other"))), SelectionRefusal.ContractOther);
        scenario = scenario.When(BySelectedAgency(scenario.State, new ConfirmContract(document))).When(BySelectedAgency(scenario.State, new ReportService("成果已提交")));
        scenario.AssertRefused(By(2, new RateService(new AgencyRating(0, 5, 5)), Deadline), SelectionRefusal.RatingMalformed);
        var late = AgencyMarketRulePack.Current.Due("rating", Deadline).NotBefore!.Value;
        scenario.AssertRefused(BySystem(new RateService(new AgencyRating(4, 4, 4, IsDefault: true)), late.AddMilliseconds(-1)), SelectionRefusal.RatingNotDue);
        Assert.Equal(SelectionStage.Done, scenario.When(BySystem(new RateService(new AgencyRating(4, 4, 4, IsDefault: true)), late)).State.Stage);
        Assert.Equal(SelectionStage.Done, scenario.When(By(2, new RateService(new AgencyRating(5, 4, 3)), Deadline)).State.Stage);
    }

    [Fact]
    public void An_agency_can_be_replaced_once_its_deadline_to_confirm_the_contract_has_passed()
    {
        var (scenario, pass) = (Drawn(Closed(DrawTerms, 0, 0, 0)), new PassOverAgency("逾期未确认"));
        var order = scenario.State.Drawn!.Order;
        scenario.AssertRefused(By(2, pass, Deadline.AddYears(1)), SelectionRefusal.ContractNotDue);
        scenario = scenario.When(By(2, new RecordContract(default), Deadline));
        var due = AgencyMarketRulePack.Current.Due("contract", Deadline).NotBefore!.Value;
        scenario.AssertRefused(By(2, new PassOverAgency(""), due.AddMilliseconds(-1)), SelectionRefusal.SelectionReasonNeeded);
        scenario.AssertRefused(By(2, pass, due.AddMilliseconds(-1)), SelectionRefusal.ContractNotDue);
        scenario.AssertRefused(BySelectedAgency(scenario.State, pass), SelectionRefusal.SelectionRoleOther);
        Assert.Empty(SelectionActions.Of(scenario.State, TestParticipants.Tenderee.As(Role.Tenderee), due.AddMilliseconds(-1))!.Commands);
        Assert.Equal<string>(["pass_over_agency"], SelectionActions.Of(scenario.State, TestParticipants.Tenderee.As(Role.Tenderee), due)!.Commands);
        var passed = scenario.When(By(2, pass, due)).State;
        Assert.Equal((order[1], null), (passed.Selected!.Party, passed.Contract));
        Assert.Equal<PartyId>([order[0]], passed.Declined);
    }

    [Fact]
    public void An_open_complaint_extends_the_time_to_confirm_the_contract()
    {
        var (later, pass) = (Deadline.AddDays(20), new PassOverAgency("逾期未确认"));
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0)).When(By(2, new RecordContract(default), Deadline)).When(Agency(1, new MakeComplaint("程序有误"), Deadline));
        scenario.AssertRefused(By(2, pass, later), SelectionRefusal.ComplaintOpen);
        scenario = scenario.When(By(3, new DecideComplaint(1, false, "不属实"), later));
        scenario.AssertRefused(By(2, pass, later), SelectionRefusal.ContractNotDue);
        scenario.When(By(2, pass, AgencyMarketRulePack.Current.Due("contract", later).NotBefore));
    }

    [Fact]
    public void The_owner_can_report_completion_for_the_agency_and_rate_the_service()
    {
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0)).When(By(2, new RecordContract(default), Deadline));
        scenario.AssertRefused(By(2, new ReportService(), Deadline), SelectionRefusal.SelectionStageOther);
        scenario = scenario.When(BySelectedAgency(scenario.State, new ConfirmContract(default))).When(By(2, new ReportService(), Deadline));
        Assert.Equal(SelectionStage.Done, scenario.When(By(2, new RateService(new AgencyRating(1, 1, 1)), Deadline)).State.Stage);
    }

    [Fact]
    public void A_period_for_complaints_that_outages_mostly_covered_is_repeated_even_after_the_contract()
    {
        var signed = Drawn(Closed(DrawTerms, 0, 0, 0)).When(By(2, new RecordContract(default), Deadline));
        signed = signed.When(BySelectedAgency(signed.State, new ConfirmContract(default)));
        var (start, end) = (signed.State.Selected!.At, signed.State.ComplaintsEnd!.Value);
        var (middle, complaint) = (start + ((end - start) / 2), new MakeComplaint("程序有误"));
        var half = signed.When(BySystem(new InterruptSelection(new(OutageCause.Down, start, middle)), middle));
        var most = half.When(BySystem(new InterruptSelection(new(OutageCause.Down, end.AddHours(-1), end)), end));
        var repeated = most.When(By(1, new AnnounceSelectionResumption(), end));

        half.AssertRefused(Agency(1, complaint, end), SelectionRefusal.ComplaintTooLate);
        most.When(Agency(1, complaint, end.AddDays(30)));
        repeated.When(Agency(1, complaint, end.AddDays(5)));
        repeated.AssertRefused(Agency(1, complaint, end.AddDays(30)), SelectionRefusal.ComplaintTooLate);
        repeated.AssertRefused(By(1, new AnnounceSelectionResumption(), end), OutageRefusal.NotPaused);
    }

    [Fact]
    public void A_complaint_blocks_the_contract_and_ends_the_selection_if_upheld()
    {
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0));
        scenario.AssertRefused(Agency(4, new MakeComplaint("程序有误"), Deadline), SelectionRefusal.AgencyNotEntered);
        scenario.AssertRefused(Agency(1, new MakeComplaint("程序有误"), Deadline.AddDays(30)), SelectionRefusal.ComplaintTooLate);
        scenario = scenario.When(Agency(1, new MakeComplaint("程序有误"), Deadline));
        scenario.AssertRefused(By(2, new RecordContract(default)), SelectionRefusal.ComplaintOpen);
        scenario.AssertRefused(By(3, new DecideComplaint(2, true, "属实")), SelectionRefusal.NothingToDecide);
        scenario.When(By(3, new DecideComplaint(1, false, "不属实"))).When(By(2, new RecordContract(default)));
        Assert.Equal("COMPLAINT_UPHELD", scenario.When(By(3, new DecideComplaint(1, true, "属实"))).State.Failed!.Cause);
    }

    [Fact]
    public void A_complaint_blocks_confirmation_of_a_recorded_contract()
    {
        var document = Digest.OfUtf8("contract");
        var scenario = Drawn(Closed(DrawTerms, 0, 0, 0)).When(By(2, new RecordContract(document), Deadline));
        var agency = TestParticipants.Bidders.Single(one => one.Party == scenario.State.Selected!.Party).As(Role.Bidder);
        Assert.Contains("confirm_contract", SelectionActions.Of(scenario.State, agency, Deadline)!.Commands);
        scenario = scenario.When(Agency(1, new MakeComplaint("程序有误"), Deadline));
        Assert.DoesNotContain("confirm_contract", SelectionActions.Of(scenario.State, agency, Deadline)!.Commands);
        scenario.AssertRefused(BySelectedAgency(scenario.State, new ConfirmContract(default)), SelectionRefusal.ContractOther);
        scenario.AssertRefused(BySelectedAgency(scenario.State, new ConfirmContract(document)), SelectionRefusal.ComplaintOpen);
        Assert.Equal("COMPLAINT_UPHELD", scenario.When(By(3, new DecideComplaint(1, true, "属实"), Deadline)).State.Failed!.Cause);
        scenario = scenario.When(By(3, new DecideComplaint(1, false, "不属实"), Deadline));
        Assert.Equal(SelectionStage.Serving, scenario.When(BySelectedAgency(scenario.State, new ConfirmContract(document))).State.Stage);
    }

    [Fact]
    public void A_shortlist_has_at_most_10_names() => LimitAssertions.AssertLimit(10, SelectionRefusal.SelectionTermsMalformed, count =>
        SelectionRules.Decide(Unpublished.State, By(2, new PublishSelection(TermsOf(SelectionMode.CreditChoice) with { ShortList = count }))));

    [Fact]
    public void From_rules_revision_8_a_recused_agency_must_be_listed_with_a_valid_social_credit_code()
    {
        var mistyped = By(2, new PublishSelection(DrawTerms with { Recused = [new(TestParticipants.Bidders[0].Party.Value[..^1] + "Z")] }));

        Assert.Equal("recused", Unpublished.AssertRefused(mistyped, SelectionRefusal.SelectionTermsMalformed).Facts["field"]);
        Assert.NotNull(Unpublished.When(mistyped with { Law = LawInForce.OfRelease with { Rules = 7 } }).State.Terms);
    }

    [Fact]
    public void From_rules_revision_13_a_draw_cannot_name_a_chosen_agency_by_also_recusing_it()
    {
        var agency = TestParticipants.Bidders[0].Party;
        var chosen = By(2, new PublishSelection(DrawTerms with { Chosen = agency, Recused = [agency] }));

        Assert.Equal("chosen", Unpublished.AssertRefused(chosen, SelectionRefusal.SelectionTermsMalformed).Facts["field"]);
        Assert.NotNull(Unpublished.When(chosen with { Law = LawInForce.OfRelease with { Rules = 12 } }).State.Terms);
    }

    [Fact]
    public void Publication_and_approval_require_the_right_role_and_matching_terms()
    {
        var published = Unpublished.When(By(2, new PublishSelection(LowestQuoteTerms)));
        Unpublished.AssertRefused(By(1, new PublishSelection(LowestQuoteTerms)), SelectionRefusal.SelectionRoleOther);
        Unpublished.AssertRefused(By(1, Approval(LowestQuoteTerms, 1)), SelectionRefusal.SelectionUnknown);
        published.AssertRefused(By(2, new PublishSelection(LowestQuoteTerms)), SelectionRefusal.SelectionPublishedAlready);
        published.AssertRefused(By(1, new ApproveSelection(LowestQuoteTerms.ToDigest())), SelectionRefusal.KeeperCertificateNeeded);
        published.AssertRefused(By(1, Approval(DrawTerms, 1)), SelectionRefusal.SelectionTermsOther);
        published.When(By(1, Approval(LowestQuoteTerms, 1))).AssertRefused(By(1, Approval(LowestQuoteTerms, 1)), SelectionRefusal.SelectionStageOther);
        Assert.Equal("TERMS_REFUSED", published.When(By(3, new ReturnSelection("预算超出批复"))).State.Failed!.Cause);
        var drawn = Drawn(Closed(DrawTerms, 0, 0, 0));
        var other = TestParticipants.Bidders.First(one => one.Party != drawn.State.Selected!.Party);
        drawn.AssertRefused(Agency(TestParticipants.Bidders.IndexOf(other) + 1, new DeclineSelection("试试")), SelectionRefusal.SelectionPartyOther);
    }

    private static CommandEnvelope<SelectionCommand> BySelectedAgency(Selection state, SelectionCommand command) =>
        Agency(TestParticipants.Bidders.IndexOf(TestParticipants.Bidders.Single(one => one.Party == state.Selected!.Party)) + 1, command, Deadline);
}
