using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Tenders;
using Trading.Parsing;

namespace Trading.Web.Tendering.Scans;

/// <summary>Runs the steps of OCR.</summary>
internal interface IScanWorkers
{
    /// <summary>The number of nodes that share the pages.</summary>
    int Nodes { get; }

    /// <exception cref="ParserUnavailableException">The libraries or models cannot be loaded.</exception>
    Task SelfTest(CancellationToken cancellation);

    Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation);
}

/// <summary>
/// Sends the pages of stored files to any node, and reads converted Word files on this one. A page or picture that
/// was read before comes from the store.
/// </summary>
internal sealed class ScanWorkers(
    OcrEngine engine, IBidFileWorkers workers, IBidCheckFileSource files, ISupervisedTenders tenders, StoredScans stored)
    : IScanWorkers
{
    /// <summary>LibreOffice's CPU time is not reported, so a bid is charged this much for each Word file.</summary>
    private static readonly TimeSpan ConversionTime = TimeSpan.FromSeconds(10);

    public int Nodes => workers.Nodes;

    /// <summary>Bidders decrypt against a deadline, so during an opening even urgent pages give way.</summary>
    public static bool HasIdlePriority(bool isUrgent, IEnumerable<LotStage> lots) =>
        !isUrgent || lots.Contains(LotStage.BidderRelease);

    public async Task SelfTest(CancellationToken cancellation)
    {
        await using var empty = files.Spool();
        await engine.SelfTest(empty, cancellation);
    }

    public async Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation)
    {
        var source = step.File.Source;
        if (step.Page == ScannedFile.Conversion)
        {
            await using var pdf = await source.Open(cancellation);
            var converted = pdf is null ? default : await engine.ListPages(pdf, cancellation);
            return new(ConversionTime + converted.ProcessorTime, Converted: converted.Value);
        }

        // Another version of LibreOffice may break a Word file into other pages.
        var page = $"{source.Key} {step.Page} {step.File.Typed.Pages.Length}";
        var result = await stored.Read(source.Document, page, known => Recognize(step, known, cancellation));
        return new(result.ProcessorTime, OcrEngine.LinesOf(result));
    }

    private Task<OcrResult> Recognize(ScanStep step, string[] knownPictures, CancellationToken cancellation)
    {
        var source = step.File.Source;
        var stages = tenders.All.SelectMany(tender => tender.Lots.Values, (_, lot) => lot.Stage);
        var request = new OcrRequest(step.Page, source.IsOfd, HasIdlePriority(step.IsUrgent, stages))
        {
            KnownPictures = knownPictures,
        };
        return source.Place is { } place
            ? workers.ReadScan(place.Part, place.Paper.Number, request, cancellation)
            : ReadHere(source, request, cancellation);
    }

    private async Task<OcrResult> ReadHere(ScanSource source, OcrRequest request, CancellationToken cancellation)
    {
        await using var content = await source.Open(cancellation);
        return content is null ? new(TimeSpan.Zero, null) : await engine.Read(content, request, cancellation);
    }
}
