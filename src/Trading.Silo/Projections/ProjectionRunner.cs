using System.Data.Common;
using Microsoft.Data.Sqlite;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Proofs.Primitives;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Projections;

/// <summary>
/// A subscription that maintains SQL projections of the visible events in a local SQLite file. Each projection has its
/// own checkpoint, which commits with its rows, so one can be rebuilt while the others keep their data.
/// </summary>
public sealed class ProjectionRunner : Subscription
{
    private static readonly string[] Schema =
        ["create table if not exists projection (name text primary key, version integer not null, position integer not null);"];

    private readonly SqliteFile _file;
    private readonly IEventVisibilityFilter _visibility;
    private readonly EventFilter _filter;
    private readonly BidOpeningCache _openings;
    private readonly IReadOnlyList<IProjection> _projections;
    private long _storedPosition;

    /// <summary>
    /// Opens the SQLite file and resets each projection whose stored version differs from the code's, or whose
    /// checkpoint is beyond the end of the journal.
    /// </summary>
    public ProjectionRunner(SubscriptionRuntime runtime, string path, IEnumerable<IProjection> projections)
        : this(runtime, path, projections, new VisibleEventReader(runtime.Journal, runtime.Shared), EventFilter.Unrestricted)
    {
    }

    private ProjectionRunner(
        SubscriptionRuntime runtime, string path, IEnumerable<IProjection> projections, IEventVisibilityFilter visibility, EventFilter filter,
        Digest? key = null)
        : base(runtime, Path.GetFileName(path), 1, filter)
    {
        (_visibility, _filter, _projections, _openings) = (visibility, filter, [.. projections], new BidOpeningCache(runtime.Journal));
        _file = RebuildableSqliteFile.Open(path, Schema, Log, key);
        var last = runtime.Journal.LastPosition();
        _file.Write(connection =>
        {
            foreach (var projection in _projections)
            {
                var version = connection.ReadNumber(
                    "select version from projection where name = $name", ("$name", projection.Name));
                if (version != projection.Version || Checkpoint(connection, projection) > last)
                {
                    Reset(connection, projection);
                }
            }
        });
    }

    /// <summary>Creates the runner of the audit history, which also sees some restricted events.</summary>
    public static ProjectionRunner ForHistory(SubscriptionRuntime runtime, string path, Digest? key) =>
        new(runtime, path, [new AuditTrailProjection()], new AuditVisibilityFilter(runtime.Journal), EventFilter.All, key);

    /// <summary>Runs a query against a consistent snapshot of the projections' tables.</summary>
    public T Read<T>(Func<SqliteConnection, T> query)
    {
        Runtime.Faults.BeforeRead(Name);
        return _file.Snapshot(connection => query((SqliteConnection)connection));
    }

    /// <summary>
    /// Rebuilds all read models of a stopped node, up to the journal's current end. If interrupted, the next start
    /// resumes from the checkpoint.
    /// </summary>
    public async Task Rebuild(CancellationToken cancellation = default)
    {
        _file.Write(connection =>
        {
            foreach (var projection in _projections)
            {
                Reset(connection, projection);
            }
        });
        for (var (position, last) = (0L, Runtime.Journal.LastPosition()); position < last;)
        {
            var page = await Runtime.Journal.ReadPage(position, last, _filter, cancellation).ConfigureAwait(false);
            await Process(page, cancellation).ConfigureAwait(false);
            position = page.Through;
        }
    }

    public override IEnumerable<ReadModelState> States => base.States.SelectMany(
        state => _projections.Select(projection => state with { Name = projection.Name, Version = projection.Version }));

    /// <summary>The names of the read models.</summary>
    public IEnumerable<string> Names => _projections.Select(projection => projection.Name);

    public override void Dispose()
    {
        base.Dispose();
        _file.Close();
    }

    private protected override ValueTask<long> Resume(CancellationToken cancellation) => new(_storedPosition = Checkpoint());

    private protected override async Task Process(EventPage page, CancellationToken cancellation)
    {
        var batch = new List<Step>();
        foreach (var recorded in page.Events)
        {
            await foreach (var item in _visibility.Reveal(recorded, _openings).ConfigureAwait(false))
            {
                await AddToBatch(item, batch, cancellation).ConfigureAwait(false);
            }
        }

        if (batch.Count > 0 || page.Through - _storedPosition >= CheckpointInterval)
        {
            await Apply(batch, page.Through).ConfigureAwait(false);
            _storedPosition = page.Through;
        }
    }

    private async Task AddToBatch(VisibleJournalItem item, List<Step> batch, CancellationToken cancellation)
    {
        if (item is VisibleJournalItem.Happened happened)
        {
            batch.Add(new Step(item.Position, happened.Event));
            return;
        }

        // A bid opening makes earlier hidden events visible, and in the audit history so does an award. Apply those
        // events now, using the journal position of the event that revealed them.
        var opened = (VisibleJournalItem.Opened)item;
        await foreach (var @event in _visibility.Read(opened.Stream, cancellation: cancellation).ConfigureAwait(false))
        {
            if (@event.Position >= item.Position)
            {
                break;
            }

            if (opened.Reveals(@event))
            {
                batch.Add(new Step(item.Position, @event));
            }
        }
    }

    private Task Apply(List<Step> batch, long through) => _file.WriteAsync(connection =>
    {
        foreach (var projection in _projections)
        {
            var checkpoint = Checkpoint(connection, projection);
            foreach (var step in batch)
            {
                if (step.Position > checkpoint)
                {
                    projection.Apply(step.Event, (SqliteConnection)connection);
                }
            }

            if (through > checkpoint)
            {
                connection.Run(
                    "update projection set position = $position where name = $name",
                    ("$position", through),
                    ("$name", projection.Name));
            }
        }

        return Task.CompletedTask;
    });

    private long Checkpoint() => _file.Read(connection =>
        _projections.Count == 0 ? long.MaxValue : _projections.Min(projection => Checkpoint(connection, projection)));

    private static long Checkpoint(DbConnection connection, IProjection projection) =>
        connection.ReadNumber("select position from projection where name = $name", ("$name", projection.Name));

    private static void Reset(DbConnection connection, IProjection projection)
    {
        foreach (var table in projection.Tables)
        {
            connection.Run($"drop table if exists {table}");
        }

        projection.Create((SqliteConnection)connection);
        connection.Run(
            "insert or replace into projection (name, version, position) values ($name, $version, 0)",
            ("$name", projection.Name),
            ("$version", projection.Version));
    }

    private readonly record struct Step(long Position, RecordedEvent Event);
}
