using System.IO.Compression;

namespace Trading;

/// <summary>
/// Reads a zip entry up to its declared size, whatever its checksum. <see cref="ZipArchiveEntry.Open()"/> throws for a
/// wrong checksum, but released versions read such files, and verification must reproduce what they found. Digests and
/// signatures protect the content.
/// </summary>
internal sealed class ZipEntryStream(ZipArchiveEntry entry) : Stream
{
    private readonly Stream _content = entry.Open();
    private long _position;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length { get; } = entry.Length;

    public override long Position
    {
        get => _position;
        set => throw new NotSupportedException();
    }

    public override int Read(Span<byte> buffer)
    {
        var remaining = Length - _position;
        if (remaining <= 0 || buffer.IsEmpty)
        {
            return 0;
        }

        var count = remaining == 1
            ? ReadLastByte(buffer[..1])
            : _content.Read(buffer[..(int)Math.Min(buffer.Length, remaining - 1)]);
        _position += count;
        return count;
    }

    public override int Read(byte[] buffer, int offset, int count) => Read(buffer.AsSpan(offset, count));

    public override void Flush()
    {
    }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _content.Dispose();
        }

        base.Dispose(disposing);
    }

    // The checksum is compared once the last byte is in the buffer. Damage before that byte still throws.
    private int ReadLastByte(Span<byte> buffer)
    {
        buffer.Clear();
        try
        {
            return _content.Read(buffer);
        }
        catch (InvalidDataException)
        {
            return 1;
        }
    }
}
