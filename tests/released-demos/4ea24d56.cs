using System.Security.Cryptography;
using Trading.Grains.Shell;
using Trading.Web.Demo;

/// <summary>The entry point that <c>ReleasedDemoRunner</c> calls, compiled with the demo of 4ea24d56.</summary>
public static class ReleasedDemo
{
    public static async Task Run(
        string scenario, DateOnly firstDay, string data, Func<TimeProvider, Task<Uri>> startCentre)
    {
        var days = DemoDays.From(firstDay);
        var clock = new DemoClock(days.Start, TimeProvider.System);
        var url = await startCentre(clock);
        var story = new DemoStory(TextWriter.Null, clock, TimeSpan.Zero);
        var door = new DemoDoor(url, RandomNumberGenerator.Fill, clock, Path.Combine(data, "keys"));
        var security = await door.Known("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator);
        var cast = await DemoCast.Assemble(door, security, story);
        var tender = new DemoTender(DemoScenario.Tender, cast, clock, story, RandomNumberGenerator.Fill, url);
        await (scenario == "main"
            ? DemoScenario.Play(tender, days, data)
            : DemoMethods.Play(tender, DemoMethods.Named(scenario == "methods" ? null : scenario)));
    }
}
