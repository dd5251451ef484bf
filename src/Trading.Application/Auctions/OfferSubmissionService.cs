using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Application.Auctions;

/// <summary>
/// Submits open and sealed auction offers: applies the rate limit, retries with a renewed certificate, and signs the
/// receipt.
/// </summary>
internal sealed class OfferSubmissionService(
    UserDirectory users, TimeProvider clock, CommandSender sender, IJournal journal, OfferRateLimiter rateLimiter, OfferReceiptSigner receipts,
    OfferRefusalTracker refusedOffers, IRefusedCommandLog refusedCommands)
{
    public async Task<CommandOutcome> Decide(CommandContext context, AuctionCommand offer, Func<Task<CommandOutcome>> send)
    {
        var (auction, stream) = (AuctionId.Create(context.Key), StreamId.Of(AuctionGrain.Kind, context.Key));

        // Never throttle a retry of an offer that is already in the journal, because the signed receipt would then
        // report a refusal for an accepted offer.
        var isAllowed = rateLimiter.TryAcquire(auction, context.Actor.Party) || await journal.FindCommand(stream, context.Id) is not null;
        var outcome = isAllowed ? await send() : await Throttle(context, stream, offer);
        if (outcome.Refusal?.Code is nameof(AuctionRefusal.OfferByAnotherKey) or nameof(TenderRefusal.CertificateNotValid)
            && await PresentCurrentCertificate(context))
        {
            outcome = await sender.Send(context.Key, context.Actor, offer, context.Id);
        }

        if (outcome.Refusal is { } refusal)
        {
            refusedOffers.Track(auction, context.Actor.Party, refusal, context.ReceivedAt);
        }

        return outcome;
    }

    /// <summary>Signs the receipt for an offer, whether it was accepted or refused.</summary>
    /// <param name="offer">The digest of the signed statement or the sealed file.</param>
    /// <param name="text">The text of an open offer.</param>
    public async Task<string?> SignReceipt(CommandContext context, Digest offer, CommandOutcome outcome, string? text = null)
    {
        var record = new OfferReceiptRecord(
            context.Key, context.Id.Value, offer, outcome.IsAccepted ? outcome.Events[0].RecordedAt : context.ReceivedAt,
            outcome.Refusal?.Code ?? OfferReceiptRecord.Accepted, outcome.IsAccepted ? outcome.Events[0].Digest : null);
        return await receipts.Issue(record, outcome.IsAccepted ? text : null);
    }

    /// <summary>
    /// Updates the bidder's application to its currently valid certificate, so that an offer is not refused after a
    /// certificate renewal.
    /// </summary>
    private async Task<bool> PresentCurrentCertificate(CommandContext context)
    {
        var now = clock.GetUtcNow();
        var pems = (await users.View(context.Actor.Party, CancellationToken.None))?.Live(context.Actor.Certificate)?.Pems;
        if (pems?.Select(Certificate.FromPem).FirstOrDefault(one => now >= one.NotBefore && now < one.NotAfter.AddSeconds(1)) is not { } current)
        {
            return false;
        }

        var id = CommandId.Create($"present-{current.Fingerprint.ToString()[..32]}");
        return (await sender.Send(context.Key, context.Actor, new PresentCertificate(current.ToPem()), id)).IsAccepted;
    }

    /// <summary>
    /// Refuses an offer with <c>TooManyOffers</c> and writes the attempt to the refused-command log, where the
    /// supervisor can review it.
    /// </summary>
    private async Task<CommandOutcome> Throttle(CommandContext context, StreamId stream, AuctionCommand offer)
    {
        await refusedCommands.Record(new RefusedCommand(
            stream, context.Id, context.Actor, context.ReceivedAt, GrainJson.NameOf(offer.GetType()), ApiRefusals.TooManyOffers.Code));
        return CommandOutcome.Of(ApiRefusals.TooManyOffers);
    }
}
