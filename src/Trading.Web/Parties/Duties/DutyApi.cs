using Trading.Grains.Duties;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Web.Api;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Duties;

/// <summary>Endpoints of the rights-and-duties notices.</summary>
internal static class DutyApi
{
    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("duties", "/api/duties", Access.Anybody, "权利义务告知清单", "Returns a centre's current rights-and-duties notices.", View)
            with { Answer = typeof(DutyNotices), Query = [("centre", "a division code; by default the caller's or the first centre")] },
        new CommandRoute("/api/duties/acts/", _ => IDutyGrain.Key).For<ReviseDuties>(),
    ];

    public static IDutyGrain Grain(IGrainFactory grains) => grains.GetGrain<IDutyGrain>(IDutyGrain.Key);

    private static async Task<IResult> View(ApiCall call)
    {
        var centre = call.Get<InstalledCentres>().Chosen(call.Query("centre"), call.InEachRole)
            ?? throw new RefusedException(CentreRefusal.CentreUnknown);
        var lists = await Grain(call.Get<IGrainFactory>()).View();
        return Answers.Json(lists.Notices(centre.Id, lists.Version));
    }
}
