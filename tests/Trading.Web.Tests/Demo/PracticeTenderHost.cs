using System.Security.Cryptography;
using Microsoft.AspNetCore.Builder;
using Trading.Demo;
using Trading.Demo.Practice;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Demo;
using Trading.Web.Demo.Practice;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// A running server in the demo's practice mode, with scripted demo users and a practice tender that a visitor can
/// join.
/// </summary>
internal sealed class PracticeTenderHost : IAsyncDisposable
{
    private readonly DemoUserFactory _userFactory;

    private WebApplication _app;

    private PracticeTenderHost(WebApplication app, PracticeCoordinator guide, DemoClock clock, Uri url, string data, DemoUserFactory userFactory) =>
        (_app, Guide, Clock, Url, Data, _userFactory) = (app, guide, clock, url, data, userFactory);

    public PracticeCoordinator Guide { get; }

    public required DemoParticipants Cast { get; init; }

    public DemoClock Clock { get; }

    public Uri Url { get; }

    public string Data { get; }

    public IServiceProvider Services => _app.Services;

    public static async Task<PracticeTenderHost> Start()
    {
        var data = Directory.CreateTempSubdirectory("trading-practice-").FullName;
        var clock = new DemoClock(DemoArchivesFixture.Days.Start, TimeProvider.System);
        var narrator = new DemoNarrator(TextWriter.Null, clock, TimeSpan.Zero);
        var guide = new PracticeCoordinator(narrator);
        var url = new Uri($"http://127.0.0.1:{DemoArchivesFixture.FreePort()}/");
        var app = CentreHostBuilder.Build(DemoNodeBuilder.Settings(url.ToString().TrimEnd('/'), data), clock, builder => DemoSignIn.Register(builder.Services, guide));
        await app.StartAsync();
        var userFactory = new DemoUserFactory(url, RandomNumberGenerator.Fill, clock, Path.Combine(data, "keys"));
        var participants = await DemoParticipants.Assemble(
            userFactory, await userFactory.LogInExisting("测试安全管理员", "security-administrator.sign", Role.SecurityAdministrator), narrator);
        await PracticeModeSetup.Open(guide, participants, userFactory, clock, narrator, url, app.Lifetime.ApplicationStopping);
        var host = new PracticeTenderHost(app, guide, clock, url, data, userFactory) { Cast = participants };
        await host.WaitUntilIdle();
        return host;
    }

    /// <summary>Registers a newcomer's company through the API.</summary>
    public Task<DemoPerson> Register(string name, int number) => _userFactory.Register(PartyKind.Bidder, name, DemoCreditCodes.Of(900 + number));

    /// <summary>
    /// Lets the scripted demo users advance the practice tender until it next waits for the visitor, or by only one
    /// step if <c>single</c> is set. Asserts that no step failed.
    /// </summary>
    public async Task RunToNextStop(bool single = false)
    {
        await Guide.Advance(single);
        await WaitUntilIdle();
        Assert.True(Guide.Failure is null, $"{Guide.Next?.English} {Guide.Failure}");
    }

    /// <summary>
    /// Advances the practice tender to the named stage through the demo API. Returns the tender's id and the stage at
    /// which it now waits for the visitor.
    /// </summary>
    public async Task<(TenderId, PracticeGate)> RunUntil(string until)
    {
        using var http = new HttpClient { BaseAddress = Url };
        var view = await Eventually.WaitFor($"the robots to come to {until}", async () =>
        {
            using var answer = await http.PostAsJsonAsync("api/demo/practice", new { until });
            return await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<PracticeView>(GrainJson.Options) is { IsBusy: false } idle ? idle : null;
        });
        Assert.Null(view.Failure);
        return (view.Tender!.Value, view.WaitsFor!.Value);
    }

    /// <summary>
    /// Stops the demo and restarts the server in normal mode, with the test CA enabled, on the same URL and data
    /// directory.
    /// </summary>
    public async Task RestartWithoutDemo()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        DemoDirectoryMarker.Write(Data, Clock);
        _app = CentreHostBuilder.Build(DemoNodeBuilder.Settings(Url.ToString().TrimEnd('/'), Data));
        await _app.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        Directory.Delete(Data, recursive: true);
    }

    private Task WaitUntilIdle() => Eventually.WaitFor($"the robots to be done with: {Guide.Next?.English}", () => Task.FromResult(Guide.IsIdle ? Guide : null));
}
