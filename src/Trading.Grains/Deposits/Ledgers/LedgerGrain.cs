using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Ledgers;

public sealed class LedgerGrain(GrainServices services)
    : DecidingGrain<Ledger, LedgerCommand, LedgerEvent, LedgerRules>(services, ILedgerGrain.Kind), ILedgerGrain
{
    protected override bool WritesBulkEntries => true;

    public Task<LedgerView> View() => Task.FromResult(LedgerView.Of(State));

    public Task<Ledger> Read() => Task.FromResult(State);

    public Task<DateTimeOffset?> WaitsSince() => Task.FromResult(
        State.Payments.Values.Where(payment =>
            payment is { Stage: PaymentStage.Held, Party: null } or { Stage: PaymentStage.Refunding })
            .Select(payment => payment.At.From)
            .Concat(State.Others.Values.Where(line => line.Explained is null).Select(line => line.At.From)).Select(at => (DateTimeOffset?)at).Min());

    public Task<DateTimeOffset?> GuaranteeEnds(ImmutableArray<PartyId> needed) => Task.FromResult(
        needed.Select(State.GuaranteeOf)
            .Where(letter =>
                letter is { Fault: null }
                && DepositValidityRules.OfTransfers(State, letter.Bidder).State != DepositState.Valid)
            .Min(letter => letter!.Until));

    public Task<LedgerAccount?> Account() =>
        Task.FromResult(
            State is { Account: { } account, Codes: { } codes }
                ? new LedgerAccount(account, codes, State.Tender, State.Lot, State.Auction)
                : null);

    public Task<BidderDepositView> Of(PartyId party) => Task.FromResult(
        new BidderDepositView(
            State.Account,
            State.Terms is null && State.GuaranteeOf(party) is null ? null : DepositValidityRules.Of(State, party),
            [.. State.PaymentsOf(party)])
        {
            Claims = [.. State.Claims.Where(claim => claim.Party == party)],
        });

    public Task<DepositReport?> Report(ImmutableArray<PartyId> parties) => Task.FromResult(
        State.Terms is null && State.Guarantees is not { IsEmpty: false } ? null : new DepositReport(
            // Until the first bank statement is imported, report only the bidders that have a guarantee. Whether the others
            // have paid their deposits is still unknown.
            [.. parties.Select(party => DepositValidityRules.Of(State, party)).Where(one => State.Terms is not null || one.Guarantee is not null)],
            [
                .. DepositValidityRules.FindSharedPayers(State)
                    .Select(one => one with { Parties = [.. one.Parties.Where(parties.Contains)] })
                    .Where(one => one.Parties.Length > 1)
            ]));
}
