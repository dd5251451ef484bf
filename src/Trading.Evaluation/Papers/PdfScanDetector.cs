using UglyToad.PdfPig.Content;
using UglyToad.PdfPig.Geometry;

namespace Trading.Evaluation.Papers;

/// <summary>Tells which PDF pages need OCR to be searched.</summary>
internal static class PdfScanDetector
{
    /// <summary>A header, a caption, a watermark and a page number together have fewer letters.</summary>
    private const int BodyLetters = 200;

    /// <summary>Some print drivers turn text into outlines, of which a character has several.</summary>
    private const int OutlinedTextShapes = 300;

    public static bool IsScan(Page page)
    {
        try
        {
            var pictures = page.GetImages().Select(image => image.BoundingBox);
            var area = page.Width * page.Height;
            if (page.Letters.Count < BodyLetters)
            {
                // Some scanners cut a page into strips.
                return pictures.Sum(box => box.Area) >= area * PaperPage.ScanShare
                    || page.Paths.Sum(path => path.Count(shape => shape.Commands.Count > 6)) >= OutlinedTextShapes;
            }

            // Amid text, a small picture is a logo. One under much text is a background, or has a text layer.
            return pictures.Any(box =>
                box.Area >= area / 5 && page.Letters.Count(letter => box.Contains(letter.Location)) < BodyLetters);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // A picture that PdfPig cannot list must not cost the file its text.
            return true;
        }
    }
}
