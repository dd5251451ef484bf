using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Proofs.Primitives;
using Trading.Silo.FileWork;
using Trading.Silo.Schedules;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// Background service that checks all stored documents against their digests, at a limited rate and at most once a day.
/// It saves its position and the digests of damaged documents in a state file, so that both survive a restart.
/// </summary>
internal sealed partial class DocumentIntegrityScanner : BackgroundService
{
    /// <summary>
    /// The maximum number of damaged documents that the scanner tracks. Any beyond that are only logged.
    /// </summary>
    private const int MaxTrackedDamaged = 1000;

    /// <summary>
    /// The fixed cost of opening a file, in bytes. It is added to the file's size when counting towards the limit on
    /// bytes scanned per minute.
    /// </summary>
    private const int FileCost = 64 * 1024;

    /// <summary>A document up to this size costs the node less to read than to hand to its child.</summary>
    private const int LargestReadHere = 256 * 1024;

    private readonly ConcurrentDictionary<Digest, bool> _damaged = [];
    private readonly FileDocumentStore _store;
    private readonly SiloOptions _options;
    private readonly JobScheduler _jobs;
    private readonly FileWorkQueue _queue;
    private readonly FileJobRunner _runner;
    private readonly ILogger _log;
    private string[] _saved;
    private Digest _cursor;
    private long _budget;
    private long? _passBegan;

    public DocumentIntegrityScanner(
        FileDocumentStore store, SiloOptions options, JobScheduler jobs, FileWorkQueue queue, FileJobRunner runner,
        ILogger<DocumentIntegrityScanner> log)
    {
        (_store, _options, _jobs, _queue, _runner, _log) = (store, options, jobs, queue, runner, log);
        _saved = Array.FindAll(TextFile.Lines(StateFile), line => Digest.TryParse(line, out _));
        _cursor = _saved.Select(Digest.Parse).FirstOrDefault();
        foreach (var digest in _saved.Skip(1).Select(Digest.Parse).Union(store.MissingAtStart).Take(MaxTrackedDamaged))
        {
            _damaged[digest] = true;
        }
    }

    /// <summary>The damaged documents, except those that the operator has listed as permanently lost.</summary>
    public IEnumerable<Digest> Damaged => _damaged.Keys.Except(DocumentIntegrity.WrittenOff(_options.Data));

    private string StateFile => Path.Combine(_options.Data, "document-check.txt");

    /// <summary>Checks one document now. A deleted document is not intact, but is not reported as damaged either.</summary>
    public async Task<bool> IsIntact(Digest digest, CancellationToken cancellation)
    {
        var isIntact = await _store.Index.SizeOf(digest) is { } size && await Verify(digest, size, cancellation);
        await Record(digest, isIntact);
        return isIntact;
    }

    /// <summary>Adds a document to the damaged ones or removes it, after it was read to its end.</summary>
    public async Task Record(Digest digest, bool isIntact)
    {
        if (isIntact || await _store.Index.SizeOf(digest) is null)
        {
            _damaged.TryRemove(digest, out _);
        }
        else if (_damaged.Count < MaxTrackedDamaged ? _damaged.TryAdd(digest, true) : !_damaged.ContainsKey(digest))
        {
            DocumentMissingOrDamaged(_log, digest);
        }
    }

    /// <summary>
    /// Checks documents up to the per-minute byte limit. If a large document exceeds the limit, the following runs
    /// pause to compensate.
    /// </summary>
    internal async Task Run(CancellationToken cancellation)
    {
        var rate = _options.Documents.CheckedPerMinute;
        _budget = rate > 0 ? Math.Min(_budget, 0) + rate : 0;
        if (_budget >= 0)
        {
            await ContinuePass(cancellation);
            await ForgetRepaired(cancellation);
        }

        string[] state = [.. _damaged.Keys.Prepend(_cursor).Select(digest => digest.ToString())];
        if (!state.SequenceEqual(_saved))
        {
            TextFile.Replace(StateFile, state);
            _saved = state;
        }
    }

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        _jobs.RunPeriodically("document-check", TimeSpan.FromMinutes(1), Run, stoppingToken);

    private async Task<bool> Verify(Digest digest, long size, CancellationToken cancellation)
    {
        if (size <= LargestReadHere)
        {
            return await _store.IsIntact(digest, size, cancellation);
        }

        var job = new VerifyFileJob(digest);
        var result = await _queue.Run(
            FileWorkPriority.Background, () => _runner.Run<VerifyFileResult>(job, cancellation), cancellation);
        return result.IsIntact;
    }

    private async Task ContinuePass(CancellationToken cancellation)
    {
        var time = _options.MachineTime;
        while (_budget > 0 && (_cursor != default || _passBegan is not { } began || time.GetElapsedTime(began).TotalDays >= 1))
        {
            _passBegan = _cursor == default ? time.GetTimestamp() : _passBegan ?? time.GetTimestamp();

            // Advance the cursor before checking the document, so that the scan does not get stuck on a file that
            // cannot be opened.
            _cursor = await _store.Index.Next(_cursor) ?? default;
            await CheckWithinBudget(_cursor, cancellation);
        }
    }

    /// <summary>
    /// Rechecks the documents listed as damaged, and removes repaired ones from the list. It stops at the first one
    /// that is still damaged, because one is enough to keep the health status degraded.
    /// </summary>
    private async Task ForgetRepaired(CancellationToken cancellation)
    {
        foreach (var digest in Damaged)
        {
            await CheckWithinBudget(digest, cancellation);
            if (_damaged.ContainsKey(digest))
            {
                return;
            }
        }
    }

    private async Task CheckWithinBudget(Digest digest, CancellationToken cancellation)
    {
        _budget -= FileCost + (await _store.Index.SizeOf(digest) ?? 0);
        await IsIntact(digest, cancellation);
    }

    [LoggerMessage(Level = LogLevel.Error, Message = "Document {Digest} is missing or damaged. Run --repair with a backup.")]
    private static partial void DocumentMissingOrDamaged(ILogger log, Digest digest);
}
