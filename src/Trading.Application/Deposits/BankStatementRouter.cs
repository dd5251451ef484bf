using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Journal;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;

namespace Trading.Application.Deposits;

/// <summary>
/// Routes bank statement commands to the deposit ledger's grain, or to the bank account's grain if several ledgers
/// share the account.
/// </summary>
public sealed class BankStatementRouter(
    LedgerFactsReader ledgerFacts, CommandPipeline pipeline, IDepositAccountService accounts, LedgerSynchronizer synchronizer)
{
    public async Task<CommandResult> Import(string key, ICommandSource<ImportStatementRequest> source, CancellationToken cancellation)
    {
        var ledger = await ledgerFacts.View(key);
        return await ledgerFacts.SharedAccountOf(ledger, source.Caller!, cancellation) is { } account
            ? await SendToAccount<ImportStatementRequest, RecordStatement>(ledger, account, source, cancellation)
            : await pipeline.Execute<ImportStatementRequest, ImportStatement>(key, source, cancellation);
    }

    public async Task<CommandResult> Claim(string key, ICommandSource<ClaimLine> source, CancellationToken cancellation)
    {
        var ledger = await ledgerFacts.View(key);
        if (await ledgerFacts.SharedAccountOf(ledger, source.Caller!, cancellation) is { } account && ledger.Terms is not null)
        {
            return await SendToAccount<ClaimLine, ClaimLine>(ledger, account, source, cancellation);
        }

        var request = await source.Read(StreamId.Of(ILedgerGrain.Kind, key));
        return new CommandResult(request.Id, CommandOutcome.Of(LedgerRefusal.UnmatchedLineUnknown), []);
    }

    private async Task<CommandResult> SendToAccount<TRequest, TCommand>(
        LedgerView ledger, string account, ICommandSource<TRequest> source, CancellationToken cancellation)
    {
        var terms = await ledgerFacts.TermsAfterClosing(ledger);

        // List the account's ledgers before the import, because a ledger that the statement fully settles is no longer
        // listed afterwards but must still be synchronised.
        var active = (await accounts.LedgersOf(account)).Append(ledger.Key).ToList();
        var result = await pipeline.Execute<TRequest, TCommand>(ledger.Key, source, cancellation, target: account);
        if (result.Answer.IsAccepted)
        {
            await accounts.Import(account, ledger.Key, terms, cancellation);
            foreach (var key in active.Union(await accounts.LedgersOf(account)))
            {
                await synchronizer.Run(key);
            }
        }

        return result;
    }
}
