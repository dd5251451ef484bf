using System.Collections.Immutable;
using Trading.Cli.Files;
using Trading.Evaluation;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Similarity;
using Trading.Grains.Clearings;
using Trading.Grains.Packages;
using Trading.Parsing;

namespace Trading.Cli.Clearing;

/// <summary>The input files for checking a lot's bids.</summary>
internal sealed record BidCheckInputFiles(OrderedDictionary<string, string> Bids)
{
    public required string Tender { get; init; }

    public string? Ceiling { get; init; }

    public string? Method { get; init; }

    public string? Coefficient { get; init; }

    public required OrderedDictionary<string, string> Prices { get; init; }

    public required OrderedDictionary<string, string> Texts { get; init; }

    public required OrderedDictionary<string, string> Making { get; init; }

    public required string[] Known { get; init; }

    public string? Facts { get; init; }

    public string? Past { get; init; }

    public async Task<ClearingLot> ReadAsync(CancellationToken cancellation)
    {
        RequireKnownBidders("--price", Prices.Keys);
        RequireKnownBidders("--text", Texts.Keys);
        RequireKnownBidders("--making", Making.Keys);
        var facts = Facts is null
            ? []
            : await InputFileReader.ReadAsync(
                Facts, "a valid list of bid package metadata", PackageFacts.ParseAll, cancellation);
        RequireKnownBidders("--facts", facts.Select(one => one.Bidder));
        var authoringFacts = new Dictionary<string, ImmutableArray<PackageFact>>();
        foreach (var (bidder, path) in Making)
        {
            authoringFacts.Add(
                bidder,
                await InputFileReader.ReadAsync(
                    path, $"a valid authoring metadata file ({AuthoringMetadataReader.Name})", ParseAuthoringFacts,
                    cancellation));
        }

        var method = await ReadMethodAsync(Method, cancellation);
        var (tender, tenderFacts) = await ReadBill(Tender, method.Columns, cancellation);
        var (ceiling, ceilingFacts) = Ceiling is null ? (null, []) : await ReadBill(Ceiling, method.Columns, cancellation);
        var (unread, known, bids) = (new List<UnreadFile>(), new List<PaperText>(), new List<LotBid>());
        foreach (var path in Known)
        {
            known.AddRange(await LocalDocumentReader.Read(path, bidder: null, unread, cancellation) is { Content: { } text } ? [text] : []);
        }

        foreach (var (bidder, path) in Bids)
        {
            // Open the bid file now, so that a wrong path is reported before the slow checks start.
            InputFileReader.Open(path).Dispose();
            var text = Texts.TryGetValue(bidder, out var document) ? await LocalDocumentReader.Read(document, bidder, unread, cancellation) : null;
            bids.Add(new LotBid(bidder, () => InputFileReader.Open(path))
            {
                OpeningPrice = Prices.TryGetValue(bidder, out var price) ? ParsePrice(bidder, price) : null,
                Documents = document is null
                    ? []
                    : [
                        ComparedDocument.Of(
                            Path.GetFileName(document),
                            await LocalDocumentReader.DigestOf(document, cancellation),
                            text)
                    ],
                Facts =
                [
                    .. authoringFacts.GetValueOrDefault(bidder, []), .. text?.Content?.Facts ?? [],
                    .. await LocalDocumentReader.ReadPictures(document is null ? [path] : [path, document], bidder, unread, cancellation),
                    .. facts.FirstOrDefault(one => one.Bidder == bidder)?.Facts ?? [],
                ],
            });
        }

        var pictures = await LocalDocumentReader.ReadPictures(new[] { Tender, Ceiling }.OfType<string>().Concat(Known), bidder: null, unread, cancellation);
        return new ClearingLot(tender, [.. bids])
        {
            Method = method,
            Ceiling = ceiling,
            Draw = ParseBenchmarkDraw(),
            UnreadFiles = [.. unread],
            TenderFacts = [.. tenderFacts, .. ceilingFacts, .. known.SelectMany(document => document.Facts), .. pictures],
            KnownTexts = [.. known.Select(document => document.Text)],
            KnownDigests = [.. (await Task.WhenAll(Known.Select(path => LocalDocumentReader.DigestOf(path, cancellation)))).OfType<string>()],
            Past = Past is null ? [] : await InputFileReader.ReadAsync(Past, "a list of past tenders", PastTender.ParseAll, cancellation),
        };
    }

    public static async Task<ClearingMethod> ReadMethodAsync(string? path, CancellationToken cancellation) =>
        path is null ? new ClearingMethod() : await InputFileReader.ReadAsync(path, "a bid checking method", ClearingMethod.Parse, cancellation);

    private BenchmarkDraw ParseBenchmarkDraw() =>
        Rational.TryParse(Coefficient ?? "0", out var coefficient) ? new BenchmarkDraw(coefficient)
        : DrawnValue.TryParseList(Coefficient!, out var values) && !values.IsEmpty ? new BenchmarkDraw(Rational.Zero) { Values = values }
        : throw new CliException(
            $"--coefficient must be a number such as 0.03 or a list such as K1=0.97,Q=0.7, not '{Coefficient}'.",
            ExitCodes.Usage);

    private void RequireKnownBidders(string option, IEnumerable<string> names)
    {
        if (names.FirstOrDefault(name => !Bids.ContainsKey(name)) is { } unknownBidder)
        {
            throw new CliException(
                $"{option} names bidder {unknownBidder}, but no --bid was given for that bidder.", ExitCodes.Usage);
        }
    }

    private static Money ParsePrice(string bidder, string text) => Money.TryParse(text, out var price)
        ? price
        : throw new CliException($"--price of {bidder} must be an amount in yuan, not '{text}'.", ExitCodes.Usage);

    private static ImmutableArray<PackageFact> ParseAuthoringFacts(string json) =>
        PackageFacts.ParseOwn(json) ?? throw new FormatException("it is malformed or exceeds the size limits");

    private static async Task<(ProjectBill Bill, ImmutableArray<PackageFact> Facts)> ReadBill(
        string path, BillColumns? columns, CancellationToken cancellation)
    {
        using var file = InputFileReader.Open(path);
        var parsed = await ParserQueue.Requests.ReadBill(file, columns, cancellation);
        var reading = parsed.Failure is { } failure
            ? new ProjectBillReading(null, [failure.ToBillError()]) : FieldCodec.Decode<ProjectBillReading>(parsed.Value!);
        return reading.Bill is { } bill ? (bill, reading.Properties.Facts())
            : throw new CliException(BidCheckReportPrinter.Printable(BillMessage.Of(path, reading.Faults[0]).En)
                + (reading.Faults[0].Kind == BillFaultKind.NoForm ? " See 'trading bill --help'." : ""));
    }
}
