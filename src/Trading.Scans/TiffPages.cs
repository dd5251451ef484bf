using System.Runtime.InteropServices;
using BitMiracle.LibTiff.Classic;
using SkiaSharp;

namespace Trading.Scans;

/// <summary>Reads TIFF files, which scanners write with several pages and Skia does not decode.</summary>
internal static class TiffPages
{
    public static bool IsTiff(ReadOnlySpan<byte> start) => start.StartsWith("II"u8) || start.StartsWith("MM"u8);

    /// <summary>Counts the pages without native code. A damaged file has none.</summary>
    public static int Count(Stream file, int most)
    {
        using var tiff = Open(file);
        var count = tiff is null ? 0 : 1;
        while (count < most && tiff?.ReadDirectory() == true)
        {
            count++;
        }

        return count;
    }

    public static SKImage? Decode(Stream file, int page)
    {
        using var tiff = Open(file);
        if (tiff is null || !tiff.SetDirectory((short)(page - 1)))
        {
            return null;
        }

        var (width, height) = (Number(TiffTag.IMAGEWIDTH), Number(TiffTag.IMAGELENGTH));
        if ((long)width * height is <= 0 or > PageRasterizer.MaxPicturePixels)
        {
            return null;
        }

        // Asking for the file's own orientation keeps the rows in their stored order, in which the viewer shows them.
        var pixels = new int[width * height];
        var info = new SKImageInfo(width, height, SKColorType.Rgba8888, SKAlphaType.Premul);
        return tiff.ReadRGBAImageOriented(width, height, pixels, (Orientation)Number(TiffTag.ORIENTATION), true)
            ? SKImage.FromPixelCopy(info, MemoryMarshal.AsBytes(pixels.AsSpan()))
            : null;

        int Number(TiffTag tag) => tiff.GetFieldDefaulted(tag)?[0].ToInt() ?? 0;
    }

    private static Tiff? Open(Stream file) => Tiff.ClientOpen("scan", "r", file, new TiffStream());
}
