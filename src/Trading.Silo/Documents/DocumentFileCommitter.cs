using Trading.Grains.Documents;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;

namespace Trading.Silo.Documents;

/// <summary>
/// Commits or deletes a document, which changes both its file and the index. A commit renames the file to its digest,
/// and a deletion removes it. A lock per document keeps other callers from seeing one change without the other. A
/// failure between the two is repaired immediately, on retry or at the next start.
/// </summary>
internal sealed class DocumentFileCommitter(IFileStorage files, DocumentIndex index, FaultInjectionPoints faults)
{
    private readonly KeyedSemaphore _digestLocks = new();

    /// <summary>Locks a digest, so that its file is neither created nor removed.</summary>
    public Task<KeyedSemaphore.Releaser> LockDigest(Digest digest, CancellationToken cancellation) => _digestLocks.Acquire(digest.ToString(), cancellation);

    /// <summary>Stores a complete, verified document, or returns the existing one.</summary>
    /// <param name="document">The document's metadata and owner.</param>
    /// <param name="head">The document's first bytes, if the index stores them.</param>
    /// <param name="claimant">The resource that references the document and so keeps it from expiring, or null.</param>
    /// <param name="id">The name of the file that holds the document's bytes.</param>
    /// <param name="done">Whether the file belongs to an upload, which is then marked as done.</param>
    /// <param name="expiresAt">The time at which the document expires unless a resource claims it.</param>
    /// <param name="cancellation">Cancels the wait for the lock.</param>
    public async Task<StoredDocument> Commit(
        StoredDocument document, byte[]? head, string? claimant, string id, bool done, DateTimeOffset expiresAt, CancellationToken cancellation)
    {
        using var digestLock = await LockDigest(document.Digest, cancellation).ConfigureAwait(false);
        if (await index.Describe(document.Digest).ConfigureAwait(false) is { } existing)
        {
            if (done)
            {
                await index.MarkDone(id).ConfigureAwait(false);
                await files.Delete(id).ConfigureAwait(false);
            }
            else if (document.Class == DocumentClass.Public && claimant is not null)
            {
                await index.Publish(document.Digest, claimant).ConfigureAwait(false);
                existing = existing with { Class = DocumentClass.Public };
            }

            return existing with { Owner = document.Owner };
        }

        if (!done)
        {
            await index.MarkDisposable(document.Digest).ConfigureAwait(false);
        }

        await files.Rename(id, document.Digest.ToString()).ConfigureAwait(false);
        try
        {
            faults.At("documents.renamed");
            await index.AddDocument(document, head, claimant, done ? id : null, expiresAt).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            if (!await ConfirmOrUndoRename(document.Digest, id).ConfigureAwait(false))
            {
                throw failure as IOException ?? new IOException("The index of documents could not be written: nothing was kept.", failure);
            }
        }

        faults.At("documents.kept");
        return document;
    }

    /// <summary>
    /// Recovers an upload whose file was renamed to its digest just before the document index became unreachable.
    /// Returns true if the index lists the document, possibly from an identical upload. Otherwise undoes the rename.
    /// </summary>
    public async Task<bool> TryRecoverUpload(Upload upload, CancellationToken cancellation)
    {
        if (await files.Contains(upload.Id).ConfigureAwait(false))
        {
            return false;
        }

        using var digestLock = await LockDigest(upload.Digest, cancellation).ConfigureAwait(false);
        return await files.Contains(upload.Digest.ToString()).ConfigureAwait(false)
            && await ConfirmOrUndoRename(upload.Digest, upload.Id).ConfigureAwait(false);
    }

    public async Task DropUpload(string id)
    {
        await index.DropUpload(id).ConfigureAwait(false);
        await Delete(id).ConfigureAwait(false);
    }

    public async Task Delete(string name)
    {
        await files.Delete(name).ConfigureAwait(false);
        await index.ClearDisposableMark(name).ConfigureAwait(false);
    }

    /// <summary>
    /// Called when a file was renamed but the index update reported an error. Returns true if the update took effect
    /// anyway. Otherwise undoes the rename, so that the uploader can retry. If the index is unreachable, the repair is
    /// left to that retry or to the next startup.
    /// </summary>
    private async Task<bool> ConfirmOrUndoRename(Digest digest, string id)
    {
        try
        {
            if (await index.IsIndexed(digest).ConfigureAwait(false))
            {
                return true;
            }

            await files.Rename(digest.ToString(), id).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // Ignore this second failure, because the caller reports the original error.
        }

        return false;
    }
}
