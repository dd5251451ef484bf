using Trading.Application.Pipeline;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Application.Auctions;

/// <summary>Handles a bidder's open (unsealed) price offer in an auction.</summary>
internal sealed class MakeOfferHandler(OfferSubmissionService offers) : ICommandHandler<MakeOffer, MakeOffer>
{
    public bool HasFingerprint => false;

    public Task<MakeOffer> Prepare(CommandContext context, MakeOffer request, CancellationToken cancellation) =>
        Task.FromResult(request);

    public Task<CommandOutcome> Decide(CommandContext context, MakeOffer command, Func<Task<CommandOutcome>> send) =>
        offers.Decide(context, command, send);

    public Task<string?> SignReceipt(CommandContext context, MakeOffer request, CommandOutcome answer) =>
        offers.SignReceipt(context, request.Statement.Sm3(), answer, request.Statement.Text);
}
