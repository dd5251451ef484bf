using System.Text.Json;
using Trading.Evaluation.Papers;
using Trading.Grains.Evaluations;
using Trading.Parsing;
using Trading.Scans;

namespace Trading.Web.Tendering.Scans;

/// <summary>Runs OCR in sandboxed parser workers on this machine.</summary>
internal sealed class OcrEngine(ParserOptions options) : IOcrEngine
{
    private readonly ParserQueue? _queue =
        options.OcrWorkers > 0 ? ParserQueue.CreateSandboxed(options.OcrWorkers, options.BudgetFactor) : null;

    private ParserQueue Queue => _queue ?? throw new ParserUnavailableException("Parsers:OcrWorkers is 0.");

    public static ScanLine[]? LinesOf(OcrResult result) =>
        result.Lines is null ? null : JsonSerializer.Deserialize<ScanLine[]>(result.Lines);

    /// <param name="empty">A temporary file, so that the test starts the worker that will read the node's files.</param>
    /// <exception cref="ParserUnavailableException">The libraries or models cannot be loaded.</exception>
    public async Task SelfTest(Stream empty, CancellationToken cancellation)
    {
        var result = await Queue.Run(empty, 0, static (_, _) => ScanReader.SelfTest(), cancellation, ScanReader.Budget);
        if (!result.Value)
        {
            throw new ParserUnavailableException($"The self-test failed. {result.Failure}");
        }
    }

    public Task<ParserJobResult<PagedPaper>> ListPages(Stream pdf, CancellationToken cancellation) =>
        Queue.Run(pdf, 0, static (file, _) => PagedPaper.Read(file, ".pdf"), cancellation);

    public async Task<OcrResult> Read(Stream file, OcrRequest request, CancellationToken cancellation)
    {
        var budget = ScanReader.Budget with { HasIdlePriority = request.HasIdlePriority };
        ParserJob<ScanRequest, ScanReading?> job = request.IsOfd ? OfdScans.Read : ScanReader.Read;
        var read = await Queue.Run(file, new(request.Page, request.KnownPictures), job, cancellation, budget);

        // A failure also costs a new worker, so it is charged in full.
        return new(
            read.Failure is null ? read.ProcessorTime : budget.Time,
            read.Value is null ? null : JsonSerializer.Serialize(read.Value.Lines))
        {
            Picture = read.Value?.Picture, IsKnown = request.KnownPictures.Contains(read.Value?.Picture),
        };
    }
}
