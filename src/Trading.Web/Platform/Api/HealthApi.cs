using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.House;

namespace Trading.Web.Platform.Api;

/// <summary>The health endpoint: overall status for load balancers, and each component's status for operators.</summary>
internal sealed class HealthApi(IHealthProvider monitor) : IApiService
{
    public Task<IResult> Health(ApiRequestContext call) => Task.FromResult(ResultOf(monitor.GetHealth()));

    public static IResult ResultOf(HealthView health)
    {
        var parts = health.Parts.ToImmutableSortedDictionary(
            part => SharedTelemetry.NameOf(part.Part), part => $"{part.State}".ToLowerInvariant(), StringComparer.Ordinal);
        var causes = health.Causes.ToImmutableSortedDictionary(
            cause => SharedTelemetry.NameOf(cause.Key), cause => cause.Value, StringComparer.Ordinal);
        return ApiResults.Json(
            new Health(health.IsServing ? "serving" : "unavailable")
            {
                Parts = parts,
                Openings = $"{health.Openings}".ToLowerInvariant(),
                Causes = causes.IsEmpty ? null : causes,
                Help = health.Parts.All(part => part.State == ComponentHealthState.Good) ? null : HealthCause.Manual,
            },
            health.IsServing ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable);
    }
}
