using Trading.Grains.Contracts;
using Trading.Grains.Documents;
using Trading.Grains.Drafts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Drafts;

/// <summary>
/// Makes a restricted file public once an event publishes it: a draft's file that a notice or amendment lists, and the
/// text of a published contract or supplement. Other restricted files stay restricted, even if a notice lists them. An
/// upload alone never changes a file's class, and a refused command discloses nothing.
/// </summary>
internal sealed class FilePublisher : JournalSubscriber
{
    private static readonly EventFilter Events = EventFilter.Kind(DraftProjection.Kind, typeof(DraftEvent.FilePut))
        | EventFilter.Kind(TenderGrain.Kind, typeof(TenderPublished), typeof(DocumentsAmended), typeof(ContractPublished))
        | EventFilter.Kind(ContractGrain.Kind, typeof(SupplementPublished));

    private readonly IDocumentStore _store;
    private readonly ReadTable<string> _drafts;
    private readonly ReadTable<string> _tenders;
    private readonly WorkQueue _files;

    public FilePublisher(SubscriptionRuntime runtime, IDocumentStore store)
        : base(runtime, "draft-files", version: 2, Events) =>
        (_store, _drafts, _tenders, _files) =
            (store, Table<string>("draft-by-file"), Table<string>("tender-by-file"), Queue("files", Publish));

    /// <summary>The delay before a retry. It is long, because a retry may read a large file again.</summary>
    protected internal override TimeSpan RetryDelay => TimeSpan.FromSeconds(10);

    protected internal override ValueTask<TenderId?> TenderOfJob(string key, CancellationToken cancellation) =>
        new(_tenders.Get(key) is { } tender ? new TenderId(tender) : null);

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation)
    {
        if (recorded.Stream.KeyOf(DraftProjection.Kind) is { } draft)
        {
            _drafts.Put(((DraftEvent.FilePut)EventCodec<DraftEvent>.Instance.Decode(recorded)).Digest.ToString(), draft);
            return ValueTask.CompletedTask;
        }

        foreach (var file in FilesPublishedBy(recorded).Select(digest => digest.ToString()))
        {
            if (recorded.Stream.KeyOf(TenderGrain.Kind) is { } tender)
            {
                _tenders.Put(file, tender);
            }

            _files.Add(file);
        }

        return ValueTask.CompletedTask;
    }

    private IEnumerable<Digest> FilesPublishedBy(RecordedEvent recorded)
    {
        // The handlers of the contract commands have checked that the sender uploaded these files.
        if (recorded.Stream.KeyOf(ContractGrain.Kind) is not null)
        {
            return ((SupplementPublished)EventCodec<ContractEvent>.Instance.Decode(recorded)).ReferencedDocuments();
        }

        var happened = EventCodec<TenderEvent>.Instance.Decode(recorded);
        if (happened is ContractPublished contract)
        {
            return contract.ReferencedDocuments();
        }

        var documents = happened is TenderPublished published ? published.Documents : ((DocumentsAmended)happened).Documents;
        return documents.Files.Select(file => file.Digest).Where(file => _drafts.Get(file.ToString()) is not null);
    }

    private async Task Publish(string key, CancellationToken cancellation)
    {
        var file = Digest.Parse(key);
        if (await _store.Describe(file, cancellation) is { Class: DocumentClass.Restricted } stored
            && await _store.Open(file, cancellation) is { } content)
        {
            await using (content)
            {
                await _store.Put(DocumentClass.Public, stored.Owner, content, cancellation);
            }
        }
    }
}
