using System.Globalization;
using System.Text;

namespace Trading.Web.Tests.Tendering.Viewer;

/// <summary>A PDF laid out like a scanner's: not linearized, with a flat page tree and each page beside its picture.</summary>
internal static class ScannedPdf
{
    /// <summary>Writes a PDF in which each page is an image of 500,000 random, incompressible bytes.</summary>
    /// <param name="picture">
    /// 625 by 800 grey pixels to show on every page instead. The last row stays random, because OCR reads a repeated
    /// picture only once.
    /// </param>
    public static void Write(Stream output, int pages, byte[]? picture = null, int seed = 1)
    {
        var (offsets, position, pixels, random) = (new List<long>(), 0L, new byte[500_000], new Random(seed));
        void Put(byte[] bytes)
        {
            output.Write(bytes);
            position += bytes.Length;
        }

        void Text(string text) => Put(Encoding.ASCII.GetBytes(text));

        void Add(string entries, byte[]? data = null)
        {
            offsets.Add(position);
            Text($"{offsets.Count} 0 obj<<{entries}{(data is null ? ">>" : $"/Length {data.Length}>>stream\n")}");
            Put(data ?? []);
            Text(data is null ? "endobj\n" : "\nendstream endobj\n");
        }

        Text("%PDF-1.4\n");
        Add("/Type/Catalog/Pages 2 0 R");
        Add($"/Type/Pages/Count {pages}/Kids[{string.Join(' ', Enumerable.Range(0, pages).Select(i => $"{4 + (2 * i)} 0 R"))}]");
        Add("", [.. "595 0 0 842 0 0 cm /Scan Do"u8]);
        for (var i = 0; i < pages; i++)
        {
            random.NextBytes(pixels);
            picture?.AsSpan(..^625).CopyTo(pixels);
            Add($"/Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 3 0 R/Resources<</XObject<</Scan {5 + (2 * i)} 0 R>>>>");
            Add("/Type/XObject/Subtype/Image/Width 625/Height 800/ColorSpace/DeviceGray/BitsPerComponent 8", pixels);
        }

        var table = string.Concat(offsets.Select(offset => string.Create(CultureInfo.InvariantCulture, $"{offset:D10} 00000 n \n")));
        Text($"xref\n0 {offsets.Count + 1}\n0000000000 65535 f \n{table}trailer<</Size {offsets.Count + 1}/Root 1 0 R>>\nstartxref\n{position}\n%%EOF");
    }
}
