using Trading.Application.Platform;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Collusion;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Identity;

namespace Trading.Web.Evaluations;

/// <summary>Serves a lot's evaluation room.</summary>
internal sealed class EvaluationApi(SeatWatch seatWatch, IGrainFactory grains, ReviewFlagReader flags, IOpenedLots lots)
    : IApiService
{
    public async Task<IResult> Room(ApiCall call)
    {
        await seatWatch.Note(call.Http, call.Actor, call.Tender, call.Lot);
        return await grains.GetGrain<ITenderGrain>(call.Tender.Value).EvaluationFor(call.Lot, call.Actor) is { } room
            ? Answers.Json((await flags.AddTo(call.Tender, room, lots)).WithoutSources())
            : throw new RefusedException(Problems.NotFound);
    }
}
