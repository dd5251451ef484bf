using System.Collections.Concurrent;
using System.Data.Common;
using System.Security.Cryptography;
using System.Text;
using Trading.Silo.AtRest;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Stores files in an S3-compatible store as write-once pieces, encrypted before upload. Each file's name, piece list and key (encrypted with the
/// data key) are in the centre's database. Renames are therefore atomic, a former leader cannot rename anything, and a deleted file is unreadable
/// even if the store retains its objects.
/// </summary>
internal sealed class S3FileStorage(ObjectStore objects, IDatabases databases, Lazy<IAtRestKey> dataKey) : IFileStorage
{
    /// <summary>The name under which this storage's tables are opened in the node's databases.</summary>
    public const string Store = "objects";

    public static readonly string[] Migrations =
    [
        """
        create table if not exists object_file (name text primary key, id text not null, aside integer not null, box blob not null);
        create table if not exists object_piece (file text not null, at integer not null, size integer not null, word text not null, primary key (file, at));
        """,
    ];

    private const string MarkKey = "documents.id";
    private const string Files = "files/";

    /// <summary>The suffix of a file being deleted. Startup treats it as a temporary file and so completes an interrupted deletion.</summary>
    private static readonly string DeletionSuffix = UploadWriter.TemporaryName(".gone");

    private readonly Lazy<(Database Rows, GroupCommitWriter Writes)> _opened = new(() =>
    {
        var database = databases.Open(Store, Migrations);
        return (database, new GroupCommitWriter(database));
    }, LazyThreadSafetyMode.PublicationOnly); // The default mode would cache a failure until the next restart.

    /// <summary>Deleted files whose objects could not be removed yet.</summary>
    private readonly ConcurrentQueue<string> _pendingDeletions = [];

    public string Name => objects.Name;

    public string Quarantine => objects.Name;

    public string? Mark
    {
        get
        {
            try
            {
                return objects.Read(MarkKey).GetAwaiter().GetResult() is { } mark ? Encoding.ASCII.GetString(mark) : null;
            }
            catch (IOException e)
            {
                throw new InvalidDataException($"{e.Message} Nothing was changed.", e);
            }
        }
    }

    private Database Rows => _opened.Value.Rows;

    private GroupCommitWriter Writes => _opened.Value.Writes;

    public string Initialize()
    {
        if (Mark is { } known)
        {
            return known;
        }

        var mark = NewId();
        objects.Write(MarkKey, Encoding.ASCII.GetBytes(mark)).GetAwaiter().GetResult();
        return mark;
    }

    public Task ProbeWrite(byte[] bytes) => objects.ProbeWrite(bytes);

    public ValueTask Create(string name)
    {
        var id = NewId();
        var ciphertext = dataKey.Value.Encrypt(RandomNumberGenerator.GetBytes(SoftwareAtRestKey.KeySize), ContextOf(id));
        return new(Writes.Write(connection => connection.RunAsync(
            "insert into object_file (name, id, aside, box) values (@name, @id, 0, @box)", ("@name", name), ("@id", id), ("@box", ciphertext))));
    }

    public IFileWriter Write(string name, long at) => new S3FileWriter(this, name, at);

    public async ValueTask<Stream?> Open(string name) => await Find(name).ConfigureAwait(false) is { } file
        ? new ChunkedFileStream(file.Length, (at, cancellation) => Read(file, at, cancellation))
        : null;

    public async ValueTask<bool> Contains(string name)
    {
        // Probe the store, so that a resumed upload fails immediately if it is unreachable.
        await EnsureReachable().ConfigureAwait(false);
        return await Rows.ReadAsync(connection => connection.ReadNumberAsync(
            "select count(*) from object_file where name = @name and aside = 0", ("@name", name))).ConfigureAwait(false) > 0;
    }

    public async ValueTask Rename(string name, string to)
    {
        var former = await Writes.Write(async connection =>
        {
            var former = await MarkForDeletion(connection, to);
            if (await connection.RunAsync(
                "update object_file set name = @to where name = @name and aside = 0",
                ("@to", to), ("@name", name)) == 0)
            {
                throw Missing(name);
            }

            return former;
        }).ConfigureAwait(false);
        await Destroy(former).ConfigureAwait(false);
    }

    public async ValueTask Delete(string name) =>
        await Destroy(await Writes.Write(connection => MarkForDeletion(connection, name)).ConfigureAwait(false)).ConfigureAwait(false);

    public ValueTask MoveToQuarantine(string name) => new(Writes.Write(async connection =>
    {
        if (await connection.RunAsync("update object_file set aside = 1 where name = @name", ("@name", name)) == 0)
        {
            throw Missing(name);
        }
    }));

    public async ValueTask<bool> RestoreQuarantined(string name) => await Writes.Write(connection => connection.RunAsync(
        "update object_file set aside = 0 where name = @name and aside = 1", ("@name", name))).ConfigureAwait(false) > 0;

    public async ValueTask<List<string>> ListNames() => await databases.ExistsAsync(Store).ConfigureAwait(false)
        ? await Rows.ReadAsync(connection => connection.ReadRowsAsync(
            "select name from object_file where aside = 0", row => row.GetString(0))).ConfigureAwait(false)
        : [];

    /// <summary>
    /// Whether both the database and the bucket have no files. The bucket is checked too, because objects that the
    /// database does not list belong to another centre.
    /// </summary>
    public async ValueTask<bool> IsEmpty() =>
        (await ListNames().ConfigureAwait(false)).Count == 0 && (await objects.ListKeys(Files, maxKeys: 1).ConfigureAwait(false)).Count == 0;

    public IPointInTimeCopy CopyTo(string folder, bool skipDamaged = false) => new StreamedDocumentCopy(this, folder, skipDamaged);

    public Task ImportFrom(IFileStorage from) => StreamedDocumentCopy.CopyMissing(from, this);

    public async Task Clear()
    {
        foreach (var name in await ListNames().ConfigureAwait(false))
        {
            await Delete(name).ConfigureAwait(false);
        }

        await objects.Delete([MarkKey]).ConfigureAwait(false);
    }

    /// <summary>Re-encrypts all file keys with a new data key. The objects are unchanged.</summary>
    public static async Task Reencrypt(DbConnection connection, IAtRestKey from, IAtRestKey to)
    {
        foreach (var (id, ciphertext) in await connection.ReadRowsAsync(
            "select id, box from object_file", row => (row.GetString(0), row.Bytes(1)!)))
        {
            if (to.CanDecrypt(ciphertext, ContextOf(id)))
            {
                // An earlier key rotation already re-encrypted this store before it was interrupted.
                return;
            }

            await connection.RunAsync(
                "update object_file set box = @box where id = @id", ("@box", to.Encrypt(from.Decrypt(ciphertext, ContextOf(id)), ContextOf(id))), ("@id", id));
        }
    }

    /// <summary>Returns a file's metadata and pieces, or null if it does not exist.</summary>
    internal async ValueTask<S3FileMetadata?> Find(string name)
    {
        var (id, ciphertext, pieces) = await Rows.ReadAsync(async connection =>
        {
            var found = await connection.ReadRowAsync(
                "select id, box from object_file where name = @name and aside = 0", row => (Id: row.GetString(0), Box: row.Bytes(1)!), ("@name", name));
            return (found.Id, found.Box, found.Id is null ? [] : await connection.ReadRowsAsync(
                "select at, size, word from object_piece where file = @file", ReadPiece, ("@file", found.Id)));
        }).ConfigureAwait(false);
        return id is null
            ? null : new S3FileMetadata(id, new SoftwareAtRestKey(dataKey.Value.Decrypt(ciphertext, ContextOf(id))), pieces.ToDictionary(piece => piece.At));
    }

    /// <summary>
    /// Encrypts and uploads one piece of a file. The piece becomes part of the file only when <see cref="Add"/> records
    /// it.
    /// </summary>
    internal async Task<S3FileChunk> Put(S3FileMetadata file, long at, byte[] bytes)
    {
        // Give each piece a unique object name, so that a node that has lost cluster leadership cannot overwrite
        // another node's data.
        var piece = new S3FileChunk(at, bytes.Length, NewId());
        await objects.Write(KeyOf(file.Id, piece), file.Key.Encrypt(bytes, ContextOf(file.Id, at))).ConfigureAwait(false);
        return piece;
    }

    /// <summary>Adds pieces to a file, replacing all existing ones from the first new offset on.</summary>
    internal async Task Add(S3FileMetadata file, List<S3FileChunk> pieces)
    {
        var former = await Writes.Write(async connection =>
        {
            if (await connection.ReadNumberAsync(
                "select count(*) from object_file where id = @id and aside = 0", ("@id", file.Id)) == 0)
            {
                throw Missing(file.Id);
            }

            var former = await connection.ReadRowsAsync(
                "delete from object_piece where file = @file and at >= @at returning at, size, word", ReadPiece, ("@file", file.Id), ("@at", pieces[0].At));
            foreach (var piece in pieces)
            {
                await connection.RunAsync(
                    "insert into object_piece (file, at, size, word) values (@file, @at, @size, @word)",
                    ("@file", file.Id), ("@at", piece.At), ("@size", piece.Size), ("@word", piece.Word));
            }

            return former;
        }).ConfigureAwait(false);
        await objects.Delete(former.Select(piece => KeyOf(file.Id, piece))).ConfigureAwait(false);
    }

    private async ValueTask<FileChunk?> Read(S3FileMetadata file, long at, CancellationToken cancellation)
    {
        var piece = file.Pieces.GetValueOrDefault(at) ?? file.Pieces.Values.Where(one => one.At < at).MaxBy(one => one.At);
        if (piece is null)
        {
            return null;
        }

        if (await objects.Read(KeyOf(file.Id, piece), cancellation).ConfigureAwait(false) is not { } ciphertext)
        {
            return await Rows.ReadAsync(
                connection => connection.ReadNumberAsync(
                    "select count(*) from object_file where id = @file and name <> @leaving", ("@file", file.Id), ("@leaving", file.Id + DeletionSuffix)),
                cancellation).ConfigureAwait(false) > 0
                ? null : throw new FileNotFoundException($"The file {file.Id} was deleted while it was read.");
        }

        try
        {
            return new FileChunk(piece.At, file.Key.Decrypt(ciphertext, ContextOf(file.Id, piece.At)));
        }
        catch (InvalidDataException)
        {
            // End the stream at a damaged piece. The digest check then reports the damage.
            return null;
        }
    }

    private async Task EnsureReachable()
    {
        if (await objects.Read(MarkKey).ConfigureAwait(false) is null)
        {
            throw new IOException($"The object store {Name} does not hold the documents of this centre any more.");
        }
    }

    /// <summary>Marks a file for deletion by renaming it, and returns its id.</summary>
    private static Task<string?> MarkForDeletion(DbConnection connection, string name) => connection.ReadRowAsync(
        "update object_file set name = id || @leaving where name = @name returning id", row => row.GetString(0), ("@leaving", DeletionSuffix), ("@name", name));

    /// <summary>
    /// Deletes all objects of a file marked for deletion, including pieces that the database never recorded. Also
    /// retries deletions that failed earlier.
    /// </summary>
    private async Task Destroy(string? id)
    {
        var next = id;
        while (next is not null || _pendingDeletions.TryDequeue(out next))
        {
            var file = next;
            try
            {
                await objects.Delete(await objects.ListKeys($"{Files}{file}/").ConfigureAwait(false)).ConfigureAwait(false);
                await Writes.Write(async connection =>
                {
                    await connection.RunAsync("delete from object_piece where file = @file", ("@file", file));
                    await connection.RunAsync("delete from object_file where id = @file", ("@file", file));
                }).ConfigureAwait(false);
                next = null;
            }
            catch
            {
                _pendingDeletions.Enqueue(file);
                throw;
            }
        }
    }

    private static FileNotFoundException Missing(string name) => new($"There is no file {name} in the object store.");

    private static S3FileChunk ReadPiece(DbDataReader row) => new(row.GetInt64(0), row.GetInt64(1), row.GetString(2));

    private static string NewId() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    private static string KeyOf(string file, S3FileChunk piece) => $"{Files}{file}/{piece.At:x}-{piece.Word}";

    private static byte[] ContextOf(string file) => Encoding.ASCII.GetBytes($"object file\n{file}");

    private static byte[] ContextOf(string file, long at) => Encoding.ASCII.GetBytes($"object piece\n{file}\n{at}");
}

/// <summary>A file's metadata from the database.</summary>
/// <param name="Id">The file's permanent id, which is part of its S3 object keys and is unaffected by renames.</param>
/// <param name="Key">The encryption key, used only for this file's pieces.</param>
/// <param name="Pieces">The pieces by start offset.</param>
internal sealed record S3FileMetadata(string Id, IAtRestKey Key, Dictionary<long, S3FileChunk> Pieces)
{
    public long Length => Pieces.Values.Sum(piece => piece.Size);
}

/// <summary>A piece of a file.</summary>
/// <param name="At">The offset in the file.</param>
/// <param name="Size">The plaintext size in bytes.</param>
/// <param name="Word">The random suffix that makes the piece's S3 object key unique.</param>
internal sealed record S3FileChunk(long At, long Size, string Word);
