using Trading.Documents.Word;
using Trading.Parsing;

namespace Trading.Grains.Packages;

/// <summary>Converts a Word file to a PDF that shows what the file says, and checks the result.</summary>
public static class WordConversion
{
    /// <summary>
    /// Freezes the file's fields, converts it and compares the figures, each in a parser job. A file whose fields cannot
    /// be frozen, such as a .doc file, is converted as it is and reported as not compared.
    /// </summary>
    /// <param name="scratch">An empty, seekable stream for the frozen copy, which is as secret as the file.</param>
    /// <param name="pdf">An empty stream that is seekable and readable.</param>
    /// <returns>Null if the file cannot be converted.</returns>
    public static async Task<FigureComparison?> Run(
        OfficeConverter converter, ParserQueue queue, Stream document, Stream scratch, Stream pdf,
        CancellationToken cancellation)
    {
        var figures = (await queue.Write(
            document, 0, scratch, static (file, _, copy) => FrozenWordFile.Write(file, copy), cancellation)).Value;
        if (!await converter.ToPdf(queue, figures is null ? document : scratch, pdf, cancellation))
        {
            return null;
        }

        return figures is null
            ? FigureComparison.NotCompared
            : (await queue.Run(pdf, figures, FigureComparison.Of, cancellation)).Value ?? FigureComparison.NotCompared;
    }
}
