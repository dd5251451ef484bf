using System.Collections.Concurrent;
using Trading.Grains.Documents;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Storage;

namespace Trading.Silo.Records;

/// <summary>
/// Index of tender archives. Each tender has one small JSON file, written atomically after both its public and its
/// restricted archive are stored.
/// </summary>
public sealed class TenderArchiveIndex(ArchiveOptions options, ArchiveStore store) : ITenderArchives
{
    /// <summary>Maps public archives' digests to tenders. Loaded from the folder on first use.</summary>
    private readonly ConcurrentDictionary<Digest, TenderId> owners = [];
    private readonly SemaphoreSlim loadLock = new(1, 1);
    private readonly AsyncSignal added = new();
    private bool isLoaded;

    public async ValueTask<StoredTenderArchive?> Find(TenderId tender, bool restricted, CancellationToken cancellation = default)
    {
        var path = PathOf(tender);
        if (!File.Exists(path))
        {
            return null;
        }

        var pair = CanonicalJson.Deserialize<ArchivePair>(await File.ReadAllBytesAsync(path, cancellation));
        return restricted ? pair.Restricted : pair.Public;
    }

    public async Task WaitUntilWritten(TenderId tender, TimeSpan timeout, CancellationToken cancellation)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(timeout);
        for (var next = added.Next; !Contains(tender) && !limit.IsCancellationRequested; next = added.Next)
        {
            await next.WaitAsync(limit.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    public async ValueTask<TenderId?> OwnerOf(Digest digest, CancellationToken cancellation = default)
    {
        await loadLock.WaitAsync(cancellation);
        try
        {
            if (!isLoaded && Directory.Exists(options.Folder))
            {
                foreach (var path in Directory.EnumerateFiles(options.Folder, "*.json"))
                {
                    var pair = CanonicalJson.Deserialize<ArchivePair>(await File.ReadAllBytesAsync(path, cancellation));
                    owners[pair.Public.Digest] = TenderId.Create(Path.GetFileNameWithoutExtension(path));
                }

                isLoaded = true;
            }
        }
        finally
        {
            loadLock.Release();
        }

        return owners.TryGetValue(digest, out var tender) ? tender : null;
    }

    public bool Contains(TenderId tender) => File.Exists(PathOf(tender));

    /// <summary>The path of the public archive.</summary>
    public string PublicFile(TenderId tender) => Path.Combine(options.Folder, $"{tender}.zip");

    public async Task Add(TenderId tender, ArchivePair archives, CancellationToken cancellation)
    {
        var path = PathOf(tender);
        var json = CanonicalJson.Serialize(archives);
        await store.Save(path, new MemoryStream(json), DocumentClass.Restricted, cancellation);
        AtomicFile.Write(path, json);
        Folders.Flush(options.Folder);
        owners[archives.Public.Digest] = tender;
        added.Notify();
    }

    private string PathOf(TenderId tender) => Path.Combine(options.Folder, $"{tender}.json");
}

/// <summary>The public and restricted forms of one archive.</summary>
public sealed record ArchivePair(StoredTenderArchive Public, StoredTenderArchive Restricted);
