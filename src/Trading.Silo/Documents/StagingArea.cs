using System.Security.Cryptography;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Silo.Faults;

namespace Trading.Silo.Documents;

/// <summary>
/// Encrypted temporary files beside the documents, through which any node passes content to the leader. The leader
/// deletes leftovers when it starts.
/// </summary>
internal sealed class StagingArea(IFileStorage files, Func<ValueTask<DocumentKeys>> readKeys, long maximumSize)
{
    public async ValueTask<StagedDocument> Add(PartyId owner, Stream content, CancellationToken cancellation)
    {
        var (id, keys) = (new Guid(RandomNumberGenerator.GetBytes(16)), await readKeys());
        var name = StagedDocument.FileNameOf(id);
        await files.Create(name);
        try
        {
            var hasher = new Sm3Hasher();
            using var writer = new UploadWriter(
                new EncryptingWriter(files, name, keys), name, 0, hasher, FaultInjectionPoints.None);
            var size = await writer.Write(content, CheckSize, cancellation);
            var staged = new StagedDocument(id, hasher.Finish(), size, owner);
            await writer.Flush(staged.Digest);
            return staged;
        }
        catch
        {
            await files.Delete(name);
            throw;
        }
    }

    public async ValueTask<Stream> Open(StagedDocument staged, CancellationToken cancellation)
    {
        var keys = await readKeys();
        var file = await files.Open(staged.FileName) ?? throw new IOException($"The file {staged.FileName} is gone.");
        var plain = await DecryptingStream.Open(file, keys, staged.Digest, staged.Size, cancellation);
        return new VerifyingStream([], plain, staged.Digest, staged.Size);
    }

    public async Task Discard(IEnumerable<StagedDocument?> documents)
    {
        foreach (var staged in documents.OfType<StagedDocument>())
        {
            await files.Delete(staged.FileName);
        }
    }

    private void CheckSize(long end)
    {
        if (end > maximumSize)
        {
            throw DocumentRefusals.DocumentTooLarge(end, maximumSize);
        }
    }
}
