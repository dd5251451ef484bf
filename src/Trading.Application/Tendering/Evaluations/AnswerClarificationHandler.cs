using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Evaluations;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>Resolves the attachments of a bidder's clarification.</summary>
internal sealed class AnswerClarificationHandler(CallerUploads uploads)
    : ICommandHandler<AnswerClarification, AnswerClarification>
{
    public async Task<AnswerClarification> Prepare(
        CommandContext context, AnswerClarification request, CancellationToken cancellation) =>
        request with { Files = await uploads.Attach(context.Actor, AnswerFile.NamedIn(request.Statement), cancellation) };
}
