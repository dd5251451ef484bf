using System.Buffers;
using System.Security.Cryptography;
using Trading.Grains.Documents;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Silo.Faults;

namespace Trading.Silo.Documents;

/// <summary>
/// Writes and hashes an upload. The first bytes of a sealed bid name the tender and the bidder. They are therefore left
/// out of the file and stored encrypted in the document index.
/// </summary>
internal sealed class UploadWriter : IDisposable
{
    /// <summary>
    /// The number of leading bytes of a sealed document that are stored encrypted in the index instead of in its file,
    /// because the document's header names the tender and the bidder. It is large enough for any header (sealing.md
    /// B.3: at most 64 KiB).
    /// </summary>
    public const int HeadSize = 64 * 1024;

    /// <summary>
    /// A smaller alternative to <c>HeadSize</c>, used when a sealed file's header is short. It is enough for a header
    /// with ten recipient keys.
    /// </summary>
    private const int ShortHeadSize = 8 * 1024;

    /// <summary>
    /// Buffer size for server-generated documents, large enough for several to be hashed in parallel.
    /// </summary>
    private const int GeneratedBufferSize = 256 * 1024;

    /// <summary>Buffer size for uploads, thousands of which may run concurrently.</summary>
    private const int UploadBufferSize = 64 * 1024;

    /// <summary>Suffix of the server's temporary files.</summary>
    private const string TemporarySuffix = ".put";

    private readonly IFileWriter _file;
    private readonly Sm3Hasher? _hasher;
    private readonly int _headSize;
    private readonly bool _isTemporary;
    private readonly byte[]? _head;
    private readonly FaultInjectionPoints _faults;
    private long _at;

    public UploadWriter(IFileStorage files, string id, int headSize, long at, byte[] head, Sm3Hasher? hasher, FaultInjectionPoints faults)
    {
        (_at, _hasher, _faults) = (at, hasher, faults);
        (_headSize, _isTemporary) = (headSize, IsTemporaryName(id));
        if (at < _headSize)
        {
            _head = GC.AllocateUninitializedArray<byte>(_headSize);
            head.CopyTo(_head, 0);
        }

        _file = files.Write(id, Math.Max(0, at - _headSize));
    }

    /// <summary>
    /// Creates a writer that encrypts the whole file. The file's first bytes therefore do not need to be stored
    /// separately, encrypted, in the document index.
    /// </summary>
    public UploadWriter(EncryptingWriter file, string id, long at, Sm3Hasher? hasher, FaultInjectionPoints faults) =>
        (_file, _isTemporary, _at, _hasher, _faults) = (file, IsTemporaryName(id), at, hasher, faults);

    /// <summary>
    /// The first bytes of a sealed bid file, which are stored in the index instead of the file. Holds only as many as
    /// have arrived. Null if the chunk being uploaded starts after them.
    /// </summary>
    public byte[]? Head => _at < _headSize ? _head![..(int)_at] : _head;

    /// <summary>
    /// The state that must be saved in the document index so that the upload can be resumed; null if that state is
    /// unchanged.
    /// </summary>
    public byte[]? ResumeState => (_file as EncryptingWriter)?.ResumeState ?? Head;

    /// <summary>
    /// Returns how many of a document's first bytes are stored in the database index instead of in its file. This is
    /// zero except for sealed files.
    /// </summary>
    public static int HeadSizeOf(DocumentClass kind) => kind == DocumentClass.Sealed ? HeadSize : 0;

    /// <summary>
    /// Returns how many leading bytes of a complete file are kept encrypted in the database index instead of in the
    /// file. They must cover a sealed bid's header, the only part that identifies the bidder. A short header therefore
    /// needs fewer bytes.
    /// </summary>
    public static int HeadSizeOf(DocumentClass kind, ReadOnlySpan<byte> content) =>
        kind == DocumentClass.Sealed && content.Length > ShortHeadSize && SealedHeader.EndsWithin(content[..ShortHeadSize]) ? ShortHeadSize : HeadSizeOf(kind);

    public static string NewId() => Convert.ToHexStringLower(RandomNumberGenerator.GetBytes(16));

    /// <summary>Returns the temporary name for a document that is not yet acknowledged.</summary>
    public static string TemporaryName(string id) => id + TemporarySuffix;

    public static bool IsTemporaryName(string id) => id.EndsWith(TemporarySuffix, StringComparison.Ordinal);

    /// <summary>
    /// Copies the stream and returns the new offset. <paramref name="check"/> can reject each piece by throwing.
    /// </summary>
    public async Task<long> Write(Stream bytes, Action<long> check, CancellationToken cancellation)
    {
        var buffer = ArrayPool<byte>.Shared.Rent(_isTemporary ? GeneratedBufferSize : UploadBufferSize);
        int read;
        while ((read = await bytes.ReadAtLeastAsync(
            buffer,
            _isTemporary ? buffer.Length : 1,
            throwOnEndOfStream: false,
            cancellation).ConfigureAwait(false)) > 0)
        {
            check(_at + read);
            await Write(buffer.AsMemory(0, read)).ConfigureAwait(false);
            _faults.At("documents.piece-written");
        }

        ArrayPool<byte>.Shared.Return(buffer);
        return _at;
    }

    /// <summary>Makes the written bytes durable.</summary>
    /// <param name="complete">The document's digest if these were its last bytes; otherwise null.</param>
    public async Task Flush(Digest? complete)
    {
        if (complete is { } digest && _file is EncryptingWriter encrypted)
        {
            await encrypted.Finish(digest).ConfigureAwait(false);
        }

        await _file.Flush().ConfigureAwait(false);
        _faults.At("documents.chunk-flushed");
    }

    public void Dispose() => _file.Dispose();

    private async ValueTask Write(ReadOnlyMemory<byte> piece)
    {
        await (_hasher?.AppendAsync(piece) ?? ValueTask.CompletedTask).ConfigureAwait(false);
        var headBytes = (int)Math.Clamp(_headSize - _at, 0, piece.Length);
        if (headBytes > 0)
        {
            piece.Span[..headBytes].CopyTo(_head.AsSpan((int)_at));
        }

        if (headBytes < piece.Length)
        {
            await _file.Write(piece[headBytes..]).ConfigureAwait(false);
        }

        _at += piece.Length;
    }
}
