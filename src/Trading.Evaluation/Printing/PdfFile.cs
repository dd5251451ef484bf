using System.Globalization;
using System.IO.Compression;
using System.Text;

namespace Trading.Evaluation.Printing;

/// <summary>
/// Builds an A4 PDF in memory. The file contains no timestamps, so the same content always produces the same bytes.
/// </summary>
public sealed class PdfFile
{
    /// <summary>Width and height of A4, in points.</summary>
    public const float Width = 595.276f, Height = 841.89f;

    private readonly List<byte[]> _objects = [];

    /// <summary>Formats a number in PDF syntax.</summary>
    public static string Number(float value) => value.ToString("0.###", CultureInfo.InvariantCulture);

    /// <summary>Creates a compressed stream object.</summary>
    public static byte[] Stream(string content)
    {
        using var packed = new MemoryStream();
        using (var zlib = new ZLibStream(packed, CompressionLevel.Optimal, leaveOpen: true))
        {
            zlib.Write(Encoding.ASCII.GetBytes(content));
        }

        return [.. Ascii($"<< /Length {packed.Length} /Filter /FlateDecode >>\nstream\n"), .. packed.ToArray(), .. "\nendstream"u8];
    }

    /// <summary>Adds an object to the PDF and returns its indirect reference, such as <c>3 0 R</c>.</summary>
    public string Add(byte[] body)
    {
        _objects.Add(body);
        return Reference(_objects.Count);
    }

    /// <inheritdoc cref="Add(byte[])"/>
    public string Add(FormattableString body) => Add(Ascii(body));

    /// <summary>Completes the document and returns its bytes.</summary>
    /// <param name="pages">Each page's content, from <see cref="Stream"/>.</param>
    /// <param name="resources">The entries of the resource dictionary that all pages share.</param>
    public byte[] Finish(IReadOnlyList<byte[]> pages, string resources)
    {
        var tree = Reference(_objects.Count + (2 * pages.Count) + 1);
        string[] kids =
        [
            .. pages.Select(page => Add(
                $"<< /Type /Page /Parent {tree} /MediaBox [0 0 {Width} {Height}] /Resources << {resources} >> /Contents {Add(page)} >>"))
        ];
        Add($"<< /Type /Pages /Kids [{string.Join(' ', kids)}] /Count {kids.Length} >>");
        var root = Add($"<< /Type /Catalog /Pages {tree} >>");

        using var pdf = new MemoryStream();
        var table = new StringBuilder().Append(CultureInfo.InvariantCulture, $"xref\n0 {_objects.Count + 1}\n0000000000 65535 f \n");
        pdf.Write("%PDF-1.4\n"u8);
        foreach (var (index, body) in _objects.Index())
        {
            table.Append(CultureInfo.InvariantCulture, $"{pdf.Position:D10} 00000 n \n");
            pdf.Write(Ascii($"{index + 1} 0 obj\n"));
            pdf.Write(body);
            pdf.Write("\nendobj\n"u8);
        }

        pdf.Write(Ascii($"{table}trailer\n<< /Size {_objects.Count + 1} /Root {root} >>\nstartxref\n{pdf.Position}\n%%EOF\n"));
        return pdf.ToArray();
    }

    private static string Reference(int number) => FormattableString.Invariant($"{number} 0 R");

    private static byte[] Ascii(FormattableString text) => Encoding.ASCII.GetBytes(FormattableString.Invariant(text));
}
