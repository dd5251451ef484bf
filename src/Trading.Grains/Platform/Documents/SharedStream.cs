using Trading.Parsing;

namespace Trading.Grains.Documents;

/// <summary>Gives several readers their own window on one seekable stream, and closes it after the last of them.</summary>
internal sealed class SharedStream(Stream source) : IDisposable
{
    private readonly SemaphoreSlim _gate = new(1);
    private int _referenceCount = 1;

    /// <summary>The source as another process reaches it, if one does.</summary>
    public IRemoteFile? Remote { get; init; } = (source as ISharedFile)?.Share();

    private Stream Source => source;

    public Stream Open(long start, long length)
    {
        Interlocked.Increment(ref _referenceCount);
        return new Window(this, start, length);
    }

    /// <summary>
    /// Releases one reference, held by the creator or by a reader. The source stream is closed when the last reference
    /// is released.
    /// </summary>
    public void Dispose()
    {
        if (Interlocked.Decrement(ref _referenceCount) == 0)
        {
            source.Dispose();
            _gate.Dispose();
        }
    }

    private sealed class Window(SharedStream shared, long start, long length) : SeekableStream, ISharedFile
    {
        private int _isClosed;

        public override long Length => length;

        public IRemoteFile? Share() => shared.Remote?.From(start);

        public override int Read(Span<byte> buffer)
        {
            shared._gate.Wait();
            try
            {
                return Advance(shared.Source.Read(buffer[..Prepare(buffer.Length)]));
            }
            finally
            {
                shared._gate.Release();
            }
        }

        public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
        {
            await shared._gate.WaitAsync(cancellationToken);
            try
            {
                return Advance(await shared.Source.ReadAsync(buffer[..Prepare(buffer.Length)], cancellationToken));
            }
            finally
            {
                shared._gate.Release();
            }
        }

        protected override void Dispose(bool disposing)
        {
            if (disposing && Interlocked.Exchange(ref _isClosed, 1) == 0)
            {
                shared.Dispose();
            }

            base.Dispose(disposing);
        }

        /// <summary>Positions the source and returns how many bytes may be read.</summary>
        private int Prepare(int wanted)
        {
            shared.Source.Position = start + Math.Min(Position, length);
            return (int)Math.Clamp(length - Position, 0, wanted);
        }

        private int Advance(int read)
        {
            Position += read;
            return read;
        }
    }
}
