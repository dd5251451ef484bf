using System.Globalization;
using System.Security.Cryptography;
using Trading.Cli.Files;
using Trading.Grains.Rounds;
using Trading.Proofs.Certificates;
using Trading.Proofs.Sealing;

namespace Trading.Cli.Letters;

/// <summary>
/// Saves the printout as a sealed file instead of printing it. Only both key-share holders together can open it
/// (<c>trading open</c>).
/// </summary>
internal sealed class SealedFilePrinter(CliEnvironment host, string folder) : ILetterPrinter
{
    public async Task<string?> Print(PendingLetter letter, byte[] document, CancellationToken cancellation)
    {
        if (letter.Secret is not { } job)
        {
            // Save a plain PDF, because an agency selection's result is public and needs no encryption.
            var name = Path.Combine(folder, $"{letter.Id}-{letter.Number}.pdf");
            await using var pdf = AtomicOutputFile.Create(host, name, replaces: false, isSecret: false);
            await pdf.Stream.WriteAsync(document, cancellation);
            await pdf.CommitAsync(cancellation);
            host.Out.WriteLine($"saved: {name}");
            return null;
        }

        var meta = KeyShareSealedFile.Read(job.Letter.Header)!.Meta;
        var path = Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{job.Draw}-{job.Number}.pdf.bidseal"));
        await using var file = AtomicOutputFile.Create(host, path, replaces: false, isSecret: true);
        using var plain = new MemoryStream(document);
        await Sealer.SealAsync(
            new SealRequest
            {
                Tender = meta.Tender, Lot = meta.Lot, Part = SealPart.Names, Bidder = meta.Bidder, Version = job.Number,
                Opening = meta.Opening, Release = SealRelease.Escrow,
                Threshold = job.Keepers.Length, BidderCertificates = [Certificate.FromPem(job.Printer)],
                CustodianCertificates = [.. job.Keepers.Select(Certificate.FromPem)],
            },
            SealSecrets.Draw(host.Entropy), plain, file.Stream, cancellation: cancellation);
        await file.CommitAsync(cancellation);
        CryptographicOperations.ZeroMemory(document);
        host.Out.WriteLine($"encrypted for both key-share holders: {path}");
        return null;
    }
}
