using Trading.Client.Messages;
using Trading.Grains.Acts;
using Trading.Grains.Outages;
using Trading.Web.Api;

namespace Trading.Web.Outages;

internal static class OutageEndpoints
{
    public static IEnumerable<ApiEndpoint> All => [Of<ReportOutage>(), Of<DecideOutage>()];

    private static ApiEndpoint Of<TCommand>() where TCommand : OutageCommand
    {
        var act = ActDefinition.Of(typeof(TCommand));
        return ApiEndpoint.Post(
            act.Name, "/api/outages/acts/" + act.Name, Access.Of([.. act.By.Roles]), act.Words.Chinese, act.Words.English,
            call => HttpCommands.Serve<TCommand, TCommand, OutageCommand>(
                call, OutageGrain.Stream, call.Get<IGrainFactory>().GetGrain<IOutageGrain>(IOutageGrain.Key)))
            with { IsFinal = act.Words.IsFinal, Content = typeof(ActRequest<TCommand>), Answer = typeof(ActAnswer) };
    }
}
