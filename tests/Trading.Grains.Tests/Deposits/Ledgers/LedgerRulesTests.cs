using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Deposits;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Grains.Tests.Tenders.Support;
using static Trading.Grains.Tests.Ledgers.LedgerFixture;

namespace Trading.Grains.Tests.Ledgers;

public sealed class LedgerRulesTests
{
    private static readonly DateOnly Today = new(2026, 11, 20);

    [Fact]
    public void Importing_a_bank_statement_before_the_bid_deadline_is_refused()
    {
        var import = Import([Line("1", "2026-11-18 10:00:00", 200_000)]);
        Open.AssertRefused(By(FirstOfficer, import, Deadline.AddTicks(-1)), LedgerRefusal.BankFileTooEarly);
        Open.When(By(FirstOfficer, import, Deadline));
        Open.AssertRefused(By(TestParticipants.Reception.As(Role.Reception), import), LedgerRefusal.LedgerRoleOther);
    }

    [Fact]
    public void Repeated_or_overlapping_statements_book_each_line_once()
    {
        var first = Import([Line("1", "2026-11-18 10:00:00", 200_000, 200_000), Line("2", "2026-11-18 11:00:00", 5, 200_005)], new LineOwner("1", A, PayerStanding.Own));
        var once = Open.When(By(FirstOfficer, first));
        Assert.Equal(once.Events.Length, once.When(By(SecondOfficer, first)).Events.Length);
        var more = once.When(By(FirstOfficer, Import([Line("2", "2026-11-18 11:00:00", 5, 200_005), Line("3", "2026-11-18 12:00:00", 1, 200_006)])));
        Assert.Equal((3, 20_000_600L), (more.State.Payments.Count, -more.State.BalanceOf(BookAccount.Bank).Fen));
        more.AssertBalanced();
    }

    [Fact]
    public void A_bank_statement_that_does_not_continue_the_last_balance_is_refused_and_the_refusal_shows_both_balances()
    {
        var once = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-18 10:00:00", 200_000, 200_000)])));
        var gap = once.AssertRefused(By(FirstOfficer, Import([Line("3", "2026-11-18 12:00:00", 1, 200_006)])), LedgerRefusal.BankFileGap);
        Assert.Equal(("200,005.00", "200,000.00"), (gap.Facts["balance"], gap.Facts["expected"]));
        once.AssertRefused(By(FirstOfficer, Import([]) with { Statement = new BankStatement("ccb", "999999", [Line("3", "2026-11-18 12:00:00", 1)]) }), LedgerRefusal.BankFileOfOther);
    }

    [Fact]
    public void A_statement_that_reuses_or_changes_the_serial_number_of_a_booked_payment_is_refused()
    {
        var once = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-18 10:00:00", 200_000)]) with { UnreadColumns = ["柜员"] }));
        Assert.Equal("柜员", Assert.Single(LedgerView.Of(once.State).UnreadColumns!.Value));
        once.AssertRefused(By(FirstOfficer, Import([Line("1", "2026-11-19 10:00:00", 200_000)])), LedgerRefusal.BankFileSerialTwice);
        once.AssertRefused(By(FirstOfficer, Import([Line("2", "2026-11-18 10:00:00", 200_000)])), LedgerRefusal.BankFileSerialChanged);
        var both = once.When(By(FirstOfficer, Import([Line("1", "2026-11-18 10:00:00", 200_000), Line("2", "2026-11-18 10:00:00", 200_000)])));
        Assert.Equal(2, both.State.Payments.Count);
    }

    [Fact]
    public void The_opening_balance_is_booked_as_carried_forward()
    {
        var used = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-18 10:00:00", 200_000, 200_100)])));
        Assert.Equal(10_000, used.State.BalanceOf(BookAccount.Carried).Fen);
        used.AssertBalanced();
    }

    [Fact]
    public void A_refund_needs_two_officers_and_completes_once_listed_on_a_bank_statement()
    {
        var held = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-16 10:00:00", 200_000, 200_000)], new LineOwner("1", A, PayerStanding.Own))));
        held.AssertRefused(By(FirstOfficer, Refund("1", isNeeded: true)), LedgerRefusal.DepositIsNeeded);
        var prepared = held.When(By(FirstOfficer, Refund("1")));
        prepared.AssertRefused(By(SecondOfficer, Refund("1")), LedgerRefusal.PaymentMoved);
        prepared.AssertRefused(By(FirstOfficer, new ReleaseRefunds(1)), LedgerRefusal.BatchOfOwn);
        var released = prepared.When(By(SecondOfficer, new ReleaseRefunds(1)));
        released.AssertRefused(By(SecondOfficer, new ReleaseRefunds(1)), LedgerRefusal.BatchUnknown);
        Assert.Equal((PaymentStage.Refunding, "200,001.11"), (released.State.Payments["1"].Stage, released.State.BalanceOf(BookAccount.Refunding).ToString()));
        released.AssertBalanced();

        var paid = released.When(By(FirstOfficer, Import([Line("9", "2026-11-21 09:00:00", -200_001.11m, -1.11m, text: "退还投标保证金 TBJ0001-001")])));
        Assert.Equal((PaymentStage.Refunded, 0L), (paid.State.Payments["1"].Stage, paid.State.BalanceOf(BookAccount.Refunding).Fen));
        paid.AssertBalanced();

        var bounced = paid.When(By(FirstOfficer, Import([Line("10", "2026-11-22 09:00:00", 200_001.11m, 200_000, text: "退汇 账户已销户 TBJ0001-001")])));
        Assert.Equal((PaymentStage.Held, "200,000.00"), (bounced.State.Payments["1"].Stage, bounced.State.BalanceOf(BookAccount.Held).ToString()));
        bounced.AssertBalanced();

        // Only a refund that bounced may go to another account, and it needs a reason.
        var elsewhere = new RefundRequest("1", To: new BankAccount("甲建设有限公司", "621700077"));
        held.AssertRefused(By(FirstOfficer, Refund("1") with { Refunds = [elsewhere with { Reason = "原账户销户" }] }), LedgerRefusal.RefundElsewhere);
        bounced.AssertRefused(By(FirstOfficer, Refund("1") with { Refunds = [elsewhere] }), LedgerRefusal.LedgerReasonMissing);
        Assert.Equal("621700077", bounced.When(By(FirstOfficer, Refund("1") with { Refunds = [elsewhere with { Reason = "原账户销户" }] })).State.Batches[1].Refunds[0].To.Number);
    }

    [Fact]
    public void Discarding_a_refund_batch_makes_its_payments_available_for_a_new_batch()
    {
        var prepared = Open.Paid("1", "2026-11-16 10:00:00", 200_000, A).When(By(FirstOfficer, Refund("1")));
        var dropped = prepared.When(By(FirstOfficer, new DropRefunds(1, "金额有误")));
        Assert.Equal(PaymentStage.Held, dropped.State.Payments["1"].Stage);
        dropped.AssertRefused(By(SecondOfficer, new ReleaseRefunds(1)), LedgerRefusal.BatchUnknown);
        Assert.Equal(2, dropped.When(By(FirstOfficer, Refund("1"))).State.Batches[1].Number);
    }

    [Fact]
    public void Entered_interest_more_than_two_fen_from_the_calculated_interest_needs_a_reason()
    {
        var held = Open.Paid("1", "2026-11-16 10:00:00", 800_000, A);
        var later = new DateTimeOffset(2027, 1, 8, 2, 0, 0, TimeSpan.Zero);
        PrepareRefunds RefundWithInterest(string? interest, string? reason = null) =>
            Refund("1") with { Day = new(2027, 1, 8), Refunds = [new RefundRequest("1", interest is null ? null : Money.Parse(interest), Reason: reason)] };
        Assert.Equal("58.89", held.When(By(FirstOfficer, RefundWithInterest(null), later)).State.Batches[0].Refunds[0].Interest.ToString());
        Assert.Equal("58.91", held.When(By(FirstOfficer, RefundWithInterest("58.91"), later)).State.Batches[0].Refunds[0].Interest.ToString());
        held.AssertRefused(By(FirstOfficer, RefundWithInterest("58.92"), later), LedgerRefusal.InterestUnexplained);
        held.When(By(FirstOfficer, RefundWithInterest("60.00", "协定存款利率"), later));
        held.AssertRefused(By(FirstOfficer, RefundWithInterest("-0.01", "x x"), later), LedgerRefusal.InterestUnexplained);
    }

    [Fact]
    public void A_payer_that_never_bid_is_refunded_without_interest() =>
        Assert.Equal(Money.Zero, Open.Paid("1", "2026-11-16 10:00:00", 200_000, B).When(By(FirstOfficer, Refund("1"))).State.Batches[0].Refunds[0].Interest);

    [Fact]
    public void Forfeiture_takes_only_the_required_deposit_and_not_the_excess()
    {
        var tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
        var held = Open.Paid("1", "2026-11-16 10:00:00", 250_000, A);
        held.AssertRefused(By(FirstOfficer, new KeepDeposit(A, "bid_revoked", "撤销投标文件") { Facts = Revoked }), LedgerRefusal.LedgerRoleOther);
        held.AssertRefused(By(tenderee, new KeepDeposit(B, "bid_revoked", "撤销投标文件") { Facts = Revoked }), LedgerRefusal.NothingToKeep);
        held.AssertRefused(By(tenderee, new KeepDeposit(A, "we_need_it", "撤销投标文件") { Facts = Revoked }), LedgerRefusal.ForfeitureGroundUnknown);
        var forfeited = held.When(By(tenderee, new KeepDeposit(A, "bid_revoked", "撤销投标文件") { Facts = Revoked }));
        Assert.Equal(("50,000.00", "200,000.00"), (forfeited.State.BalanceOf(BookAccount.Held).ToString(), forfeited.State.BalanceOf(BookAccount.Forfeited).ToString()));
        Assert.Contains("第三十五条", forfeited.State.Payments["1/kept"].Forfeited, StringComparison.Ordinal);
        forfeited.AssertRefused(By(FirstOfficer, Refund("1/kept")), LedgerRefusal.RefundElsewhere);
        var paidOut = forfeited.When(By(FirstOfficer, Refund("1/kept") with { Refunds = [new RefundRequest("1/kept", To: new BankAccount("招标人", "33000011"), Reason: "不予退还，划转招标人")] }));
        paidOut.When(By(SecondOfficer, new ReleaseRefunds(1))).AssertBalanced();
        forfeited.AssertBalanced();
    }

    /// <summary>
    /// Converts a deposit to a performance bond (转作履约保证金). The 800,000 yuan earn 58.89 yuan of interest from 16
    /// November 2026 to 8 January 2027, and the interest can be refunded immediately.
    /// </summary>
    [Fact]
    public void Converting_a_deposit_to_a_performance_bond_makes_its_interest_refundable()
    {
        var (tenderee, later) = (TestParticipants.Tenderee.As(Role.Tenderee), new DateTimeOffset(2027, 1, 8, 2, 0, 0, TimeSpan.Zero));
        var held = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-16 10:00:00", 850_000)], new LineOwner("1", A, PayerStanding.Own)) with { Terms = new DepositTerms(Deadline, Money.FromYuan(800_000), TransactionKind.Works) }));
        var use = new UseDeposit(A, DepositUse.PerformanceBond, "T-1.L1");
        held.AssertRefused(By(FirstOfficer, use), LedgerRefusal.LedgerRoleOther);
        held.AssertRefused(By(tenderee, use with { Party = B }), LedgerRefusal.NothingToKeep);
        held.AssertRefused(By(tenderee, use with { Contract = null }), LedgerRefusal.DepositWithoutContract);
        var used = held.When(By(tenderee, use, later));
        used.AssertRefused(By(tenderee, use with { Party = B }, later), LedgerRefusal.NothingToKeep);
        Assert.Equal(("800,000.00", "50,058.89", "-58.89"), (used.State.BalanceOf(BookAccount.Used).ToString(), used.State.BalanceOf(BookAccount.Held).ToString(), used.State.BalanceOf(BookAccount.Interest).ToString()));
        used.AssertBalanced();

        // The winner's deposit is now a performance bond. The interest that it earned can be refunded while the deposit
        // is still held, and no interest is paid on that interest. The bond itself is paid out to the original payer or
        // to a named recipient.
        PrepareRefunds RefundTo(string payment, BankAccount? to = null) => Refund(payment, isNeeded: true) with { Day = new(2027, 1, 8), Refunds = [new RefundRequest(payment, To: to, Reason: to is null ? null : "划转招标人")] };
        Assert.Equal(Money.Zero, used.When(By(FirstOfficer, RefundTo("1/interest"), later)).State.Batches[0].Refunds[0].Interest);
        Assert.Equal("621700001", used.When(By(FirstOfficer, RefundTo("1/used"), later)).State.Batches[0].Refunds[0].To.Number);
        used.When(By(FirstOfficer, RefundTo("1/used", new BankAccount("招标人", "33000011")), later)).When(By(SecondOfficer, new ReleaseRefunds(1), later)).AssertBalanced();
        var price = held.When(By(tenderee, use with { As = DepositUse.Price }, later));
        price.AssertRefused(By(FirstOfficer, RefundTo("1/used"), later), LedgerRefusal.RefundElsewhere);
    }

    [Fact]
    public void An_unmatched_debit_is_booked_as_unexplained_until_finance_explains_it()
    {
        var left = Open.When(By(FirstOfficer, Import([Line("1", "2026-11-18 10:00:00", 200_000, 200_000), Line("2", "2026-11-18 11:00:00", -200_000, 0, text: "冲正"), Line("3", "2026-11-18 12:00:00", 10, 10),
            Line("3", "2026-11-18 12:00:00", -10, 0, text: "手续费")], new LineOwner("1", A, PayerStanding.Own))));
        Assert.Equal("-200,010.00", left.State.BalanceOf(BookAccount.Unexplained).ToString());
        var known = left.When(By(FirstOfficer, new ExplainLine("-2", "1", "银行冲正"))).When(By(FirstOfficer, new ExplainLine("-3", null, "账户管理费")));
        known.AssertRefused(By(FirstOfficer, new ExplainLine("-3", null, "账户管理费")), LedgerRefusal.PaymentUnknown);
        Assert.Equal((DepositState.NotPaid, 0L), (known.StateOf(A), known.State.BalanceOf(BookAccount.Unexplained).Fen));
        known.AssertBalanced();
    }

    [Fact]
    public void Bank_interest_is_booked_to_the_interest_account()
    {
        var line = Line("7", "2026-12-21 00:00:00", 12.5m, account: "", name: "", text: "批量结息");
        Assert.Equal("12.50", Open.When(By(FirstOfficer, Import([line]), Deadline.AddDays(40))).State.BalanceOf(BookAccount.Interest).ToString());
    }

    [Fact]
    public void The_bank_account_cannot_change_once_money_is_booked()
    {
        var other = new OpenLedger(TenderId.Create("T-1"), LotId.Create("L1"), null, CentreAccount with { Number = "2100159999" }, Trading.Proofs.Primitives.Digest.OfUtf8("others"));
        var changed = Open.When(By(FirstOfficer, other)).State;
        Assert.Equal(("2100159999", Open.State.Codes), (changed.Account!.Number, changed.Codes));
        Open.AssertRefused(By(FirstOfficer, other with { Account = CentreAccount with { Number = "21 00" } }), LedgerRefusal.AccountMalformed);
        Open.Paid("1", "2026-11-16 10:00:00", 1, null).AssertRefused(By(FirstOfficer, other), LedgerRefusal.LedgerInUse);
        DeciderScenario<Ledger, LedgerCommand, LedgerEvent, LedgerRules>.Initial("K").AssertRefused(By(FirstOfficer, Import([])), LedgerRefusal.LedgerNotOpen);
    }

    [Fact]
    public void The_ledger_state_round_trips_through_JSON()
    {
        var state = Open.Paid("1", "2026-11-16 10:00:00", 250_000, A).When(By(FirstOfficer, Refund("1"))).When(By(SecondOfficer, new ReleaseRefunds(1))).State;
        var json = System.Text.Json.JsonSerializer.Serialize(state, StateJson.Options);
        Assert.Equal(json, System.Text.Json.JsonSerializer.Serialize(System.Text.Json.JsonSerializer.Deserialize<Ledger>(json, StateJson.Options), StateJson.Options));
    }

    [Fact]
    public void A_refund_batch_is_limited_to_999_refunds_and_a_ledger_to_1000_encrypted_bank_statements()
    {
        var paid = Open.When(By(FirstOfficer, Import(LimitAssertions.Many(1_000, n => Line($"{n}", "2026-11-19", 100))))).State;

        LimitAssertions.AssertLimit(999, LedgerRefusal.RefundsEmpty, count => LedgerRules.Decide(
            paid, By(FirstOfficer, new PrepareRefunds(LimitAssertions.Many(count, n => new RefundRequest($"{n}")), new DateOnly(2026, 11, 20), []))));
        LimitAssertions.AssertLimit(1_000, LedgerRefusal.BoxNotTaken, count => LedgerRules.Decide(
            Open.State with { Boxes = LimitAssertions.Many(count - 1, n => Trading.Proofs.Primitives.Digest.OfUtf8($"{n}")) },
            By(FirstOfficer, new HandInBox(Trading.Proofs.Primitives.Digest.OfUtf8("box")))));
    }

    [Fact]
    public void A_refund_is_refused_if_the_payment_is_booked_in_two_ledgers_or_must_still_be_held()
    {
        var held = Open.Paid("1", "2026-11-16 10:00:00", 200_000, A);
        var prepared = held.When(By(FirstOfficer, Refund("1") with { Contested = [new("2", "T-2")] }));
        var release = new ReleaseRefunds(1) { Contested = [new("2", "T-2")], Bidders = [new(A, false, true, null), new(B, true, true, null)] };

        held.AssertRefused(By(FirstOfficer, Refund("1") with { Contested = [new("1", "T-2")] }), LedgerRefusal.PaymentBookedTwice);
        prepared.AssertRefused(By(SecondOfficer, release with { Contested = [new("1", "T-2")] }), LedgerRefusal.PaymentBookedTwice);
        prepared.AssertRefused(By(SecondOfficer, release with { Bidders = [new(A, true, true, null)] }), LedgerRefusal.DepositIsNeeded);
        Assert.IsType<RefundsReleased>(prepared.AssertSingleEvent(By(SecondOfficer, release)));
    }

    [Fact]
    public void A_ledger_needs_a_deposit_amount_and_cannot_switch_bank_account_once_its_shared_account_has_a_statement()
    {
        var open = (OpenLedger)Open.Acts[0].Act.Command with { Needed = RequiredDeposit, HasSharedStatement = true };

        Open.AssertRefused(By(FirstOfficer, open with { Needed = Money.Zero }), LedgerRefusal.LotAsksNoDeposit);
        Open.AssertRefused(By(FirstOfficer, open with { Account = CentreAccount with { Number = "2100159999" } }), LedgerRefusal.LedgerInUse);
        Assert.Equal(CentreAccount, Open.When(By(FirstOfficer, open)).State.Account);
    }

    [Fact]
    public void A_payment_before_an_extended_deadline_is_no_longer_late_when_its_statement_is_imported_again()
    {
        var late = Open.Paid("1", "2026-11-20 10:30:00", 200_000, A);
        var import = (ImportStatement)late.Acts[^1].Act.Command;
        var extended = import with { Terms = import.Terms with { Deadline = Deadline.AddDays(1) } };

        var again = late.When(By(FirstOfficer, extended, Deadline.AddDays(2)));

        Assert.Equal((DepositState.Late, DepositState.Valid), (late.StateOf(A), again.StateOf(A)));
        Assert.Equal(late.State.Postings.Length, again.State.Postings.Length);
    }

    [Theory]
    [InlineData("621700001", 600_000, true)]
    [InlineData("621700001", 200_000, true)]
    [InlineData("621700009", 600_000, false)]
    [InlineData("621700001", 599_999, false)]
    public void A_manual_refund_leaves_the_ledger_with_the_bank_line_that_pays_it(string account, int yuan, bool isMatch)
    {
        var paid = Open.Paid("1", "2026-11-16 10:00:00", 400_000, A).Paid("2", "2026-11-16 11:00:00", 200_000, A)
            .When(By(FirstOfficer, Import([Line("3", "2026-11-20 10:00:00", -yuan, account: account)])));
        var refund = new ManualRefund(new(A, Money.FromYuan(600_000), "手工登记", Deadline), Deadline);
        Assert.Null(Compare(paid.State).MatchCommand());

        var command = Compare(paid.State, refund).MatchCommand();
        var matched = command is null ? paid : paid.When(By(Actor.Platform, command));

        Assert.Equal(
            (Money.FromYuan(isMatch ? 600_000 - yuan : 600_000), Money.FromYuan(isMatch ? 0 : -yuan)),
            (matched.State.BalanceOf(BookAccount.Held), matched.State.BalanceOf(BookAccount.Unexplained)));
        Assert.Equal("1 2", string.Join(' ', Compare(matched.State, refund).Settled.AsEnumerable()));
        Assert.Null(Compare(matched.State, refund).MatchCommand());

        static DepositReconciliation Compare(Ledger ledger, params ManualRefund[] refunds) =>
            new([], [.. refunds], LedgerView.Of(ledger));
    }

    [Theory]
    [InlineData("amount")]
    [InlineData("guarantee")]
    [InlineData("arrival")]
    public void A_bank_line_replaces_a_hand_entry_that_would_keep_its_payer_out(string wrong)
    {
        var ledger = LedgerView.Of(Open.Paid("1", "2026-11-16 10:00:00", 200_000, A).State);
        var entered = new Deposit(A, wrong == "amount" ? new Money(1) : RequiredDeposit, "手工", Deadline)
        {
            GuaranteeUntil = wrong == "guarantee" ? Today : null, ArrivedAt = wrong == "arrival" ? null : Deadline.AddDays(-5),
        };
        var register = DepositRules.Initial("A1") with { Deposits = ImmutableDictionary<PartyId, Deposit>.Empty.Add(A, entered) };

        var (_, role, command) = Assert.Single(CommandsFor(entered));
        var act = new CommandEnvelope<DepositCommand>(CommandId.Create("bank"), Actor.Platform, Deadline, command);
        var replacement = Assert.Single(Assert.IsType<Decision<DepositEvent>.Accepted>(DepositRules.Decide(register, act)).Events);

        var corrected = DepositRules.Evolve(register, replacement).Deposits[A];
        Assert.Equal((Role.Platform, RequiredDeposit, "1"), (role, corrected.Usable, corrected.Reference));
        Assert.Empty(CommandsFor(corrected));
        Assert.Empty(CommandsFor(entered with { IsFrozen = true }));
        Assert.IsType<Decision<DepositEvent>.Refused>(DepositRules.Decide(register, act with { Actor = FirstOfficer }));

        IEnumerable<(PartyId, Role, DepositCommand)> CommandsFor(Deposit deposit) =>
            new DepositReconciliation([deposit], [], ledger).RegisterCommands(Deadline);
    }

    [Fact]
    public void Stored_events_stay_readable_and_every_type_has_a_title()
    {
        var tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
        var scenario = Open.When(By(FirstOfficer, Import(
                [Line("1", "2026-11-16 10:00:00", 200_000, 200_000), Line("2", "2026-11-16 11:00:00", 250_000, 450_000), Line("3", "2026-11-16", -10, 449_990), Line("4", "2026-11-17 09:00:00", 10, 450_000, account: "", text: "结息")],
                new LineOwner("1", A, PayerStanding.Own))))
            .When(By(FirstOfficer, new AssignPayment("2", B, PayerStanding.Own, "来函说明"))).When(By(FirstOfficer, new ConfirmHour("2", new(2026, 11, 16, 3, 0, 0, TimeSpan.Zero), "银行回函")))
            .When(By(FirstOfficer, new ExplainLine("-3", null, "账户管理费"))).When(By(tenderee, new KeepDeposit(B, "bid_revoked", "撤销投标文件") { Facts = Revoked }))
            .When(By(FirstOfficer, Refund("1"))).When(By(FirstOfficer, new DropRefunds(1, "金额有误"))).When(By(FirstOfficer, Refund("1"))).When(By(SecondOfficer, new ReleaseRefunds(2)))
            .When(By(FirstOfficer, Import([Line("9", "2026-11-21 09:00:00", -200_001.11m, 249_998.89m, text: "TBJ0002-001"), Line("10", "2026-11-22 09:00:00", 200_001.11m, 450_000, text: "退汇 TBJ0002-001")])));
        scenario = scenario.When(By(Actor.Platform, new NoteGuarantees(
            [new FoundGuarantee(A, Trading.Proofs.Primitives.Digest.OfUtf8("all"), "BH-1", "测试银行", Trading.Proofs.Records.GuarantorKind.Bank, RequiredDeposit, Deadline.AddDays(118), null, null)])));
        scenario = scenario.When(By(FirstOfficer, new HandInBox(Trading.Proofs.Primitives.Digest.OfUtf8("box"))));
        scenario.AssertRefused(By(FirstOfficer, new HandInBox(Trading.Proofs.Primitives.Digest.OfUtf8("box"))), LedgerRefusal.BoxNotTaken);
        scenario = GuaranteeClaimTests.RunGuaranteeCommands(scenario).When(By(tenderee, new UseDeposit(A, DepositUse.PerformanceBond, "T-1.L1")));
        scenario = scenario.When(By(tenderee, new WaiveForfeiture(A, "不可抗力") { Facts = Revoked })).When(By(Actor.Platform, new NoteConsortia([new JointBidder(A, [B])])));
        scenario.AssertBalanced();
        scenario = scenario.When(By(Actor.Platform, new ShareAccount())).When(By(Actor.Platform, new BookLines(scenario.State.Terms!, [Line("11", "2026-11-23", 1)], [])));
        GoldenFiles.Write("ledger", scenario.Events.Add(new ManualPaymentMatched("-12", ["11"]) { At = Deadline, By = Actor.Platform })
            .Add(new WaiverAnswered(A, true, "理由属实") { At = Deadline, By = Actor.Platform })
            .Add(new EntryChecked(1, IsConfirmed: true) { At = Deadline, By = SecondOfficer })
            .Add(new AdverseEntryNoted(new(1, A, FirstOfficer, "来函说明", null, null)) { At = Deadline, By = FirstOfficer }));
        GoldenFiles.Check<LedgerEvent>("ledger");
        Assert.All(EventCodec<LedgerEvent>.Instance.Types, type => Assert.Contains(type, AuditTrailTitles.Types));
        scenario.AssertBalanced();
    }

    private static PrepareRefunds Refund(string payment, bool isNeeded = false) =>
        new([new RefundRequest(payment)], Today, [new BidderDuty(A, isNeeded, BearsInterest: true, Due: null)]);
}
