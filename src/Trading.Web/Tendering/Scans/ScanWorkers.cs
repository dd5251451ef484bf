using Trading.Evaluation.Papers;
using Trading.Parsing;
using Trading.Scans;

namespace Trading.Web.Tendering.Scans;

/// <summary>Runs the steps of OCR.</summary>
internal interface IScanWorkers
{
    /// <exception cref="ParserUnavailableException">The libraries or models cannot be loaded.</exception>
    Task SelfTest(CancellationToken cancellation);

    Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation);
}

/// <summary>Runs OCR in sandboxed parser workers on this machine.</summary>
internal sealed class ScanWorkers(ParserOptions options) : IScanWorkers
{
    /// <summary>LibreOffice's CPU time is not reported, so a bid is charged this much for each Word file.</summary>
    private static readonly TimeSpan ConversionTime = TimeSpan.FromSeconds(10);

    private readonly ParserQueue _queue = ParserQueue.CreateSandboxed(options.OcrWorkers, options.BudgetFactor);

    public async Task SelfTest(CancellationToken cancellation)
    {
        var result = await _queue.Run(
            Stream.Null, 0, static (_, _) => ScanReader.SelfTest(), cancellation, ScanReader.Budget);
        if (!result.Value)
        {
            throw new ParserUnavailableException($"The self-test failed. {result.Failure}");
        }
    }

    public async Task<ScanOutcome> Run(ScanStep step, CancellationToken cancellation)
    {
        await using var content = await step.File.Source.Open(cancellation);
        if (step.Page == ScannedFile.Conversion)
        {
            var converted = content is null ? default
                : await _queue.Run(content, 0, static (file, _) => PagedPaper.Read(file, ".pdf"), cancellation);
            return new(ConversionTime + converted.ProcessorTime, Converted: converted.Value);
        }

        var budget = ScanReader.Budget with { HasIdlePriority = !step.IsUrgent };
        ParserJob<int, ScanLine[]?> job = step.File.Source.IsOfd ? OfdScans.Read : ScanReader.Read;
        var read = content is null ? default : await _queue.Run(content, step.Page, job, cancellation, budget);

        // A failure also costs a new worker, so it is charged in full.
        return new(read.Failure is null ? read.ProcessorTime : budget.Time, read.Value);
    }
}
