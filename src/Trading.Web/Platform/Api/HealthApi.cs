using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.House;

namespace Trading.Web.Api;

/// <summary>Tells a load balancer whether the centre serves, and an operator what fails.</summary>
internal sealed class HealthApi(IHealth monitor) : IApiService
{
    public Task<IResult> Health(ApiCall call)
    {
        var health = monitor.Look();
        var parts = health.Parts.ToImmutableSortedDictionary(
            part => HouseSignals.NameOf(part.Part), part => $"{part.State}".ToLowerInvariant(), StringComparer.Ordinal);
        return Task.FromResult(Answers.Json(
            new Health(health.IsServing ? "serving" : "unavailable") { Parts = parts },
            health.IsServing ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable));
    }
}
