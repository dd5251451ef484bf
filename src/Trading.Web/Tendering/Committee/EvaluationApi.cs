using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Collusion;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Committee;

/// <summary>Serves a lot's evaluation room.</summary>
internal static class EvaluationApi
{
    public static async Task<IResult> Room(ApiCall call)
    {
        await call.Get<SeatWatch>().Note(call.Http, call.Actor, call.Tender, call.Lot);
        return await call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value).EvaluationFor(call.Lot, call.Actor) is { } room
            ? Answers.Json((await call.Get<ReviewFlagReader>().AddTo(call.Tender, room, call.Get<IOpenedLots>())).WithoutSources())
            : throw new RefusedException(Problems.NotFound);
    }
}
