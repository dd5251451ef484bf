using System.IO.Pipelines;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.Tests.Storage;

namespace Trading.Silo.Tests.Documents;

/// <summary>A chunk that arrives over a slow connection does not block other uploads.</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SlowUploadTests : IDisposable
{
    private const int MaxConcurrentUploads = 100;

    private static readonly TimeSpan WaitTimeout = TimeSpan.FromMinutes(1);

    private readonly TestStores _stores = new();
    private readonly FileDocumentStore _store;
    private int _files;

    public SlowUploadTests() => _store = new FileDocumentStore(
        _stores.File("store"), _stores.Databases, new SoftwareAtRestKey(new byte[32]), new TestClock(), new DocumentOptions { MaximumArriving = MaxConcurrentUploads });

    public void Dispose()
    {
        _store.Dispose();
        _stores.Dispose();
    }

    [Fact]
    public async Task Stalled_uploads_do_not_block_each_other_and_an_upload_over_the_concurrency_limit_must_retry()
    {
        var slow = new List<SlowUpload>();
        for (var party = 0; party < MaxConcurrentUploads; party++)
        {
            slow.Add(await Begin(party));
            await slow[^1].IsRead.WaitAsync(WaitTimeout);
        }

        var late = await Begin(MaxConcurrentUploads);
        await Assert.ThrowsAsync<GrainBusyException>(() => late.Sent.WaitAsync(WaitTimeout));

        await End(slow[0]);
        await _store.Append(late.Owner, late.Upload.Id, 0, new MemoryStream(late.Bytes)).AsTask().WaitAsync(WaitTimeout);
        Assert.Equal(late.Upload.Digest, (await _store.Complete(late.Owner, late.Upload.Id)).Digest);
        await Task.WhenAll(slow.Skip(1).Select(End));
    }

    [Fact]
    public async Task A_party_at_its_concurrent_upload_limit_waits_without_blocking_other_parties()
    {
        var uploads = new List<SlowUpload>();
        for (var i = 0; i <= ChunkUploadLimiter.MaxPerParty; i++)
        {
            uploads.Add(await Begin(party: 0));
            await (i < ChunkUploadLimiter.MaxPerParty ? uploads[i].IsRead : Task.CompletedTask).WaitAsync(WaitTimeout);
        }

        await End(await Begin(party: 1));
        Assert.False(uploads[^1].IsRead.IsCompleted);
        await End(uploads[0]);
        await uploads[^1].IsRead.WaitAsync(WaitTimeout);
        await Task.WhenAll(uploads.Skip(1).Select(End));
    }

    [Fact]
    public async Task A_named_lock_is_exclusive_and_is_removed_when_unused()
    {
        var locks = new KeyedSemaphore();
        using var cancellation = new CancellationTokenSource();
        var first = await locks.Acquire("one", CancellationToken.None);
        var (cancelled, second) = (locks.Acquire("one", cancellation.Token), locks.Acquire("one", CancellationToken.None));
        (await locks.Acquire("other", CancellationToken.None)).Dispose();
        await cancellation.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => cancelled);
        Assert.False(second.IsCompleted);
        first.Dispose();
        (await second).Dispose();
        Assert.Equal(0, locks.Count);
    }

    /// <summary>Starts an upload that stalls after its first byte.</summary>
    private async Task<SlowUpload> Begin(int party)
    {
        var (owner, bytes) = (PartyId.Create($"91320000TEST{party:D6}"), BitConverter.GetBytes(++_files));
        var upload = await _store.Begin(owner, DocumentClass.Sealed, Digest.Of(bytes), bytes.Length);

        // With these thresholds a write completes only when the store has read it.
        var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1, useSynchronizationContext: false));
        var isRead = pipe.Writer.WriteAsync(bytes.AsMemory(0, 1)).AsTask();
        return new SlowUpload(owner, upload, bytes, pipe.Writer, isRead, _store.Append(owner, upload.Id, 0, pipe.Reader.AsStream()).AsTask());
    }

    private async Task End(SlowUpload slowUpload)
    {
        await slowUpload.IsRead.WaitAsync(WaitTimeout);
        await slowUpload.Writer.WriteAsync(slowUpload.Bytes.AsMemory(1));
        await slowUpload.Writer.CompleteAsync();
        await slowUpload.Sent.WaitAsync(WaitTimeout);
        Assert.Equal(slowUpload.Upload.Digest, (await _store.Complete(slowUpload.Owner, slowUpload.Upload.Id)).Digest);
    }

    private sealed record SlowUpload(PartyId Owner, Upload Upload, byte[] Bytes, PipeWriter Writer, Task IsRead, Task Sent);
}
