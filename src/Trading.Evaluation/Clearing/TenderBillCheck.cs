using System.Collections.Immutable;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Clearing;

/// <summary>Validates a tender's bill before publication with the reader and rules used for bids, since every bidder would inherit its errors.</summary>
public static class TenderBillCheck
{
    /// <summary>The maximum number of errors reported.</summary>
    public const int Most = 5;

    private static readonly ImmutableArray<string> Names = ["工程量清单", "最高投标限价", "招标控制价"];
    private static readonly ImmutableArray<string> UnsupportedExtensions = [".xlsm", ".xlsb", ".et"];

    /// <summary>Whether a file may be a bill, judging by its name.</summary>
    public static bool Concerns(string name) =>
        IsReadable(name)
        || (IsNamed(name)
            && UnsupportedExtensions.Any(kind => name.EndsWith(kind, StringComparison.OrdinalIgnoreCase)));

    /// <summary>
    /// Returns the first few errors in a bill, with their cells. The result is empty for a valid bill, and also if
    /// neither the file's content nor its name suggests a bill.
    /// </summary>
    /// <param name="workbook">A seekable stream; it is left open.</param>
    public static ImmutableArray<string> FaultsOf(Stream workbook, string name) => FaultsOf(workbook, name, null);

    /// <summary>
    /// Reads a bill with the given column mapping and returns its first few errors, each with its cell and a remedy in
    /// Chinese and English.
    /// </summary>
    public static ImmutableArray<string> FaultsOf(Stream workbook, string name, BillColumns? columns) =>
        FaultsIn(BillPreview.Of(workbook, "", columns), name);

    /// <summary>
    /// Like <c>FaultsOf</c>, but returns the first few errors of a bill that has already been parsed into a
    /// <c>BillPreview</c>. Create that preview with an empty file name.
    /// </summary>
    public static ImmutableArray<string> FaultsIn(BillPreview preview, string name) =>
        preview.Units.IsEmpty && (!IsNamed(name) || IsXml(name))
            ? [] : [.. preview.Errors.Take(Most).Select(error => $"{error.Zh} {error.En}")];

    /// <summary>Whether a file has the extension of a workbook that bid checking can read.</summary>
    public static bool IsWorkbook(string name) => Path.GetExtension(name).ToUpperInvariant() is ".XLSX" or ".XLS";

    /// <summary>Whether a file has the extension of a workbook or of an XML bill.</summary>
    public static bool IsReadable(string name) => IsWorkbook(name) || IsXml(name);

    /// <summary>
    /// Whether a file has the extension .xml. An XML file may be published even if its bill format is not supported.
    /// </summary>
    public static bool IsXml(string name) => name.EndsWith(".xml", StringComparison.OrdinalIgnoreCase);

    /// <summary>Whether a file's name says that it is a bill.</summary>
    public static bool IsNamed(string name) => Names.Any(word => name.Contains(word, StringComparison.Ordinal));
}
