using Trading.Application.Pipeline;
using Trading.Grains.Ledgers;

namespace Trading.Application.Deposits;

/// <summary>Claims an unmatched line for the addressed ledger.</summary>
internal sealed class ClaimLineHandler : ICommandHandler<ClaimLine, ClaimLine>
{
    public Task<ClaimLine> Prepare(CommandContext context, ClaimLine request, CancellationToken cancellation) =>
        Task.FromResult(request with { Ledger = context.Key });
}
