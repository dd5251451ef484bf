using System.Numerics;
using SixLabors.Fonts;

namespace Trading.Drawing;

/// <summary>Flattens the outlines of a text into polygons.</summary>
internal sealed class GlyphOutlines : IGlyphRenderer
{
    private const int CurveSteps = 8;
    private const float DotsPerMillimetre = 12;

    /// <summary>
    /// Punctuation that the font library wrongly renders in its vertical form in horizontal text. Each mark is replaced
    /// by the character at the same index in <c>Substitutes</c>.
    /// </summary>
    private const string Rotated = "（）〔〕【】〖〗［］｛｝〈〉《》「」『』—–＿：；";
    private const string Substitutes = "()[][][][]{}<>«»“”‘’--_:;";

    private readonly List<List<Vector2>> _figures = [];
    private Vector2 _current;

    /// <summary>
    /// Returns the glyph outlines of one line of text as polygons, in millimetres. Text wider than
    /// <paramref name="width"/> is squeezed to fit; 0 means no limit.
    /// </summary>
    public static IEnumerable<Vector2[]> Of(Font font, string text, Vector2 corner, float width)
    {
        text = string.Concat(text.Select(mark => Rotated.IndexOf(mark, StringComparison.Ordinal) is >= 0 and var at ? Substitutes[at] : mark));
        var (options, outlines) = (new TextOptions(font) { Dpi = DotsPerMillimetre * 25.4f }, new GlyphOutlines());
        var length = TextMeasurer.MeasureAdvance(text, options).Width / DotsPerMillimetre;
        var scale = new Vector2(width > 0 && length > width ? width / length : 1, 1) / DotsPerMillimetre;
        outlines.Render(text, options);
        return outlines._figures.Select(figure => figure.Select(point => corner + (point * scale)).ToArray());
    }

    public void MoveTo(Vector2 point) => _figures.Add([_current = point]);

    public void LineTo(Vector2 point) => _figures[^1].Add(_current = point);

    public void QuadraticBezierTo(Vector2 secondControlPoint, Vector2 point) => Curve(_current, secondControlPoint, point);

    public void CubicBezierTo(Vector2 secondControlPoint, Vector2 thirdControlPoint, Vector2 point) =>
        Curve(_current, secondControlPoint, thirdControlPoint, point);

    public void EndFigure()
    {
    }

    public void EndGlyph()
    {
    }

    public bool BeginGlyph(in FontRectangle bounds, in GlyphRendererParameters parameters) => true;

    public TextDecorations EnabledDecorations() => TextDecorations.None;

    public void BeginFigure()
    {
    }

    public void BeginText(in FontRectangle bounds)
    {
    }

    public void EndText()
    {
    }

    public void SetDecoration(TextDecorations textDecorations, Vector2 start, Vector2 end, float thickness)
    {
    }

    private static Vector2 PointAt(ReadOnlySpan<Vector2> controls, float t) =>
        controls.Length == 1 ? controls[0] : Vector2.Lerp(PointAt(controls[..^1], t), PointAt(controls[1..], t), t);

    private void Curve(params ReadOnlySpan<Vector2> controls)
    {
        for (var step = 1; step <= CurveSteps; step++)
        {
            LineTo(PointAt(controls, (float)step / CurveSteps));
        }
    }
}
