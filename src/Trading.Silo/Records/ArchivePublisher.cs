using Microsoft.Extensions.Logging;
using Trading.Grains.Complaints;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.IO;
using Trading.Silo.Hosting;
using Trading.Silo.Journal;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Records;

/// <summary>
/// Writes the public and restricted archives of each tender whose last lot has closed, and the archives of other
/// procedures such as auctions and draws. Pending work is derived from the journal, so it resumes after a crash.
/// </summary>
internal sealed partial class ArchivePublisher : JournalSubscriber
{
    private static readonly EventFilter Closings = EventFilter.Kind(TenderGrain.Kind, typeof(RecordClosed));
    private static readonly EventFilter Rulings = EventFilter.Kind(ComplaintGrain.Kind, typeof(RulingPublished));

    private readonly IDocumentStore documents;
    private readonly ArchiveAssembler assembler;
    private readonly TenderArchiveIndex index;
    private readonly ArchiveStore store;
    private readonly StreamArchives[] streamArchives;
    private readonly ArchiveOptions options;

    /// <summary>Complaints whose decision is published, by the tender that they are about.</summary>
    private readonly ReadTable<StreamId[]> complaints;
    private readonly ReadTable<ArchiveProgress> progress;
    private readonly ReadTable<DueArchive> due;
    private readonly WorkQueue jobs;

    public ArchivePublisher(
        SubscriptionRuntime runtime, IDocumentStore documents, ArchiveAssembler assembler, TenderArchiveIndex index, ArchiveStore store,
        IEnumerable<StreamArchives> streamArchives, ArchiveOptions options)
        : base(runtime, "archives", 1, Closings | Rulings | EventFilter.AnyOf(streamArchives.Select(archives => archives.Events)))
    {
        (this.documents, this.assembler, this.index, this.store) = (documents, assembler, index, store);
        (this.streamArchives, this.options) = ([.. streamArchives], options);
        complaints = Table<StreamId[]>("complaints");
        progress = Table<ArchiveProgress>("progress");
        due = Table<DueArchive>("due", isOpen: _ => true);
        jobs = Queue("jobs", Publish, newestFirst: true);
    }

    /// <summary>Restores the archives that another node published, before any job runs.</summary>
    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await store.RestoreMissing(cancellationToken);
        await base.StartAsync(cancellationToken);
    }

    protected override Task RunAfterCatchUp(CancellationToken cancellation) => RetryUntilSuccess(
        async () =>
        {
            await Update(() => due.Open.Keys.Where(stream => !jobs.Contains(stream)).ToList().ForEach(jobs.Add));
            await store.ImportLocalFiles(cancellation);
        },
        cancellation);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        var stream = recorded.Stream;
        if (Rulings.Matches(recorded))
        {
            var about = ((RulingPublished)EventCodec<ComplaintEvent>.Instance.Decode(recorded)).Tender.Value;
            complaints.Put(about, [.. (complaints.Get(about) ?? []).Union([stream])]);
        }
        else if (stream.KeyOf(TenderGrain.Kind) is var tender && (tender is null ? MakesArchiveDue(recorded) : !index.Contains(TenderId.Create(tender))))
        {
            due.Put(stream.Value, new DueArchive(stream, recorded.Version, tender is null ? [] : complaints.Get(tender) ?? []));
            jobs.Add(stream.Value);
        }

        return default;
    }

    private StreamArchives ArchivesOf(StreamId stream) => streamArchives.First(archives => stream.KeyOf(archives.Kind) is not null);

    private bool MakesArchiveDue(RecordedEvent recorded)
    {
        var before = progress.Get(recorded.Stream.Value) ?? new ArchiveProgress();
        var after = before;
        var ends = ArchivesOf(recorded.Stream).IsDueAfter(recorded, ref after);
        if (after != before)
        {
            progress.Put(recorded.Stream.Value, after);
        }

        return ends;
    }

    /// <summary>
    /// Returns whether all lots of a tender have reached the <c>RecordClosed</c> stage. Reads the journal, so that
    /// the grain is not activated.
    /// </summary>
    private async Task<bool> IsClosed(TenderId tender, CancellationToken cancellation) =>
        (await Journal.ReplayTender(tender.Value, cancellation)).LotsInOrder.All(lot => lot.Stage == LotStage.RecordClosed);

    /// <summary>
    /// Writes a pending archive. If the disk is full, the job is retried. If a file is missing or corrupt, the error is
    /// logged for the operator and the archive is skipped until the next startup, so that other archives are not
    /// blocked.
    /// </summary>
    private async Task Publish(string stream, CancellationToken cancellation)
    {
        if (due.Get(stream) is not { } archive)
        {
            return;
        }

        try
        {
            await WriteIfMissing(archive, cancellation);
        }
        catch (Exception failure) when (CorruptionErrors.IsCorruption(failure))
        {
            RecordFailed(Log, stream, failure.Message);
            return;
        }

        await Update(() =>
        {
            if (due.Get(stream)?.Version == archive.Version)
            {
                due.Delete(stream);
            }
        });
    }

    private async Task WriteIfMissing(DueArchive archive, CancellationToken cancellation)
    {
        if (archive.Stream.KeyOf(TenderGrain.Kind) is { } id)
        {
            if (TenderId.Create(id) is var tender && !index.Contains(tender) && await IsClosed(tender, cancellation))
            {
                await WriteArchive(tender, cancellation);
            }
        }
        else if (ArchivesOf(archive.Stream) is var archives && archive.Stream.KeyOf(archives.Kind) is { } key && !archives.Covers(key, archive.Version))
        {
            await archives.Publish(key, cancellation);
        }
    }

    private StreamId[] ComplaintsOf(TenderId tender) => due.Get(StreamId.Of(TenderGrain.Kind, tender.Value).Value)!.Complaints;

    private async Task WriteArchive(TenderId tender, CancellationToken cancellation)
    {
        using var step = NodeTelemetry.StartSpan("make record", tender.Value);
        Directory.CreateDirectory(options.Folder);
        var restricted = await WriteRestrictedArchive(tender, cancellation);
        var publicArchive = await WritePublicArchive(tender, cancellation);
        await index.Add(tender, new ArchivePair(publicArchive, restricted), cancellation);
        RecordPublished(Log, tender.Value, publicArchive.Digest.ToString());
    }

    private async Task<StoredTenderArchive> WriteRestrictedArchive(TenderId tender, CancellationToken cancellation)
    {
        await using var zip = new AtRest.EncryptedTempFile(index.PublicFile(tender) + ".restricted.new");
        return await AssembleAndStore(tender, restricted: true, zip, cancellation);
    }

    private async Task<StoredTenderArchive> WritePublicArchive(TenderId tender, CancellationToken cancellation)
    {
        var path = index.PublicFile(tender);
        using var zip = AtomicFile.Beside(path);
        var stored = await AssembleAndStore(tender, restricted: false, zip.Stream, cancellation);
        await store.MapPath(path, stored.Digest);
        zip.Commit(path);
        return stored;
    }

    private async Task<StoredTenderArchive> AssembleAndStore(
        TenderId tender, bool restricted, Stream zip, CancellationToken cancellation)
    {
        var contents = await TenderArchiveCollector.Of(Journal, tender, ComplaintsOf(tender), restricted, cancellation);
        await assembler.Write(contents, restricted, zip, cancellation);
        zip.Position = 0;
        var stored = await documents.Put(
            restricted ? DocumentClass.Restricted : DocumentClass.Public, PartyId.Platform, zip, cancellation);
        await documents.Claim(stored.Digest, $"tender/{tender}", cancellation);
        return new StoredTenderArchive(stored.Digest, stored.Size);
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Published the archive of tender {Tender}: {Digest}")]
    private static partial void RecordPublished(ILogger log, string tender, string digest);

    [LoggerMessage(Level = LogLevel.Error, Message = "Could not build the archive of {Stream}; the next startup will retry: {Cause}")]
    private static partial void RecordFailed(ILogger log, string stream, string cause);

    /// <summary>An archive that is waiting to be written.</summary>
    /// <param name="Complaints">The complaints decided before the tender closed.</param>
    private sealed record DueArchive(StreamId Stream, long Version, StreamId[] Complaints);
}
