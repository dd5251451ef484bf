using Trading.Application.Pipeline;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Deposits;

/// <summary>Lets only the tender's own authority answer the release of a deposit.</summary>
internal sealed class AnswerWaiverHandler(LedgerFactsReader ledgerFacts, IGrainFactory grains)
    : ICommandHandler<AnswerWaiver, AnswerWaiver>
{
    public async Task<AnswerWaiver> Prepare(CommandContext context, AnswerWaiver request, CancellationToken cancellation) =>
        (await ledgerFacts.View(context.Key)).Tender is { } id
        && await grains.GetGrain<ITenderGrain>(id.Value).View() is { } tender && TenderAccessRules.Supervises(tender, context.Actor)
            ? request
            : throw new RefusedException(LedgerRefusal.LedgerOfOthers);
}
