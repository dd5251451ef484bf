using Trading.Application.Pipeline;
using Trading.Client.Messages;
using Trading.Grains.Outages;
using Trading.Grains.Shell;

namespace Trading.Application.Platform.Outages;

/// <summary>Records a proven loss for the supervisor first, so that it has the task even if the pause then fails.</summary>
internal sealed class PresentReceiptHandler(LostActService losses) : ICommandHandler<PresentReceiptRequest, PresentReceipt>
{
    public Task<PresentReceipt> Prepare(CommandContext context, PresentReceiptRequest request, CancellationToken cancellation) =>
        losses.Examine(request.Receipt, context.ReceivedAt, cancellation);

    public Task Complete(CommandContext context, PresentReceiptRequest request, CommandOutcome answer) =>
        losses.Apply(request.Receipt);
}
