using System.Drawing;
using System.Numerics;
using Trading.Documents.Layout;

namespace Trading.Documents;

/// <summary>An A4 page of black shapes, without text or fonts. Positions are millimetres from the top left.</summary>
public sealed class OutlinePage
{
    internal Drawing Drawing { get; } = PageFlow.A4(landscape: false);

    /// <summary>Fills polygons by the non-zero winding rule.</summary>
    public void Fill(IEnumerable<Vector2[]> polygons)
    {
        if (polygons.Where(polygon => polygon.Length > 2).ToArray() is { Length: > 0 } figures)
        {
            Drawing.Marks.Add(new ShapeMark(figures, null, Color.Black));
        }
    }

    /// <summary>Draws a line between two points, or the border of a polygon.</summary>
    public void Stroke(float width, params Vector2[] points) => Drawing.Marks.Add(new ShapeMark([points], width, Color.Black));
}
