using SixLabors.Fonts;
using Trading.Documents;
using Trading.Drawing;

namespace Trading.Cli.Letters;

/// <summary>A page as PDF. Text is drawn as outlines, so the printer needs no font and a spooler cannot index the names.</summary>
internal sealed class PdfPage(FontFamily family) : ILetterPage
{
    /// <summary>The size of A4 in millimetres.</summary>
    public const float Width = 210, Height = 297;

    private readonly List<OutlinePage> _pages = [new()];

    public void Write(float x, float y, float size, string text, float width = 0) =>
        _pages[^1].Fill(GlyphOutlines.Of(family.CreateFont(size), text, new(x, y), width));

    public void Line(float x1, float y1, float x2, float y2, float width = 0.2f) => _pages[^1].Stroke(width, new(x1, y1), new(x2, y2));

    public void Box(float x, float y, float width, float height) =>
        _pages[^1].Stroke(0.2f, new(x, y), new(x + width, y), new(x + width, y + height), new(x, y + height));

    public void NextSheet() => _pages.Add(new());

    public byte[] ToDocument() => DocumentRenderer.Print(_pages);
}
