using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Grains.Traders;
using Trading.Web.Api;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Traders;

/// <summary>Endpoints with which a company maintains its own traders.</summary>
internal static class TraderApi
{
    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("traders", "/api/traders", Access.Of(Role.Bidder), "交易员", "Lists the current and former traders of the caller's company.",
            async call => Answers.Json((await Grain(call).View()).ViewAt(call.Get<TimeProvider>().GetUtcNow())))
            with { Answer = typeof(ImmutableArray<TraderView>) },
        .. new CommandRoute("/api/traders/acts/", call => call.Actor.Party.Value).ForAll<TraderCommand>(),
    ];

    private static ITraderGrain Grain(ApiCall call) => call.Get<IGrainFactory>().GetGrain<ITraderGrain>(call.Actor.Party.Value);
}
