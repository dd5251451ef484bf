using Trading.Evaluation.DocumentReading;
using Trading.Grains.Evaluations;
using Trading.Grains.Packages;
using Trading.Parsing;
using Trading.Scans;

namespace Trading.Web.Tendering.Scans;

/// <summary>Reads the scans in tender documents, with the processor time that nothing else needs.</summary>
internal sealed class TenderPageRecognizer(IOcrEngine engine) : IPageRecognizer
{
    public static TenderDocumentParser CreateParser(ParserOptions options, IOcrEngine engine, Func<Stream> spool) => new(
        ParserQueue.Public, OfficeConverter.Find(options.LibreOffice),
        options.OcrWorkers > 0 ? new TenderPageRecognizer(engine) : null)
    {
        Spool = spool,
    };

    public async Task<int> CountPages(Stream picture, CancellationToken cancellation) =>
        (await ParserQueue.Public.Run(picture, DocumentLimits.Pages, TiffPages.Count, cancellation)).Value;

    public async Task<RecognizedText[]?> Read(
        Stream file, SourceFormat format, int page, CancellationToken cancellation)
    {
        var request = new OcrRequest(page, format == SourceFormat.Ofd, HasIdlePriority: true);
        return OcrEngine.LinesOf(await engine.Read(file, request, cancellation))?.Select(PieceOf).ToArray();
    }

    /// <summary>Measures along the direction of reading, because a scan can lie on its side or upside down.</summary>
    private static RecognizedText PieceOf(ScanLine line)
    {
        var axis = Math.Abs(line.Matrix[0]) >= Math.Abs(line.Matrix[1]) ? 0 : 1;
        var (start, length) = (line.Matrix[4 + axis], line.Matrix[axis]);
        var left = length < 0 ? 1 - start : start;
        return new(line.Text, line.Row, left, left + Math.Abs(length));
    }
}
