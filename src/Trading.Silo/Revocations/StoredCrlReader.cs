using Trading.Grains.Documents;
using Trading.Grains.Revocations;

namespace Trading.Silo.Revocations;

/// <summary>Reads CRLs from the document store.</summary>
internal static class StoredCrlReader
{
    /// <summary>Returns the bytes of a recorded CRL.</summary>
    /// <exception cref="InvalidDataException">The CRL is missing from the document store.</exception>
    public static async Task<byte[]> Read(IDocumentStore documents, TakenList taken, CancellationToken cancellation = default)
    {
        await using var file = await documents.Open(taken.List, cancellation)
            ?? throw new InvalidDataException($"The revocation list {taken.List} is not in the store.");
        using var bytes = new MemoryStream();
        await file.CopyToAsync(bytes, cancellation);
        return bytes.ToArray();
    }
}
