using Trading.Grains.Documents;
using Trading.Parsing;
using Trading.Proofs.Primitives;
using Trading.Silo.AtRest;

namespace Trading.Silo.FileWork;

/// <summary>Where the child finds a file: in a stored document, or else in one of the node's temporary files.</summary>
/// <param name="Start">The file's offset in either.</param>
internal sealed record FilePlace(Digest? Document, LentTempFile? Copy, long Start = 0);

/// <summary>Feeds a file to a parser worker, for a job that the node's own <see cref="ParserPool"/> has admitted.</summary>
/// <param name="Request">The encoded <see cref="JobRequest"/>.</param>
/// <param name="Sandbox">The pool's <see cref="ParserPool.Sandbox"/>.</param>
internal sealed record ParseFileJob(FilePlace File, byte[] Request, LentTempFile? Output, string? Sandbox) : FileJob
{
    internal override string Key => "parse";

    /// <summary>The request names a method to run, so no other node may send one.</summary>
    internal override bool MayArriveByGrain => false;

    internal override async Task<FileJobResult> Run(FileJobContext context, CancellationToken cancellation)
    {
        var request = FieldCodec.Decode<JobRequest>(Request);
        using var whole = new SharedStream(File.Document is { } document
            ? await context.Files.OpenInPlace(document, cancellation) ?? await context.Files.Open(document, cancellation)
            : EncryptedTempFile.Borrow(File.Copy!, File.Start + request.Length));
        await using var file = whole.Open(File.Start, request.Length);
        await using var output = Output is null ? null : EncryptedTempFile.Borrow(Output);
        var parsed = await WorkerSet.For(Sandbox).Run(request, file, output, cancellation);
        output?.StoreSegment();
        return new ParseFileResult(FieldCodec.Encode(parsed), output?.Length ?? 0);
    }
}

/// <param name="Parsed">The encoded outcome and value.</param>
internal sealed record ParseFileResult(byte[] Parsed, long OutputLength) : FileJobResult
{
    /// <summary>The job never leaves its node, so there is nothing to repeat.</summary>
    internal override bool IsAdverse => false;
}
