using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Trading.Grains.House;
using Trading.Proofs.Primitives;
using Trading.Silo.Clocks;
using Trading.Silo.Health;

namespace Trading.Silo.Tests.Health;

/// <summary>A failure is reported for the affected component, and only while it lasts.</summary>
public sealed class HealthMonitorTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task The_disk_is_reported_down_while_the_data_directory_is_not_writable()
    {
        using var host = await StartNode();
        Assert.Equal([], await FailedComponents(host));
        Assert.True(MonitorOf(host).GetHealth().IsServing);

        // A directory with the probe file's name makes the write fail, even for root.
        Directory.CreateDirectory(_folder.File("health.tmp"));
        Assert.Equal([HealthComponent.Disk], await FailedComponents(host));
        Assert.False(MonitorOf(host).GetHealth().IsServing);
        Assert.Equal(HealthCause.NotWritable, MonitorOf(host).GetHealth().Causes[HealthComponent.Disk]);

        Directory.Delete(_folder.File("health.tmp"));
        Assert.Equal([], await FailedComponents(host));
        Assert.True(MonitorOf(host).GetHealth().IsServing);
        await host.StopAsync();
    }

    [Fact]
    public async Task No_component_is_good_before_its_first_check()
    {
        using var host = BuildNode(new JumpGuardedClock(TimeProvider.System));
        Assert.All(MonitorOf(host).GetHealth().Parts, part => Assert.Equal(ComponentHealthState.Strained, part.State));

        await MonitorOf(host).Refresh(default);

        Assert.Contains(new(HealthComponent.Documents, ComponentHealthState.Good), MonitorOf(host).GetHealth().Parts);
    }

    [Theory]
    [InlineData(true, 3, 50, null, HealthStatus.Healthy)]
    [InlineData(false, 0, 0, null, HealthStatus.Healthy)]
    [InlineData(true, 0, 60, null, HealthStatus.Degraded)]
    [InlineData(true, 0, 0, 0, HealthStatus.Degraded)]
    [InlineData(false, 1, 0, null, HealthStatus.Unhealthy)]
    public async Task The_health_check_names_subscriptions_that_are_failing_lagging_or_rebuilding(
        bool isFollowing, int failures, int lag, int? rebuilt, HealthStatus expected)
    {
        var model = new ReadModelState("contracts", 1, isFollowing, failures) { LagSeconds = lag, RebuildPercent = rebuilt };
        var result = await new ReadModelsHealthCheck(new FakeNodeStatus(model)).CheckHealthAsync(new HealthCheckContext());
        Assert.Equal(expected, result.Status);
        Assert.Equal(expected != HealthStatus.Healthy, $"{result.Description}".Contains("contracts", StringComparison.Ordinal));
    }

    [Fact]
    public async Task A_stalled_check_times_out_and_is_not_started_again_while_it_runs()
    {
        var (clock, stalled) = (new TestClock(), new StalledCheck());
        var check = new TimeLimitedHealthCheck(stalled, clock);
        for (var round = 0; round < 3; round++)
        {
            var waiting = check.CheckHealthAsync(new HealthCheckContext());
            clock.Advance(TimeSpan.FromSeconds(5));
            await Assert.ThrowsAsync<TimeoutException>(() => waiting);
        }

        Assert.Equal(1, stalled.Calls);
        stalled.Result.SetResult(HealthCheckResult.Healthy());
        Assert.Equal(HealthStatus.Healthy, (await check.CheckHealthAsync(new HealthCheckContext())).Status);
    }

    private static HealthMonitor MonitorOf(IHost host) => host.Services.GetRequiredService<HealthMonitor>();

    private static async Task<HealthComponent[]> FailedComponents(IHost host)
    {
        await MonitorOf(host).Refresh(default);
        return [.. MonitorOf(host).GetHealth().Parts.Where(part => part.State == ComponentHealthState.Down).Select(part => part.Part)];
    }

    private async Task<IHost> StartNode()
    {
        var host = BuildNode(TimeProvider.System);
        await host.StartAsync();
        return host;
    }

    private IHost BuildNode(TimeProvider time)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Logging.ClearProviders();
        builder.Services.AddKeyedSingleton<ISm2PrivateKey>(SiloSetup.LogKey, Sm2PrivateKey.FromScalar([.. new byte[31], 7]));
        builder.Services.AddSingleton(time).AddTradingSilo(new SiloOptions { Data = _folder.Path });
        return builder.Build();
    }

    private sealed class FakeNodeStatus(ReadModelState model) : INodeStatusProvider
    {
        public NodeStatus GetStatus() => new("", "", default, DiskRoom.Plenty, [model]);
    }

    private sealed class StalledCheck : IHealthCheck
    {
        public TaskCompletionSource<HealthCheckResult> Result { get; } = new();

        public int Calls { get; private set; }

        public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
        {
            Calls++;
            return Result.Task;
        }
    }
}
