using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;

namespace Trading.Silo.Documents;

/// <summary>
/// Stores documents that arrive whole instead of in chunks. There are no chunks to acknowledge, so one flush at the end
/// is enough.
/// </summary>
internal sealed class WholeDocumentWriter(IFileStorage files, DocumentFileCommitter committer, DocumentKeys keys, long maxSize, FaultInjectionPoints faults)
{
    /// <summary>
    /// Stores an upload whose digest the client has declared. The document expires unless a resource claims it by
    /// referencing it.
    /// </summary>
    public ValueTask<StoredDocument> StoreUpload(
        DocumentClass kind,
        PartyId owner,
        byte[] content,
        Digest digest,
        DateTimeOffset expiresAt,
        CancellationToken cancellation) =>
        Store(kind, owner, new MemoryStream(content), UploadWriter.HeadSizeOf(kind, content), digest, expiresAt, cancellation);

    /// <summary>
    /// Stores a server-generated document. Unlike an upload, it is marked as in use (claimed) at once, so that it does
    /// not expire.
    /// </summary>
    public ValueTask<StoredDocument> StoreGenerated(
        DocumentClass kind, PartyId owner, Stream content, DateTimeOffset expiresAt, CancellationToken cancellation) =>
        Store(kind, owner, content, UploadWriter.HeadSizeOf(kind), declaredDigest: null, expiresAt, cancellation);

    private async ValueTask<StoredDocument> Store(
        DocumentClass kind, PartyId owner, Stream content, int headSize, Digest? declaredDigest, DateTimeOffset expiresAt, CancellationToken cancellation)
    {
        var id = UploadWriter.TemporaryName(UploadWriter.NewId());
        await files.Create(id).ConfigureAwait(false);
        try
        {
            var hasher = new Sm3Hasher();
            StoredDocument document;
            byte[]? head;
            using (var writer = kind == DocumentClass.Restricted
                ? new UploadWriter(new EncryptingWriter(files, id, keys), id, 0, hasher, faults)
                : new UploadWriter(files, id, headSize, 0, [], hasher, faults))
            {
                var size = await writer.Write(content, CheckSize, cancellation).ConfigureAwait(false);
                (document, head) = (new StoredDocument(hasher.Finish(), size, kind, owner), writer.Head);
                await writer.Flush(document.Digest).ConfigureAwait(false);
            }

            return declaredDigest is { } digest && digest != document.Digest
                ? throw DocumentRefusals.DigestDiffers(digest, document.Digest)
                : await committer.Commit(
                    document, head, declaredDigest is null ? DocumentIndex.PlatformClaimant : null, id, done: false,
                    expiresAt, cancellation).ConfigureAwait(false);
        }
        finally
        {
            await files.Delete(id).ConfigureAwait(false);
        }
    }

    private void CheckSize(long end)
    {
        if (end > maxSize)
        {
            throw DocumentRefusals.DocumentTooLarge(end, maxSize);
        }
    }
}
