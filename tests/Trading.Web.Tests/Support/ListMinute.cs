using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Trading.Silo;
using Trading.Silo.Revocations;

namespace Trading.Web.Tests.Support;

/// <summary>
/// The minute after which a centre looks whether lists of revoked certificates are due. It passes when a test says so: by the machine's clock, what
/// a test sees would depend on how long it takes.
/// </summary>
internal sealed class ListMinute
{
    private readonly Silo.Tests.TestClock _machine = new();

    public static void AddTo(WebApplicationBuilder builder) => builder.Services.AddSingleton<ListMinute>().AddSingleton(node =>
        ActivatorUtilities.CreateInstance<RevocationKeeper>(
            node, node.GetRequiredService<SiloOptions>().Revocations, node.GetRequiredService<TimeProvider>(), node.GetRequiredService<ListMinute>()._machine));

    /// <summary>Returns when the look is over, and the next minute has begun.</summary>
    public async Task Pass()
    {
        await _machine.Waiting();
        _machine.Advance(TimeSpan.FromMinutes(1));
        await _machine.Waiting();
    }
}
