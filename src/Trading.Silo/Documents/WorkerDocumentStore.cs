using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Security.Cryptography;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Faults;
using Trading.Silo.Storage;

namespace Trading.Silo.Documents;

/// <summary>
/// The shared documents as a joined node uses them. It runs no crash repair and never changes the index or an existing
/// file. It writes only temporary files, which the leader commits under its own locks and fencing token.
/// </summary>
internal sealed class WorkerDocumentStore : IDisposable
{
    private readonly DocumentIndex _index;
    private readonly IFileStorage _files;
    private readonly long _maximumSize;
    private DocumentKeys? _keys;

    public WorkerDocumentStore(SiloOptions options, IDatabases databases, IAtRestKey key)
    {
        _index = new DocumentIndex(databases, key);
        _files = DocumentStorageLocation.Find(options.Documents, options.Data, databases, key);
        _maximumSize = options.Documents.MaximumDocument;
    }

    public IJobDocuments BeginJob() => new JobDocuments(this);

    public void Dispose() => _index.Close();

    private async ValueTask<DocumentKeys> Keys() => _keys ??= await _index.ReadKeys();

    private async ValueTask<Stream?> OpenIndexed(Digest digest, CancellationToken cancellation) =>
        await _index.Describe(digest) is { } document
            ? await StoredDocumentReader.Open(_files, await Keys(), _index, document, cancellation)
            : null;

    private async ValueTask<Stream> OpenStaged(StagedDocument staged, CancellationToken cancellation)
    {
        var keys = await Keys();
        var file = await _files.Open(staged.FileName) ?? throw new IOException($"The file {staged.FileName} is gone.");
        var plain = await DecryptingStream.Open(file, keys, staged.Digest, staged.Size, cancellation);
        return new VerifyingStream([], plain, staged.Digest, staged.Size);
    }

    private async ValueTask<StagedDocument> Stage(PartyId owner, Stream content, CancellationToken cancellation)
    {
        var (id, keys) = (new Guid(RandomNumberGenerator.GetBytes(16)), await Keys());
        var name = StagedDocument.FileNameOf(id);
        await _files.Create(name);
        try
        {
            var hasher = new Sm3Hasher();
            using var writer = new UploadWriter(
                new EncryptingWriter(_files, name, keys), name, 0, hasher, FaultInjectionPoints.None);
            var size = await writer.Write(content, CheckSize, cancellation);
            var staged = new StagedDocument(id, hasher.Finish(), size, owner);
            await writer.Flush(staged.Digest);
            return staged;
        }
        catch
        {
            await _files.Delete(name);
            throw;
        }
    }

    private void CheckSize(long end)
    {
        if (end > _maximumSize)
        {
            throw DocumentRefusals.DocumentTooLarge(end, _maximumSize);
        }
    }

    private sealed class JobDocuments(WorkerDocumentStore store) : IJobDocuments
    {
        private readonly ConcurrentQueue<StagedDocument> _staged = [];

        public ImmutableArray<StagedDocument> Staged => [.. _staged];

        public async ValueTask<StoredDocument?> Describe(Digest digest, CancellationToken cancellation) =>
            Find(digest)?.Document ?? await store._index.Describe(digest);

        public async ValueTask<Stream?> Open(Digest digest, CancellationToken cancellation) =>
            Find(digest) is { } staged
            ? await store.OpenStaged(staged, cancellation)
            : await store.OpenIndexed(digest, cancellation);

        public async ValueTask<StoredDocument> Add(PartyId owner, Stream content, CancellationToken cancellation)
        {
            var staged = await store.Stage(owner, content, cancellation);
            _staged.Enqueue(staged);
            return staged.Document;
        }

        public async Task DiscardStaged()
        {
            while (_staged.TryDequeue(out var staged))
            {
                await store._files.Delete(staged.FileName);
            }
        }

        private StagedDocument? Find(Digest digest) => _staged.FirstOrDefault(staged => staged.Digest == digest);
    }
}
