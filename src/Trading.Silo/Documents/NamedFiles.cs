using Trading.Grains.Documents;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;

namespace Trading.Silo.Documents;

/// <summary>
/// Gives files their documents' names and tells the index, and takes both away again. One at a time for each document, so that nobody
/// meets a name between file and index; whatever fails between the two is put right at once, by the next try, or at the next start.
/// </summary>
internal sealed class NamedFiles(IStoredFiles files, DocumentIndex index, FaultPoints faults)
{
    private readonly Turns _turns = new();

    /// <summary>While it is held no file gets this document's name, nor loses it.</summary>
    public Task<Turns.Turn> Hold(Digest digest, CancellationToken cancellation) => _turns.Take(digest.ToString(), cancellation);

    /// <summary>Keeps a document whose bytes are whole and checked, or finds that it is kept.</summary>
    /// <param name="document">What it is, and who brought it.</param>
    /// <param name="head">Its first bytes, where these are kept in the index.</param>
    /// <param name="claimant">Whom it is kept for; null where nobody has claimed it.</param>
    /// <param name="id">The file that holds the bytes.</param>
    /// <param name="done">Whether it came by an upload, which is done then.</param>
    /// <param name="expiresAt">When it goes, unless it is claimed.</param>
    /// <param name="cancellation">Ends the waiting for a turn.</param>
    public async Task<StoredDocument> Keep(
        StoredDocument document, byte[]? head, string? claimant, string id, bool done, DateTimeOffset expiresAt, CancellationToken cancellation)
    {
        using var naming = await Hold(document.Digest, cancellation).ConfigureAwait(false);
        if (await index.Describe(document.Digest).ConfigureAwait(false) is { } kept)
        {
            if (done)
            {
                await index.MarkDone(id).ConfigureAwait(false);
                await files.Delete(id).ConfigureAwait(false);
            }
            else if (document.Class == DocumentClass.Public && claimant is not null)
            {
                await index.Publish(document.Digest, claimant).ConfigureAwait(false);
                kept = kept with { Class = DocumentClass.Public };
            }

            return kept with { Owner = document.Owner };
        }

        if (!done)
        {
            await index.Expect(document.Digest).ConfigureAwait(false);
        }

        await files.Rename(id, document.Digest.ToString()).ConfigureAwait(false);
        try
        {
            faults.At("documents.renamed");
            await index.Keep(document, head, claimant, done ? id : null, expiresAt).ConfigureAwait(false);
        }
        catch (Exception failure)
        {
            if (!await IsKeptAfterAll(document.Digest, id).ConfigureAwait(false))
            {
                throw failure as IOException ?? new IOException("The index of documents could not be written: nothing was kept.", failure);
            }
        }

        faults.At("documents.kept");
        return document;
    }

    /// <summary>
    /// The upload's file was checked and given its document's name, and then the index was out of reach: it is an upload again, unless the
    /// document is kept, by this upload or by another of the same bytes.
    /// </summary>
    public async Task<bool> IsKeptUnheard(Upload upload, CancellationToken cancellation)
    {
        if (await files.Holds(upload.Id).ConfigureAwait(false))
        {
            return false;
        }

        using var naming = await Hold(upload.Digest, cancellation).ConfigureAwait(false);
        return await files.Holds(upload.Digest.ToString()).ConfigureAwait(false) && await IsKeptAfterAll(upload.Digest, upload.Id).ConfigureAwait(false);
    }

    public async Task DropUpload(string id)
    {
        await index.DropUpload(id).ConfigureAwait(false);
        await Delete(id).ConfigureAwait(false);
    }

    public async Task Delete(string name)
    {
        await files.Delete(name).ConfigureAwait(false);
        await index.Gone(name).ConfigureAwait(false);
    }

    /// <summary>
    /// The file has its document's name, and it is not known whether the index kept it. Where it did not, the file is put back at once, so
    /// that whoever brought it simply tries again; where nobody can say, the next try or the next start finds out.
    /// </summary>
    private async Task<bool> IsKeptAfterAll(Digest digest, string id)
    {
        try
        {
            if (await index.IsKept(digest).ConfigureAwait(false))
            {
                return true;
            }

            await files.Rename(digest.ToString(), id).ConfigureAwait(false);
        }
        catch (IOException)
        {
            // What failed first is what the caller hears.
        }

        return false;
    }
}
