using Trading.Proofs.Primitives;
using Trading.Silo.Documents;

namespace Trading.Silo.Tendering.Openings;

/// <summary>
/// A seekable document stream: seeking back reopens it, and seeking forward skips bytes. The store verifies the digest
/// on each pass to the end.
/// </summary>
internal sealed class SeekableDocument(IJobDocuments store, Digest digest, long size) : Stream
{
    private const int SkipBuffer = 65_536;

    private Stream? _stream;
    private long _streamPosition;
    private long _position;

    public override bool CanRead => true;

    public override bool CanSeek => true;

    public override bool CanWrite => false;

    public override long Length => size;

    public override long Position
    {
        get => _position;
        set => _position = value >= 0 ? value : throw new ArgumentOutOfRangeException(nameof(value));
    }

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        var stream = await MoveAsync(cancellationToken).ConfigureAwait(false);
        var read = await stream.ReadAsync(buffer, cancellationToken).ConfigureAwait(false);
        _streamPosition += read;
        _position = _streamPosition;
        return read;
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException("Read it asynchronously.");

    public override long Seek(long offset, SeekOrigin origin) => Position = origin switch
    {
        SeekOrigin.Begin => offset,
        SeekOrigin.Current => _position + offset,
        _ => size + offset,
    };

    public override void Flush()
    {
    }

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _stream?.Dispose();
        }

        base.Dispose(disposing);
    }

    private async ValueTask<Stream> MoveAsync(CancellationToken cancellation)
    {
        if (_stream is null || _position < _streamPosition)
        {
            _stream?.Dispose();
            _stream = await store.Open(digest, cancellation).ConfigureAwait(false)
                ?? throw new InvalidDataException($"The document {digest} is not in the store.");
            _streamPosition = 0;
        }

        if (_streamPosition < _position)
        {
            var skipped = new byte[Math.Min(SkipBuffer, _position - _streamPosition)];
            int read;
            while (_streamPosition < _position && (read = await _stream
                .ReadAsync(skipped.AsMemory(0, (int)Math.Min(skipped.Length, _position - _streamPosition)), cancellation)
                .ConfigureAwait(false)) > 0)
            {
                _streamPosition += read;
            }
        }

        return _stream;
    }
}
