using System.Globalization;
using System.Numerics;
using System.Text;
using SixLabors.Fonts;

namespace Trading.Evaluation.Printing;

/// <summary>Renders glyph outlines as PDF path operators.</summary>
public sealed class PdfOutline(StringBuilder content) : IGlyphRenderer
{
    private Vector2 _at;

    public void BeginText(in FontRectangle bounds)
    {
    }

    public void EndText()
    {
    }

    public bool BeginGlyph(in FontRectangle bounds, in GlyphRendererParameters parameters) => true;

    public void EndGlyph()
    {
    }

    public void BeginFigure()
    {
    }

    public void EndFigure() => content.Append("h\n");

    public void MoveTo(Vector2 point) => To(point, "m");

    public void LineTo(Vector2 point) => To(point, "l");

    /// <summary>Converts to a cubic curve, the only kind that PDF supports.</summary>
    public void QuadraticBezierTo(Vector2 secondControlPoint, Vector2 point) =>
        CubicBezierTo(_at + ((secondControlPoint - _at) * 2 / 3), point + ((secondControlPoint - point) * 2 / 3), point);

    public void CubicBezierTo(Vector2 secondControlPoint, Vector2 thirdControlPoint, Vector2 point)
    {
        content.Append(
            CultureInfo.InvariantCulture,
            $"{PdfFile.Number(secondControlPoint.X)} {PdfFile.Number(secondControlPoint.Y)} {PdfFile.Number(thirdControlPoint.X)} {PdfFile.Number(thirdControlPoint.Y)} ");
        To(point, "c");
    }

    public TextDecorations EnabledDecorations() => TextDecorations.None;

    public void SetDecoration(TextDecorations textDecorations, Vector2 start, Vector2 end, float thickness)
    {
    }

    private void To(Vector2 point, string operation)
    {
        content.Append(CultureInfo.InvariantCulture, $"{PdfFile.Number(point.X)} {PdfFile.Number(point.Y)} {operation}\n");
        _at = point;
    }
}
