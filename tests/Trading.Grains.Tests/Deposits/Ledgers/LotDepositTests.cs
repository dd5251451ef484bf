using Trading.Evaluation;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Supervision;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Evaluations;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;
using Story = Trading.Grains.Tests.Support.DeciderScenario<
    Trading.Grains.Ledgers.Ledger, Trading.Grains.Ledgers.LedgerCommand, Trading.Grains.Ledgers.LedgerEvent, Trading.Grains.Ledgers.LedgerRules>;

namespace Trading.Grains.Tests.Ledgers;

/// <summary>Tests that deposit forfeitures and refunds are consistent with the lot's recorded events.</summary>
public sealed class LotDepositTests
{
    private const string InTime = "2026-11-16 10:00:00";

    private static readonly Actor Tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly PartyId C = TestParticipants.Bidders[2].Party;
    private static readonly PartyId Outsider = TestParticipants.Host.Party;
    private static readonly Story Held = Open.Paid("1", InTime, 250_000, A).Paid("2", InTime, 200_000, B).Paid("3", InTime, 200_001, Outsider);

    [Fact]
    public void A_forfeiture_ground_that_contradicts_the_lots_history_is_refused_even_with_evidence()
    {
        foreach (var (party, ground) in new[] { (B, "contract_refused"), (B, "bid_revoked"), (Outsider, "bid_revoked"), (A, "contract_refused") })
        {
            var refusal = Held.AssertRefused(Forfeit(TenderStageFixture.Awarded, party, ground, hasEvidence: true), LedgerRefusal.ForfeitureAgainstRecord);
            Assert.Equal(DepositRulePack.For(TransactionKind.Works).FindGround(ground)!.Source, refusal.Article);
        }
    }

    [Fact]
    public void Forfeiture_for_a_revoked_bid_needs_evidence_and_cannot_be_repeated()
    {
        Held.AssertRefused(Forfeit(TenderStageFixture.Evaluating.WithLegacyTerms(), A, "bid_revoked"), LedgerRefusal.ForfeitureNeedsEvidence);
        var forfeit = Forfeit(TenderStageFixture.Evaluating.WithLegacyTerms(), A, "bid_revoked", hasEvidence: true);
        Held.When(forfeit).AssertRefused(forfeit, LedgerRefusal.ForfeitureDecided);
    }

    [Fact]
    public void Refusals_on_an_unopened_lot_do_not_reveal_who_paid_a_deposit()
    {
        var failed = TenderStageFixture.Closed.When(Tenderee, new TerminateLot(TestTenderTerms.Lot, "force_majeure", "项目因洪灾取消"));
        foreach (var party in new[] { A, C, Outsider })
        {
            Held.AssertRefused(Forfeit(failed, party, "bid_revoked", hasEvidence: true), LedgerRefusal.BiddersStillSecret);
            Held.AssertRefused(By(Tenderee, new UseDeposit(party, DepositUse.PerformanceBond)), LedgerRefusal.DepositWithoutContract);
        }
    }

    [Fact]
    public void A_supplier_that_withdrew_from_negotiation_keeps_its_deposit()
    {
        var published = NegotiationSteps.Begin(NegotiationSteps.Consultation, NegotiationSteps.Composite(), 4).RunRound().WithdrawSupplier(0).Play;
        var bonds = LotBonds.Of(published.State, TestTenderTerms.Lot, published.Now, reveal: _ => true)!;

        Assert.Null(ForfeitureRules.FactsOf(Bonds(published), A));
        Assert.Equal(GroundSupport.Excluded, ForfeitureRules.FactsOf(bonds, A)!.Of("bid_revoked")!.Support);
        Assert.Equal(GroundSupport.NeedsEvidence, ForfeitureRules.FactsOf(bonds, B)!.Of("bid_revoked")!.Support);
    }

    [Fact]
    public void An_awarded_negotiation_lists_its_bidders_and_a_forfeiture_cites_the_non_tender_procurement_rules()
    {
        var published = NegotiationSteps.Begin(NegotiationSteps.Negotiation, NegotiationSteps.Lowest, 3).RunToFinalOffers([4_500_000, 4_600_000, 4_700_000]).CompleteReport().Play
            .PublishResult(QuotationScenarios.Tenderee, QuotationScenarios.PublicNoticeEnd);
        var awarded = published.When(QuotationScenarios.Tenderee, TenderStageFixture.Award(published));
        Assert.Equal((true, 3), (Bonds(awarded).IsOpened, Bonds(awarded).Bonds?.Length));

        var forfeited = Open.Paid("1", InTime, 200_000, A).AssertSingleEvent(Forfeit(RefuseContract(awarded), A, "contract_refused"));
        Assert.Equal("政府采购非招标采购方式管理办法 第二十条（三）", Assert.IsType<DepositKept>(forfeited).Article);
    }

    [Theory]
    [InlineData("consultation/2026", null, "bid_revoked collusion contract_refused documents false_papers")]
    [InlineData("consultation/2026", "consultation_forfeiture=0", "documents")]
    [InlineData("negotiation/2026", "consultation_forfeiture=0", "bid_revoked collusion contract_refused documents false_papers")]
    [InlineData("procurement/2026", null, "bid_revoked documents")]
    public void Each_procurement_method_has_its_own_forfeiture_grounds(string pack, string? parameters, string grounds) =>
        Assert.Equal(grounds.Split(' '), DepositRulePack.For(RulePack.Load(pack), parameters).Grounds.Select(one => one.Id).Order());

    [Fact]
    public void The_deposit_of_a_winner_that_refuses_the_contract_is_held_until_the_tenderee_decides_on_forfeiture()
    {
        var later = RefuseContract(TenderStageFixture.Awarded).After(TimeSpan.FromDays(200));
        Assert.Null(Bond(later, A).Due);
        Assert.Equal([A], LotDeposits.AwaitingDecision(Bonds(later), LedgerView.Of(Held.State)));
        Held.AssertRefused(Refund(Bonds(later), Held, "1"), LedgerRefusal.DepositIsNeeded);

        var forfeited = Held.When(Forfeit(later, A, "contract_refused"));
        Assert.Equal(Money.FromYuan(50_000), forfeited.When(Refund(Bonds(later), forfeited, "1")).State.Batches[0].Refunds[0].Principal);
        Assert.Empty(ForfeitureRules.FindUnfounded(Bonds(later), forfeited.State));
        Assert.Empty(Forgone(later, forfeited.When(Refund(Bonds(later), forfeited, "1"))));

        Held.AssertRefused(Waive(B), LedgerRefusal.NoForfeiturePending);
        var waived = Held.When(Waive(A));
        Assert.Equal([A], Forgone(later, waived));
        waived.AssertRefused(Refund(Bonds(later), waived, "1"), LedgerRefusal.DepositIsNeeded);
        waived.AssertRefused(Forfeit(later, A, "contract_refused"), LedgerRefusal.ForfeitureDecided);

        CommandEnvelope<LedgerCommand> Waive(PartyId party) =>
            By(Tenderee, new WaiveForfeiture(party, "招标人变更了合同条件") { Facts = ForfeitureRules.FactsOf(Bonds(later), party) });
    }

    [Fact]
    public void A_released_deposit_waits_five_days_for_the_supervisor_who_can_cancel_the_release()
    {
        var refused = RefuseContract(TenderStageFixture.Awarded);
        var waiver = At(Tenderee, new WaiveForfeiture(A, "有正当理由") { Facts = ForfeitureRules.FactsOf(Bonds(refused), A) });
        var waived = Held.When(waiver);
        Assert.Equal([true, true, false], new[] { 0, 5, 6 }.Select(days => IsNeeded(waived, refused.After(TimeSpan.FromDays(days)))));
        Assert.False(IsNeeded(waived.When(Answer(true)), refused));
        waived.AssertRefused(Answer(false) with { ReceivedAt = refused.Now.AddDays(6) }, LedgerRefusal.NoForfeiturePending);

        var cancelled = waived.When(Answer(false));

        Assert.True(IsNeeded(cancelled, refused.After(TimeSpan.FromDays(6))));
        cancelled.AssertRefused(waiver, LedgerRefusal.WaiverRefused);
        Assert.IsType<DepositKept>(cancelled.AssertSingleEvent(Forfeit(refused, A, "contract_refused")));
        Assert.Null(ForfeitureRules.FactsOf(Bonds(AwardSteps.UnderRevision(refused, 12)), A)!.HeldUntil);

        CommandEnvelope<LedgerCommand> At(Actor actor, LedgerCommand command) => By(actor, command) with { ReceivedAt = refused.Now };
        CommandEnvelope<LedgerCommand> Answer(bool isApproved) =>
            At(TestParticipants.Supervisor.As(Role.Supervisor), new AnswerWaiver(A, isApproved, "经核实"));
        static bool IsNeeded(Story ledger, TenderScenario tender) =>
            LotDeposits.DutiesOf(Bonds(tender), LedgerView.Of(ledger.State)).Single(one => one.Party == A).IsNeeded;
    }

    [Theory]
    [InlineData("1", true)]
    [InlineData("2", false)]
    public void A_refund_in_spite_of_a_finding_alerts_the_supervisor(string payment, bool isAlerted)
    {
        var lapsed = AwardSteps.UnderRevision(TenderStageFixture.Candidates)
            .When(Tenderee, new OpenHearing(TestTenderTerms.Lot, A, "业绩不实") { Forfeiture = "documents" })
            .When(TenderStageFixture.BidderActor(0), new AnswerHearing(TestTenderTerms.Lot, 1, Admits: true, "属实"))
            .When(Tenderee, new TerminateLot(TestTenderTerms.Lot, "force_majeure", "项目因洪灾取消"))
            .After(TimeSpan.FromDays(200));

        Assert.Empty(Forgone(lapsed, Held));
        Assert.Equal(isAlerted ? [A] : [], Forgone(lapsed, Held.When(Refund(Bonds(lapsed), Held, payment))));
    }

    [Fact]
    public void A_refund_also_alerts_the_supervisor_if_the_record_shows_the_ground_without_a_hearing()
    {
        var lapsed = RefuseContract(AwardSteps.AsProcurement(TenderStageFixture.Awarded)).After(TimeSpan.FromDays(200));

        Assert.Equal([A], Forgone(lapsed, Held.When(Refund(Bonds(lapsed), Held, "1"))));
    }

    [Theory]
    [InlineData(2, true)]
    [InlineData(20, false)]
    public void Awarding_the_lot_to_another_bidder_does_not_postpone_a_losing_bidders_deposit_refund(int days, bool isSuccessorHeld)
    {
        var first = TenderStageFixture.Awarded with
        {
            State = TenderStageFixture.Awarded.State with { Registration = TenderStageFixture.Awarded.State.Registration! with { RulePack = "procurement/2026" } },
        };
        var (between, due) = (RefuseContract(first.After(TimeSpan.FromDays(days))), new DateOnly(2026, 4, 3));
        var award = first.State.Lots[TestTenderTerms.Lot].Award.Awarded! with { Winner = B, At = between.Now };
        var second = between with { State = Tender.Evolve(between.State, award) };
        var failed = second with { State = Tender.Evolve(second.State, new LotFailed(TestTenderTerms.Lot, "测试") { At = second.Now.AddDays(1), By = Tenderee }) };

        Assert.All(new[] { first, between, second, failed }, scenario =>
        {
            Assert.Equal((false, due), (Bond(scenario, C).IsNeeded, Bond(scenario, C).Due));
            Assert.Equal(due, BondRefundRules.Due(scenario.State, scenario.State.Lots[TestTenderTerms.Lot]).First().Clock!.LastDay);
        });
        Assert.Equal((isSuccessorHeld, isSuccessorHeld ? null : due), (Bond(second, B).IsNeeded, Bond(second, B).Due));
        Assert.Equal("188.50", DepositRulePack.For(TransactionKind.Procurement)
            .InterestOn(Money.FromYuan(100_000), new(2026, 3, 20), due.AddDays(13), Bond(second, C).Due).ToString());
        var noted = between.When(Tenderee, new NoteRefund(TestTenderTerms.Lot, BondOwners.Others, BeijingDay.Of(between.Now))).State;
        Assert.Empty(BondRefundRules.Due(noted, noted.Lots[TestTenderTerms.Lot]));
    }

    [Fact]
    public void A_bidders_deposit_is_released_if_the_bidder_refuses_to_extend_bid_validity_and_held_if_it_agrees()
    {
        var valid = Bonds(TenderStageFixture.Candidates).Valid;
        var until = valid.AddDays(30);
        var scenario = TenderStageFixture.Candidates.At(BeijingDay.StartOf(valid.AddDays(-30)))
            .When(Tenderee, new RequestValidityExtension(TestTenderTerms.Lot, until, "投诉处理尚未结束"))
            .When(TenderStageFixture.BidderActor(0), new AnswerValidityExtension(TestTenderTerms.Lot, until, true))
            .When(TenderStageFixture.BidderActor(1), new AnswerValidityExtension(TestTenderTerms.Lot, until, false));

        Held.When(Refund(Bonds(scenario), Held, "2"));
        Assert.Equal(valid.AddDays(-25), Bond(scenario, B).Due);
        Held.AssertRefused(Forfeit(scenario, B, "bid_revoked", hasEvidence: true), LedgerRefusal.ForfeitureAgainstRecord);

        var later = scenario.At(BeijingDay.StartOf(until));
        Assert.Equal((true, false), (Bond(later, A).IsNeeded, Bond(later, C).IsNeeded));
        var letter = new FoundGuarantee(A, default, "BH-1", "测试银行", null, RequiredDeposit, BeijingDay.StartOf(until), null, null);
        Assert.True(LotDeposits.NeedsExtension(Bond(scenario, A), letter));
        Assert.False(LotDeposits.NeedsExtension(Bond(scenario, A), letter with { Until = BeijingDay.EndOf(until) }));
    }

    [Fact]
    public void A_winner_that_declines_after_its_bid_expired_keeps_its_deposit()
    {
        var declined = RefuseContract(TenderStageFixture.Awarded.After(TimeSpan.FromDays(114)));
        Held.AssertRefused(Forfeit(declined, A, "contract_refused", hasEvidence: true), LedgerRefusal.ForfeitureAgainstRecord);
        Held.When(Refund(Bonds(declined), Held, "1"));
    }

    [Theory]
    [InlineData(TransactionKind.Procurement, 0, DepositState.Valid)]
    [InlineData(TransactionKind.Works, 0, DepositState.PayerOther)]
    [InlineData(TransactionKind.Works, 50_000, DepositState.Valid)]
    public void The_members_of_a_consortium_share_one_deposit(TransactionKind kind, int byLeader, DepositState state)
    {
        var bonds = Bonds(TenderStageFixture.Evaluating) with { Bonds = [Bond(TenderStageFixture.Evaluating, A) with { Partners = [B] }] };
        var import = Import([Line("2", InTime, 200_000 - byLeader)], new LineOwner("2", B, PayerStanding.Own));
        var paid = (byLeader == 0 ? Open : Open.Paid("1", InTime, byLeader, A))
            .When(By(FirstOfficer, import with { Terms = import.Terms with { Kind = kind } }))
            .When(By(Actor.Platform, new NoteConsortia(LotDeposits.ConsortiaOf(bonds))));

        Assert.Equal((state, state), (paid.StateOf(A), paid.StateOf(B)));
        Assert.Empty(DepositValidityRules.FindSharedPayers(paid.State));
        paid.AssertRefused(Refund(bonds, paid, "2"), LedgerRefusal.DepositIsNeeded);
        Assert.Equal(RequiredDeposit, paid.When(Forfeit(RefuseContract(TenderStageFixture.Awarded), A, "contract_refused")).State.BalanceOf(BookAccount.Forfeited));
    }

    [Fact]
    public void The_supervisor_is_warned_if_the_winner_has_no_deposit_a_payment_is_booked_twice_or_a_forfeiture_is_unfounded()
    {
        var lot = TenderStageFixture.Candidates.State.Lots[TestTenderTerms.Lot];
        var stored = LedgerRules.Evolve(
            Open.Paid("2", InTime, 200_000, B).State,
            new DepositKept(B, "contract_refused", "招标投标法实施条例 第七十四条", "拒签", [new KeptPart("2", RequiredDeposit)]) { At = Deadline, By = Tenderee });
        var indicators = new LotDepositIndicators(null, null)
        {
            IsWinnerUnsecured = LotDeposits.IsWinnerUnsecured(lot, stored),
            UnfoundedForfeitures = ForfeitureRules.FindUnfounded(Bonds(TenderStageFixture.Candidates), stored).Count(),
            DoubleBookings = 1,
        };

        var warnings = TenderWarnings.Of(TenderStageFixture.Candidates.State, TenderStageFixture.Candidates.Now, [], _ => DrawSupervisionIndicators.None, [], default, depositIndicators: _ => indicators);
        Assert.Equal(
            ["winner_without_deposit", "deposits_booked_twice", "forfeitures_unfounded"],
            warnings.Where(one => one is { Level: WarningLevel.Red, Rule.Evidence: WarningEvidence.Deposits }).Select(one => one.Rule.Id));
        Assert.False(LotDeposits.IsWinnerUnsecured(lot, Held.State) || LotDeposits.IsWinnerUnsecured(lot, Open.State));
    }

    [Fact]
    public void A_forfeiture_without_a_proven_ground_is_refused_or_flagged()
    {
        var stated = TenderStageFixture.Candidates.WithLegacyTerms().When(Tenderee, AwardSteps.PassOver(0, PassOverGround.Withdrew));
        Assert.Equal(1, Held.When(Forfeit(stated, A, "bid_revoked")).State.UnprovenForfeitures);
        var unstated = TenderStageFixture.Candidates.WithLegacyTerms().When(Tenderee, AwardSteps.PassOver(0) with { Reason = "来函放弃中标" });
        Held.AssertRefused(Forfeit(unstated, A, "bid_revoked"), LedgerRefusal.ForfeitureNeedsEvidence);

        var guarded = TenderStageFixture.Candidates;
        var claim = new ClaimGuarantee(A, "bid_revoked", "来函", new Money(1), Held.State.Account!, []) { Facts = ForfeitureRules.FactsOf(Bonds(guarded), A) };
        Held.AssertRefused(By(Tenderee, claim), LedgerRefusal.ForfeitureNeedsHearing);
        var denied = guarded.When(Tenderee, AwardSteps.Allege(0, null, "bid_revoked")).When(TenderStageFixture.BidderActor(0), new AnswerHearing(TestTenderTerms.Lot, 1, false, "没有此事"));
        Held.AssertRefused(Forfeit(denied, A, "bid_revoked", hasEvidence: true), LedgerRefusal.ForfeitureNeedsHearing);
        Assert.Equal(0, Held.When(Forfeit(denied.When(AwardSteps.Authority, AwardSteps.Verdict(true)), A, "bid_revoked")).State.UnprovenForfeitures);
    }

    [Theory]
    [InlineData(null, true)]
    [InlineData("合同金额的 5%", false)]
    public void Turning_a_deposit_into_a_bond_that_the_notice_does_not_ask_for_alerts_the_supervisor(string? bond, bool isAlerted)
    {
        var awarded = TenderStageFixture.Awarded;
        var documents = awarded.State.Notice!.Documents with { Particulars = new() { PerformanceBond = bond } };
        var tender = awarded.State with { Notice = awarded.State.Notice with { Documents = documents } };
        var converted = Held.When(By(Tenderee, new UseDeposit(A, DepositUse.PerformanceBond, "T-1.L1"))).State;

        var warnings = TenderWarnings.Of(
            tender, awarded.Now, [], _ => DrawSupervisionIndicators.None, [], default,
            depositIndicators: _ => new(null, null) { ConvertedAt = DepositConversions.LastOf(converted) });

        Assert.Equal(isAlerted, warnings.Any(one => one.Rule.Id == "deposit_converted"));
        Assert.Null(DepositConversions.LastOf(Held.State));
    }

    [Fact]
    public void Without_a_bank_statement_the_winners_deposit_is_reported_as_unchecked()
    {
        Assert.True(LotDeposits.IsWinnerUnchecked(AwardSteps.LotOf(TenderStageFixture.Candidates), Open.State));
        Assert.False(LotDeposits.IsWinnerUnchecked(AwardSteps.LotOf(TenderStageFixture.Candidates), Held.State));
    }

    private static TenderScenario RefuseContract(TenderScenario awarded) => awarded.When(TenderStageFixture.BidderActor(0), new NoteContractRefusal(TestTenderTerms.Lot, ContractSide.Winner, "资金困难"));

    private static IEnumerable<PartyId> Forgone(TenderScenario scenario, Story ledger) =>
        ForgoneForfeitures.Of(scenario.State, scenario.State.Lots[TestTenderTerms.Lot], ledger.State, scenario.Now)
            .SelectMany(warning => warning.Finding.Bidders);

    private static LotBonds Bonds(TenderScenario scenario) => LotBonds.Of(scenario.State, TestTenderTerms.Lot, scenario.Now)!;

    private static LotBond Bond(TenderScenario scenario, PartyId bidder) => Bonds(scenario).Bonds!.Value.Single(one => one.Bidder == bidder);

    private static CommandEnvelope<LedgerCommand> Forfeit(TenderScenario scenario, PartyId party, string ground, bool hasEvidence = false) =>
        By(Tenderee, new KeepDeposit(party, ground, "见所附记录")
        {
            Facts = ForfeitureRules.FactsOf(Bonds(scenario), party), Papers = hasEvidence ? [new LedgerPaper("来函.pdf", Digest.OfUtf8("letter"))] : null,
        });

    private static CommandEnvelope<LedgerCommand> Refund(LotBonds bonds, Story ledger, string payment) => By(
        FirstOfficer, new PrepareRefunds([new RefundRequest(payment)], BeijingDay.Of(Deadline), LotDeposits.DutiesOf(bonds, LedgerView.Of(ledger.State))));
}
