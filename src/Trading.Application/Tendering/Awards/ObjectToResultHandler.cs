using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Tenders;

namespace Trading.Application.Tendering.Awards;

/// <summary>Resolves the attachments of an objection.</summary>
internal sealed class ObjectToResultHandler(CallerUploads uploads) : ICommandHandler<ObjectToResult, ObjectToResult>
{
    public async Task<ObjectToResult> Prepare(CommandContext context, ObjectToResult request, CancellationToken cancellation) =>
        request with { Files = await uploads.Attach(context.Actor, ObjectionFiles.NamedIn(request.Statement), cancellation) };
}
