using Trading.Silo.AtRest;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Resolves the configured location of a centre's documents. The index records any location other than the data directory, so that a start with a
/// different setting or a missing mount fails without changing anything.
/// </summary>
/// <param name="Word">The value of the <c>Documents:Place</c> setting. It is empty for the data directory.</param>
/// <param name="Mark">The marker that identifies the location.</param>
internal sealed record DocumentStorageLocation(string Word, string Mark)
{
    /// <summary>The <c>Documents:Place</c> value that stores files in the centre's database.</summary>
    public const string Database = "database";

    /// <summary>The default location: the node's own data directory.</summary>
    public static readonly DocumentStorageLocation DataDirectory = new("", FolderFileStorage.DataDirectoryMarker);

    /// <summary>The location's name in messages to the operator.</summary>
    public string Said => Word.Length == 0 ? "the data directory" : Word;

    /// <summary>Returns the file store for a location, without creating or accessing it.</summary>
    /// <param name="options">The document settings.</param>
    /// <param name="data">The data directory.</param>
    /// <param name="databases">The centre's databases.</param>
    /// <param name="key">The data key, or null to load the key from the data directory.</param>
    /// <exception cref="InvalidDataException">The configured location is invalid.</exception>
    public static IFileStorage Find(DocumentOptions options, string data, IDatabases databases, IAtRestKey? key = null)
    {
        var setting = options.Place;
        var bucket = Uri.TryCreate(setting, UriKind.Absolute, out var address) && address.Scheme is "https" or "http" ? address : null;
        return setting switch
        {
            "" => new FolderFileStorage(data),
            Database when databases is SqliteDatabases => throw new InvalidDataException(
                $"Documents:Place={Database} requires --database. Nothing was changed."),
            Database => new DatabaseFileStorage(databases),
            _ when bucket is not null && databases is SqliteDatabases => throw new InvalidDataException(
                $"Documents:Place={setting} requires --database, because a bucket's file list is stored in PostgreSQL. Nothing was changed."),
            _ when bucket is not null => new S3FileStorage(
                new ObjectStore(bucket, options, options.Access is "" ? Path.Combine(data, "keys", "documents.access") : options.Access),
                databases,
                new Lazy<IAtRestKey>(() => key ?? DataKeyFile.Open(StorageCompletenessCheck.DataKeyOf(data)), LazyThreadSafetyMode.PublicationOnly)),
            _ when Path.IsPathFullyQualified(setting) => new FolderFileStorage(setting, isShared: true),
            _ => throw new InvalidDataException(
                $"Documents:Place={setting} is invalid. Use '{Database}', a folder's absolute path or a bucket's URL. Nothing was changed."),
        };
    }

    /// <summary>
    /// Opens the document storage after checking that the files are in the configured location. For a new centre,
    /// initialises that location.
    /// </summary>
    /// <exception cref="InvalidDataException">The files are stored elsewhere. Nothing was changed.</exception>
    public static async Task<IFileStorage> Open(DocumentOptions options, string data, IDatabases databases, DocumentIndex index, IAtRestKey key)
    {
        var (files, recorded) = await Check(options, data, databases, index, key).ConfigureAwait(false);

        // Run a test write, which fails if this node lost the leader lease during startup. That stops it from taking
        // the storage location away from the new leader.
        await index.ProbeWrite().ConfigureAwait(false);
        var location = new DocumentStorageLocation(options.Place, files.Initialize());
        if (location != (recorded ?? DataDirectory))
        {
            await index.MoveTo(location, former: null).ConfigureAwait(false);
        }

        return files;
    }

    /// <summary>Checks, without changing anything, that the files are in the configured location.</summary>
    /// <exception cref="InvalidDataException">The files are stored elsewhere.</exception>
    public static async Task<(IFileStorage Files, DocumentStorageLocation? Kept)> Check(
        DocumentOptions options, string data, IDatabases databases, DocumentIndex index, IAtRestKey? key = null)
    {
        var setting = options.Place;
        var (files, recorded) = (Find(options, data, databases, key), await Of(index).ConfigureAwait(false));
        if (recorded is null && setting.Length > 0 && files.Mark is not null && !await files.IsEmpty().ConfigureAwait(false))
        {
            throw new InvalidDataException($"{files.Name} contains another centre's documents. Nothing was changed.");
        }

        if (recorded is not null && files.Mark != recorded.Mark)
        {
            throw new InvalidDataException(setting == recorded.Word
                ? $"The documents were not found in {setting}. Mount it or correct Documents:Place. Nothing was changed."
                : $"The documents are stored in {recorded.Said}. Set Documents:Place to match, or run --move-documents. Nothing was changed.");
        }

        return (files, recorded);
    }

    /// <summary>
    /// Returns the storage location recorded in the document index. If none is recorded, returns the data directory, or
    /// null if the index is empty.
    /// </summary>
    public static async ValueTask<DocumentStorageLocation?> Of(DocumentIndex index) =>
        await index.ReadLocation().ConfigureAwait(false) ?? (await index.IsEmpty().ConfigureAwait(false) ? null : DataDirectory);
}
