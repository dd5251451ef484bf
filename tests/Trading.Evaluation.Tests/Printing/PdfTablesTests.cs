using SixLabors.Fonts;
using Trading.Evaluation.Printing;
using UglyToad.PdfPig;

namespace Trading.Evaluation.Tests.Printing;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class PdfTablesTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void An_independent_PDF_reader_finds_all_text_within_the_page_margins(bool hasFont)
    {
        var fonts = new FontCollection();
        fonts.Add(Path.Combine(AppContext.BaseDirectory, "fonts", "NotoSerifSC_400Regular.ttf"));
        var glyphs = hasFont ? new PdfGlyphs(Assert.NotNull(ChineseFont.Among(fonts))) : null;
        var many = string.Concat(Enumerable.Range(0x6100, 250).Select(char.ConvertFromUtf32));
        TextTable[] tables =
        [
            new("唱标", ["序号", "内容"], [.. Enumerable.Range(1, 80).Select(row => new[] { $"R{row}", "(测试)\\\0\n乙" }), ["长", string.Concat(Enumerable.Repeat(many, 20))]]),
            new("空表", ["无"], []),
        ];

        var (bytes, pages) = PdfTables.Write(glyphs, "卷内目录", tables);

        using var pdf = PdfDocument.Open(bytes, ParsingOptions.LenientParsingOff);
        var text = string.Concat(pdf.GetPages().Select(page => page.Text));
        Assert.InRange(pages, 4, 8);
        Assert.Equal(pages, pdf.NumberOfPages);
        Assert.StartsWith("卷内目录唱标序号内容R1(测试)\\乙R2", text, StringComparison.Ordinal);
        Assert.Equal(5_000, text.Count(many.Contains));
        Assert.DoesNotContain("空表", text, StringComparison.Ordinal);
        Assert.All(pdf.GetPages(), page => Assert.Contains("序号内容", page.Text, StringComparison.Ordinal));
        Assert.All(pdf.GetPages().SelectMany(page => page.Letters), letter => Assert.True(letter.EndBaseLine is { X: > 40 and < 555, Y: > 20 and < 800 }));
        Assert.Equal(bytes, PdfTables.Write(glyphs, "卷内目录", tables).Pdf);
    }
}
