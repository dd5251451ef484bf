using System.Collections.Immutable;
using Trading.Grains.House;
using Trading.Grains.Settings;
using Trading.Web.Api;

namespace Trading.Web.Administration;

/// <summary>What the centre says on every page, and how its house is.</summary>
internal static class SettingsApi
{
    public static async Task<IResult> View(ApiCall call) => Answers.Json(await Grain(call).View());

    public static Task<IResult> Centres(ApiCall call) =>
        Task.FromResult(Answers.Json(call.Get<InstalledCentres>().All.Select(one => one.Line).ToImmutableArray()));

    public static Task<IResult> House(ApiCall call) => Task.FromResult(Answers.Json(call.Get<INodeStatus>().Look()));

    private static ISettingsGrain Grain(ApiCall call) => call.Get<IGrainFactory>().GetGrain<ISettingsGrain>(ISettingsGrain.Key);
}
