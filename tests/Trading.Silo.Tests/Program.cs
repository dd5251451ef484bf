using Xunit.Runner.InProc.SystemConsole;

namespace Trading.Silo.Tests;

/// <summary>Entry point for the tests, the child processes that they start, and repeated test runs.</summary>
internal static class Program
{
    public static async Task<int> Main(string[] arguments)
    {
        if (arguments is [RepeatedTestRunner.CommandName, .. var which])
        {
            return await RepeatedTestRunner.Run(which);
        }

        if (arguments is [Openings.OpeningMemoryTestProcess.CommandName])
        {
            await Openings.OpeningMemoryTestProcess.Run();
            return 0;
        }

        if (arguments is [Engines.TestNode.JoinArgument, var data, var shared])
        {
            await Engines.TestNode.Run(data, shared);
            return 0;
        }

        if (arguments is [Subscriptions.SubscriberKillTests.CommandName, var folder, var point])
        {
            await Subscriptions.SubscriberKillTests.Run(folder, point);
            return 0;
        }

        if (arguments is not [Faults.CrashTestProcess.CommandName, .. var places])
        {
            return await ConsoleRunner.Run(arguments);
        }

        await Faults.CrashTestProcess.Run(Faults.CrashTestTarget.Read(places));
        return 0;
    }
}
