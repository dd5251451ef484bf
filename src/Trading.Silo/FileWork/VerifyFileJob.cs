using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.FileWork;

/// <summary>Reads a document to its end, where the store compares it with its digest.</summary>
internal sealed record VerifyFileJob(Digest File) : FileJob
{
    private const int BufferSize = 256 * 1024;

    internal override string Key => $"verify/{File}";

    internal override async Task<FileJobResult> Run(FileJobContext context, CancellationToken cancellation)
    {
        try
        {
            await using var content = await context.Documents.Open(File, cancellation);
            await (content ?? Stream.Null).CopyToAsync(Stream.Null, BufferSize, cancellation);
            return new VerifyFileResult(IsIntact: content is not null);
        }
        catch (Exception e) when (CorruptionErrors.IsCorruption(e))
        {
            return new VerifyFileResult(IsIntact: false);
        }
    }
}

internal sealed record VerifyFileResult(bool IsIntact) : FileJobResult
{
    internal override bool IsAdverse => !IsIntact;
}
