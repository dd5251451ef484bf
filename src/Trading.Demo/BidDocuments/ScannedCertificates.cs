using System.Collections;
using System.IO.Compression;
using System.Numerics;
using System.Text;
using System.Text.Json;
using PdfSharp.Pdf;
using SixLabors.Fonts;
using Trading.Drawing;

namespace Trading.Demo.BidDocuments;

/// <summary>A bid's certificates as a scanner delivers them: a PDF of slightly tilted pictures, without text.</summary>
internal static class ScannedCertificates
{
    public const string FileName = "扫描件.pdf";

    private const int Width = 1184, Height = 840, PixelsPerMillimetre = 4;

    private static readonly Lazy<FontFamily> _font = new(() =>
        new FontCollection().Add(Path.Combine(AppContext.BaseDirectory, "fonts", "NotoSerifSC_700Bold.ttf")));

    private static readonly (string Ground, string Title, string Scope)[] _certificates =
    [
        ("licence", "安全生产许可证", "许可范围：建筑施工"),
        ("grade", "建筑业企业资质证书", "资质类别：市政公用工程施工总承包"),
        ("manager", "建造师注册证书", "注册专业：市政公用工程"),
    ];

    /// <summary>A bid manifest that marks each certificate's page for its requirement.</summary>
    public static byte[] Manifest() => JsonSerializer.SerializeToUtf8Bytes(new
    {
        type = "bid-manifest/1",
        anchors = _certificates.Select((one, at) => new { criterion = $"review:{one.Ground}", file = FileName, page = at + 1 }),
    });

    public static byte[] Write(string bidder)
    {
        using var document = new PdfDocument();
        foreach (var (_, title, scope) in _certificates)
        {
            AddPage(document, Draw(title, $"单位名称：{bidder}", scope, "虚构证书，仅供测试"));
        }

        using var file = new MemoryStream();
        document.Save(file);
        return file.ToArray();
    }

    private static BitArray Draw(string title, params string[] lines)
    {
        Vector2[][] figures =
        [
            [new(12, 12), new(284, 12), new(284, 196), new(12, 196)],
            [new(13, 13), new(13, 195), new(283, 195), new(283, 13)],
            .. GlyphOutlines.Of(_font.Value.CreateFont(48), title, new(148 - (8.5f * title.Length), 35), 0),
            .. lines.SelectMany((line, at) => GlyphOutlines.Of(_font.Value.CreateFont(24), line, new(50, 90 + (26 * at)), 220)),
        ];
        var pixels = new BitArray(Width * Height);
        OutlineRasterizer.Fill(pixels, Width, figures, Matrix3x2.CreateScale(PixelsPerMillimetre) * Matrix3x2.CreateRotation(0.01f));
        return pixels;
    }

    private static void AddPage(PdfDocument document, BitArray pixels)
    {
        var image = new PdfDictionary(document);
        document.Internals.AddObject(image);
        image.CreateStream(Compress(pixels));
        image.Elements.SetName("/Subtype", "/Image");
        image.Elements.SetName("/ColorSpace", "/DeviceGray");
        image.Elements.SetName("/Filter", "/FlateDecode");
        image.Elements.SetInteger("/BitsPerComponent", 8);
        image.Elements.SetInteger("/Width", Width);
        image.Elements.SetInteger("/Height", Height);

        var page = document.AddPage();
        page.MediaBox = new PdfRectangle(new PdfSharp.Drawing.XRect(0, 0, 842, 595));
        page.Resources.Elements["/XObject"] = new PdfDictionary(document) { Elements = { ["/Scan"] = image.Reference } };
        page.Contents.AppendContent().CreateStream(Encoding.ASCII.GetBytes("q 842 0 0 595 0 0 cm /Scan Do Q"));
    }

    private static byte[] Compress(BitArray pixels)
    {
        const byte Ink = 40, Paper = 240;
        var grey = new byte[pixels.Length];
        for (var at = 0; at < grey.Length; at++)
        {
            grey[at] = pixels[at] ? Ink : Paper;
        }

        using var output = new MemoryStream();
        using (var zlib = new ZLibStream(output, CompressionLevel.Optimal))
        {
            zlib.Write(grey);
        }

        return output.ToArray();
    }
}
