using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Application.Platform.Outages;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Bidding;

internal static class PresentedReceipts
{
    /// <summary>Adds what the rules need to check a receipt that the centre signed after changing its key.</summary>
    public static PresentedReceipt? WithSuccessors(this ICentreKeys keys, PresentedReceipt? receipt) =>
        receipt is null ? null : receipt with { Successors = keys.Successors.IsEmpty ? null : keys.Successors };
}

internal sealed class WithdrawBidHandler(ICentreKeys keys, ReceiptSigner receipts, LostActService losses)
    : ICommandHandler<WithdrawBid, WithdrawBid>
{
    public Task<WithdrawBid> Prepare(CommandContext context, WithdrawBid request, CancellationToken cancellation) =>
        Task.FromResult(request with { Receipt = keys.WithSuccessors(request.Receipt) });

    public async Task<CommandOutcome> Decide(CommandContext context, WithdrawBid command, Func<Task<CommandOutcome>> send)
    {
        var answer = await send();
        await losses.Report(context, answer.IsAccepted ? null : command.Receipt);
        return answer;
    }

    public Task<string?> SignReceipt(CommandContext context, WithdrawBid request, CommandOutcome answer)
    {
        var stream = StreamId.Of(TenderGrain.Kind, context.Key);
        return Task.FromResult(answer.Events is [var withdrawn]
            ? receipts.IssueWithdrawal(stream, withdrawn, request.Lot, context.Actor.Party).ToText() : null);
    }
}

internal sealed class RaiseObjectionHandler(ICentreKeys keys, LostActService losses)
    : ICommandHandler<RaiseObjection, RaiseObjection>
{
    public Task<RaiseObjection> Prepare(CommandContext context, RaiseObjection request, CancellationToken cancellation) =>
        Task.FromResult(request with { Receipt = keys.WithSuccessors(request.Receipt) });

    public Task Complete(CommandContext context, RaiseObjection request, CommandOutcome answer) =>
        losses.Report(context, request.Receipt);
}
