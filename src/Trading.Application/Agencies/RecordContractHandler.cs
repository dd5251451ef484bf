using Trading.Application.Pipeline;
using Trading.Grains.Documents;
using static Trading.Grains.Selections.SelectionCommand;

namespace Trading.Application.Agencies;

/// <summary>Holds the service contract.</summary>
internal sealed class RecordContractHandler(IDocumentStore documents) : ICommandHandler<RecordContract, RecordContract>
{
    public async Task<RecordContract> Prepare(CommandContext context, RecordContract request, CancellationToken cancellation)
    {
        await documents.Hold(request.Document, cancellation);
        return request;
    }
}
