using System.Globalization;
using System.Text;
using SixLabors.Fonts;

namespace Trading.Evaluation.Printing;

/// <summary>Caches a font's glyphs as PDF drawing operators for all documents. Dimensions are in thousandths of an em.</summary>
public sealed class PdfGlyphs(FontFamily family)
{
    private const float Em = 1000;

    /// <summary>The offset between the font library's origin, the top of the line, and PDF's origin, the baseline.</summary>
    private const float Ascent = 880;

    private readonly Lock _gate = new();
    private readonly Font _font = family.CreateFont(Em);
    private readonly Dictionary<Rune, (float Width, byte[] Drawing)> _cache = [];

    /// <summary>Returns a character's glyph, or an empty box if the font lacks it.</summary>
    internal (float Width, byte[] Drawing) Of(Rune letter)
    {
        lock (_gate)
        {
            if (!_cache.TryGetValue(letter, out var glyph))
            {
                var (options, paths) = (new TextOptions(_font), new StringBuilder());
                var width = Rune.IsWhiteSpace(letter) ? (letter.IsAscii ? Em / 3 : Em) : TextMeasurer.MeasureAdvance(letter.ToString(), options).Width;
                new PdfOutline(paths).Render(letter.ToString(), options);
                _cache[letter] = glyph = (width, PdfFile.Stream(
                    $"{PdfFile.Number(width)} 0 d0\n"
                        + (paths.Length == 0
                            ? ""
                            : $"1 0 0 -1 0 {PdfFile.Number(Ascent)} cm\n{Upright(letter, options)}{paths}f\n")));
            }

            return glyph;
        }
    }

    /// <summary>
    /// Returns a PDF transform that corrects punctuation that the font library draws in its vertical-text form. A
    /// bracket is rotated back about the centre of its em square, and a colon or semicolon is moved from right to left.
    /// </summary>
    private static string Upright(Rune letter, TextOptions options)
    {
        var ink = TextMeasurer.MeasureBounds(letter.ToString(), options);
        if (letter.Value is '：' or '；' && ink.Left > Em / 2)
        {
            return $"1 0 0 1 {PdfFile.Number(Em - ink.Left - ink.Right)} 0 cm\n";
        }

        if (letter.IsAscii
            || Rune.GetUnicodeCategory(letter)
                is not (UnicodeCategory.OpenPunctuation or UnicodeCategory.ClosePunctuation)
            || ink.Width <= ink.Height)
        {
            return "";
        }

        var square = TextMeasurer.MeasureBounds("国", options);
        var middle = (square.Top + square.Bottom) / 2;
        return $"0 -1 1 0 {PdfFile.Number((Em / 2) - middle)} {PdfFile.Number((Em / 2) + middle)} cm\n";
    }
}
