using System.Security.Cryptography;
using Trading.Demo;
using Trading.Demo.Methods;
using Trading.Grains.Shell;

/// <summary>The entry point that <c>ReleasedDemoRunner</c> calls, compiled with the demo of 45856621.</summary>
public static class ReleasedDemo
{
    public static async Task Run(
        string scenario, DateOnly firstDay, string data, Func<TimeProvider, Task<Uri>> startCentre)
    {
        var schedule = DemoSchedule.From(firstDay);
        var clock = new DemoClock(schedule.Start, TimeProvider.System);
        var url = await startCentre(clock);
        var narrator = new DemoNarrator(TextWriter.Null, clock, TimeSpan.Zero);
        var users = new DemoUserFactory(url, RandomNumberGenerator.Fill, clock, Path.Combine(data, "keys"));
        var security = await users.LogInExisting("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator);
        var cast = await DemoParticipants.Assemble(users, security, narrator);
        var tender = new DemoTenderContext(DemoScenario.Tender, cast, clock, narrator, RandomNumberGenerator.Fill, url);
        await (scenario == "main"
            ? DemoScenario.Run(tender, schedule, data)
            : DemoProcurementMethods.Run(
                tender, DemoProcurementMethods.SelectByName(scenario == "methods" ? null : scenario)));
    }
}
