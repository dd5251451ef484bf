using Microsoft.Extensions.Logging;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Documents;

/// <summary>
/// Reconciles the files with the index at startup, after a possible crash. It deletes only files known to be
/// disposable. Unknown files are quarantined, and restored if a later start finds them in the index.
/// </summary>
internal sealed partial class CrashRepair(IFileStorage files, DocumentIndex index, ILogger log)
{
    /// <exception cref="InvalidDataException">
    /// The document index does not match the stored files or the encryption key. Nothing was changed.
    /// </exception>
    /// <returns>The documents that have no file.</returns>
    public async Task<List<Digest>> Run()
    {
        var indexed = await index.Digests().ConfigureAwait(false);
        var uploads = await index.Uploads().ConfigureAwait(false);
        var disposable = await index.DisposableNames().ConfigureAwait(false);
        var names = (await files.ListNames().ConfigureAwait(false)).ToLookup(name => Digest.TryParse(name, out _));
        var (found, foundUploads) = (names[true].Select(Digest.Parse).ToHashSet(), names[false].ToHashSet());
        var unknown = found.Where(digest => !indexed.Contains(digest)).ToHashSet();

        // Uploads whose file was renamed just before a crash, without the index being updated.
        var renamed = uploads.Where(upload =>
            !upload.Done && upload.Whole && !foundUploads.Contains(upload.Id) && unknown.Remove(upload.Digest)).ToList();
        if (unknown.Any(digest => !disposable.Contains(digest.ToString())) && !found.Overlaps(indexed))
        {
            throw new InvalidDataException(
                $"The document index lists none of the {found.Count} files in {files.Name}. Start with the database that belongs to "
                + "them, or restore it from its backup. Nothing was changed.");
        }

        foreach (var upload in renamed)
        {
            await files.Rename(upload.Digest.ToString(), upload.Id).ConfigureAwait(false);
            foundUploads.Add(upload.Id);
        }

        await DeleteOrQuarantine(unknown.Select(digest => digest.ToString()), name => new(disposable.Contains(name))).ConfigureAwait(false);
        await RepairUploads(uploads.ToDictionary(upload => upload.Id, upload => upload.Done), foundUploads, disposable).ConfigureAwait(false);
        var missing = await FindMissing(indexed.Except(found)).ConfigureAwait(false);
        foreach (var name in disposable)
        {
            await index.ClearDisposableMark(name).ConfigureAwait(false);
        }

        return missing;
    }

    private async Task RepairUploads(Dictionary<string, bool> known, HashSet<string> found, HashSet<string> disposable)
    {
        await DeleteOrQuarantine(
            found.Where(id => known.GetValueOrDefault(id, true)),
            async id => known.ContainsKey(id) || disposable.Contains(id) || await CanDiscard(id).ConfigureAwait(false)).ConfigureAwait(false);

        // If an unfinished upload's file is missing, try to restore it from quarantine. Otherwise drop the upload, so
        // that its owner must start again. This is expected after restoring a backup, because backups omit unfinished
        // uploads' files.
        foreach (var id in known.Where(upload => !upload.Value).Select(upload => upload.Key).Except(found))
        {
            if (!await files.RestoreQuarantined(id).ConfigureAwait(false))
            {
                await index.DropUpload(id).ConfigureAwait(false);
                await index.ClearDisposableMark(id).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Whether an upload's file can be discarded after a restart: it is the server's temporary file, or empty.
    /// </summary>
    private async ValueTask<bool> CanDiscard(string upload)
    {
        if (UploadWriter.IsTemporaryName(upload))
        {
            return true;
        }

        await using var file = await files.Open(upload).ConfigureAwait(false);
        return file is not { Length: > 0 };
    }

    private async Task<List<Digest>> FindMissing(IEnumerable<Digest> withoutFile)
    {
        var missing = new List<Digest>();
        foreach (var digest in withoutFile)
        {
            if (!await files.RestoreQuarantined(digest.ToString()).ConfigureAwait(false))
            {
                missing.Add(digest);
            }
        }

        if (missing.Count > 0)
        {
            DocumentsMissing(log, missing.Count, files.Name, missing[0]);
        }

        return missing;
    }

    private async Task DeleteOrQuarantine(IEnumerable<string> unknown, Func<string, ValueTask<bool>> canDelete)
    {
        var quarantined = 0;
        foreach (var name in unknown)
        {
            if (await canDelete(name).ConfigureAwait(false))
            {
                await files.Delete(name).ConfigureAwait(false);
            }
            else
            {
                await files.MoveToQuarantine(name).ConfigureAwait(false);
                quarantined++;
            }
        }

        if (quarantined > 0)
        {
            UnindexedFilesQuarantined(log, quarantined, files.Quarantine);
        }
    }

    [LoggerMessage(
        Level = LogLevel.Warning,
        Message = "{Count} files are not in the document index and were quarantined in {Folder}. Restoring an index that lists them moves them back.")]
    private static partial void UnindexedFilesQuarantined(ILogger log, int count, string folder);

    [LoggerMessage(
        Level = LogLevel.Error,
        Message = "{Count} documents are missing from {Folder}, including {Digest}. Restore them from a backup.")]
    private static partial void DocumentsMissing(ILogger log, int count, string folder, Digest digest);
}
