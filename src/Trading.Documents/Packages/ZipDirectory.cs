using System.Buffers.Binary;

namespace Trading.Documents.Packages;

/// <summary>Checks the limits in a zip's end record before it is opened, because .NET loads the whole central directory at once.</summary>
public static class ZipDirectory
{
    /// <summary>The default limit on the number of entries.</summary>
    public const int Files = 20_000;

    /// <summary>The size limit of the central directory. One entry takes about two hundred bytes.</summary>
    public const long Bytes = 16 << 20;

    private const uint EndSignature = 0x06054b50;
    private const uint End64Signature = 0x06064b50;
    private const uint Locator64Signature = 0x07064b50;
    private const int EndBytes = 22;
    private const int LocatorBytes = 20;
    private const int End64Bytes = 56;

    /// <exception cref="InvalidDataException">The file is not a zip, or its directory is too large.</exception>
    public static void Check(Stream zip, uint maximumFiles = Files)
    {
        var tail = new byte[(int)Math.Min(zip.Length, EndBytes + ushort.MaxValue)];
        zip.Position = zip.Length - tail.Length;
        zip.ReadExactly(tail);
        var at = FindEndRecord(tail);
        if (at < 0)
        {
            throw new InvalidDataException("The file is not a zip file, or it is truncated.");
        }

        ulong files = BinaryPrimitives.ReadUInt16LittleEndian(tail.AsSpan(at + 10));
        ulong bytes = BinaryPrimitives.ReadUInt32LittleEndian(tail.AsSpan(at + 12));
        var locator = at - LocatorBytes;
        if (locator >= 0 && BinaryPrimitives.ReadUInt32LittleEndian(tail.AsSpan(locator)) == Locator64Signature)
        {
            (files, bytes) = ReadEnd64(zip, BinaryPrimitives.ReadUInt64LittleEndian(tail.AsSpan(locator + 8)));
        }

        zip.Position = 0;
        if (files > maximumFiles)
        {
            throw new InvalidDataException($"The zip file contains more than {maximumFiles} files.");
        }

        if (bytes > Bytes)
        {
            throw new InvalidDataException($"The zip file's central directory is larger than {Bytes} bytes.");
        }
    }

    private static int FindEndRecord(byte[] tail)
    {
        for (var at = tail.Length - EndBytes; at >= 0; at--)
        {
            if (BinaryPrimitives.ReadUInt32LittleEndian(tail.AsSpan(at)) == EndSignature)
            {
                return at;
            }
        }

        return -1;
    }

    private static (ulong Files, ulong Bytes) ReadEnd64(Stream zip, ulong offset)
    {
        var end = new byte[End64Bytes];
        if (offset > (ulong)Math.Max(0, zip.Length - End64Bytes))
        {
            throw new InvalidDataException("The Zip64 end record extends past the end of the file.");
        }

        zip.Position = (long)offset;
        zip.ReadExactly(end);
        return BinaryPrimitives.ReadUInt32LittleEndian(end) == End64Signature
            ? (BinaryPrimitives.ReadUInt64LittleEndian(end.AsSpan(32)), BinaryPrimitives.ReadUInt64LittleEndian(end.AsSpan(40)))
            : throw new InvalidDataException("The Zip64 locator does not point to a Zip64 end record.");
    }
}
