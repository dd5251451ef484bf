using System.Security.Cryptography;
using Microsoft.Win32.SafeHandles;
using Trading.Grains.Documents;
using Trading.Parsing;

namespace Trading.Silo.AtRest;

/// <summary>What another process on this machine needs to read or fill an <see cref="EncryptedTempFile"/>.</summary>
internal sealed record LentTempFile(string Path, byte[] Key);

/// <summary>
/// A temporary file whose key exists only in memory, so that neither a crash nor freed disk blocks leave plaintext.
/// The file is deleted when it is closed.
/// </summary>
internal sealed class EncryptedTempFile : SeekableStream, ISharedFile
{
    private const int Size = SegmentCipher.PlainSize;

    private readonly LentTempFile _place;
    private readonly SafeFileHandle _file;
    private readonly SegmentCipher _cipher;
    private readonly byte[] _plain = new byte[Size];
    private readonly byte[] _stored = new byte[SegmentCipher.StoredSize];
    private long _loadedSegment;
    private long _length;
    private bool _isDirty;

    public EncryptedTempFile(string path)
        : this(
            new(Path.GetFullPath(path), RandomNumberGenerator.GetBytes(SegmentCipher.KeySize)), FileMode.Create,
            FileOptions.DeleteOnClose)
    {
    }

    private EncryptedTempFile(LentTempFile place, FileMode mode, FileOptions options)
    {
        (_place, _cipher) = (place, new SegmentCipher(place.Key));
        _file = File.OpenHandle(place.Path, mode, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete, options);
    }

    public override bool CanWrite => true;

    public override long Length => _length;

    /// <summary>Returns this file as another process reaches it; null if none does.</summary>
    public Func<LentTempFile, IRemoteFile?>? Remote { get; init; }

    /// <summary>Opens another process's file, which stays when this stream is closed.</summary>
    /// <param name="length">The number of bytes that may be read.</param>
    public static EncryptedTempFile Borrow(LentTempFile lent, long length = 0) =>
        new(lent, FileMode.Open, FileOptions.None) { _length = length, _loadedSegment = -1 };

    public IRemoteFile? Share()
    {
        var remote = Remote?.Invoke(_place);
        if (remote is not null)
        {
            StoreSegment();
        }

        return remote;
    }

    /// <summary>Lets another process fill this empty file, which must not be used until <see cref="TakeBack"/>.</summary>
    public LentTempFile Lend() => _place;

    /// <param name="length">The length of what the borrower wrote, before it called <see cref="StoreSegment"/>.</param>
    public void TakeBack(long length) => (_length, _loadedSegment) = (length, -1);

    /// <summary>Writes the current segment to disk, if it was changed.</summary>
    public void StoreSegment()
    {
        if (_isDirty)
        {
            _cipher.Encrypt(_loadedSegment, digest: null, _plain, _stored);
            RandomAccess.Write(_file, _stored, _loadedSegment * _stored.Length);
            _isDirty = false;
        }
    }

    public override int Read(Span<byte> buffer)
    {
        var read = 0;
        while (read < buffer.Length && Position < _length)
        {
            Load(Position / Size);
            read += CopyFrom(_plain, _loadedSegment * Size, buffer[read..]);
        }

        return read;
    }

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        cancellationToken.IsCancellationRequested ? ValueTask.FromCanceled<int>(cancellationToken) : new(Read(buffer.Span));

    public override void Write(ReadOnlySpan<byte> buffer)
    {
        if (Position > _length)
        {
            throw new IOException("An encrypted temporary file cannot have gaps.");
        }

        while (!buffer.IsEmpty)
        {
            Load(Position / Size);
            var free = _plain.AsSpan((int)(Position % Size));
            var count = Math.Min(buffer.Length, free.Length);
            buffer[..count].CopyTo(free);
            buffer = buffer[count..];
            Position += count;
            (_length, _isDirty) = (Math.Max(_length, Position), true);
        }
    }

    public override void Write(byte[] buffer, int offset, int count) => Write(buffer.AsSpan(offset, count));

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default)
    {
        cancellationToken.ThrowIfCancellationRequested();
        Write(buffer.Span);
        return ValueTask.CompletedTask;
    }

    /// <summary>Truncates the file. Only a write can extend it.</summary>
    public override void SetLength(long value)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(value);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(value, _length);
        (_length, Position) = (value, Math.Min(Position, value));
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _file.Dispose();
        }

        base.Dispose(disposing);
    }

    private void Load(long number)
    {
        if (number == _loadedSegment)
        {
            return;
        }

        StoreSegment();
        _loadedSegment = -1;
        if (number * Size < _length)
        {
            var read = RandomAccess.Read(_file, _stored, number * _stored.Length);
            if (!_cipher.TryDecrypt(number, digest: null, _stored.AsSpan(0, read), _plain))
            {
                throw new IOException("A temporary file was damaged on disk.");
            }
        }

        _loadedSegment = number;
    }
}
