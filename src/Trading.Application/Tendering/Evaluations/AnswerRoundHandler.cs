using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Grains.Evaluations;

namespace Trading.Application.Tendering.Evaluations;

/// <summary>Resolves the attachments of a response in a negotiation.</summary>
internal sealed class AnswerRoundHandler(CallerUploads uploads) : ICommandHandler<AnswerRound, AnswerRound>
{
    public async Task<AnswerRound> Prepare(CommandContext context, AnswerRound request, CancellationToken cancellation) =>
        request with { Files = await uploads.Attach(context.Actor, AnswerFile.NamedIn(request.Statement), cancellation) };
}
