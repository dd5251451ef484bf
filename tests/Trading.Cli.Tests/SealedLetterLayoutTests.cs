using Trading.Cli.Letters;
using Trading.Drawing;
using Trading.Grains.Draws;

namespace Trading.Cli.Tests;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class SealedLetterLayoutTests
{
    [Fact]
    public void An_expert_who_will_not_attend_is_struck_out_and_never_listed_as_a_reserve()
    {
        var content = Content(
            new(0, "A01", true, Answer: SeatAnswer.Declines), new(1, "A01", true, Answer: SeatAnswer.Accepts),
            new(2, "A01", false, IsPassedOver: true), new(3, "A01", true), new(4, "A01", false), new(5, "B01", false));

        Assert.Equal(
            ["1 测试1 确认参加", "2 测试3 尚未确认", "候补 1 测试4 ", "候补 1 测试5 ", "不参加 测试0 答复不能参加", "不参加 测试2 同单位已抽中"],
            content.Rows.Select(row => $"{row.Cells[0]} {row.Cells[1]} {row.Cells[^1]}"));
        Assert.Equal(content.Rows[^2..], content.Rows.Where(row => row.IsStruckOut));
    }

    [Fact]
    public void The_letter_for_the_largest_draw_lists_every_expert_and_has_no_personal_data_on_its_covers()
    {
        var count = DrawTerms.TakeLimit + DrawTerms.ReserveLimit;
        var content = Content([.. Enumerable.Range(0, count).Select(place => new LetterEntry(place, "A01", place < DrawTerms.TakeLimit))]);
        var page = new TextPage();

        SealedLetterLayout.Write(page, "E1 第 2 份", content, DateTimeOffset.UnixEpoch);

        Assert.Contains("道路工程", page.Sheets[0], StringComparison.Ordinal);
        Assert.DoesNotMatch("测试|555|某单位", page.Sheets[0] + page.Sheets[^1]);
        Assert.All(page.Sheets, sheet => Assert.Contains("E1 第 2 份", sheet, StringComparison.Ordinal));
        Assert.Equal(count, page.Sheets.Sum(sheet => sheet.AsSpan().Count("测试")));
    }

    [Fact]
    public void Brackets_are_printed_upright()
    {
        var font = ChineseFontLocator.LoadBundled().CreateFont(10);
        Assert.All("（）〔〕【】", bracket =>
        {
            var points = GlyphOutlines.Of(font, $"{bracket}", default, 0).SelectMany(figure => figure).ToArray();
            Assert.True(points.Max(one => one.Y) - points.Min(one => one.Y) > points.Max(one => one.X) - points.Min(one => one.X));
        });
    }

    [Fact]
    public void Uncommon_characters_of_names_are_printed_in_the_bundled_font()
    {
        var font = ChineseFontLocator.Choose(ChineseFontLocator.Find(null), Content() with { Project = "喆堃镕䶮·（）" });

        Assert.Equal("Noto Serif SC", font.Name);
    }

    [Fact]
    public void A_character_that_no_font_has_stops_the_letter_and_is_not_revealed()
    {
        const string Rare = "\U0002A6A5";

        var refusal = Assert.Throws<CliException>(
            () => ChineseFontLocator.Choose([ChineseFontLocator.LoadBundled()], Content() with { Project = Rare }));

        Assert.Contains("--font", refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain(Rare, refusal.Message, StringComparison.Ordinal);
    }

    private static LetterContent Content(params LetterEntry[] entries) => LetterContent.Of(
        new LetterJob(DrawId.Create("E1"), 2, "", new(default, ""), [], [], [], DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch, false)
        {
            Project = "道路工程", Entries = [.. entries],
        },
        new SealedExpertLetter("E1", [.. entries.Select(one => new SealedLetterExpert(one.Place, $"测试{one.Place}", "某单位", "555"))]));

    private sealed class TextPage : ILetterPage
    {
        public List<string> Sheets { get; } = [""];

        public void Write(float x, float y, float size, string text, float width = 0) => Sheets[^1] += text + "\n";

        public void Line(float x1, float y1, float x2, float y2, float width = 0.2f) => Assert.InRange(y2, 0, PdfPage.Height);

        public void Box(float x, float y, float width, float height) => Assert.InRange(x + width, 0, PdfPage.Width);

        public void NextSheet() => Sheets.Add("");

        public byte[] ToDocument() => [];
    }
}
