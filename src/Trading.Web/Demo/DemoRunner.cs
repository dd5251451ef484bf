using System.Diagnostics;
using System.Security.Cryptography;
using Trading.Demo;
using Trading.Demo.Methods;
using Trading.Demo.Onsite;
using Trading.Demo.Oversight;
using Trading.Demo.Practice;
using Trading.Grains.Shell;

namespace Trading.Web.Demo;

/// <summary>
/// Runs a demo scenario on a real centre, with the same API and sealing code that users have; only the clock is simulated. The main
/// scenario covers a tender from registration to its public archive, an asset sale and an agency selection.
/// </summary>
internal static class DemoRunner
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1.5);

    /// <summary>Starts a centre and runs the scenario. The centre then keeps running, unless <c>--exit</c> is given.</summary>
    /// <param name="systemClock">The real clock, which gives today's date.</param>
    /// <param name="error">Receives the cause of a failure; null for standard error.</param>
    /// <returns>0 if every step and check succeeded, or if a demo without <c>--exit</c> was stopped.</returns>
    public static async Task<int> Run(
        DemoOptions options, TextWriter output, TimeProvider systemClock, IDemoObserver? observer = null,
        TextWriter? error = null)
    {
        error ??= Console.Error;
        DemoSchedule schedule;
        try
        {
            schedule = options.BuildSchedule(systemClock);
            _ = DemoProcurementMethods.SelectByName(options.Ways);
            options.ResetData();
        }
        catch (InvalidOperationException e)
        {
            await error.WriteLineAsync(e.Message);
            return 2;
        }

        var clock = new DemoClock(schedule.Start, systemClock);
        DemoDirectoryMarker.Write(options.Data, clock);
        clock.Moved += () => DemoDirectoryMarker.Write(options.Data, clock);
        var narrator = new DemoNarrator(output, clock, options.HasPauses ? Pause : TimeSpan.Zero);
        var coordinator = new PracticeCoordinator(narrator);
        using var robots = new DemoRobotHttpHandler();
        var nodes = new DemoNodeBuilder(options, clock);
        await using var centre = nodes.BuildLeader(coordinator, robots, observer);
        using var lifetime = new NodeLifetime(centre);
        if (!await lifetime.Start())
        {
            return lifetime.Code;
        }

        await using var joined = await nodes.StartJoinedNode();
        var url = new Uri(options.Url.Replace("0.0.0.0", "127.0.0.1", StringComparison.Ordinal).TrimEnd('/') + "/");
        output.WriteLine($"测试中心已启动  A test centre is running at {url}");
        if (!options.Exit)
        {
            output.WriteLine($"现在即可选择角色  Choose a role now at {url}demo");
        }

        var stopping = centre.Lifetime.ApplicationStopping;
        robots.InnerHandler = observer?.CreateHttpHandler(centre.Services) ?? robots.InnerHandler!;
        robots.Stopping = stopping;
        var userFactory = new DemoUserFactory(url, RandomNumberGenerator.Fill, clock, Path.Combine(options.Data, "keys"), robots);
        var started = Stopwatch.GetTimestamp();
        var script = RunScript();

        // If the host stops during the scenario, do not wait for the simulated participants.
        await Task.WhenAny(script, Task.Delay(Timeout.Infinite, stopping));
        var hasPassed = script.IsCompleted && await script;
        if (!options.Exit && (hasPassed || stopping.IsCancellationRequested))
        {
            return await lifetime.WaitForShutdown();
        }

        await (observer?.OnEnded() ?? Task.CompletedTask);
        await (joined?.StopAsync() ?? Task.CompletedTask);
        centre.Lifetime.StopApplication();
        await lifetime.WaitForShutdown();
        if (hasPassed)
        {
            Summarize(null);
        }

        return hasPassed ? 0 : 1;

        async Task<bool> RunScript()
        {
            try
            {
                var cast = await RunScenario(url, options, userFactory, clock, schedule, narrator, coordinator);
                if (!options.Exit)
                {
                    await PracticeModeSetup.Open(coordinator, cast, userFactory, clock, narrator, url, stopping);
                    stopping.ThrowIfCancellationRequested();
                    Summarize(url);
                }

                return true;
            }
            catch (Exception) when (stopping.IsCancellationRequested)
            {
                return false;
            }
            catch (Exception failure) when (failure is not OperationCanceledException)
            {
                await error.WriteLineAsync($"The demo failed after {narrator.Steps} steps: {failure}");
                return false;
            }
        }

        void Summarize(Uri? running) =>
            DemoSummary.Write(output, narrator.Steps, Stopwatch.GetElapsedTime(started), options.Data, running, clock.GetUtcNow());
    }

    private static async Task<DemoParticipants> RunScenario(
        Uri url, DemoOptions options, DemoUserFactory userFactory, DemoClock clock, DemoSchedule schedule,
        DemoNarrator narrator, PracticeCoordinator coordinator)
    {
        narrator.Chapter("主体注册", "Participants");
        var security = await userFactory.LogInExisting("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator);
        var cast = await DemoParticipants.Assemble(userFactory, security, narrator);
        coordinator.Introduce(cast);
        var tender = new DemoTenderContext(DemoScenario.Tender, cast, clock, narrator, RandomNumberGenerator.Fill, url)
        {
            // The seats of the on-site scenario report every few seconds, and would count as empty after a jump.
            TakesTimeToScore = !options.IsOnsite,
        };
        await (options switch
        {
            { IsPractice: true } => Task.CompletedTask,
            { IsOversight: true } => DemoOversightScenario.Run(tender, schedule, userFactory, security),
            { IsOnsite: true } => DemoOnsiteScenario.Run(tender, schedule, security, options.Data),
            { HasMethods: true } => DemoProcurementMethods.Run(tender, DemoProcurementMethods.SelectByName(options.Ways)),
            _ => DemoScenario.Run(tender, schedule, options.Data),
        });
        return cast;
    }
}
