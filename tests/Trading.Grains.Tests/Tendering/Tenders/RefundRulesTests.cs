using Trading.Evaluation;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Tests deposit refunds (退还投标保证金), which the party holding the deposits records. The time limit for a refund starts
/// when the contract is signed. For losing suppliers in government procurement, it starts at the award.
/// </summary>
public sealed class RefundRulesTests
{
    private const string Report = "note_written_report";

    private static readonly Actor _tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
    private static readonly DateOnly _awarded = new(2026, 3, 27);
    private static readonly TenderScenario _signed = TenderStageFixture.Awarded.At(TestTenderTerms.Beijing(2026, 4, 10, 15, 0)).When(_tenderee, Contract(10));

    [Fact]
    public void In_a_works_tender_all_bid_bonds_must_be_refunded_within_five_days_of_signing_the_contract()
    {
        Assert.All(DueIn(TenderStageFixture.Awarded), one => Assert.Null(one.Due));
        Assert.Equal([BondOwners.Others, BondOwners.Winner], DueIn(_signed).Select(one => one.To));
        Assert.All(DueIn(_signed), one => Assert.Equal((TestTenderTerms.Beijing(2026, 4, 16, 0, 0), "招标投标法实施条例 第五十七条"), (one.Due, one.Clock!.Article)));

        var others = _signed.When(_tenderee, Refund(BondOwners.Others, 10));
        Assert.Equal(BondOwners.Winner, Assert.Single(DueIn(others)).To);
        Assert.Empty(DueIn(others.When(_tenderee, Refund(BondOwners.Winner, 10))));
    }

    [Fact]
    public void In_procurement_refunds_to_losing_bidders_are_due_without_waiting_for_the_contract()
    {
        var scenario = TenderStageFixture.Awarded with
        {
            State = TenderStageFixture.Awarded.State with { Registration = TenderStageFixture.Awarded.State.Registration! with { RulePack = "procurement/2026" } },
        };

        // Awarded on Friday 27 March: the fifth working day is Friday 3 April.
        var others = DueIn(scenario)[0];
        Assert.Equal((BondOwners.Others, TestTenderTerms.Beijing(2026, 4, 4, 0, 0)), (others.To, others.Due));
        Assert.Null(DueIn(scenario)[1].Due);
        var signed = scenario.At(TestTenderTerms.Beijing(2026, 4, 10, 15, 0)).When(_tenderee, Contract(10));
        Assert.Equal([TestTenderTerms.Beijing(2026, 4, 4, 0, 0), TestTenderTerms.Beijing(2026, 4, 18, 0, 0)], DueIn(signed).Select(one => one.Due!.Value));
    }

    /// <summary>All deposits of a failed lot must be refunded (招标投标法实施条例 第三十一条, 政府采购货物和服务招标投标管理办法 第二十九条).</summary>
    [Theory]
    [InlineData("works/2026", 29, "招标投标法实施条例 第三十一条；期限为本平台默认值（platform default）")]
    [InlineData("procurement/2026", 31, "政府采购货物和服务招标投标管理办法 第二十九条")]
    public void All_deposits_of_a_failed_lot_are_due_for_refund(string pack, int last, string article)
    {
        var scenario = TenderStageFixture.Closed with { State = TenderStageFixture.Closed.State with { Registration = TenderStageFixture.Closed.State.Registration! with { RulePack = pack } } };
        var failed = Tender.Evolve(scenario.State, new LotFailed(TestTenderTerms.Lot, "测试") { At = TestTenderTerms.Beijing(2026, 3, 24, 10, 0), By = Actor.Platform });
        scenario = scenario with { State = failed };
        var due = Assert.Single(DueIn(scenario));

        Assert.Equal((BondOwners.Others, TestTenderTerms.Beijing(2026, 3, last, 0, 0).AddDays(1), article), (due.To, due.Due, due.Clock!.Article));
        scenario = scenario.At(TestTenderTerms.Beijing(2026, 3, 25, 9, 0));
        Assert.Contains("note_refund", TenderTasks.Of(failed, _tenderee, scenario.Now).Select(task => task.Command));
        Assert.Empty(DueIn(scenario.When(_tenderee, new NoteRefund(TestTenderTerms.Lot, BondOwners.Others, new(2026, 3, 25)))));
    }

    [Fact]
    public void Contract_and_refund_dates_must_lie_between_award_and_today_and_are_recorded_once()
    {
        var scenario = TenderStageFixture.Awarded.At(TestTenderTerms.Beijing(2026, 4, 10, 23, 59));

        scenario.AssertRefused(TenderRefusal.DayImpossible, _tenderee, new NoteContract(TestTenderTerms.Lot, _awarded.AddDays(-1)));
        scenario.AssertRefused(TenderRefusal.DayImpossible, _tenderee, Contract(11));
        scenario.When(_tenderee, new NoteContract(TestTenderTerms.Lot, _awarded));
        _signed.AssertRefused(TenderRefusal.NotedAlready, _tenderee, Contract(10));
        scenario.AssertRefused(TenderRefusal.DayImpossible, _tenderee, Refund(BondOwners.Others, 11));
        scenario.When(_tenderee, Refund(BondOwners.Others, 10)).AssertRefused(TenderRefusal.NotedAlready, _tenderee, Refund(BondOwners.Others, 10));
        scenario.AssertRefused(TenderRefusal.RoleNotAllowed, TenderStageFixture.Host, Contract(10));
        TenderStageFixture.Candidates.AssertRefused(TenderRefusal.WrongStage, _tenderee, Contract(10));
    }

    [Fact]
    public void A_lot_without_a_deposit_has_no_refund()
    {
        var lot = _signed.State.Lots[TestTenderTerms.Lot];
        var free = _signed with
        {
            State = _signed.State with { Lots = _signed.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Terms = lot.Terms! with { Bond = Money.Zero } }) },
        };

        Assert.Empty(DueIn(free));
        free.AssertRefused(TenderRefusal.NoBondAsked, _tenderee, Refund(BondOwners.Others, 10));
    }

    /// <summary>
    /// A lot cannot be archived until its deposits are refunded, because an archived lot is no longer monitored.
    /// </summary>
    [Fact]
    public void Outstanding_refunds_block_archiving()
    {
        var officer = TestParticipants.Officer.As(Role.Attestation);
        var handed = _signed.When(TenderStageFixture.Host, TenderStageFixture.HandOver(TestParticipants.Host, Department.Organisation, Department.Attestation));
        handed.AssertRefused(TenderRefusal.BondsOutstanding, officer, new CloseRecord(TestTenderTerms.Lot));

        var others = handed.When(_tenderee, Refund(BondOwners.Others, 10));
        others.AssertRefused(TenderRefusal.BondsOutstanding, officer, new CloseRecord(TestTenderTerms.Lot));
        others.When(_tenderee, Refund(BondOwners.Winner, 10)).When(officer, new CloseRecord(TestTenderTerms.Lot));
    }

    [Fact]
    public void The_tenderee_has_tasks_for_the_contract_and_then_the_refunds()
    {
        Assert.Equal([Report, "note_contract"], TasksOf(TenderStageFixture.Awarded));
        Assert.Equal([Report, "note_refund"], TasksOf(_signed));
        Assert.Equal([Report], TasksOf(_signed.When(_tenderee, Refund(BondOwners.Others, 10)).When(_tenderee, Refund(BondOwners.Winner, 10))));
    }

    /// <summary>If the centre's own ledger made the refund, the tenderee need not record it again.</summary>
    [Fact]
    public void Refunds_that_the_platform_records_automatically_leave_the_tenderee_no_refund_task()
    {
        Assert.Equal([BondOwners.Others, BondOwners.Winner], BondsOf(_signed).Awaited.ToArray());
        var noted = _signed.When(Actor.Platform, Refund(BondOwners.Others, 10)).When(Actor.Platform, Refund(BondOwners.Winner, 10));
        Assert.Equal([Report], TasksOf(noted));
        Assert.Empty(BondsOf(noted).Awaited);
    }

    /// <summary>
    /// The deposit of a bid withdrawn on Tuesday 10 March must be refunded by the 15th (招标投标法实施条例 第三十五条).
    /// </summary>
    [Theory]
    [InlineData("works/2026", 15, "招标投标法实施条例 第三十五条")]
    [InlineData("procurement/2026", 17, "政府采购货物和服务招标投标管理办法 第三十八条")]
    public void A_withdrawn_bid_has_its_own_refund_deadline(string pack, int last, string article)
    {
        var lot = TenderStageFixture.Awarded.State.Lots[TestTenderTerms.Lot];
        var bid = lot.LiveBids.First() with { IsWithdrawn = true, WithdrawnAt = TestTenderTerms.Beijing(2026, 3, 10, 23, 59) };
        var state = TenderStageFixture.Awarded.State with
        {
            Registration = TenderStageFixture.Awarded.State.Registration! with { RulePack = pack }, Lots = TenderStageFixture.Awarded.State.Lots.SetItem(TestTenderTerms.Lot, lot with { Bids = lot.Bids.SetItem(bid.Bidder, bid) }),
        };
        var bond = LotBonds.Of(state, TestTenderTerms.Lot, TenderStageFixture.Awarded.Now)!.Bonds!.Value.Single(one => one.Bidder == bid.Bidder);
        Assert.Equal((false, new DateOnly(2026, 3, last), article), (bond.IsNeeded, bond.Due, bond.Article));
    }

    /// <summary>
    /// The tenderee may still forfeit the winner's deposit for as long as the bids are valid (招标投标法实施条例 第二十六条、第七十四条).
    /// </summary>
    [Fact]
    public void If_the_winner_gives_up_the_award_its_bond_is_kept_until_the_bid_validity_period_ends()
    {
        var closed = (Closed(null), Closed("中标人放弃中标"));
        Assert.False(Winner(closed.Item1, _awarded).IsNeeded);
        var valid = LotBonds.Of(closed.Item2, TestTenderTerms.Lot, TenderStageFixture.Awarded.Now)!.Valid;
        var bond = Winner(closed.Item2, valid);
        Assert.Equal((true, valid.AddDays(1), "招标投标法实施条例 第二十六条、第七十四条"), (bond.IsNeeded, bond.Due, bond.Article));
        Assert.False(Winner(closed.Item2, valid.AddDays(1)).IsNeeded);
        Assert.All(LotBonds.Of(closed.Item2, TestTenderTerms.Lot, TenderStageFixture.Awarded.Now)!.Bonds!.Value.Where(one => one.Owners == BondOwners.Others), one => Assert.False(one.IsNeeded));

        static Tender Closed(string? reason) => Tender.Evolve(TenderStageFixture.Awarded.State, new RecordClosed(TestTenderTerms.Lot, reason) { At = TenderStageFixture.Awarded.Now, By = TenderStageFixture.Host });
        static LotBond Winner(Tender tender, DateOnly day) =>
            LotBonds.Of(tender, TestTenderTerms.Lot, BeijingDay.StartOf(day))!.Bonds!.Value.Single(one => one.Owners == BondOwners.Winner);
    }

    private static LotBonds BondsOf(TenderScenario scenario) => LotBonds.Of(scenario.State, TestTenderTerms.Lot, scenario.Now)!;

    private static IEnumerable<string> TasksOf(TenderScenario scenario) => TenderTasks.Of(scenario.State, _tenderee, scenario.Now).Select(task => task.Command);

    private static DueRefund[] DueIn(TenderScenario scenario) => [.. BondRefundRules.Due(scenario.State, scenario.State.Lots[TestTenderTerms.Lot])];

    private static NoteContract Contract(int april) => new(TestTenderTerms.Lot, new DateOnly(2026, 4, april));

    private static NoteRefund Refund(BondOwners to, int april) => new(TestTenderTerms.Lot, to, new DateOnly(2026, 4, april));
}
