using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>设立收款账户, by the finance desk: the account into which the bidders of a lot or auction pay. Several ledgers may name the same one.</summary>
/// <param name="Tender">Null for an auction.</param>
/// <param name="Auction">Null for a lot of a tender.</param>
/// <param name="Codes">What payment codes follow from (<see cref="PaymentCode"/>); the platform makes it.</param>
/// <param name="Centre">That of the tender or auction, put in by the platform; null for the first one.</param>
[Act("设立保证金收款账户", "Names the account into which a lot's deposits are paid.")]
[By(Role.Finance)]
public sealed record OpenLedger(TenderId? Tender, LotId? Lot, string? Auction, BankAccount Account, Digest Codes, CentreId? Centre = null) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    /// <summary>Set by the server: the deposit that the lot requires; null for an auction.</summary>
    public Money? Needed { get; init; }

    /// <summary>Set by the server: true if a statement of the current, shared account has been imported.</summary>
    public bool? HasSharedStatement { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, Act<LedgerCommand> act) =>
        CentreRefusal.Check(Centre, act.Actor) is { } elsewhere ? elsewhere
        : Needed == Money.Zero ? LedgerRefusal.LotAsksNoDeposit
        : HasSharedStatement == true && ledger.Account?.Number != Account.Number ? LedgerRefusal.LedgerInUse
        : !Account.IsWhole ? LedgerRefusal.AccountMalformed
        : ledger.Terms is not null ? LedgerRefusal.LedgerInUse
        : new LedgerOpened(Tender, Lot, Auction, Account, ledger.Codes ?? Codes, Centre) { At = act.ReceivedAt, By = act.Actor };
}

/// <summary>设立收款账户: anybody may know whereto bidders pay, and nobody what their codes follow from.</summary>
[Title("设立保证金收款账户", "Account for deposits named")]
public sealed record LedgerOpened(TenderId? Tender, LotId? Lot, string? Auction, BankAccount Account, [property: Private] Digest? Codes, CentreId? Centre = null) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => ledger with
    {
        Tender = Tender, Lot = Lot, Auction = Auction, Account = Account, Codes = Codes, Centre = Centre,
        Sharing = string.Equals(ledger.Account?.Number, Account.Number, StringComparison.OrdinalIgnoreCase) ? ledger.Sharing : null,
    };
}
