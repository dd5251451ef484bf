using System.Globalization;
using Xunit.Runner.InProc.SystemConsole;

namespace Trading.Web.Tests;

/// <summary>
/// Entry point for the tests, the killable test server, the chaos and fault tests, released demos, failover measurements
/// and repeated runs.
/// </summary>
internal static class Program
{
    public static async Task<int> Main(string[] arguments)
    {
        if (arguments is [Silo.Tests.RepeatedTestRunner.CommandName, .. var repeatArguments])
        {
            Trading.Web.Tests.Platform.OpenApi.ApiCaptureMiddleware.Listen();
            return await Silo.Tests.RepeatedTestRunner.Run(repeatArguments);
        }

        if (arguments is [Chaos.ChaosTestRunner.CommandName, .. var chaosArguments])
        {
            await Chaos.ChaosTestRunner.Run(chaosArguments);
            return 0;
        }

        if (arguments is [Faults.Seeded.SeededFaultTest.CommandName, .. var faultArguments])
        {
            await Faults.Seeded.SeededFaultTest.Run(faultArguments);
            return 0;
        }

        if (arguments is [Faults.Seeded.SupervisedNode.CommandName, var clockFile, .. var nodeSettings])
        {
            return await Faults.Seeded.SupervisedNode.Serve(clockFile, nodeSettings);
        }

        if (arguments is [Released.ReleasedDemoRunner.CommandName, var demoPath, .. var scenarios])
        {
            await Released.ReleasedDemoRunner.Run(demoPath, scenarios);
            return 0;
        }

        if (arguments is [Nodes.FailoverBenchmark.CommandName, .. var benchmarkArguments])
        {
            await Nodes.FailoverBenchmark.Run(benchmarkArguments);
            return 0;
        }

        if (arguments is [Faults.ClockGuardedCentreProcess.CommandName, var start, .. var serverSettings])
        {
            await Faults.ClockGuardedCentreProcess.Serve(DateTimeOffset.Parse(start, CultureInfo.InvariantCulture), serverSettings);
            return 0;
        }

        if (arguments is not [Faults.CrashTestServer.CommandName, var url, var data, var now, var killAt])
        {
            Platform.OpenApi.ApiCaptureMiddleware.Listen();
            return await ConsoleRunner.Run(arguments);
        }

        await Faults.CrashTestServer.Run(url, data, DateTimeOffset.Parse(now, CultureInfo.InvariantCulture), killAt);
        return 0;
    }
}
