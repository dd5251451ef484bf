using System.Collections;
using System.Numerics;

namespace Trading.Drawing;

/// <summary>Draws closed outlines in black and white, without a native library.</summary>
internal static class OutlineRasterizer
{
    /// <summary>Inks the pixels whose centres are inside the outline, by the non-zero winding rule.</summary>
    public static void Fill(BitArray pixels, int width, IEnumerable<Vector2[]> figures, Matrix3x2 toPixels)
    {
        var height = pixels.Length / width;
        var rows =
            from figure in figures
            let points = Array.ConvertAll(figure, point => Vector2.Transform(point, toPixels))
            from edge in points.Zip([.. points[1..], points[0]], (start, end) => (From: start, To: end))
            let top = Pixel(Math.Min(edge.From.Y, edge.To.Y), height)
            from row in Enumerable.Range(top, Pixel(Math.Max(edge.From.Y, edge.To.Y), height) - top)
            let x = float.Lerp(edge.From.X, edge.To.X, (row + 0.5f - edge.From.Y) / (edge.To.Y - edge.From.Y))
            group (Pixel(x, width), Math.Sign(edge.To.Y - edge.From.Y)) by row;
        foreach (var row in rows)
        {
            var (start, winding) = (0, 0);
            foreach (var (end, direction) in row.Order())
            {
                for (var column = start; winding != 0 && column < end; column++)
                {
                    pixels[(row.Key * width) + column] = true;
                }

                (start, winding) = (end, winding + direction);
            }
        }
    }

    private static int Pixel(float position, int limit) => (int)Math.Clamp(MathF.Ceiling(position - 0.5f), 0, limit);
}
