using System.Reflection;
using System.Runtime.Loader;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Records;
using Trading.Silo.Subscriptions;
using Trading.Web.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Released;

/// <summary>
/// Runs an earlier release's demo against the current server, for <c>tests/released-demos/run</c>. Both are in one
/// process so that the server follows the demo's clock. The participants reach it only over HTTP.
/// </summary>
internal static class ReleasedDemoRunner
{
    public const string CommandName = "released-demo";

    /// <summary>A day that is covered by the calendars and rule packs of every release with a demo here.</summary>
    private static readonly DateOnly FirstDay = new(2027, 1, 4);

    private delegate Task Scenario(
        string name, DateOnly firstDay, string data, Func<TimeProvider, Task<Uri>> startCentre);

    /// <param name="scenarios">Each is <c>main</c>, <c>methods</c> or a value of the demo's <c>--way</c>.</param>
    public static async Task Run(string demoPath, IEnumerable<string> scenarios)
    {
        var path = Path.GetFullPath(demoPath);
        var scenario = new DemoLoadContext(Path.GetDirectoryName(path)!).LoadFromAssemblyPath(path)
            .GetType("ReleasedDemo", throwOnError: true)!.GetMethod("Run")!.CreateDelegate<Scenario>();
        foreach (var name in scenarios)
        {
            var data = Directory.CreateTempSubdirectory("trading-released-demo-");
            try
            {
                await RunOnNewCentre(scenario, name, data.FullName);
                Console.WriteLine($"{name}: finished, and {await VerifyArchives(data.FullName)} archives verify.");
            }
            finally
            {
                data.Delete(recursive: true);
            }
        }
    }

    private static async Task RunOnNewCentre(Scenario scenario, string name, string data)
    {
        WebApplication? centre = null;
        try
        {
            await scenario(name, FirstDay, data, async clock =>
            {
                var url = $"http://127.0.0.1:{FreeAddress.Port()}";
                string[] settings = [.. DemoNodeBuilder.Settings(url, data), "--Recordings:Reserve=0"];
                centre = CentreHostBuilder.Build(settings, clock);
                await centre.StartAsync();
                return new Uri(url);
            });
            await centre!.Services.GetRequiredService<SubscriptionRuntime>().WaitUntilIdle(TimeSpan.FromMinutes(3));
            await centre.StopAsync();
        }
        finally
        {
            await (centre?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }

    private static async Task<int> VerifyArchives(string data)
    {
        var paths = Directory.GetFiles(Path.Combine(data, "records"), "*.zip", SearchOption.AllDirectories);
        Assert.NotEmpty(paths);
        foreach (var path in paths)
        {
            using var archive = ArchiveKinds.Open(File.OpenRead(path));
            var failed = await ArchiveVerifier.VerifyAsync(archive).Where(check => check.IsFailed).ToListAsync();
            Assert.Empty(failed.Select(check => $"{path} {check.Number} {check.Id}: {check.Detail}"));
        }

        return paths.Length;
    }

    /// <summary>
    /// Gives the demo the libraries in its own folder. That must include Orleans, or the server would find the demo's
    /// copy of the grain classes.
    /// </summary>
    private sealed class DemoLoadContext(string folder) : AssemblyLoadContext
    {
        protected override Assembly? Load(AssemblyName assemblyName)
        {
            var path = Path.Combine(folder, $"{assemblyName.Name}.dll");
            return File.Exists(path) ? LoadFromAssemblyPath(path) : null;
        }
    }
}
