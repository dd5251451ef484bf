using Trading.Evaluation.Papers;
using Trading.Grains.Evaluations;
using Trading.Parsing;
using Trading.Parsing.Tests;
using Trading.Scans;
using Trading.Web.Tendering.Scans;

namespace Trading.Web.Tests.Tendering.Scans;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class ScanReaderTests
{
    private static readonly ParserQueue Workers = ParserQueue.CreateSandboxed(1);

    /// <summary>The start of a JPEG file, with an EXIF orientation.</summary>
    private static readonly byte[] TurnClockwise = Convert.FromHexString(
        "FFD8FFE100224578696600004D4D002A00000008000101120003000000010006000000000000");

    [Fact]
    public async Task A_sideways_certificate_below_a_typed_caption_is_found_by_its_title()
    {
        var pdf = ScanSamples.Pdf(degrees: 270);
        var typed = PagedPaper.Read(new MemoryStream(pdf), "a.pdf");
        Assert.Equal([false, true], typed.Pages.Select(page => page.IsScan));

        var lines = RecognizedPage.WithoutTyped((await Read(pdf, 2))!, typed.Pages[1].Text);
        var page = RecognizedPage.Merge(typed.Pages[1], lines);

        AssertTitleAt(0.22, 0.5, lines);
        Assert.Contains(ScanSamples.Title, page.Headings);
        Assert.Contains(ScanSamples.Number, page.Text, StringComparison.Ordinal);
        Assert.Equal(1, page.Text.AsSpan().Count(ScanSamples.Caption));
    }

    [Fact]
    public async Task The_picture_of_a_page_shows_its_electronic_seal()
    {
        var pdf = """
            %PDF-1.7
            1 0 obj<</Type/Catalog/Pages 2 0 R/AcroForm<</Fields[4 0 R]/SigFlags 3>>>>endobj
            2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj
            3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Annots[4 0 R]>>endobj
            4 0 obj<</Type/Annot/Subtype/Widget/FT/Sig/T(Seal)/F 4/P 3 0 R/Rect[200 300 320 420]/AP<</N 5 0 R>>>>endobj
            5 0 obj<</Type/XObject/Subtype/Form/BBox[0 0 9 9]/Length 21>>stream
            1 0 0 rg 0 0 9 9 re f
            endstream endobj
            trailer<</Root 1 0 R>>
            """u8.ToArray();

        var drawn = await Workers.Run(new MemoryStream(pdf), (1, PageView.Whole), PagePicture.Draw, default, ScanReader.Budget);

        using var picture = SkiaSharp.SKBitmap.Decode(drawn.Value);
        Assert.True(picture.GetPixel(picture.Width / 2, picture.Height / 2) is { Red: > 200, Green: < 80 });
    }

    [Fact]
    public async Task An_upside_down_page_of_a_tiff_file_is_read()
    {
        var tiff = ScanSamples.TiffOf(0, 180);
        Assert.Equal(2, TiffPages.Count(new MemoryStream(tiff), 10));
        AssertTitleAt(0.5, 0.78, await Read(tiff, 2));
    }

    [Fact]
    public async Task A_photograph_is_turned_as_the_browser_turns_it() =>
        AssertTitleAt(0.78, 0.5, await Read([.. TurnClockwise, .. ScanSamples.Jpeg()[2..]], 1));

    [Fact]
    public async Task A_photograph_with_more_pixels_than_a_page_needs_is_read_at_its_place()
    {
        using var certificate = ScanSamples.Certificate();
        using var large = certificate.Resize(new SkiaSharp.SKSizeI(3_200, 3_200), SkiaSharp.SKSamplingOptions.Default);
        var jpeg = large.Encode(SkiaSharp.SKEncodedImageFormat.Jpeg, 80).ToArray();

        AssertTitleAt(0.5, 0.22, await Read(jpeg, 1));
        AssertTitleAt(0.78, 0.5, await Read([.. TurnClockwise, .. jpeg[2..]], 1));
    }

    [Fact]
    public async Task A_picture_in_an_ofd_file_is_read_at_its_place()
    {
        var ofd = new MemoryStream(ScanDocuments.Ofd());
        Assert.Equal([false, true], OfdScans.Find(ofd, 100).Pages.Select(page => page.IsScan));
        var read = await Workers.Run(ofd, new ScanRequest(2), OfdScans.Read, default, ScanReader.Budget);
        AssertTitleAt(0.5, 0.61, read.Value?.Lines);
    }

    [Fact]
    public async Task Text_that_an_ofd_file_draws_as_curves_is_read()
    {
        var ofd = new MemoryStream(ScanDocuments.OutlinedOfd());
        Assert.Equal([false, true], OfdScans.Find(ofd, 100).Pages.Select(page => page.IsScan));
        var read = await Workers.Run(ofd, new ScanRequest(2), OfdScans.Read, default, ScanReader.Budget);
        Assert.Contains(read.Value!.Lines, line => line.Text == ScanSamples.Title);
    }

    [Fact]
    public async Task A_long_screenshot_is_read_in_tiles_and_a_longer_one_is_unread()
    {
        AssertTitleAt(0.5, 0.5, await Read(ScanSamples.Screenshot(1_000, 6_000), 1));
        Assert.Null(await Read(ScanSamples.Screenshot(400, 400 * (PageTiles.Maximum + 1)), 1));
    }

    [Fact]
    public async Task The_terms_of_a_scanned_tender_document_are_read()
    {
        using var page = ScanSamples.Page(500, 300, ["最高限价：90万元", "投标有效期：60天"]);
        var options = new ParserOptions { OcrWorkers = 1 };
        var png = new MemoryStream(page.Encode(SkiaSharp.SKEncodedImageFormat.Png, 100).ToArray());

        var reading = await TenderPageRecognizer.CreateParser(options, new OcrEngine(options), () => new MemoryStream())
            .Read(png, "a.png", null, default);

        Assert.Equal(["900000", "60"], reading.Facts.Select(fact => fact.Value));
        Assert.Empty(reading.Content.Unread);
    }

    [Fact]
    public async Task Amounts_within_lines_keep_their_repeated_digits()
    {
        string[] text = ["本项目的中标金额为11000088元整", "合同价款总计990011.00元其中含税", "有效期至2033年11月11日为止"];
        using var page = ScanSamples.Page(500, 300, text);

        var lines = await Read(page.Encode(SkiaSharp.SKEncodedImageFormat.Png, 100).ToArray(), 1);

        Assert.Equal(text, lines!.Select(line => line.Text));
    }

    [Fact]
    public async Task A_known_picture_is_not_read_again_but_another_one_is()
    {
        var (engine, tiff) = (new OcrEngine(new() { OcrWorkers = 1 }), new MemoryStream(ScanSamples.TiffOf(0, 0, 180)));
        var first = await engine.Read(tiff, new(1, IsOfd: false, HasIdlePriority: false), default);
        var request = new OcrRequest(2, IsOfd: false, HasIdlePriority: false) { KnownPictures = [first.Picture!] };

        var same = await engine.Read(tiff, request, default);
        var other = await engine.Read(tiff, request with { Page = 3 }, default);

        Assert.Equal((false, true, false), (first.IsKnown, same.IsKnown, other.IsKnown));
        Assert.Empty(OcrEngine.LinesOf(same)!);
        AssertTitleAt(0.5, 0.78, OcrEngine.LinesOf(other));
    }

    [Fact]
    public async Task Damaged_and_oversized_files_are_unread_rather_than_empty()
    {
        byte[][] files = [[], [1, 2], [.. "%PDF-1.4"u8], [.. "II*"u8], PathologicalFileBuilder.Png(8_001)];
        foreach (var file in files)
        {
            Assert.Null(await Read(file, 1));
        }
    }

    [Fact]
    public void A_changed_model_is_refused()
    {
        var folder = Directory.CreateTempSubdirectory();
        File.WriteAllText(Path.Combine(folder.FullName, "ppocr_keys_v1.txt"), "一");
        Assert.Throws<ParserUnavailableException>(() => OcrModels.Read(folder.FullName, "ppocr_keys_v1.txt"));
        folder.Delete(recursive: true);
    }

    private static async Task<ScanLine[]?> Read(byte[] file, int page)
    {
        var result = await Workers.Run(
            new MemoryStream(file), new ScanRequest(page), ScanReader.Read, default, ScanReader.Budget);
        Assert.True(result.Failure is null, result.Trace);
        return result.Value?.Lines;
    }

    private static void AssertTitleAt(double x, double y, ScanLine[]? lines)
    {
        var box = Assert.Single(lines!, line => line.Text == ScanSamples.Title).Matrix;
        Assert.Equal(x, box[4] + ((box[0] + box[2]) / 2), tolerance: 0.02);
        Assert.Equal(y, box[5] + ((box[1] + box[3]) / 2), tolerance: 0.02);
    }
}
