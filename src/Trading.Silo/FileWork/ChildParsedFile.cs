using Trading.Parsing;
using Trading.Silo.AtRest;

namespace Trading.Silo.FileWork;

/// <summary>One of the node's files, whose parser jobs go through the node's child.</summary>
internal sealed class ChildParsedFile(Func<FileJobRunner> runner, FilePlace place) : IRemoteFile
{
    public IRemoteFile From(long start) => new ChildParsedFile(runner, place with { Start = place.Start + start });

    public bool CanWriteTo(Stream? output) => output is null or EncryptedTempFile;

    public async Task<(JobOutcome Outcome, byte[] Value)> Parse(
        JobRequest request, Stream? output, string? sandbox, CancellationToken cancellation)
    {
        var copy = (EncryptedTempFile?)output;
        var job = new ParseFileJob(place, FieldCodec.Encode(request), copy?.Lend(), sandbox);
        var result = await runner().Run<ParseFileResult>(job, cancellation);
        copy?.TakeBack(result.OutputLength);
        return FieldCodec.Decode<(JobOutcome, byte[])>(result.Parsed);
    }
}
