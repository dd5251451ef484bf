using System.Collections.Frozen;
using System.Collections.Immutable;
using System.IO.Compression;
using Trading.Grains.Credit;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Credit;

/// <summary>The credit register, replayed from its stream, with each list's rows loaded from its document.</summary>
internal sealed class CreditLists(SubscriptionRuntime runtime, IDocumentStore documents)
    : JournalSubscriber(runtime, "credit-lists", 1, EventFilter.Stream(Stream)), ICreditLists
{
    private static readonly StreamId Stream = StreamId.Of(ICreditBookGrain.Kind, ICreditBookGrain.Key);

    private readonly SemaphoreSlim _refreshLock = new(1);

    private volatile CachedCreditLists _cache = CachedCreditLists.Of(
        0, new CreditBook(ICreditBookGrain.Key), ImmutableDictionary<Digest, ImmutableArray<CreditRow>>.Empty);

    public CreditBook Book => _cache.Book;

    public CreditListDownload Text => _cache.Text.Value;

    public ImmutableArray<(string List, CreditRow Row)> Of(PartyId company) => _cache.Rows.GetValueOrDefault(company, []);

    public async ValueTask Refresh(CancellationToken cancellation = default)
    {
        await _refreshLock.WaitAsync(cancellation);
        try
        {
            var (version, book) = (_cache.Version, _cache.Book);
            await foreach (var recorded in Journal.Read(Stream, version + 1, cancellation))
            {
                (version, book) = (recorded.Version, CreditRegisterRules.Evolve(book, EventCodec<CreditEvent>.Instance.Decode(recorded)));
            }

            if (version == _cache.Version)
            {
                return;
            }

            // Reuse the rows of unchanged lists.
            var lists = ImmutableDictionary.CreateBuilder<Digest, ImmutableArray<CreditRow>>();
            foreach (var digest in book.Lists.Values.Select(list => list.Rows).Distinct())
            {
                lists[digest] = _cache.Lists.TryGetValue(digest, out var known) ? known : await Read(digest, cancellation);
            }

            _cache = CachedCreditLists.Of(version, book, lists.ToImmutable());
        }
        finally
        {
            _refreshLock.Release();
        }
    }

    public override void Dispose()
    {
        _refreshLock.Dispose();
        base.Dispose();
    }

    protected override SubscriptionStart Start => SubscriptionStart.Beginning;

    protected override ValueTask Handle(RecordedEvent recorded, CancellationToken cancellation) =>
        recorded.Version > _cache.Version ? Refresh(cancellation) : ValueTask.CompletedTask;

    private async ValueTask<ImmutableArray<CreditRow>> Read(Digest digest, CancellationToken cancellation)
    {
        await using var document = await documents.Open(digest, cancellation)
            ?? throw new IOException($"The rows {digest} of a list of public credit are not there.");
        using var text = new MemoryStream();
        await document.CopyToAsync(text, cancellation);
        return CreditRowSerializer.Read(text.GetBuffer().AsSpan(0, (int)text.Length));
    }

    /// <summary>A snapshot of the credit register, with its rows indexed by company.</summary>
    /// <param name="Version">The version of the last applied event.</param>
    private sealed record CachedCreditLists(
        long Version,
        CreditBook Book,
        ImmutableDictionary<Digest, ImmutableArray<CreditRow>> Lists,
        FrozenDictionary<PartyId, ImmutableArray<(string List, CreditRow Row)>> Rows,
        Lazy<CreditListDownload> Text)
    {
        public static CachedCreditLists Of(long version, CreditBook book, ImmutableDictionary<Digest, ImmutableArray<CreditRow>> lists)
        {
            (string List, CreditRow Row)[] rows =
            [
                .. book.Lists.Values.SelectMany(list => lists[list.Rows].Select(row => (list.List, row))),
                .. book.Penalties.Where(one => one is { RepairedAt: null, Stands: not false }).Select(one => (ICreditLists.OwnList, one.ToRow())),
            ];
            return new CachedCreditLists(
                version, book, lists,
                rows.GroupBy(one => one.Row.Company).ToFrozenDictionary(one => one.Key, one => one.ToImmutableArray()),
                new(() => Pack(book, rows)));
        }

        private static CreditListDownload Pack(CreditBook book, (string List, CreditRow Row)[] rows)
        {
            var text = CreditDownloadSerializer.Write(book.Lists.Values, rows.Select(one => one.Row));
            using var packed = new MemoryStream();
            using (var zip = new GZipStream(packed, CompressionLevel.Optimal, leaveOpen: true))
            {
                zip.Write(text);
            }

            return new CreditListDownload(packed.ToArray(), Digest.Of(text));
        }
    }
}
