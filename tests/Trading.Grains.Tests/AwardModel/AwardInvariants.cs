using Trading.Evaluation;
using Trading.Grains.Contracts;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.AwardModel;

/// <summary>
/// Checks, after each simulation step, that the product's state agrees with the test oracles and with the simulated
/// bank's records.
/// </summary>
internal sealed class AwardInvariants(SimulatedCentre centre, SimulatedBank bank, SimulatedTender tender)
{
    /// <summary>
    /// The days allowed for a refund. This exceeds any statutory refund period, including the longest public holiday.
    /// </summary>
    public const int RefundDays = 16;

    private readonly Dictionary<LotId, LotOracle> _oracles = EvaluatedTenderBuilder.Lots.ToDictionary(lot => lot, lot => new LotOracle(tender, lot));
    private readonly Dictionary<string, DateOnly> _overdue = [];
    private readonly OptionalTermsOracle _options = new(centre.Tender.Notice!.Documents, tender.HasConsortia);
    private AwardOutcomeChecker? _outcomes;
    private int _checkedEventCount;

    public void Check()
    {
        var newEvents = centre.History[_checkedEventCount..];
        _checkedEventCount = centre.History.Count;
        if (_outcomes is null)
        {
            _outcomes = new(tender, _oracles);
            newEvents.InsertRange(0, tender.Scenario.Events.Select(one => ((object)tender.Scenario.State, (object)one)));
        }

        foreach (var (before, happened) in newEvents)
        {
            _outcomes.Observe(before, happened);
            _options.Observe(happened);
            _oracles.Values.ToList().ForEach(oracle => oracle.Observe(before, happened));
        }

        foreach (var (lot, oracle) in _oracles)
        {
            CheckContracts(lot, oracle);
            CheckDueDates(lot, oracle);
            AssertHasNextStep(lot, oracle);
            Assert.True(
                oracle.ObjectionsOpened != centre.Now || centre.RefusalOf(TenderStageFixture.BidderActor(2), SimulationStepRunner.Objection(lot)) is null,
                "A new winner opened no objection period.");
        }

        var violation = PendingTaskChecks.FindViolation(centre.Tender, centre.TenderEvents, centre.Now, HasContractDecision);
        Assert.True(violation is null, violation);
        if (newEvents.Any(one => one.Event is LedgerEvent or AccountEvent))
        {
            AssertBankLinesBookedOnce();
            _oracles.Keys.ToList().ForEach(CheckBalances);
        }
    }

    private bool HasContractDecision(LotId lot) => centre.TasksOf(lot).Contains("decide_contract");

    private void CheckContracts(LotId lot, LotOracle oracle)
    {
        var live = centre.Contracts.Values.Where(one => one.Basis.Lot == lot && one.Ended is null).Select(one => (PartyId?)one.Basis.Winner).ToList();
        var mayBeUnlisted = oracle.Contractor is null || centre.Tender.Lots[lot].Award.Signing is null;
        Assert.True(live.SequenceEqual([oracle.Contractor]) || (live is [] && mayBeUnlisted), "The live contracts are not the one in force.");
    }

    private void CheckDueDates(LotId lot, LotOracle oracle)
    {
        var (ledger, bonds) = (bank.Ledgers[lot], bank.BondsOf(lot).Bonds ?? []);
        _outcomes!.CheckDeposits(lot, bonds, centre.Now, centre.Tender.Lots[lot].Stage == LotStage.RecordClosed);
        foreach (var bidder in tender.BiddersOf(lot))
        {
            if (tender.PayerOf(lot, bidder) is { } payer && ledger.Terms!.Needed > Money.Zero && ledger.PaymentsOf(payer.Party).First() is { Stage: PaymentStage.Held, IsSpent: false })
            {
                // A hearing on forfeiting the deposit blocks the refund but does not change the refund's due date, so
                // the date is still checked.
                var isCharged = oracle.IsCharged(bidder.Party);
                var due = bonds.FirstOrDefault(bond => bond.Bidder == bidder.Party && (!bond.IsNeeded || isCharged))?.Due;
                AssertStaysOverdue($"refund {lot} {bidder.Party}", due);
                Assert.True(
                    !(oracle.IsUnsuccessful(bidder.Party) && oracle.RefundsStarted?.AddDays(RefundDays) < centre.Today) || due < centre.Today,
                    "An unsuccessful bidder's refund did not fall due.");
            }
        }

        foreach (var contract in centre.Contracts.Values.Where(one => one.Basis.Lot == lot && one.Decided?.Outcome != ContractOutcome.Cancelled))
        {
            foreach (var payable in contract.Payables.Where(one => one.Payments.IsEmpty))
            {
                AssertStaysOverdue($"invoice {contract.Id} {payable.Number}", payable.InvoiceDue(contract, centre.Tender.Law.Calendar)?.Day);
            }
        }
    }

    private void AssertStaysOverdue(string duty, DateOnly? due)
    {
        Assert.True(!_overdue.TryGetValue(duty, out var before) || due <= before, $"An overdue duty moved or vanished: {duty}.");
        if (due < centre.Today)
        {
            _overdue[duty] = due.Value;
        }
    }

    /// <summary>
    /// Asserts that every unfinished lot has an inbox task that advances it. A lot that only awaits archiving is
    /// exempt, because it may have to wait for the tender's other lot. <see cref="AwardSimulationRun.Finish"/> checks
    /// that case.
    /// </summary>
    private void AssertHasNextStep(LotId lot, LotOracle oracle) => Assert.True(
        oracle.HasFailed || (oracle.Contractor is not null && centre.ContractOf(lot) is not { Holds.IsEmpty: false })
        || centre.Tender.Lots[lot].Stage is LotStage.RecordClosed or LotStage.Shortlisted
        || centre.TasksOf(lot).Any(task => task is not ("note_refund" or "hand_over") && SimulationStepRunner.StepsOfTask.ContainsKey(task)),
        "An unfinished lot has no next step in any inbox.");

    private void AssertBankLinesBookedOnce()
    {
        foreach (var entry in bank.Entries[..bank.Reported])
        {
            var id = entry.Refund is null ? entry.Line.Serial : $"-{entry.Line.Serial}";
            var places = bank.Ledgers.Values
                .SelectMany(ledger => ledger.Postings.Where(one => one.Of == id && (one.From == BookAccount.Bank || one.To == BookAccount.Bank)), (ledger, _) => ledger.Lot)
                .Concat(bank.Account.Open.Where(one => one.Id == id).Select(_ => (LotId?)null));
            Assert.True(places.SequenceEqual([entry.Lot]), "A bank line is not booked exactly once, in its own ledger.");
        }

        Assert.Distinct(bank.Ledgers.Values.SelectMany(ledger => ledger.Batches).SelectMany(batch => batch.Refunds).Select(refund => refund.Payment));
    }

    private void CheckBalances(LotId lot)
    {
        var ledger = bank.Ledgers[lot];
        var refunds = bank.Entries.Where(one => one.Lot == lot).Select(one => one.Refund).OfType<Refund>().ToList();
        var paidIn = Money.Sum(bank.Entries[..bank.Reported].Where(one => one.Lot == lot && one.Refund is null).Select(one => one.Line.Amount));
        var refunded = Money.Sum(refunds.Where(one => !ledger.Payments[one.Payment].IsInterest).Select(one => one.Principal));
        var interestPaid = Money.Sum(refunds.Select(one => one.Total)) - refunded;
        var interestHeld = Money.Sum(ledger.Payments.Values.Where(one => one is { IsInterest: true, Stage: <= PaymentStage.Prepared }).Select(one => one.Amount));
        var held = ledger.BalanceOf(BookAccount.Held) - interestHeld;
        var (forfeited, applied) = (ledger.BalanceOf(BookAccount.Forfeited), ledger.BalanceOf(BookAccount.Used));

        Assert.True(new[] { held, forfeited, applied }.All(sum => sum >= Money.Zero), "A ledger account is overdrawn.");
        Assert.True(paidIn == held + refunded + forfeited + applied, "Paid in is not held + refunded + forfeited + applied.");
        Assert.True(-ledger.BalanceOf(BookAccount.Interest) == interestPaid + interestHeld, "Interest is not accounted separately.");
    }
}
