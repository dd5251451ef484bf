using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Web.Api;

namespace Trading.Web.Parties;

/// <summary>Parties: registration, certificates, roles.</summary>
internal sealed class PartyApi(People people) : IApiService
{
    public async Task<IResult> View(ApiCall call)
    {
        var view = await Find(call);
        var mayKnowExpert = call.Caller is not null && (call.Actor.Party == view.Id || call.Roles.Contains(Role.SecurityAdministrator));
        return view.Kind != Proofs.Records.PartyKind.Expert || mayKnowExpert
            ? Answers.Json(new PublicParty(view.Id, view.Name, view.Kind))
            : throw new RefusedException(Problems.NotFound);
    }

    public async Task<IResult> Registration(ApiCall call)
    {
        var isOwn = call.Actor.Party == Party(call);
        return isOwn || call.Roles.Contains(Role.SecurityAdministrator)
            ? Answers.Json((await Find(call)).For(call.Roles))
            : throw new RefusedException(Problems.NotFound);
    }

    private static PartyId Party(ApiCall call) => call.Route("party", PartyId.Create);

    private async Task<PartyView> Find(ApiCall call) =>
        await people.View(Party(call), call.Aborted) ?? throw new RefusedException(Problems.NotFound);
}
