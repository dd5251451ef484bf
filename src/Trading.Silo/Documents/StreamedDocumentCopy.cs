using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Makes a point-in-time copy of the documents in a store that does not support snapshots. Most documents are copied in
/// advance, and the remainder while the caller blocks deletions.
/// </summary>
internal sealed class StreamedDocumentCopy(IFileStorage from, string folder, bool skipDamaged) : IPointInTimeCopy
{
    /// <summary>
    /// The maximum number of passes that copy documents ahead of the snapshot. Each pass copies only what is still
    /// missing, which leaves less for the snapshot itself.
    /// </summary>
    private const int MaxPasses = 5;

    public void CopyInAdvance()
    {
        for (var round = 0; round < MaxPasses && Copy().GetAwaiter().GetResult() > 0; round++)
        {
        }
    }

    public void TakeSnapshot() => Copy().GetAwaiter().GetResult();

    public void Finish()
    {
        // Nothing to do: TakeSnapshot has already copied everything.
    }

    public void Dispose()
    {
    }

    /// <summary>Copies the missing documents to a store that keeps files in pieces.</summary>
    public static async Task CopyMissing(IFileStorage from, IFileStorage to)
    {
        var existing = (await to.ListNames().ConfigureAwait(false)).ToHashSet();
        foreach (var name in (await from.ListNames().ConfigureAwait(false)).Where(name => Digest.TryParse(name, out _) && !existing.Contains(name)))
        {
            if (await from.Open(name).ConfigureAwait(false) is not { } file)
            {
                continue;
            }

            await using var _ = file;
            await Put(file, to, name).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Adds or replaces one file. The file is written under a temporary name and renamed when complete, because the
    /// copy may be interrupted.
    /// </summary>
    public static async Task Put(Stream file, IFileStorage to, string name)
    {
        // Use a unique temporary name, because database storage keys a file's pieces by the name that the file was
        // created with.
        var temporary = UploadWriter.TemporaryName(UploadWriter.NewId());
        await to.Create(temporary).ConfigureAwait(false);
        using var writer = to.Write(temporary, 0);
        var piece = new byte[81_920];
        int read;
        while ((read = await file.ReadAsync(piece).ConfigureAwait(false)) > 0)
        {
            await writer.Write(piece.AsMemory(0, read)).ConfigureAwait(false);
        }

        await writer.Flush().ConfigureAwait(false);
        await to.Rename(temporary, name).ConfigureAwait(false);
    }

    private async Task<int> Copy()
    {
        var count = 0;
        foreach (var name in await from.ListNames().ConfigureAwait(false))
        {
            var copy = Path.Combine(folder, name[..2], name);
            try
            {
                // Repeats if the file is replaced by its encrypted copy during the read.
                while (Digest.TryParse(name, out _) && !File.Exists(copy) && await from.Open(name).ConfigureAwait(false) is { } file)
                {
                    await using var _ = file;
                    count += await Write(file, copy).ConfigureAwait(false) ? 1 : 0;
                }
            }
            catch (Exception e) when (skipDamaged && CorruptionErrors.IsCorruption(e))
            {
                // The damaged document is left out of the copy.
            }
        }

        return count;
    }

    /// <summary>
    /// Copies through a temporary file, so that no partial copy looks complete. Returns false if the source was deleted
    /// meanwhile.
    /// </summary>
    private static async Task<bool> Write(Stream file, string copy)
    {
        Folders.Create(Path.GetDirectoryName(copy)!);
        using var to = AtomicFile.Beside(copy);
        try
        {
            await file.CopyToAsync(to.Stream).ConfigureAwait(false);
        }
        catch (FileNotFoundException)
        {
            return false;
        }

        to.Commit(copy, overwrite: false, flushToDisk: false);
        return true;
    }
}
