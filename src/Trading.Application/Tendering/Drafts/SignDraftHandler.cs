using Trading.Application.Pipeline;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using static Trading.Grains.Drafts.DraftCommand;

namespace Trading.Application.Tendering.Drafts;

/// <summary>
/// Handles the signing of a draft. If an agency signs, checks that the tenderee's mandate authorises it to sign
/// notices.
/// </summary>
internal sealed class SignDraftHandler(IGrainFactory grains) : ICommandHandler<SignDraft, SignDraft>
{
    public async Task<SignDraft> Prepare(CommandContext context, SignDraft request, CancellationToken cancellation)
    {
        if (context.Actor.Role != Role.Agency || await grains.GetGrain<IDraftGrain>(context.Key).ViewFor(context.Actor) is not { Tender: { } id } draft)
        {
            return request with { IsMandated = null };
        }

        var tender = await grains.GetGrain<ITenderGrain>(id.Value).View();
        return tender?.Delegates(MandatePower.Notice) != true ? throw new RefusedException(TenderRefusal.MandateMissing)
            : AwardDelegation.Changes(tender.Documents, DraftContentMapper.Read(draft).Documents)
                ? throw new RefusedException(TermsRefusal.DelegationNeedsTenderee)
            : request with { IsMandated = true };
    }
}
