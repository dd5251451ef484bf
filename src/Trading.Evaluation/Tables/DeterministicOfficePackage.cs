using System.IO.Compression;
using System.Text;
using ClosedXML.Excel;

namespace Trading.Evaluation.Tables;

/// <summary>
/// Repacks an Office package deterministically: entries are sorted by name and have the earliest zip date. Files are compared by digest, and should
/// not reveal their creation time.
/// </summary>
internal static class DeterministicOfficePackage
{
    private static readonly DateTimeOffset EntryTime = new(1980, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>
    /// The package's relationships part, with fixed ids because ClosedXML generates random ones. It omits the core
    /// properties, which hold the creation time.
    /// </summary>
    private const string Relationships = """
        <?xml version="1.0" encoding="utf-8"?><Relationships xmlns="http://schemas.openxmlformats.org/package/2006/relationships"><Relationship Id="rId1" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/officeDocument" Target="xl/workbook.xml"/><Relationship Id="rId2" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/extended-properties" Target="docProps/app.xml"/></Relationships>
        """;

    /// <summary>Saves a workbook without author or timestamp.</summary>
    public static byte[] Write(XLWorkbook workbook)
    {
        using var package = new MemoryStream();
        workbook.SaveAs(package);
        using var bytes = new MemoryStream();
        Pack(package, bytes);
        return bytes.ToArray();
    }

    private static void Pack(Stream package, Stream destination)
    {
        using var from = new ZipArchive(package, ZipArchiveMode.Read);
        using var to = new ZipArchive(destination, ZipArchiveMode.Create, leaveOpen: true);
        foreach (var entry in from.Entries.Where(entry => !entry.Name.EndsWith(".psmdcp", StringComparison.Ordinal))
            .OrderBy(entry => entry.FullName, StringComparer.Ordinal))
        {
            var copy = to.CreateEntry(entry.FullName, CompressionLevel.Optimal);
            copy.LastWriteTime = EntryTime;
            using var target = copy.Open();
            if (entry.FullName == "_rels/.rels")
            {
                target.Write(Encoding.UTF8.GetBytes(Relationships));
                continue;
            }

            using var source = entry.Open();
            source.CopyTo(target);
        }
    }
}
