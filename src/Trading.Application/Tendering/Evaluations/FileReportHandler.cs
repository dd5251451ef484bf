using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>
/// Adds the current alerts to the command, so that the report cannot be filed with a collusion indicator overlooked,
/// and the bidders whose deposits the ledger does not show. A lot whose deposits are kept elsewhere has none of these.
/// </summary>
internal sealed class FileReportHandler(AlertReader alerts, IGrainFactory grains) : ICommandHandler<FileReport, FileReport>
{
    public async Task<FileReport> Prepare(CommandContext context, FileReport request, CancellationToken cancellation)
    {
        return request with
        {
            Alerts = await alerts.For(context, request.Lot, cancellation),
            Unsecured = await FindUnsecured(context, request.Lot) is { IsEmpty: false } unsecured ? unsecured : null,
        };
    }

    private async Task<ImmutableArray<PartyId>> FindUnsecured(CommandContext context, LotId lot)
    {
        var room = await grains.GetGrain<ITenderGrain>(context.Key).EvaluationFor(lot, context.Actor);
        ImmutableArray<PartyId> bidders = [.. (room?.Bids ?? []).Select(bid => bid.Bidder)];
        var ledger = grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(context.Tender, lot));
        var standings = (await ledger.Report(bidders))?.Standings ?? [];
        var known = await ledger.Account() is null ? [.. standings.Select(one => one.Party)] : bidders;
        return known.RemoveRange(standings.Where(one => one.State == DepositState.Valid).Select(one => one.Party));
    }
}
