using Trading.Application.Pipeline;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Platform.Outages;

/// <summary>Counts the decision on a tender's lost period as the review of the receipts that were presented for it.</summary>
internal sealed class DecideLostPeriodHandler(IGrainFactory grains, CommandSender sender)
    : ICommandHandler<DecideLostPeriod, DecideLostPeriod>
{
    public Task<DecideLostPeriod> Prepare(CommandContext context, DecideLostPeriod request, CancellationToken cancellation) =>
        Task.FromResult(request);

    public async Task Complete(CommandContext context, DecideLostPeriod request, CommandOutcome answer)
    {
        var register = await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View();
        var loss = register.Losses.FirstOrDefault(
            one => one.Procedure.Is(TenderGrain.Kind, context.Key) && one.Period.Until == request.Until);
        if (loss is { Reviewed: 0 })
        {
            await sender.Send(IOutageGrain.Key, context.Actor, new ReviewLoss(loss.Number, loss.Acts.Length, request.Reason));
        }
    }
}
