using System.Data.Common;
using System.Globalization;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Storage;

/// <summary>
/// A SQLite database file in write-ahead log mode. Deleted data is overwritten, and by default every commit is flushed
/// to disk. Reads run on the calling thread, because a page loads in less time than a switch to another thread takes.
/// </summary>
public sealed class SqliteFile : Database
{
    /// <summary>The retry delay when a reader prevents truncating the write-ahead log.</summary>
    private static readonly TimeSpan TruncateRetryDelay = TimeSpan.FromSeconds(1);

    /// <summary>The limit on idle pooled connections.</summary>
    private const int MaxIdleConnections = 32;

    private readonly string _path;
    private readonly Digest? _key;
    private readonly string _connectionString;
    private readonly string _pragmas;
    private readonly Lock _writeLock = new();
    private readonly DatabaseThreads _writer;
    private readonly CancellationTokenSource _closing = new();
    private readonly Stack<StatementCachingConnection> _idle = [];
    private readonly Lock _checkpointLock = new();
    private readonly DatabaseThreads _checkpointer;
    private Task _checkpoint = Task.CompletedTask;
    private int _generation;
    private int _opening;
    private int _isTruncatePending;

    static SqliteFile() => Batteries_V2.Init();

    /// <summary>Opens the database, creating or migrating its tables.</summary>
    /// <param name="isDurable">
    /// True if every commit must be flushed to disk. Pass false for rebuildable data, which may then lose its last
    /// commits in a power failure but stays consistent.
    /// </param>
    /// <param name="key">If given, every page of the file and its write-ahead log is encrypted with it.</param>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The file was written by a later release.</exception>
    public SqliteFile(string path, string[] migrations, TimeSpan? lockTimeout = null, bool isDurable = true, Digest? key = null)
    {
        (_path, _key) = (path, key);
        _writer = new DatabaseThreads($"writer of {Path.GetFileName(path)}", 1);
        _checkpointer = new DatabaseThreads($"copier of {Path.GetFileName(path)}", 1);
        var timeout = lockTimeout ?? TimeSpan.FromSeconds(5);
        _connectionString = new SqliteConnectionStringBuilder
        {
            DataSource = path,
            DefaultTimeout = (int)timeout.TotalSeconds,
            Pooling = false,
        }.ToString();

        // Use SQLite's busy handler, which starts at 1 ms. The client library sleeps 150 ms on every lock conflict.
        _pragmas = string.Create(
            CultureInfo.InvariantCulture,
            $"pragma synchronous = {(isDurable ? "full" : "normal")}; pragma secure_delete = on; pragma foreign_keys = on; "
            + $"pragma busy_timeout = {(long)timeout.TotalMilliseconds}");

        try
        {
            using var connection = Open();
            TranslateErrors(() => Upgrade(connection, migrations));
        }
        catch
        {
            ClearPool();
            throw;
        }
    }

    /// <summary>Limits the journal writer to this many pages, so that tests can simulate a full disk.</summary>
    internal long? PageLimit { get; set; }

    /// <summary>
    /// Whether the file is marked to be replaced when it is found to be corrupt (see
    /// <see cref="RebuildableSqliteFile"/>).
    /// </summary>
    internal bool IsRebuildable { get; init; }

    /// <summary>
    /// The ADO.NET provider name and data source for Orleans. Orleans refers to Microsoft.Data.Sqlite by the name
    /// <c>System.Data.SQLite</c>.
    /// </summary>
    internal override (string Invariant, DbDataSource Source) AdoNet =>
        ("System.Data.SQLite", new SqliteDataSource(this, _connectionString));

    protected override string BeginWriting => "begin immediate";

    protected override string BeginReading => "begin deferred";

    public override string ToString() => _path;

    public override DbConnection Open()
    {
        StatementCachingConnection? connection;
        lock (_idle)
        {
            // Refuse new connections after closing, because a late background task would otherwise recreate the
            // database files of a stopped node.
            if (_closing.IsCancellationRequested)
            {
                throw new IOException($"The database {Path.GetFileName(_path)} is closed.");
            }

            if (_idle.TryPop(out connection))
            {
                connection.IsLent = true;
                return connection;
            }

            connection = new StatementCachingConnection(_connectionString, TryReturnToPool) { Generation = _generation };
            _opening++;
        }

        try
        {
            connection.Open();
            if (_key is { } key)
            {
                // Call sqlite3mc_version() so that a SQLite build without encryption fails here. Such a build would
                // silently ignore the cipher pragmas.
                connection.Run(
                    $"pragma cipher = 'chacha20'; pragma key = 'raw:{key}'; pragma temp_store = memory; select sqlite3mc_version()");
            }

            connection.Run(_pragmas);
            connection.IsLent = true;
            return connection;
        }
        catch (SqliteException e)
        {
            connection.Dispose();
            throw Translate(e);
        }
        finally
        {
            lock (_idle)
            {
                _opening--;
                Monitor.PulseAll(_idle);
            }
        }
    }

    public override T Write<T>(Func<DbConnection, Task<T>> work)
    {
        // Serialize writers in the process, because SQLite does not queue them and only retries.
        using var scope = _writeLock.EnterScope();
        return InTransaction(work).GetAwaiter().GetResult();
    }

    public override Task<T> WriteAsync<T>(Func<DbConnection, Task<T>> work) => _writer.Run(() => Write(work));

    /// <summary>Does nothing, because no other node uses the file.</summary>
    public override Task NotifyOtherNodes(DbConnection connection) => Task.CompletedTask;

    /// <summary>
    /// Checkpoints and truncates the write-ahead log, so that it retains no erased bytes. Retries later if a reader
    /// prevents that.
    /// </summary>
    public override void PurgeDeleted(params ReadOnlySpan<string> tables)
    {
        if (!TryTruncateWal() && Interlocked.Exchange(ref _isTruncatePending, 1) == 0)
        {
            _ = RetryTruncateWal();
        }
    }

    /// <summary>Closes the connections to this file. No new one is opened once this returns.</summary>
    public override void Close()
    {
        _closing.Cancel();
        _writer.Dispose();
        _checkpointer.Dispose();
        using var scope = _checkpointLock.EnterScope();
        lock (_idle)
        {
            while (_opening > 0)
            {
                Monitor.Wait(_idle);
            }
        }

        ClearPool();
    }

    /// <summary>
    /// Checkpoints the write-ahead log in the background, which shortens the automatic checkpoint that blocks the
    /// writer. Not thread-safe.
    /// </summary>
    internal void CheckpointInBackground()
    {
        if (_checkpoint.IsCompleted)
        {
            _checkpoint = _checkpointer.Run(() =>
            {
                using var scope = _checkpointLock.EnterScope();
                try
                {
                    return _closing.IsCancellationRequested ? 0 : Read(connection => connection.ReadNumber("pragma wal_checkpoint(passive)"));
                }
                catch (IOException)
                {
                    // Ignore a failed checkpoint, because the next write will report the same disk error.
                    return 0;
                }
            });
        }
    }

    internal override IOException Translate(DbException e)
    {
        if (e is not SqliteException error)
        {
            return new IOException("The database refused: nothing was kept.", e);
        }

        if (IsRebuildable && RebuildableSqliteFile.IsCorrupt(e))
        {
            return new IOException(RebuildableSqliteFile.MarkDamaged(_path), e);
        }

        if (error.SqliteErrorCode == raw.SQLITE_READONLY)
        {
            // A connection opened on a read-only file stays read-only, so clear the pool.
            ClearPool();
        }

        var cause = error.SqliteErrorCode switch
        {
            raw.SQLITE_FULL => "the disk is full",
            raw.SQLITE_READONLY => "it may not be written",
            raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB => "the file is damaged",
            raw.SQLITE_BUSY or raw.SQLITE_LOCKED => "it is locked",
            raw.SQLITE_CANTOPEN => "it cannot be opened",
            raw.SQLITE_IOERR => "the disk is full or failed",
            _ => "it does not say why",
        };
        return new IOException(
            $"The database {Path.GetFileName(_path)} refused, {cause} (SQLite {error.SqliteErrorCode}/{error.SqliteExtendedErrorCode}): nothing was kept.", e);
    }

    private bool TryReturnToPool(StatementCachingConnection connection)
    {
        lock (_idle)
        {
            var isWanted = connection.Generation == _generation && _idle.Count < MaxIdleConnections && !_closing.IsCancellationRequested;
            if (isWanted)
            {
                _idle.Push(connection);
            }

            return isWanted;
        }
    }

    /// <summary>Closes idle connections now, and the others when they are returned.</summary>
    private void ClearPool()
    {
        lock (_idle)
        {
            _generation++;
            while (_idle.TryPop(out var connection))
            {
                connection.Dispose();
            }
        }
    }

    private bool Upgrade(DbConnection connection, string[] migrations)
    {
        connection.Run("pragma journal_mode = wal");
        if (connection.ReadNumber("pragma user_version") == migrations.Length)
        {
            return false;
        }

        connection.Run(BeginWriting);
        try
        {
            foreach (var step in SchemaMigrations.Pending(_path, connection.ReadNumber("pragma user_version"), migrations))
            {
                connection.RunLong(step);
            }

            connection.Run(string.Create(CultureInfo.InvariantCulture, $"pragma user_version = {migrations.Length}; commit"));
            return true;
        }
        catch
        {
            RollBack(connection);
            throw;
        }
    }

    /// <summary>
    /// Tries to truncate the write-ahead log, and returns false if a reader or a disk error prevents that. Does not
    /// wait for readers, because writers are blocked during the attempt.
    /// </summary>
    private bool TryTruncateWal()
    {
        using var checkpointScope = _checkpointLock.EnterScope();
        using var scope = _writeLock.EnterScope();
        try
        {
            using var connection = Open();
            return TranslateErrors(() =>
            {
                connection.Run("pragma busy_timeout = 0");
                var isBusy = connection.ReadNumber("pragma wal_checkpoint(truncate)") != 0;
                connection.Run(_pragmas);
                return !isBusy;
            });
        }
        catch (IOException)
        {
            // The checkpoint fails if the disk is full. Deleted data then stays on disk until a retry succeeds.
            return false;
        }
    }

    private async Task RetryTruncateWal()
    {
        do
        {
            await Task.Delay(TruncateRetryDelay, _closing.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (!_closing.IsCancellationRequested && !await _writer.Run(TryTruncateWal).ConfigureAwait(false));
        Volatile.Write(ref _isTruncatePending, 0);
    }
}
