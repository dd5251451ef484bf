using System.Globalization;
using System.Text;

namespace Trading.Evaluation.Printing;

/// <summary>
/// Writes searchable text into one PDF. Glyphs are embedded as Type 3 fonts, so that the file looks the same
/// everywhere.
/// </summary>
/// <param name="glyphs">
/// The glyphs of the font to embed, or null if no font is available. In that case the PDF refers to the Song typeface
/// (宋体), which the viewer must supply.
/// </param>
internal sealed class PdfTextWriter(PdfGlyphs? glyphs)
{
    /// <summary>
    /// The number of glyphs per Type 3 font. It is 100 because a block of a ToUnicode map holds at most that many
    /// entries.
    /// </summary>
    private const int GlyphsPerFont = 100;

    private readonly OrderedDictionary<Rune, int> _used = [];

    /// <summary>Returns a character's width in ems.</summary>
    public float WidthOf(Rune letter) => glyphs is null ? (letter.IsAscii ? 0.5f : 1) : glyphs.Of(letter).Width / 1000;

    /// <summary>Returns the PDF operators that draw a text at the given font size.</summary>
    public string Show(string text, float size)
    {
        if (glyphs is null)
        {
            return $"/F0 {PdfFile.Number(size)} Tf <{Hex(text)}> Tj";
        }

        var (shown, font) = (new StringBuilder(), -1);
        foreach (var letter in text.EnumerateRunes())
        {
            _used.TryAdd(letter, _used.Count);
            var place = _used[letter];
            if (place / GlyphsPerFont != font)
            {
                shown.Append(font < 0 ? "" : "> Tj ").Append(CultureInfo.InvariantCulture, $"/F{font = place / GlyphsPerFont} {PdfFile.Number(size)} Tf <");
            }

            shown.Append(CultureInfo.InvariantCulture, $"{place % GlyphsPerFont:X2}");
        }

        return shown.Append(font < 0 ? "" : "> Tj").ToString();
    }

    /// <summary>
    /// Adds the fonts needed for the text written so far to the PDF. Returns the <c>/Font</c> entry for the pages'
    /// resource dictionary.
    /// </summary>
    public string AddTo(PdfFile pdf)
    {
        string[] fonts = glyphs is null
            ? [AddFallbackFont(pdf)]
            : [.. _used.Keys.Chunk(GlyphsPerFont).Select(letters => AddEmbeddedFont(pdf, letters, glyphs))];
        return "/Font " + pdf.Add($"<< {string.Join(' ', fonts.Select((font, number) => FormattableString.Invariant($"/F{number} {font}")))} >>");
    }

    private static string AddEmbeddedFont(PdfFile pdf, Rune[] letters, PdfGlyphs glyphs)
    {
        string Each(Func<Rune, int, FormattableString> write) =>
            string.Concat(letters.Select((letter, code) => FormattableString.Invariant(write(letter, code))));
        var toUnicode = pdf.Add(PdfFile.Stream(FormattableString.Invariant($"""
            /CIDInit /ProcSet findresource begin 12 dict begin begincmap
            /CMapName /Adobe-Identity-UCS def /CMapType 2 def
            1 begincodespacerange <00> <FF> endcodespacerange
            {letters.Length} beginbfchar
            {Each((letter, code) => $"<{code:X2}> <{Hex(letter.ToString())}>\n")}endbfchar
            endcmap CMapName currentdict /CMap defineresource pop end end
            """)));
        return pdf.Add($"""
            << /Type /Font /Subtype /Type3 /FontBBox [-200 -400 1400 1200] /FontMatrix [0.001 0 0 0.001 0 0] /Resources << >> /ToUnicode {toUnicode}
            /FirstChar 0 /LastChar {letters.Length - 1} /Widths [{Each((letter, _) => $"{PdfFile.Number(glyphs.Of(letter).Width)} ")}]
            /Encoding << /Type /Encoding /Differences [0 {Each((_, code) => $"/g{code} ")}] >>
            /CharProcs << {Each((letter, code) => $"/g{code} {pdf.Add(glyphs.Of(letter).Drawing)} ")}>> >>
            """);
    }

    private static string AddFallbackFont(PdfFile pdf)
    {
        var descriptor = pdf.Add(
            $"<< /Type /FontDescriptor /FontName /STSong-Light /Flags 6 /FontBBox [-25 -254 1000 880] /ItalicAngle 0 /Ascent 880 /Descent -120 /CapHeight 880 /StemV 93 >>");
        var font = pdf.Add($"""
            << /Type /Font /Subtype /CIDFontType0 /BaseFont /STSong-Light /FontDescriptor {descriptor} /DW 1000 /W [1 95 500]
            /CIDSystemInfo << /Registry (Adobe) /Ordering (GB1) /Supplement 4 >> >>
            """);
        return pdf.Add($"<< /Type /Font /Subtype /Type0 /BaseFont /STSong-Light /Encoding /UniGB-UTF16-H /DescendantFonts [{font}] >>");
    }

    private static string Hex(string text) => Convert.ToHexString(Encoding.BigEndianUnicode.GetBytes(text));
}
