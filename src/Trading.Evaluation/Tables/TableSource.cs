using System.Globalization;
using System.IO.Compression;
using System.Text;
using System.Xml;
using ExcelDataReader;
using ExcelDataReader.Exceptions;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Tables;

/// <summary>
/// Streams the rows of an .xlsx, .xls, delimited text or HTML file. The format is detected from the file's content.
/// </summary>
public static class TableSource
{
    /// <summary>The epoch from which spreadsheet date serial numbers are counted.</summary>
    private static readonly DateTime Epoch = new(1899, 12, 30);

    static TableSource() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    /// <summary>
    /// Enumerates the file's sheets lazily. A damaged file can throw at any point, so wrap the whole enumeration in a
    /// try block filtered by <see cref="IsDamage"/>.
    /// </summary>
    /// <param name="fillMerged">True to repeat a merged cell's value in each cell of its range.</param>
    public static IEnumerable<SourceSheet> Sheets(byte[] file, bool fillMerged = false) => file switch
    {
        [(byte)'P', (byte)'K', ..] => ReadXlsx(file, fillMerged),
        [0xD0, 0xCF, 0x11, 0xE0, ..] => ReadXls(file, fillMerged),
        _ => [TextSheet(DelimitedTextReader.Decode(file), fillMerged)],
    };

    /// <summary>Returns true for the exceptions that a damaged, encrypted or oversized file causes.</summary>
    public static bool IsDamage(Exception exception) => exception
        is InvalidDataException or XmlException or IOException or NotSupportedException or OverflowException
        or BillLimitException or ArgumentException or ExcelReaderException or IndexOutOfRangeException
        or FormatException or InvalidOperationException;

    private static SourceSheet TextSheet(string text, bool fillMerged) =>
        new(null, text.AsSpan().TrimStart().StartsWith('<') ? HtmlTableReader.Read(text, fillMerged) : DelimitedTextReader.Read(text));

    private static IEnumerable<SourceSheet> ReadXlsx(byte[] file, bool fillMerged)
    {
        using var package = new ZipArchive(new MemoryStream(file), ZipArchiveMode.Read);
        var parts = new WorkbookParts(package);
        var (sheets, strings, formats) = (parts.Sheets(), parts.SharedStrings(), CellFormatKinds.Read(parts));
        foreach (var sheet in sheets)
        {
            using var xml = parts.Open(sheet.Path);
            var rows = new WorksheetRowReader(xml, strings, fillMerged ? new MergedCellFiller(parts.ReadMergedRanges(sheet.Path)) : null);
            yield return new SourceSheet(sheet.Name, Rows(rows, formats, parts.CountsFrom1904 ? Epoch.AddDays(1462) : Epoch));
        }
    }

    private static IEnumerable<SourceRow> Rows(WorksheetRowReader sheet, CellFormatKinds formats, DateTime epoch)
    {
        while (sheet.Next())
        {
            var cells = new SourceCell[WorksheetRowReader.MaxColumns];
            for (var column = 1; column <= WorksheetRowReader.MaxColumns; column++)
            {
                cells[column - 1] = CellOf(sheet, column, formats, epoch);
            }

            yield return new SourceRow(sheet.Row, cells);
        }
    }

    private static SourceCell CellOf(WorksheetRowReader sheet, int column, CellFormatKinds formats, DateTime epoch)
    {
        var text = sheet.Text(column);
        if (sheet[column].Content != CellValueKind.Number)
        {
            return new SourceCell(text.Trim().TrimStart('\'').ToString());
        }

        return !CellText.TryNumberCell(text, out var value) ? new SourceCell(text.ToString(), IsNumber: true)
            : new SourceCell(
                value.ToString(CultureInfo.InvariantCulture),
                IsNumber: true,
                formats[sheet[column].Style] == CellFormatKind.Date ? TimeOf(value, epoch) : null);
    }

    private static DateTime? TimeOf(decimal value, DateTime epoch) =>
        value is >= 0 and < 2_900_000 ? epoch.AddSeconds((double)decimal.Round(value * 86_400)) : null;

    private static IEnumerable<SourceSheet> ReadXls(byte[] file, bool fillMerged)
    {
        using var reader = WrapReadErrors(() => ExcelReaderFactory.CreateBinaryReader(
            new MemoryStream(file), new ExcelReaderConfiguration { FallbackEncoding = DelimitedTextReader.Gb18030 }));
        do
        {
            yield return new SourceSheet(reader.Name, ReadXlsRows(reader, fillMerged));
        }
        while (WrapReadErrors(reader.NextResult));
    }

    private static IEnumerable<SourceRow> ReadXlsRows(IExcelDataReader reader, bool fillMerged)
    {
        var width = Math.Min(reader.FieldCount, WorksheetRowReader.MaxColumns);
        var ranges = (reader.MergeCells ?? []).Where(range => fillMerged && range.FromColumn < width).ToLookup(range => range.FromRow);
        var merged = new (SourceCell Cell, int EndRow)[width];
        for (var row = 0; WrapReadErrors(reader.Read); row++)
        {
            foreach (var range in ranges[row])
            {
                merged.AsSpan(range.FromColumn..Math.Min(range.ToColumn + 1, width))
                    .Fill((ReadXlsCell(reader.GetValue(range.FromColumn)), range.ToRow + 1));
            }

            yield return new SourceRow(
                row + 1, [.. merged.Select((span, column) => row < span.EndRow ? span.Cell : ReadXlsCell(reader.GetValue(column)))]);
        }
    }

    /// <summary>
    /// Runs a read and reports its failure as file damage, because ExcelDataReader throws arbitrary exceptions for a
    /// damaged file.
    /// </summary>
    private static T WrapReadErrors<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e) when (e is not OutOfMemoryException && !IsDamage(e))
        {
            throw new InvalidDataException("The .xls workbook is damaged.", e);
        }
    }

    private static SourceCell ReadXlsCell(object? value) => value switch
    {
        null => new SourceCell(""),
        string text => new SourceCell(text.Trim().TrimStart('\'')),
        DateTime time => new SourceCell(time.ToString("s", CultureInfo.InvariantCulture), IsNumber: true, time),
        TimeSpan hour => new SourceCell(hour.ToString(), IsNumber: true, Epoch + hour),
        double number => new SourceCell(CellText.ToDecimal(number).ToString(CultureInfo.InvariantCulture), IsNumber: true),
        _ => new SourceCell(Convert.ToString(value, CultureInfo.InvariantCulture) ?? "", IsNumber: value is not bool),
    };
}
