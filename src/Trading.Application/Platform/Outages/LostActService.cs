using Trading.Application.Pipeline;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Records;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Log;
using Trading.Proofs.Records;

namespace Trading.Application.Platform.Outages;

/// <summary>Checks whether a receipt proves a loss, and applies a proven loss to the receipt's procedure alone.</summary>
internal sealed class LostActService(
    ICentreKeys keys, IJournal journal, IGrainFactory grains, SupervisedProcedureQuery procedures, CommandSender sender)
{
    private const int MaxLength = 16_000;

    /// <exception cref="RefusedException">The receipt proves no loss.</exception>
    public async Task<PresentReceipt> Examine(string text, DateTimeOffset now, CancellationToken cancellation)
    {
        var receipt = Read(text);
        if (receipt is null || receipt.Received >= now || !IsSignedByCentre(receipt))
        {
            throw new RefusedException(OutageRefusal.ReceiptNotOfCentre);
        }

        var stream = ArchiveKinds.StreamOf(receipt.Subject, receipt.Id);
        if (receipt.Event is not { } digest || await HasEventOf(stream, receipt, cancellation))
        {
            throw new RefusedException(OutageRefusal.NothingLost);
        }

        var first = await journal.Read(stream, cancellation: cancellation).FirstOrDefaultAsync(cancellation);
        var began = first?.RecordedAt < receipt.Received ? first.RecordedAt : receipt.Received;
        return new(await procedures.Find(KindOf(receipt), receipt.Id), began, new(TypeOf(receipt), digest, receipt.Received));
    }

    /// <summary>Pauses the procedure of a receipt that the register has accepted, and restores an offer. It can be repeated.</summary>
    public async Task Apply(string text)
    {
        var receipt = Read(text)!;
        var register = await grains.GetGrain<IOutageGrain>(IOutageGrain.Key).View();
        if (register.FindLoss(KindOf(receipt), receipt.Id, receipt.Received) is not { } loss)
        {
            return;
        }

        // An operator's restore has paused every procedure already. The id lets one loss pause a procedure only once,
        // and contains a time so that no client can use it first.
        if (loss.Period.IsProven == true && InterruptionOf(receipt.Subject, loss.Period) is { } interruption)
        {
            var id = CommandId.Create($"loss-{loss.Number}-{loss.At.ToUnixTimeMilliseconds()}");
            await sender.Send(receipt.Id, Actor.Platform, interruption, id);
        }

        if (receipt is OfferReceipt offer && OfferReceipts.OfferOf(offer) is { } stated)
        {
            // The receipt becomes public, so drop any signature lines that somebody has added to it.
            var signature = offer.Proof.Note.Signatures.First(line => IsSignedByCentre(WithOnly(offer, line)));
            var genuine = OfferReceipts.Attach(WithOnly(offer, signature), stated.ToText());
            await sender.Send(receipt.Id, Actor.Platform, new RestoreOffer(genuine.ToText()));
        }
    }

    /// <summary>Presents a receipt that came with another command. Does nothing if it proves no loss.</summary>
    public async Task Report(CommandContext context, PresentedReceipt? receipt)
    {
        if (receipt is null)
        {
            return;
        }

        try
        {
            var proof = await Examine(receipt.Text, context.ReceivedAt, CancellationToken.None);
            if ((await sender.Send(IOutageGrain.Key, context.Actor, proof)).IsAccepted)
            {
                await Apply(receipt.Text);
            }
        }
        catch (RefusedException)
        {
            // The command's own rules have answered the receipt.
        }
    }

    private static IReceipt? Read(string? text)
    {
        try
        {
            return text is { Length: <= MaxLength } && Receipts.Parse(text) is [var only] ? only : null;
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static string KindOf(IReceipt receipt) => ArchiveKinds.StreamOf(receipt.Subject, receipt.Id).Value.Split('-', 2)[0];

    private static string TypeOf(IReceipt receipt) => receipt switch
    {
        ActReceipt act => act.Record.Act,
        OfferReceipt => GrainJson.NameOf(typeof(OfferAccepted)),
        _ => GrainJson.NameOf(typeof(BidSubmitted)),
    };

    private static object? InterruptionOf(RecordSubject subject, ServiceOutage period) => subject switch
    {
        RecordSubject.Tender => new InterruptTender(period),
        RecordSubject.Auction => new NoteInterruption(period.Since) { Outage = period },
        RecordSubject.Draw => new InterruptDraw(period),
        RecordSubject.Selection => new SelectionCommand.InterruptSelection(period),
        RecordSubject.Framework => new InterruptFramework(period),
        _ => null,
    };

    private static OfferReceipt WithOnly(OfferReceipt receipt, NoteSignature line) =>
        receipt with { Proof = receipt.Proof with { Note = receipt.Proof.Note with { Signatures = [line] } } };

    private bool IsSignedByCentre(IReceipt receipt) => keys.SigningHistory.Any(key => receipt.Check(key.PublicKey) is null);

    /// <summary>Finds the receipt's time by bisection, because a stream's times never decrease.</summary>
    private async Task<bool> HasEventOf(StreamId stream, IReceipt receipt, CancellationToken cancellation)
    {
        var (low, high) = (1L, (await journal.Head(stream, cancellation)).Version);
        while (high - low > 256)
        {
            var middle = (low + high) / 2;
            var isEarlier = (await journal.Read(stream, middle, cancellation).FirstAsync(cancellation)).RecordedAt < receipt.Received;
            (low, high) = isEarlier ? (middle, high) : (low, middle);
        }

        return await journal.Read(stream, low, cancellation).TakeWhile(one => one.RecordedAt <= receipt.Received)
            .AnyAsync(one => EventHashChain.DigestOf(one) == receipt.Event, cancellation);
    }
}
