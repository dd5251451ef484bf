using Microsoft.Extensions.Logging;
using Trading.Grains.Evaluations;
using Trading.Silo.FileWork;

namespace Trading.Silo.Tendering.Evaluations;

/// <summary>Recognizes the text of one scanned page of an opened bid, as the viewer shows it.</summary>
internal sealed partial record ReadScanJob(OpenedPart Part, int Number, OcrRequest Request) : FileJob
{
    internal override string Key => $"scan/{Part.Stored()}/{Number}/{Request.Page}";

    /// <summary>The node only finds the copy that it has unpacked. Its child feeds that to the OCR workers.</summary>
    internal override bool RunsInChild => false;

    internal override async Task<FileJobResult> Run(FileJobContext context, CancellationToken cancellation)
    {
        await using var file = await context.Get<OpenedBidFileReader>().OpenRanges(Part, Number, cancellation);
        if (file is null)
        {
            return new ReadScanResult(new OcrResult(TimeSpan.Zero, null));
        }

        var result = await context.Get<IOcrEngine>().Read(file, Request, cancellation);
        PageRead(context.Log);
        return new ReadScanResult(result);
    }

    [LoggerMessage(Level = LogLevel.Debug, Message = "This node read a scanned page.")]
    private static partial void PageRead(ILogger log);
}

internal sealed record ReadScanResult(OcrResult Page) : FileJobResult
{
    internal override bool IsAdverse => Page.Lines is null;
}
