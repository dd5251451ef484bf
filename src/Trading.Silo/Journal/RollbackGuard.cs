using System.Data.Common;
using Microsoft.Extensions.Logging;
using Trading.Silo.Log;
using Trading.Silo.Storage;

namespace Trading.Silo.Journal;

/// <summary>
/// Remembers outside the database how far the journal and the public log had come, and stops the node's writes if the
/// database loses any of that. A mark is taken only after its commit, so a crash cannot leave it ahead.
/// </summary>
internal sealed partial class RollbackGuard(SiloOptions options, IDatabases databases, ILogger<RollbackGuard> logger)
    : IConnectionGuard
{
    private readonly Lock _lock = new();
    private volatile HistoryMark _mark = HistoryMark.ReadFrom(options.Data);
    private string? _loss;
    private bool _isUnsaved;

    /// <summary>The position of the last event that is known to have been committed.</summary>
    public long Position => _mark.Journal.Position;

    public bool HasFoundLoss => Volatile.Read(ref _loss) is not null;

    /// <summary>Checks the database at startup, and guards the journal and all new connections from then on.</summary>
    /// <exception cref="InvalidDataException">The database has lost history.</exception>
    public void Attach(SqlJournal journal)
    {
        var log = databases.Exists(SqlPublicLog.Store)
            ? databases.Open(SqlPublicLog.Store, SqlPublicLog.Migrations)
            : null;
        try
        {
            if ((journal.Database.Read(FindJournalLoss) ?? log?.Read(FindLogLoss)) is { } loss)
            {
                throw new InvalidDataException(loss);
            }

            _mark = _mark with { Log = log?.Read(LogMark.ReadLast) ?? default };
        }
        finally
        {
            log?.Close();
        }

        journal.Guard = this;
        journal.Database.GuardConnections(this);
        Remember(journal.Database.Read(JournalMark.ReadLast));
    }

    public async Task Inspect(DbConnection connection) =>
        Report(await FindJournalLoss(connection) ?? await FindLogLoss(connection));

    /// <summary>Checks the journal now, in case it was replaced under open connections.</summary>
    /// <exception cref="IOException">The database has lost history.</exception>
    public async Task<bool> CheckJournal(DbConnection journal)
    {
        Report(await FindJournalLoss(journal));
        ThrowIfRejected();
        return true;
    }

    public void ThrowIfRejected()
    {
        if (Volatile.Read(ref _loss) is { } loss)
        {
            throw new IOException(loss);
        }
    }

    public void Remember(JournalMark committed)
    {
        using var scope = _lock.EnterScope();
        if (committed.Position > Position)
        {
            Save(_mark with { Journal = committed });
        }
    }

    public void Remember(LogMark committed)
    {
        using var scope = _lock.EnterScope();
        if (committed.Size > _mark.Log.Size)
        {
            Save(_mark with { Log = committed });
        }
    }

    private void Save(HistoryMark mark)
    {
        if (Volatile.Read(ref _loss) is not null)
        {
            return;
        }

        _mark = mark;
        try
        {
            mark.Write(options.Data);
            _isUnsaved = false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // The command is committed and must be answered. The mark in memory still guards this run.
            if (!Interlocked.Exchange(ref _isUnsaved, true))
            {
                MarkNotSaved(logger, HistoryMark.FileName, e.Message);
            }
        }
    }

    private async Task<string?> FindJournalLoss(DbConnection journal) =>
        _mark.Journal is var mark && await mark.IsMissingFrom(journal)
            ? Describe($"journal event {mark.Position}")
            : null;

    private async Task<string?> FindLogLoss(DbConnection log) =>
        _mark.Log is var mark && await mark.IsMissingFrom(log)
            ? Describe($"public log checkpoint {mark.Size}")
            : null;

    private void Report(string? loss)
    {
        if (loss is not null && Interlocked.CompareExchange(ref _loss, loss, null) is null)
        {
            HistoryLost(logger, loss);
        }
    }

    private string Describe(string missing) =>
        $"The database {databases} was rolled back: it lacks {missing}, which was acknowledged. "
        + "This node writes nothing to it. Stop all nodes. If a complete database survives, start them with that one. "
        + "Otherwise accept the loss: run --backup with this node's settings, then --restore into an empty data "
        + $"directory and database with --Log:Origin={options.Log.Origin}/2, and give every other node a new data "
        + "directory. See docs/operations/recovery.md#restore.";

    [LoggerMessage(Level = LogLevel.Critical, Message = "{Advice}")]
    private static partial void HistoryLost(ILogger log, string advice);

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "Could not write {File}, so the next start may overlook a database rollback: {Cause}")]
    private static partial void MarkNotSaved(ILogger log, string file, string cause);
}
