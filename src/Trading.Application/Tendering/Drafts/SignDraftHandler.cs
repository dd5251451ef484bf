using Trading.Application.Pipeline;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using static Trading.Grains.Drafts.DraftCommand;

namespace Trading.Application.Tendering.Drafts;

/// <summary>Looks up the mandate with which an agency signs for the tenderee.</summary>
internal sealed class SignDraftHandler(IGrainFactory grains) : ICommandHandler<SignDraft, SignDraft>
{
    public async Task<SignDraft> Prepare(CommandContext context, SignDraft request, CancellationToken cancellation)
    {
        if (context.Actor.Role != Role.Agency || (await grains.GetGrain<IDraftGrain>(context.Key).ViewFor(context.Actor))?.Tender is not { } id)
        {
            return request with { IsMandated = null };
        }

        return (await grains.GetGrain<ITenderGrain>(id.Value).View())?.Delegates(MandatePower.Notice) == true
            ? request with { IsMandated = true }
            : throw new RefusedException(TenderRefusal.MandateMissing);
    }
}
