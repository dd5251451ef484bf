using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Grains.Documents;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Client;

/// <summary>Client methods for deposits and their ledgers.</summary>
public sealed partial class CentreClient
{
    /// <summary>Bidder: returns the account, payment code and status of its deposit for a lot.</summary>
    public Task<DepositSlip> DepositSlip(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<DepositSlip>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/deposit", null, cancellation);

    /// <summary>Bidder: returns the account, payment code and status of its deposit for an auction.</summary>
    public Task<DepositSlip> DepositSlip(string auction, CancellationToken cancellation = default) =>
        Send<DepositSlip>(HttpMethod.Get, $"api/auctions/{auction}/deposit", null, cancellation);

    /// <summary>
    /// Returns whether each bidder's deposit is valid. The report is not available before the bid opening.
    /// </summary>
    public Task<DepositReport> DepositReport(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<DepositReport>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/deposits", null, cancellation);

    /// <summary>Finance or supervisor: returns a lot's deposit ledger.</summary>
    public Task<LedgerView> Ledger(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<LedgerView>(HttpMethod.Get, $"api/tenders/{tender}/lots/{lot}/ledger", null, cancellation);

    /// <summary>
    /// Opens a lot's deposit ledger with the bank account that receives the deposits. Called by finance staff.
    /// </summary>
    public Task<ActAnswer> OpenLedger(TenderId tender, LotId lot, BankAccount account, CancellationToken cancellation = default) =>
        PostCommand($"{CommandsPath(ILedgerGrain.KeyOf(tender, lot))}open_ledger", new OpenLedgerRequest(account, tender, lot), null, cancellation);

    /// <summary>
    /// Opens an auction's deposit ledger with the bank account that receives the deposits. Called by finance staff.
    /// </summary>
    public Task<ActAnswer> OpenLedger(string auction, BankAccount account, CancellationToken cancellation = default) =>
        PostCommand($"{CommandsPath(ILedgerGrain.KeyOf(auction))}open_ledger", new OpenLedgerRequest(account, Auction: auction), null, cancellation);

    /// <summary>Finance: uploads and imports a bank statement after the lot's deadline.</summary>
    public async Task<ActAnswer> ImportStatement(string ledger, Stream file, CancellationToken cancellation = default) => await PostCommand(
        $"{CommandsPath(ledger)}import_statement",
        new ImportStatementRequest(await Upload(file, DocumentClass.Restricted, cancellation: cancellation)),
        null,
        cancellation);

    /// <summary>
    /// Submits an encrypted bank statement, and returns the digest that identifies it. Called by the bank's connector.
    /// </summary>
    public async Task<Digest> HandInStatement(string ledger, byte[] box, CancellationToken cancellation = default)
    {
        var digest = await Upload(new MemoryStream(box), DocumentClass.Restricted, cancellation: cancellation);
        await Execute(ledger, new HandInBox(digest), cancellation: cancellation);
        return digest;
    }

    /// <summary>
    /// Submits the key of an encrypted bank statement after the bid deadline, so that the server can decrypt and import
    /// the statement. Called by the bank's connector.
    /// </summary>
    public Task<ActAnswer> OpenStatement(string ledger, Digest box, ReadOnlySpan<byte> key, CancellationToken cancellation = default) =>
        PostCommand($"{CommandsPath(ledger)}import_statement", new ImportStatementRequest(box, Convert.ToBase64String(key)), null, cancellation);

    /// <summary>Finance: prepares refunds for another person to approve.</summary>
    public Task<ActAnswer> PrepareRefunds(string ledger, DateOnly day, ImmutableArray<RefundRequest> refunds, CancellationToken cancellation = default) =>
        PostCommand($"{CommandsPath(ledger)}prepare_refunds", new PrepareRefundsRequest(refunds, day), null, cancellation);

    /// <summary>Downloads the bank's payment workbook for a batch of approved refunds.</summary>
    public Task<Stream> PaymentFile(string ledger, int batch, string format, CancellationToken cancellation = default) =>
        Download($"api/ledgers/{ledger}/batches/{batch}/file?format={format}", cancellation);

    /// <summary>Sends a deposit ledger command that has no dedicated method in this client.</summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> Execute(string ledger, LedgerCommand command, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"{CommandsPath(ledger)}{GrainJson.NameOf(command.GetType())}", command, id, cancellation);

    private static string CommandsPath(string ledger) => $"api/ledgers/{ledger}/acts/";
}
