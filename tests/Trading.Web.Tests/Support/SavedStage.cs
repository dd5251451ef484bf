using Microsoft.AspNetCore.Builder;

namespace Trading.Web.Tests.Support;

/// <summary>
/// A stage of the default tender of <see cref="TenderApiScenario"/>. Each is played once, from the stage before it. A
/// test gets its own server on a copy of the data, and users with the same keys.
/// </summary>
/// <remarks>No stage lies within decryption or scoring, whose session keys exist only in a server's memory.</remarks>
internal sealed class SavedStage
{
    public static readonly SavedStage Published = new(previous: null, tender => tender.Publish());

    public static readonly SavedStage BidsSubmitted = new(Published, tender => tender.SubmitBids());

    public static readonly SavedStage PricesRead = new(BidsSubmitted, tender => tender.Open(tender.Bidders));

    public static readonly SavedStage Awarded = new(PricesRead, async tender =>
    {
        var award = new AwardApiScenario(tender);
        await award.RunToResult(tender.Bidders[0]);
        await award.RunToAward();
    });

    /// <summary>The scenario that reached this stage. Its server has stopped, and has left its data.</summary>
    private readonly Lazy<Task<TenderApiScenario>> _original;

    private SavedStage(SavedStage? previous, Func<TenderApiScenario, Task> steps) =>
        _original = new(() => Play(previous, steps));

    /// <summary>Starts a centre on a copy of this stage's data.</summary>
    /// <param name="configure">Adds or replaces services.</param>
    /// <param name="settings">Settings to add to the test defaults.</param>
    public async Task<TenderApiScenario> Start(Action<WebApplicationBuilder>? configure, string[] settings)
    {
        var original = await _original.Value;
        var data = Directory.CreateTempSubdirectory("trading-web-").FullName;
        Copy(original.Host.Data, data);
        var host = await CentreHost.StartFromData(data, original.Host.Clock.GetUtcNow(), configure, settings);
        var scenario = new TenderApiScenario(host);
        await scenario.ContinueFrom(original);
        return scenario;
    }

    private static async Task<TenderApiScenario> Play(SavedStage? previous, Func<TenderApiScenario, Task> steps)
    {
        var scenario = previous is null ? new(await CentreHost.StartNew()) : await previous.Start(configure: null, []);
        var host = scenario.Host;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(host.Data, recursive: true);
        try
        {
            await steps(scenario);

            // Otherwise every copy would repeat the unfinished background work.
            await host.WaitUntilIdle();
            return scenario;
        }
        finally
        {
            await host.Stop();
        }
    }

    private static void Copy(string from, string to)
    {
        foreach (var path in Directory.EnumerateFiles(from, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(to, Path.GetRelativePath(from, path));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(path, copy);
        }
    }
}
