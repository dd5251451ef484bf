using System.Collections.Concurrent;
using PdfSharp.Drawing;
using PdfSharp.Fonts;
using PdfSharp.Pdf;
using Trading.Documents.Fonts;

namespace Trading.Documents.Pdf;

/// <summary>Gives the documents' fonts to PDFsharp, which accepts one resolver per process.</summary>
internal sealed class PdfFonts : IFontResolver
{
    private static readonly ConcurrentDictionary<string, byte[]> Files = new(StringComparer.OrdinalIgnoreCase);

    static PdfFonts() => GlobalFontSettings.FontResolver = new PdfFonts();

    public static XFont Of(TrueTypeFont font, double size)
    {
        Files.TryAdd(font.Name, font.Bytes);
        return new XFont(font.Name, size, XFontStyleEx.Regular, new XPdfFontOptions(PdfFontEncoding.Unicode));
    }

    public FontResolverInfo? ResolveTypeface(string familyName, bool bold, bool italic) =>
        Files.ContainsKey(familyName) ? new FontResolverInfo(familyName) : null;

    public byte[] GetFont(string faceName) => Files[faceName];
}
