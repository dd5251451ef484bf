using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Grains.Evaluations;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>
/// Adds the current alerts to the command, so that the report cannot be filed with a collusion indicator overlooked,
/// and the bidders whose deposits the ledger does not show.
/// </summary>
internal sealed class FileReportHandler(AlertReader alerts, IGrainFactory grains) : ICommandHandler<FileReport, FileReport>
{
    public async Task<FileReport> Prepare(CommandContext context, FileReport request, CancellationToken cancellation)
    {
        var room = await grains.GetGrain<ITenderGrain>(context.Key).EvaluationFor(request.Lot, context.Actor);
        ImmutableArray<PartyId> bidders = [.. (room?.Bids ?? []).Select(bid => bid.Bidder)];
        var deposits = await grains.GetGrain<ILedgerGrain>(ILedgerGrain.KeyOf(context.Tender, request.Lot)).Report(bidders);
        var secured = (deposits?.Standings ?? []).Where(one => one.State == DepositState.Valid).Select(one => one.Party);
        return request with
        {
            Alerts = await alerts.For(context, request.Lot, cancellation),
            Unsecured = bidders.RemoveRange(secured) is { IsEmpty: false } unsecured ? unsecured : null,
        };
    }
}
