using Microsoft.Extensions.Logging.Abstractions;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Silo.Documents;
using Trading.Silo.Tendering.Clearings;

namespace Trading.Silo.Tests.Clearings;

public sealed class SkippedCheckCacheTests : IDisposable
{
    private static readonly PartyId First = new("A"), Second = new("B");

    private static readonly SkippedCheck OwnLetter = new("own_letter", "R1", "请人工阅读。", "A person must read the rest.");

    private static readonly ClearingReport Old = new(ClearingPack.Works2026.Version, ClearingPack.Works2026.Parameters, new(), null, []);

    private readonly Reports _reports = new();
    private readonly SkippedCheckCache _cache;

    public SkippedCheckCacheTests() => _cache = new(new BidCheckFileSource(_reports, "unused"), NullLogger<SkippedCheckCache>.Instance);

    public void Dispose() => _cache.Dispose();

    [Fact]
    public async Task The_reports_are_read_once_for_all_members()
    {
        var recorded = Recorded(_reports.Add(Old with { Skipped = [OwnLetter] }), _reports.Add(Old with { Skipped = [] }));

        var answers = await Task.WhenAll(Enumerable.Range(0, 5).Select(_ => _cache.Of(recorded, CancellationToken.None).AsTask()));

        Assert.All(answers, skips => Assert.Equal((OwnLetter, 0), (Assert.Single(skips[First]), skips[Second].Length)));
        Assert.Equal(2, _reports.Opened);
    }

    [Fact]
    public async Task A_repeated_check_replaces_the_earlier_answer()
    {
        var (complete, skipping) = (_reports.Add(Old with { Skipped = [] }), _reports.Add(Old with { Skipped = [OwnLetter] }));
        await _cache.Of(Recorded(complete, complete), CancellationToken.None);

        var skips = await _cache.Of(Recorded(complete, skipping), CancellationToken.None);

        Assert.Equal(OwnLetter, Assert.Single(skips[Second]));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_bid_is_absent_if_its_report_is_lost_or_lists_no_skipped_checks(bool isLost)
    {
        var recorded = Recorded(_reports.Add(Old with { Skipped = [] }), isLost ? Digest.OfUtf8("lost") : _reports.Add(Old));

        Assert.Equal([First], (await _cache.Of(recorded, CancellationToken.None)).Keys);
    }

    private static BidsCleared Recorded(Digest first, Digest second) => new(
        TestTenderTerms.Lot, Old.Pack, null, Digest.OfUtf8("lot"), Digest.OfUtf8("spreads"), [new(First, null, first), new(Second, null, second)])
    {
        At = default, By = Actor.Platform,
    };

    private sealed class Reports : IJobDocuments
    {
        private readonly Dictionary<Digest, byte[]> _stored = [];

        public int Opened { get; private set; }

        public Digest Add(ClearingReport report)
        {
            var bytes = report.ToCanonicalJson();
            _stored[Digest.Of(bytes)] = bytes;
            return Digest.Of(bytes);
        }

        public async ValueTask<Stream?> Open(Digest digest, CancellationToken cancellation)
        {
            Opened++;
            await Task.Yield();
            return _stored.TryGetValue(digest, out var bytes) ? new MemoryStream(bytes) : null;
        }

        public ValueTask<StoredDocument?> Describe(Digest digest, CancellationToken cancellation) => throw new NotSupportedException();

        public ValueTask<StoredDocument> Add(PartyId owner, Stream content, CancellationToken cancellation) => throw new NotSupportedException();
    }
}
