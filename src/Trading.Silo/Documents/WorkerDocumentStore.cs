using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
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
    private DocumentKeys? _keys;

    public WorkerDocumentStore(SiloOptions options, IDatabases databases, IAtRestKey key)
    {
        _index = new DocumentIndex(databases, key);
        _files = DocumentStorageLocation.Find(options.Documents, options.Data, databases, key);
        Staging = new StagingArea(_files, Keys, options.Documents.MaximumDocument);
    }

    public StagingArea Staging { get; }

    public IJobDocuments BeginJob() => new JobDocuments(this);

    public async Task ProbeWrite(byte[] bytes)
    {
        await _files.Contains(default(Digest).ToString());
        await _files.ProbeWrite(bytes);
    }

    public void Dispose() => _index.Close();

    private async ValueTask<DocumentKeys> Keys() => _keys ??= await _index.ReadKeys();

    private async ValueTask<Stream?> OpenIndexed(Digest digest, CancellationToken cancellation) =>
        await _index.Describe(digest) is { } document
            ? await StoredDocumentReader.Open(_files, await Keys(), _index, document, cancellation)
            : null;

    private sealed class JobDocuments(WorkerDocumentStore store) : IJobDocuments
    {
        private readonly ConcurrentQueue<StagedDocument> _staged = [];

        public ImmutableArray<StagedDocument> Staged => [.. _staged];

        public async ValueTask<StoredDocument?> Describe(Digest digest, CancellationToken cancellation) =>
            Find(digest)?.Document ?? await store._index.Describe(digest);

        public async ValueTask<Stream?> Open(Digest digest, CancellationToken cancellation) =>
            Find(digest) is { } staged
            ? await store.Staging.Open(staged, cancellation)
            : await store.OpenIndexed(digest, cancellation);

        public async ValueTask<StoredDocument> Add(PartyId owner, Stream content, CancellationToken cancellation)
        {
            var staged = await store.Staging.Add(owner, content, cancellation);
            _staged.Enqueue(staged);
            return staged.Document;
        }

        private StagedDocument? Find(Digest digest) => _staged.FirstOrDefault(staged => staged.Digest == digest);
    }
}
