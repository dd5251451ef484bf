using System.Runtime.InteropServices;
using System.Text;
using Trading.Cli.Letters;

namespace Trading.Cli.Tests;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class RasterPrinterTests
{
    private const string Cups = "libcups.so.2";

    [Theory]
    [InlineData("black_1", 1)]
    [InlineData("sgray_8", 8)]
    [InlineData("srgb_8", 24)]
    public async Task A_printer_without_PDF_support_gets_a_raster_page_that_CUPS_can_read(string type, int bits)
    {
        var page = await PageFor("image/pwg-raster", type);
        page.Line(10, 100, 200, 100, 1);
        page.Write(20, 20, 72, "口");
        page.NextSheet();
        var document = page.ToDocument();
        Assert.Equal(
            ["image/pwg-raster"], IppMessage.Read(IppMessage.Write(IppMessage.PrintJob, "ipp://test", null, document)).Attributes["document-format"]);

        using var cli = new CliFixture();
        using var file = File.OpenHandle(cli.Write("page.pwg", document));
        var (raster, header, stride) = (Open((int)file.DangerousGetHandle(), 0), new int[449], 2480 * bits / 8);
        var pixels = new byte[stride * 3507];
        Assert.Equal(1, ReadHeader(raster, header));
        Assert.Equal((300, 2480, 3507), (header[69], header[93], header[94]));
        Assert.Equal(pixels.Length, ReadPixels(raster, pixels, pixels.Length));
        Assert.Equal((1, 2), (ReadHeader(raster, header), header[113]));
        Close(raster);

        // Count the strokes in three pixel rows: through the margin, through the box-shaped character 口, and along the
        // line.
        Assert.Equal((0, 2, 1), (Strokes(100), Strokes(400), Strokes(1181)));

        int Strokes(int y) => Enumerable.Range(1, 2479).Count(x => IsInk(x, y) && !IsInk(x - 1, y));

        bool IsInk(int x, int y) => pixels[(y * stride) + (x * bits / 8)] is var value && bits == 1 ? (value & (0x80 >> (x % 8))) != 0 : value == 0;
    }

    [Fact]
    public async Task A_printer_that_supports_neither_PDF_nor_raster_is_refused_before_printing()
    {
        Assert.IsType<PdfPage>(await PageFor("application/pdf", "sgray_8"));
        var refusal = await Assert.ThrowsAsync<CliException>(() => PageFor("image/urf", "sgray_8"));
        Assert.Contains("only image/urf; use another printer", refusal.Message, StringComparison.Ordinal);
    }

    private static async Task<ILetterPage> PageFor(string format, string type)
    {
        byte[] attributes =
        [
            2, 0, 0, 0, 0, 0, 0, 1, 4,
            .. Attribute(0x49, "document-format-supported", Encoding.ASCII.GetBytes(format)),
            .. Attribute(0x44, "pwg-raster-document-type-supported", Encoding.ASCII.GetBytes(type)),
            .. Attribute(0x32, "pwg-raster-document-resolution-supported", [0, 0, 2, 88, 0, 0, 2, 88, 3]),
            .. Attribute(0x32, "", [0, 0, 1, 44, 0, 0, 1, 44, 3]), 3,
        ];
        await using var printer = await SimulatedHttpService.Start(context => context.Response.Body.WriteAsync(attributes).AsTask());
        using var http = new HttpClient();
        return await new IppPrinter(CliEnvironment.CreateDefault(), http, new Uri(printer.Url)).NewPage(ChineseFontLocator.LoadBundled(), default);
    }

    private static byte[] Attribute(byte tag, string name, byte[] value) =>
        [tag, 0, (byte)name.Length, .. Encoding.ASCII.GetBytes(name), 0, (byte)value.Length, .. value];

    [DllImport(Cups, EntryPoint = "cupsRasterOpen")]
    private static extern nint Open(int descriptor, int mode);

    [DllImport(Cups, EntryPoint = "cupsRasterReadHeader2")]
    private static extern int ReadHeader(nint raster, [Out] int[] header);

    [DllImport(Cups, EntryPoint = "cupsRasterReadPixels")]
    private static extern int ReadPixels(nint raster, [Out] byte[] pixels, int length);

    [DllImport(Cups, EntryPoint = "cupsRasterClose")]
    private static extern void Close(nint raster);
}
