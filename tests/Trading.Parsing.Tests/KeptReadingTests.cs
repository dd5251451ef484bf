using System.Security.Cryptography;
using Trading.Documents;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.Tests.DocumentReading;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Findings;
using Trading.Grains.Packages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Parsing.Tests;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class KeptReadingTests
{
    private const string Rival = "示例第二建设有限公司";

    private static readonly SealVerification Seals = SealVerification.Of(new SealTrust([], AllowTestOnly: false));
    private static readonly byte[] Letter = TenderSamples.Pdf(TenderSamples.Text("投标函", 50, 700));
    private static readonly byte[] Word = TenderSamples.Word(TenderSamples.Body($"施工组织设计\n由{Rival}编制"));

    // The zip's order is not the viewer's, which sorts by path.
    private static readonly byte[] Zip = TenderSamples.Zip(("2 方案.docx", Word), ("1 投标函.pdf", Letter));
    private static readonly Digest Part = Digest.Of(Zip);

    private readonly Bid _bid = new();

    [Fact]
    public async Task The_second_check_and_the_search_for_names_fetch_nothing_and_find_the_same()
    {
        var (documents, facts) = (await Check(new()), await SearchNames(new()));
        Assert.Equal(documents, await Check(Keeping()));
        Assert.InRange(_bid.TakeBytesRead(), 3 * Zip.Length, long.MaxValue);

        Assert.Equal(documents, await Check(Keeping()));
        var again = await SearchNames(Keeping());

        Assert.Equal(0, _bid.TakeBytesRead());
        Assert.Equal([("2 方案.docx", Rival)], facts.Foreign.ToArray());
        Assert.Equal([("1 投标函.pdf", false)], facts.Letters.ToArray());
        Assert.Equal(FieldCodec.Encode(facts), FieldCodec.Encode(again));
    }

    [Fact]
    public async Task The_check_keeps_pages_and_seals_for_the_viewer_without_fetching_more()
    {
        await Check(new());
        var alone = _bid.TakeBytesRead();
        await Check(Keeping());
        Assert.Equal(alone, _bid.TakeBytesRead());

        using var viewer = new OpenedBidFileReader(_bid);
        var letter = (await viewer.Find(new("all", Part), 0, default))!;
        var word = (await viewer.Find(new("all", Part), 1, default))!;

        Assert.Equal(PagesIn(Letter, "a.pdf"), FieldCodec.Encode(await Kept<PagedPaper>(letter.PagesKey())));
        Assert.Equal(PagesIn(Word, "a.docx"), FieldCodec.Encode(await Kept<PagedPaper>(word.PagesKey())));
        Assert.Equal(SealStatus.Unsealed, (await Kept<DocumentVerdict>(letter.SealsKey(Seals)))!.Status);
        Assert.Null(await Kept<DocumentVerdict>(letter.SealsKey(Seals with { AllowTestOnly = true })));
        Assert.Null(await Kept<PagedPaper>((letter with { IsBlind = true }).PagesKey()));
        Assert.NotEqual(
            (letter with { IsBlind = true }).PagesKey(), (letter with { IsBlind = true, Covered = [1] }).PagesKey());

        static byte[] PagesIn(byte[] file, string name) => FieldCodec.Encode(PagedPaper.Read(new MemoryStream(file), name));
    }

    [Fact]
    public async Task A_reading_of_another_build_is_not_used()
    {
        var documents = await Check(Keeping());
        var fetched = _bid.TakeBytesRead();
        _bid.Stored![0] ^= 1;

        Assert.Equal(documents, await Check(Keeping()));
        Assert.Equal(fetched, _bid.TakeBytesRead());
    }

    [Fact]
    public async Task A_recorded_failure_outranks_a_kept_result()
    {
        BidFileReadFailure[] recorded = [new(null, "all file 0", UnreadReason.TimeLimit)];
        var whole = await Check(Keeping());

        var documents = await Check(new(recorded) { Kept = _bid, Seals = Seals });

        Assert.Equal(await Check(new(recorded)), documents);
        Assert.NotEqual(whole, documents);
    }

    [Fact]
    public async Task A_parser_that_throws_in_the_shared_reading_changes_no_finding()
    {
        var broken = Seals with { Rules = ["not JSON"] };

        Assert.Equal(await Check(new()), await Check(new() { Kept = _bid, Seals = broken }));
        var letter = new ShownBidFile(Part, new(0, "1 投标函.pdf", Letter.Length, IsWhole: false), IsBlind: false, []);
        Assert.Null(await Kept<DocumentVerdict>(letter.SealsKey(broken)));
    }

    [Fact]
    public async Task A_file_that_ends_the_worker_only_in_the_shared_reading_is_checked_without_it()
    {
        var pdf = PathologicalFileBuilder.All["deep-bookmarks.pdf"]();
        var paged = await ParserQueue.Requests.Run(
            new MemoryStream(pdf), "a.pdf", static (file, name) => PagedPaper.Read(file, name), default);
        Assert.NotNull(paged.Failure);
        _bid.Content = TenderSamples.Zip(("a.pdf", pdf));

        Assert.Equal(await Check(new()), await Check(Keeping()));
        var shown = new ShownBidFile(Part, new(0, "a.pdf", pdf.Length, IsWhole: false), IsBlind: false, []);
        Assert.Null(await Kept<PagedPaper>(shown.PagesKey()));
    }

    [Fact]
    public async Task A_failure_is_not_kept()
    {
        var reading = new KeptReading(Part);

        await reading.GetOrRead("step", () => Task.FromResult(new ParserJobResult<int>(0, ParserFailure.TimeLimit, default)));

        Assert.False(reading.HasChanged);
        Assert.Equal(7, (await reading.GetOrRead("step", () => Task.FromResult(new ParserJobResult<int>(7, null, default)))).Value);
    }

    [Fact]
    public async Task A_result_that_does_not_fit_is_left_out()
    {
        var (reading, half) = (new KeptReading(Part), RandomNumberGenerator.GetBytes(KeptReading.MaximumBytes / 2));
        reading.Add("first", half);
        reading.Add("second", half);
        reading.Add("small", new byte[1]);
        await _bid.Keep(reading, default);

        Assert.InRange(_bid.Stored!.Length, half.Length, KeptReading.MaximumBytes);
        Assert.Equal(half, await Kept<byte[]>("first"));
        Assert.Null(await Kept<byte[]>("second"));
        Assert.NotNull(await Kept<byte[]>("small"));
    }

    private BidFileReaderFactory Keeping() => new() { Kept = _bid, Seals = Seals };

    private async Task<T?> Kept<T>(string key) => (await (await _bid.Load(Part, default)).GetOrRead(
        key, () => Task.FromResult(new ParserJobResult<T>(default, ParserFailure.Crash, default)))).Value;

    private Task<ExtractedBidFacts> SearchNames(BidFileReaderFactory readers) =>
        ExtractedBidFacts.Of(PartyId.Platform, [Part], [Rival], _bid, readers, default);

    /// <summary>Returns everything that bid checking takes from the documents.</summary>
    private async Task<byte[]> Check(BidFileReaderFactory readers)
    {
        await using var zip = await _bid.Open(Part, default);
        var package = await BidPartFiles.Open("all", Part, zip, ClearingPack.Works2026.Reader, readers.For(null), default);
        var technical = await TechnicalBidText.ReadAsync(package, default);
        var pictures = await BidImageReader.ReadAsync(package, default);
        var (documents, damaged) = await ComparedDocumentReader.ReadAsync(package, technical.Readings, default);
        await package.Keep(default);
        return FieldCodec.Encode(
            (technical.Text, technical.Unread, pictures, documents.ToArray(), damaged.Concat(package.Reader.Unread).ToArray()));
    }

    /// <summary>One stored bid and its kept reading.</summary>
    private sealed class Bid : IBidCheckFileSource, IKeptReadings
    {
        private readonly List<CountingStream> _opened = [];

        public byte[] Content { get; set; } = Zip;

        public byte[]? Stored { get; private set; }

        public long TakeBytesRead()
        {
            var count = _opened.Sum(stream => stream.BytesRead);
            _opened.Clear();
            return count;
        }

        public Task<Stream> Open(Digest document, CancellationToken cancellation)
        {
            _opened.Add(new CountingStream(Content));
            return Task.FromResult<Stream>(_opened[^1]);
        }

        public Stream Spool() => new MemoryStream();

        public Task<KeptReading> Load(Digest part, CancellationToken cancellation) =>
            Task.FromResult(KeptReading.Parse(part, Stored));

        public Task Keep(KeptReading reading, CancellationToken cancellation)
        {
            Stored = reading.ToBytes();
            return Task.CompletedTask;
        }
    }
}
