using Trading.Application.Platform;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tendering.Tenders;

/// <summary>Serves a tender's public view and the caller's own view.</summary>
internal sealed class TenderApi(IGrainFactory grains, IPlatformAvailability availability) : IApiService
{
    public async Task<IResult> View(ApiRequestContext call)
    {
        // The tender records the hold only when the outage has ended, but clients must not take bidding for closed.
        var view = await Find(call);
        var willBeHeld = view is { Schedule: { } schedule, IsDeadlineSuspended: false }
            && view.Lots.Any(lot => lot.Stage is LotStage.Bidding or LotStage.Closed)
            && availability.HasPassedInOutage(schedule.Deadline);
        return ApiResults.Json(willBeHeld ? view with { IsDeadlineHeld = true } : view);
    }

    public async Task<IResult> Opening(ApiRequestContext call)
    {
        var view = await Find(call);
        var lot = view.Lots.FirstOrDefault(l => l.Id == call.Lot);
        return lot?.Opening is { } opening ? ApiResults.Json(opening) : throw new RefusedException(ApiRefusals.NotFound);
    }

    /// <summary>Returns the caller's view for the requested role or, by default, for all of its roles.</summary>
    public async Task<IResult> Mine(ApiRequestContext call)
    {
        var grain = grains.GetGrain<ITenderGrain>(call.Tender.Value);
        var roles = call.Actor.Role == Role.Public ? call.Roles : [call.Actor.Role];
        var all = new TenderViewForActor([], []);
        foreach (var role in roles)
        {
            all = await grain.ViewFor(call.As(role)) is { } view ? all.And(view) : all;
        }

        return ApiResults.Json(all);
    }

    private async Task<TenderView> Find(ApiRequestContext call) =>
        await grains.GetGrain<ITenderGrain>(call.Tender.Value).View()
            ?? throw new RefusedException(ApiRefusals.NotFound);
}
