using System.Collections.Immutable;
using System.IO.Pipelines;
using System.Text;
using System.Text.Json;
using Trading.Grains.Documents;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Silo.Documents;
using Trading.Silo.Storage;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// What is needed to open one encrypted bid file. Normally this is the bidder's decryption secret and the custodians'
/// key shares, leaving out shares that do not match the file's header. Alternatively, it is a plaintext copy that the
/// bidder supplied.
/// </summary>
internal sealed record ReleasedFileSecrets(ReadOnlyMemory<byte>? Bidder, ImmutableArray<ShareRelease> Shares, Digest? Copy)
{
    /// <summary>
    /// The secret that is normally rebuilt from the custodians' key shares. If too few shares are valid, the bidder
    /// supplies it from the record that it kept when encrypting the bid.
    /// </summary>
    public byte[]? Secret { get; init; }
}

/// <summary>
/// The result of opening one bid. If the bid was decrypted, or decryption showed that its file is faulty, the result
/// includes each part's two secrets: the bidder's and the custodians'. It has no secrets after any other failure, or if
/// the bid was read from a plaintext copy.
/// </summary>
internal sealed record OpenedBid(BidVerdict Verdict, ImmutableArray<KeptSecret> Secrets);

/// <summary>
/// Decrypts and verifies every part of one sealed bid (sealing.md B.3, steps 0 to 9). Each file is streamed from the
/// document store, and its plaintext is streamed back into the store.
/// </summary>
internal sealed class BidOpener(
    IJobDocuments store, OpeningListSchema schema, ImmutableArray<Certificate> custodians, int threshold,
    int openingListBytes)
{
    /// <summary>
    /// Pipe options that buffer two 256 KB chunks, so that one chunk can be decrypted while the other is being stored.
    /// </summary>
    private static readonly PipeOptions PipeSettings = new(
        pauseWriterThreshold: 512 * 1024, resumeWriterThreshold: 256 * 1024, minimumSegmentSize: 256 * 1024, useSynchronizationContext: false);

    /// <param name="bid">The sealed bid to open, which has not been withdrawn or replaced.</param>
    /// <param name="releases">
    /// The released decryption secrets for each part of the bid; null if the bidder released none.
    /// </param>
    /// <param name="knownFailure">
    /// The cause of failure, if it is known before decryption (such as a missed release window or too few key shares);
    /// otherwise null.
    /// </param>
    /// <param name="cancellation">Cancels the operation.</param>
    public async Task<OpenedBid> Open(
        ActiveSealedBid bid, IReadOnlyDictionary<string, ReleasedFileSecrets>? releases,
        AttributedDecryptionFailure? knownFailure,
        CancellationToken cancellation)
    {
        var parts = ImmutableArray.CreateBuilder<PartVerdict>();
        foreach (var part in bid.Parts)
        {
            parts.Add(releases is not null && knownFailure is null
                ? await OpenPart(bid, part, releases[part.Part], cancellation)
                : new PartVerdict(part.Part, await HashStoredFile(part, cancellation), null, null, knownFailure?.Cause));
        }

        var all = parts.ToImmutable();
        var isCopy = bid.Copies is { IsDefaultOrEmpty: false };
        if (!isCopy && all.Zip(bid.Parts).Any(pair => pair.First.StoredSm3 != pair.Second.File))
        {
            return FailedBid(bid, all, DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
        }

        if (knownFailure is { } known)
        {
            return FailedBid(bid, all, known.Cause, known.Attribution);
        }

        // Keep the secrets used for decryption. If the file is found to be faulty, the bidder can use them to repeat
        // the decryption and need not take the centre's word for it.
        ImmutableArray<KeptSecret> usedSecrets = isCopy ? [] : [.. bid.Parts.Select(p => Secret(bid, p, releases![p.Part]))];
        if (all.FirstOrDefault(part => part.Cause is not null) is { Cause: { } cause })
        {
            return FailedBid(
                bid, all, cause, DecryptionFailureAttribution.AttributionOf(cause),
                DecryptionFailureAttribution.IsCausedByFile(cause) ? usedSecrets : []);
        }

        // The part with the bid summary (开标一览表) may be absent, because the first envelope of a two-envelope bid has
        // none.
        var summary = all.FirstOrDefault(part => part.Part == DecryptionFailureAttribution.PublicPart);
        var (list, fault) = summary?.ContentSm3 is { } content ? await ReadOpeningList(content, cancellation) : default;
        return fault is not null
            ? FailedBid(bid, all, DecryptionFailureAttribution.OpeningListMalformed, Attribution.Bidder, usedSecrets, fault)
            : new OpenedBid(new BidVerdict(bid.Bidder, bid.Version, null, null, all, list), usedSecrets);
    }

    /// <summary>Parses a sealed file's header, which was validated and recorded when the bid was submitted.</summary>
    public static SealedHeader HeaderOf(SealedPart part) =>
        SealedHeader.TryParse(Encoding.ASCII.GetBytes(part.Header), out var header, out var fault)
            ? header
            : throw new InvalidDataException($"A recorded header cannot be read: {fault}.");

    private static OpenedBid FailedBid(
        ActiveSealedBid bid, ImmutableArray<PartVerdict> parts, string cause, Attribution? attribution,
        ImmutableArray<KeptSecret> usedSecrets = default, string? fault = null) =>
        new(new BidVerdict(bid.Bidder, bid.Version, cause, attribution, parts, null) { Fault = fault }, usedSecrets.IsDefault ? [] : usedSecrets);

    private async Task<PartVerdict> OpenPart(ActiveSealedBid bid, SealedPart part, ReleasedFileSecrets release, CancellationToken cancellation)
    {
        if (release.Copy is { } copy)
        {
            return await OpenCopy(bid, part, await HashStoredFile(part, cancellation), copy, cancellation);
        }

        var request = new OpeningRequest
        {
            Certificates = [.. bid.EncryptionCertificates.Select(Certificate.FromPem), .. custodians],
            BidderRelease = release.Bidder,
            CustodianReleases = release.Shares,
            CustodianSecret = release.Secret is { } t ? t : null,
        };
        await using var file = new SeekableDocument(store, part.File, part.Size);
        OpeningVerdict? verdict = null;
        StoredDocument? content;
        try
        {
            content = await StoreOutput(
                bid,
                async output =>
                {
                    verdict = await Opener.OpenAsync(request, file, output, cancellation: cancellation);
                    return verdict.IsOpen;
                },
                cancellation);
        }
        catch (Exception e) when (CorruptionErrors.IsCorruption(e))
        {
            // Hash the stored file again. If it has changed, the failure is attributed to storage, never to the bidder.
            // If it is intact, throw, so that the opening is retried and no verdict is recorded.
            var left = await HashStoredFile(part, cancellation);
            return left == part.File ? throw new IOException($"The document {part.File} could not be read through.", e)
                : new PartVerdict(part.Part, left, null, null, DecryptionFailureAttribution.DamagedInStorage);
        }

        if (content is not null)
        {
            // The sealed file's digest needs no separate check, because decryption reads the file to its end, at which
            // point the store verifies the digest.
            return new PartVerdict(part.Part, part.File, verdict!.PlaintextDigest, content.Digest, null);
        }

        // Blame storage only if the file no longer matches the receipt's digest.
        var again = await HashStoredFile(part, cancellation);
        var cause = again == part.File ? DecryptionFailureAttribution.FileMalformed : DecryptionFailureAttribution.DamagedInStorage;
        return new PartVerdict(part.Part, again, null, null, cause);
    }

    private async Task<PartVerdict> OpenCopy(
        ActiveSealedBid bid, SealedPart part, Digest stored, Digest copy, CancellationToken cancellation)
    {
        var plaintext = HeaderOf(part).Meta.PlaintextDigest;
        var content = await StoreOutput(
            bid,
            async output =>
            {
                await using var stream = await store.Open(copy, cancellation)
                    ?? throw new InvalidDataException($"The copy {copy} is not in the store.");
                return await PaddedPlaintext.CheckAsync(stream, plaintext, output, cancellation) is not null;
            },
            cancellation);
        return content is null
            ? new PartVerdict(part.Part, stored, null, null, DecryptionFailureAttribution.FileMalformed)
            : new PartVerdict(part.Part, stored, plaintext, content.Digest, null);
    }

    /// <summary>
    /// Stores the output of <paramref name="write"/> as the bidder's restricted document. If the callback returns
    /// false, stores nothing and returns null.
    /// </summary>
    private async Task<StoredDocument?> StoreOutput(ActiveSealedBid bid, Func<Stream, Task<bool>> write, CancellationToken cancellation)
    {
        var pipe = new Pipe(PipeSettings);
        var storing = StoreFromPipe(bid, pipe.Reader, cancellation);
        Exception? failure = null;
        try
        {
            await using var output = pipe.Writer.AsStream(leaveOpen: true);
            failure = await write(output) ? null : new IOException("What was written so far is worthless.");
        }
        catch (Exception e)
        {
            failure = e;
            throw;
        }
        finally
        {
            // Pass any failure to the reader, so that the store discards the partial content.
            await pipe.Writer.CompleteAsync(failure);
            await Task.WhenAny(storing);
            _ = storing.Exception;
        }

        return failure is null ? await storing : null;
    }

    private async Task<StoredDocument> StoreFromPipe(ActiveSealedBid bid, PipeReader reader, CancellationToken cancellation)
    {
        Exception? failure = null;
        try
        {
            return await store.Add(bid.Bidder, reader.AsStream(leaveOpen: true), cancellation);
        }
        catch (Exception e)
        {
            failure = e;
            throw;
        }
        finally
        {
            // Pass a failure such as a full disk to the writer, which would otherwise wait forever.
            await reader.CompleteAsync(failure);
        }
    }

    /// <summary>
    /// Returns the SM3 of the stored file, or of its readable part if it is damaged; zeros if it is missing.
    /// </summary>
    private async Task<Digest> HashStoredFile(SealedPart part, CancellationToken cancellation)
    {
        var hasher = new Sm3Hasher();
        try
        {
            await using var stream = await store.Open(part.File, cancellation);
            if (stream is null)
            {
                return default;
            }

            var buffer = new byte[256 * 1024];
            int read;
            while ((read = await stream.ReadAsync(buffer, cancellation)) > 0)
            {
                hasher.Append(buffer.AsSpan(0, read));
            }
        }
        catch (Exception e) when (CorruptionErrors.IsCorruption(e))
        {
            // Return the digest of the bytes read so far. It differs from the digest in the bid receipt, which proves
            // the damage.
        }

        return hasher.Finish();
    }

    private async Task<(JsonElement? List, string? Fault)> ReadOpeningList(Digest content, CancellationToken cancellation)
    {
        var document = await store.Describe(content, cancellation);
        if (document is null || document.Size > openingListBytes)
        {
            return (null, "length");
        }

        await using var stream = await store.Open(content, cancellation);
        var bytes = new byte[document.Size];
        await stream!.ReadExactlyAsync(bytes, cancellation);
        return OpeningListJsonParser.Read(schema, bytes);
    }

    private KeptSecret Secret(ActiveSealedBid bid, SealedPart part, ReleasedFileSecrets release)
    {
        var shares = release.Shares.OrderBy(share => share.Custodian).Take(threshold)
            .Select(share => (share.Custodian, share.Message[2..].ToArray()))
            .ToArray();
        return new KeptSecret(
            bid.Bidder, part.Part, Convert.ToBase64String(release.Bidder!.Value.Span[2..]),
            Convert.ToBase64String(shares.Length < threshold ? release.Secret! : Shamir.Combine(shares)));
    }
}
