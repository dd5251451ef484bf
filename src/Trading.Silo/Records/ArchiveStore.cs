using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.IO;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.Storage;

namespace Trading.Silo.Records;

/// <summary>
/// Replicates the archive folder between nodes. Published archives are never regenerated, so with a shared document store each file is also stored as
/// a document, from which a new leader restores identical files.
/// </summary>
/// <param name="options">The locations of the folder and the document store.</param>
/// <param name="databases">The databases that map file names to documents.</param>
/// <param name="key">The key that encrypts data at rest.</param>
/// <param name="documents">The document store. Null on a non-leader node, which only restores files.</param>
public sealed class ArchiveStore(SiloOptions options, IDatabases databases, IAtRestKey key, IDocumentStore? documents = null)
{
    private const string Store = "records";

    private static readonly string[] Migrations = ["create table if not exists record (name text primary key, document text not null)"];

    private readonly string _folder = FolderOf(options.Data);

    private readonly Lazy<(Database Names, IFileStorage Files, DocumentIndex Index)?> _shared = new(
        () => options.Database is null || options.Documents.Place.Length == 0
            ? null
            : (
                databases.Open(Store, Migrations),
                DocumentStorageLocation.Find(options.Documents, options.Data, databases, key),
                new DocumentIndex(databases, key)),
        LazyThreadSafetyMode.PublicationOnly);

    /// <summary>Returns a data directory's archive folder.</summary>
    public static string FolderOf(string data) => Path.Combine(data, "records");

    /// <summary>Copies a file to the shared store. Call it before the file gets its final name.</summary>
    /// <param name="path">The file's final path.</param>
    /// <param name="content">The file's content.</param>
    /// <param name="kind">Whether the file is stored as a public or a restricted document.</param>
    /// <param name="cancellation">Cancels the copy.</param>
    public async Task Save(string path, Stream content, DocumentClass kind, CancellationToken cancellation = default)
    {
        if (_shared.Value is not null)
        {
            await MapPath(path, (await documents!.Put(kind, PartyId.Platform, content, cancellation).ConfigureAwait(false)).Digest).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// Records which stored document holds the copy of the archive file at this path, so that another node can restore
    /// the file. Call it before the local file is renamed to that path.
    /// </summary>
    public async Task MapPath(string path, Digest document)
    {
        if (_shared.Value is { } shared)
        {
            await shared.Names.WriteAsync(connection => connection.RunAsync(
                "insert into record (name, document) values (@name, @document) on conflict (name) do update set document = excluded.document",
                ("@name", Path.GetRelativePath(_folder, path)), ("@document", document.ToString()))).ConfigureAwait(false);
        }
    }

    /// <summary>Restores the files that the local folder lacks.</summary>
    public async Task RestoreMissing(CancellationToken cancellation = default)
    {
        foreach (var (path, document) in (await ReadMappings().ConfigureAwait(false)).Where(one => !File.Exists(one.Path)))
        {
            cancellation.ThrowIfCancellationRequested();
            if (await Open(Digest.Parse(document), cancellation).ConfigureAwait(false) is not { } content)
            {
                continue;
            }

            await using (content)
            {
                Directory.CreateDirectory(Path.GetDirectoryName(path)!);
                using var file = AtomicFile.Beside(path);
                await content.CopyToAsync(file.Stream, cancellation).ConfigureAwait(false);
                file.Commit(path);
            }
        }
    }

    /// <summary>
    /// Copies to the shared store any local archive files that it lacks, such as files written before the store was set
    /// up or restored from a backup.
    /// </summary>
    public async Task ImportLocalFiles(CancellationToken cancellation)
    {
        if (_shared.Value is null || !Directory.Exists(_folder))
        {
            return;
        }

        var known = (await ReadMappings().ConfigureAwait(false)).Select(one => one.Path).ToHashSet(StringComparer.Ordinal);
        foreach (var path in Directory.EnumerateFiles(_folder, "*", SearchOption.AllDirectories).Where(path => !known.Contains(path)).ToArray())
        {
            var isMetadata = Path.GetExtension(path) == ".json";
            if (isMetadata || Path.GetExtension(path) == ".zip")
            {
                await using var content = File.OpenRead(path);
                await Save(path, content, isMetadata ? DocumentClass.Restricted : DocumentClass.Public, cancellation).ConfigureAwait(false);
            }
        }
    }

    /// <summary>
    /// Reads and decrypts a document directly from file storage, because a standby node has no <c>IDocumentStore</c>.
    /// </summary>
    private async Task<Stream?> Open(Digest digest, CancellationToken cancellation)
    {
        var (_, files, index) = _shared.Value!.Value;
        var keys = await index.ReadKeys().ConfigureAwait(false);
        return await index.Describe(digest).ConfigureAwait(false) is { } document
            && await files.Open(digest.ToString()).ConfigureAwait(false) is { } file
                ? await DecryptingStream.Open(file, keys, digest, document.Size, cancellation).ConfigureAwait(false)
                : null;
    }

    private async Task<List<(string Path, string Document)>> ReadMappings() => _shared.Value is { } shared
        ? await shared.Names.ReadAsync(connection => connection.ReadRowsAsync(
            "select name, document from record", row => (Path.Combine(_folder, row.GetString(0)), row.GetString(1)))).ConfigureAwait(false)
        : [];
}
