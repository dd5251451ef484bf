namespace Trading.Parsing;

/// <summary>Settings of the worker processes that parse uploaded files.</summary>
public sealed record ParserOptions
{
    public const string Section = "Parsers";

    /// <summary>
    /// The maximum number of worker processes, from 3 to 64. Parsing the files of one lot uses at most this number
    /// minus two. Workers start on demand. If it is not set, a larger machine gets one for each core and 2 GB of memory.
    /// </summary>
    public int Workers { get; init; } = 4;

    /// <summary>Multiplies each file's limits on CPU time and memory, from 1 to 4. Raise it on slow processors.</summary>
    public int BudgetFactor { get; init; } = 1;

    /// <summary>The LibreOffice program that converts Word files to PDF for the viewer, if it is installed. Empty disables it.</summary>
    public string LibreOffice { get; init; } = "soffice";

    /// <summary>
    /// The number of further workers that read scanned pages for searching (OCR), up to 64. 0 turns OCR off.
    /// </summary>
    public int OcrWorkers { get; init; } = 1;

    public IEnumerable<string?> Errors() =>
    [
        Workers is >= 3 and <= 64 ? null : $"{nameof(Workers)} must be from 3 to 64",
        BudgetFactor is >= 1 and <= 4 ? null : $"{nameof(BudgetFactor)} must be from 1 to 4",
        OcrWorkers is >= 0 and <= 64 ? null : $"{nameof(OcrWorkers)} must be from 0 to 64",
    ];
}
