using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Documents;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;
using Trading.Silo.Documents;
using Trading.Silo.FileWork;
using Trading.Silo.Storage;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>
/// Provides seekable streams of documents, through encrypted temporary copies that are deleted on close.
/// </summary>
internal sealed class BidCheckFileSource : IBidCheckFileSource
{
    private readonly IJobDocuments _documents;
    private readonly string _folder;

    public BidCheckFileSource(IDocumentStore store, SiloOptions options)
        : this(new LeaderJobDocuments(store), options.Data)
    {
    }

    internal BidCheckFileSource(IJobDocuments documents, string data) =>
        (_documents, _folder) = (documents, Path.Combine(data, "clearing"));

    /// <summary>Returns the runner whose child parses these streams; null if this process feeds the parsers.</summary>
    internal Func<FileJobRunner>? Runner { get; init; }

    /// <summary>Deletes temporary files left by a crash.</summary>
    public void DeleteLeftovers()
    {
        if (Directory.Exists(_folder))
        {
            Directory.Delete(_folder, recursive: true);
        }

        Folders.Create(_folder);
    }

    public async Task<Stream> Open(Digest document, CancellationToken cancellation)
    {
        await using var content = await _documents.Open(document, cancellation)
            ?? throw new IOException($"The document {document} is not in the store.");
        var copy = Spool();
        try
        {
            await content.CopyToAsync(copy, cancellation);
            copy.Position = 0;
            return copy;
        }
        catch
        {
            await copy.DisposeAsync();
            throw;
        }
    }

    public async Task<Stream?> OpenInPlace(Digest document, CancellationToken cancellation)
    {
        if (await _documents.Open(document, cancellation) is not { } content)
        {
            return null;
        }

        using var shared = new SharedStream(content) { Remote = RemoteAt(new(document, Copy: null)) };
        return content.CanSeek ? shared.Open(0, content.Length) : null;
    }

    /// <summary>Loads the bid checking reports that an event references.</summary>
    public Task<ClearedLot> Read(BidsCleared cleared, CancellationToken cancellation) =>
        SerializedBidCheckReports.Read(cleared, document => ReadAll(document, cancellation));

    /// <summary>Reads a document that bid checking produced.</summary>
    public async Task<byte[]> ReadAll(Digest document, CancellationToken cancellation)
    {
        await using var content = await _documents.Open(document, cancellation)
            ?? throw new IOException($"The report {document} is not in the store.");
        using var bytes = new MemoryStream();
        await content.CopyToAsync(bytes, cancellation);
        return bytes.ToArray();
    }

    public Stream Spool() => new EncryptedTempFile(Path.Combine(_folder, Path.GetRandomFileName()))
    {
        Remote = copy => RemoteAt(new(Document: null, copy)),
    };

    private ChildParsedFile? RemoteAt(FilePlace place) => Runner is null ? null : new ChildParsedFile(Runner, place);
}
