using Trading.Application.Parties;
using Trading.Client.Messages;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Api;

namespace Trading.Web.Experts;

/// <summary>Shows an expert's invitation. The code is sent in the body, so that no access log contains it.</summary>
internal static class InvitationApi
{
    public static async Task<IResult> View(ApiCall call)
    {
        var code = DigestOf(await call.Body<InvitationCodeRequest>());
        foreach (var pool in (await call.Query<IDraws>()).Pools)
        {
            if (await call.Get<IGrainFactory>().GetGrain<IExpertPoolGrain>(pool).Invited(code) is { } invited)
            {
                // A number that was typed into a table may be another person's by now.
                return Answers.Json(invited.IsBound || await call.Get<People>().View(invited.Party, call.Aborted) is null
                    ? invited : invited with { Party = PersonNumber.Fresh(call.Get<Entropy>()) });
            }
        }

        throw new RefusedException(ExpertRefusal.InvitationOver);
    }

    private static Digest DigestOf(InvitationCodeRequest request) =>
        InvitationCode.DigestOf(request.Code) ?? throw new RefusedException(ExpertRefusal.InvitationOver);
}
