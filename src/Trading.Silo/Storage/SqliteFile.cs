using System.Data.Common;
using System.Globalization;
using Microsoft.Data.Sqlite;
using SQLitePCL;
using Trading.Proofs.Primitives;

namespace Trading.Silo.Storage;

/// <summary>One SQLite database: write-ahead log, every commit flushed to the disk, erased bytes overwritten.</summary>
public sealed class SqliteFile : Database
{
    /// <summary>How soon it is tried again to empty a write-ahead log of which somebody still read.</summary>
    private static readonly TimeSpan SettleAgain = TimeSpan.FromSeconds(1);

    /// <summary>Connections that wait to be used again.</summary>
    private const int MostIdle = 32;

    private readonly string _path;
    private readonly Digest? _key;
    private readonly string _connection;
    private readonly string _settings;
    private readonly Lock _writing = new();
    private readonly DatabaseThreads _writer;
    private readonly CancellationTokenSource _closing = new();
    private readonly Stack<KeptConnection> _idle = [];
    private readonly Lock _copying = new();
    private readonly DatabaseThreads _copier;
    private Task _copied = Task.CompletedTask;
    private int _generation;
    private int _isSettling;

    static SqliteFile() => Batteries_V2.Init();

    /// <summary>Opens or makes the database and its tables.</summary>
    /// <param name="isTruth">False for what can be made anew: a power cut may then take its last commits, whole.</param>
    /// <param name="key">If given, every page of the file and its write-ahead log is encrypted with it.</param>
    /// <exception cref="IOException">The file cannot be opened.</exception>
    /// <exception cref="InvalidDataException">The file was written by a later release.</exception>
    public SqliteFile(string path, string[] steps, TimeSpan? patience = null, bool isTruth = true, Digest? key = null)
    {
        (_path, _key) = (path, key);
        _writer = new DatabaseThreads($"writer of {Path.GetFileName(path)}", 1);
        _copier = new DatabaseThreads($"copier of {Path.GetFileName(path)}", 1);
        var waits = patience ?? TimeSpan.FromSeconds(5);
        _connection = new SqliteConnectionStringBuilder
        {
            DataSource = path,
            DefaultTimeout = (int)waits.TotalSeconds,
            Pooling = false,
        }.ToString();

        // SQLite's own waiting begins with a millisecond; the client library's sleeps 150 of them each time it meets a lock.
        _settings = string.Create(
            CultureInfo.InvariantCulture,
            $"pragma synchronous = {(isTruth ? "full" : "normal")}; pragma secure_delete = on; pragma foreign_keys = on; "
            + $"pragma busy_timeout = {(long)waits.TotalMilliseconds}");

        try
        {
            using var connection = Open();
            Guard(() => Upgrade(connection, steps));
        }
        catch
        {
            Forget();
            throw;
        }
    }

    /// <summary>How a full disk is tried: the journal's writer may let the file grow to this many pages and no further.</summary>
    internal long? PageLimit { get; set; }

    /// <summary>Whether damage marks the file for replacement (<see cref="RebuildableFile"/>).</summary>
    internal bool IsRebuildable { get; init; }

    /// <summary>Orleans uses this name for Microsoft.Data.Sqlite.</summary>
    internal override (string Invariant, DbDataSource Source) AdoNet =>
        ("System.Data.SQLite", new SqliteDataSource(this, _connection));

    protected override string BeginWriting => "begin immediate";

    protected override string BeginReading => "begin deferred";

    public override string ToString() => _path;

    public override DbConnection Open()
    {
        KeptConnection? connection;
        lock (_idle)
        {
            if (_idle.TryPop(out connection))
            {
                connection.IsLent = true;
                return connection;
            }

            connection = new KeptConnection(_connection, TakeBack) { Generation = _generation };
        }

        try
        {
            connection.Open();
            if (_key is { } key)
            {
                // A build of SQLite without ciphers ignores these pragmas, but fails on the function.
                connection.Run(
                    $"pragma cipher = 'chacha20'; pragma key = 'raw:{key}'; pragma temp_store = memory; select sqlite3mc_version()");
            }

            connection.Run(_settings);
            connection.IsLent = true;
            return connection;
        }
        catch (SqliteException e)
        {
            connection.Dispose();
            throw Translate(e);
        }
    }

    public override T Write<T>(Func<DbConnection, T> work)
    {
        // One after the other within the process: SQLite knows no queue of writers, only trying again.
        using var turn = _writing.EnterScope();
        return base.Write(work);
    }

    public override Task<T> WriteAsync<T>(Func<DbConnection, T> work) => _writer.Run(() => Write(work));

    /// <summary>Pages are in memory, or come from the disk sooner than another thread would take over.</summary>
    public override ValueTask<T> ReadAsync<T>(Func<DbConnection, T> work, CancellationToken cancellation = default) => new(Read(work));

    /// <summary>Nobody else works on the file: the store's own beat is enough.</summary>
    public override void Announce(DbConnection connection)
    {
    }

    /// <summary>
    /// Copies the write-ahead log back and empties it, so that erased bytes are on no page of it either. While somebody still reads there,
    /// it is tried again.
    /// </summary>
    public override void Settle(params ReadOnlySpan<string> tables)
    {
        if (!TrySettle() && Interlocked.Exchange(ref _isSettling, 1) == 0)
        {
            _ = SettleLater();
        }
    }

    /// <summary>Closes the connections to this file.</summary>
    public override void Close()
    {
        _closing.Cancel();
        _writer.Dispose();
        _copier.Dispose();
        using var turn = _copying.EnterScope();
        Forget();
    }

    /// <summary>
    /// Copies the write-ahead log back beside whoever writes. A writer does so by itself when the log is long, and everybody waits for it meanwhile:
    /// it finds little left then. For one caller.
    /// </summary>
    internal void CopyBack()
    {
        if (_copied.IsCompleted)
        {
            _copied = _copier.Run(() =>
            {
                using var turn = _copying.EnterScope();
                try
                {
                    return _closing.IsCancellationRequested ? 0 : Read(connection => connection.ReadNumber("pragma wal_checkpoint(passive)"));
                }
                catch (IOException)
                {
                    // What the disk refuses, the writer hears too.
                    return 0;
                }
            });
        }
    }

    internal override IOException Translate(DbException e)
    {
        if (e is not SqliteException refused)
        {
            return new IOException("The database refused: nothing was kept.", e);
        }

        if (IsRebuildable && RebuildableFile.IsCorrupt(e))
        {
            return new IOException(RebuildableFile.Mark(_path), e);
        }

        if (refused.SqliteErrorCode == raw.SQLITE_READONLY)
        {
            // A connection that was opened while the file could not be written never writes: the next one is a new one.
            Forget();
        }

        var cause = refused.SqliteErrorCode switch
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
            $"The database {Path.GetFileName(_path)} refused, {cause} (SQLite {refused.SqliteErrorCode}/{refused.SqliteExtendedErrorCode}): nothing was kept.", e);
    }

    private bool TakeBack(KeptConnection connection)
    {
        lock (_idle)
        {
            var isWanted = connection.Generation == _generation && _idle.Count < MostIdle && !_closing.IsCancellationRequested;
            if (isWanted)
            {
                _idle.Push(connection);
            }

            return isWanted;
        }
    }

    /// <summary>Closes every connection: those that somebody has, when they come back.</summary>
    private void Forget()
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

    private bool Upgrade(DbConnection connection, string[] steps)
    {
        connection.Run("pragma journal_mode = wal");
        if (connection.ReadNumber("pragma user_version") == steps.Length)
        {
            return false;
        }

        connection.Run(BeginWriting);
        try
        {
            foreach (var step in StoreSteps.Missing(_path, connection.ReadNumber("pragma user_version"), steps))
            {
                connection.RunLong(step);
            }

            connection.Run(string.Create(CultureInfo.InvariantCulture, $"pragma user_version = {steps.Length}; commit"));
            return true;
        }
        catch
        {
            Abandon(connection);
            throw;
        }
    }

    /// <summary>The answer stands in a row: 1 where somebody reads what is to go. Writers wait for this, so it waits for nobody.</summary>
    private bool TrySettle()
    {
        using var copying = _copying.EnterScope();
        using var turn = _writing.EnterScope();
        try
        {
            using var connection = Open();
            return Guard(() =>
            {
                connection.Run("pragma busy_timeout = 0");
                var isBusy = connection.ReadNumber("pragma wal_checkpoint(truncate)") != 0;
                connection.Run(_settings);
                return !isBusy;
            });
        }
        catch (IOException)
        {
            // A full disk takes no pages back: what was erased is gone once it does.
            return false;
        }
    }

    private async Task SettleLater()
    {
        do
        {
            await Task.Delay(SettleAgain, _closing.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        while (!_closing.IsCancellationRequested && !await _writer.Run(TrySettle).ConfigureAwait(false));
        Volatile.Write(ref _isSettling, 0);
    }
}
