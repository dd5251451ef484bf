using System.Collections;
using System.Numerics;
using SixLabors.Fonts;
using Trading.Drawing;

namespace Trading.Cli.Letters;

/// <summary>A page as black and white pixels, for printers without PDF.</summary>
internal sealed class RasterPage(FontFamily family, PwgRaster format) : ILetterPage
{
    private readonly List<BitArray> _sheets = [new(format.Width * format.Height)];
    private readonly float _scale = format.Dpi / 25.4f;

    public void Write(float x, float y, float size, string text, float width = 0)
    {
        var figures = GlyphOutlines.Of(family.CreateFont(size), text, new(x, y), width);
        Fill(figures, _scale);
    }

    public void Line(float x1, float y1, float x2, float y2, float width = 0.2f)
    {
        var (from, to) = (new Vector2(x1, y1) * _scale, new Vector2(x2, y2) * _scale);
        var side = Vector2.Normalize(new Vector2(y1 - y2, x2 - x1)) * Math.Max(1, width * _scale) / 2;
        Fill([[from + side, to + side, to - side, from - side]], 1);
    }

    public void Box(float x, float y, float width, float height)
    {
        Line(x, y, x + width, y);
        Line(x, y + height, x + width, y + height);
        Line(x, y, x, y + height);
        Line(x + width, y, x + width, y + height);
    }

    public void NextSheet() => _sheets.Add(new(format.Width * format.Height));

    public byte[] ToDocument() => format.Encode(_sheets);

    private void Fill(IEnumerable<Vector2[]> figures, float scale) =>
        OutlineRasterizer.Fill(_sheets[^1], format.Width, figures, Matrix3x2.CreateScale(scale));
}
