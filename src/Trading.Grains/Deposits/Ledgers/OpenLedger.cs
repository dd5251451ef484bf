using Trading.Evaluation;
using Trading.Evaluation.Statements;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Ledgers;

/// <summary>
/// Finance staff set the bank account that receives the deposits of a lot or auction (设立收款账户). Several ledgers may
/// share the same account. The platform sets the centre's own account, but never replaces one.
/// </summary>
/// <param name="Tender">The lot's tender; null if the ledger is for an auction.</param>
/// <param name="Auction">The auction's number; null if the ledger is for a lot of a tender.</param>
/// <param name="Codes">Set by the server: the payment code secret (<see cref="PaymentCode"/>).</param>
/// <param name="Centre">
/// The trading centre that owns the ledger; null for the installation's first centre. Set by the server.
/// </param>
[Act("设立保证金收款账户", "Names the account into which a lot's deposits are paid.")]
[By(Role.Finance, Role.Platform)]
public sealed record OpenLedger(TenderId? Tender, LotId? Lot, string? Auction, BankAccount Account, Digest Codes, CentreId? Centre = null) : LedgerCommand
{
    internal override bool NeedsAccount => false;

    /// <summary>Set by the server: the deposit that the lot requires; null for an auction.</summary>
    public Money? Needed { get; init; }

    /// <summary>
    /// True if the ledger's current bank account is shared with other ledgers and a bank statement has already been
    /// imported for it. The ledger can then no longer switch accounts. Set by the server.
    /// </summary>
    public bool? HasSharedStatement { get; init; }

    internal override Decision<LedgerEvent> Decide(Ledger ledger, CommandEnvelope<LedgerCommand> act)
    {
        if (CentreRefusal.Check(Centre, act.Actor) is { } elsewhere)
        {
            return elsewhere;
        }

        var platformReplacesAccount = act.Actor.Role == Role.Platform && ledger.Account is not null;
        if (platformReplacesAccount)
        {
            return LedgerRefusal.LedgerInUse;
        }

        if (Needed == Money.Zero)
        {
            return LedgerRefusal.LotAsksNoDeposit;
        }

        var switchesFromSharedAccount = HasSharedStatement == true && ledger.Account?.Number != Account.Number;
        if (switchesFromSharedAccount)
        {
            return LedgerRefusal.LedgerInUse;
        }

        if (!Account.IsWhole)
        {
            return LedgerRefusal.AccountMalformed;
        }

        if (ledger.Terms is not null)
        {
            return LedgerRefusal.LedgerInUse;
        }

        return new LedgerOpened(
            Tender, Lot, Auction, Account, ledger.Codes ?? Codes, Centre) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>
/// The bank account for deposits was set (设立收款账户). The account is public. <c>Codes</c>, the secret from which the
/// bidders' payment codes are derived, is private.
/// </summary>
[Title("设立保证金收款账户", "Deposit account set up")]
public sealed record LedgerOpened(
    TenderId? Tender,
    LotId? Lot,
    string? Auction,
    BankAccount Account,
    [property: Private] Digest? Codes,
    CentreId? Centre = null) : LedgerEvent
{
    internal override Ledger Evolve(Ledger ledger) => ledger with
    {
        Tender = Tender, Lot = Lot, Auction = Auction, Account = Account, Codes = Codes, Centre = Centre,
        HasCentreAccount = ledger.HasCentreAccount || By.Role == Role.Platform,
        AccountReplacedAt = ledger.HasCentreAccount && ledger.Account?.Number != Account.Number ? At : ledger.AccountReplacedAt,
        Sharing = string.Equals(ledger.Account?.Number, Account.Number, StringComparison.OrdinalIgnoreCase) ? ledger.Sharing : null,
    };
}
