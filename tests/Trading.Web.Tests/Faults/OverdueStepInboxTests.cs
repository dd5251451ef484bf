using System.Collections.Immutable;
using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Tenders;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

public sealed class OverdueStepInboxTests
{
    [Fact]
    public async Task Only_the_supervisor_sees_an_overdue_step_and_only_while_it_lasts()
    {
        var jobs = new FixedJobs();
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton<IFailingJobs>(jobs));
        await using var host = scenario.Host;
        jobs.Failing = [new(FailingJob.OverdueSteps, StreamId.Of(TenderGrain.Kind, scenario.Tender.Value).ToString(), 3, 0)];

        Assert.Equal((true, false), (await IsShown(scenario.Supervisor), await IsShown(scenario.Tenderee)));
        jobs.Failing = [];
        Assert.False(await IsShown(scenario.Supervisor));

        async Task<bool> IsShown(TestUser user)
        {
            using var pages = await BrowserLikeHttpClient.Of(host, user);
            return WebUtility.HtmlDecode(await pages.Http.GetStringAsync("desk")).Contains("系统未按时完成自动步骤", StringComparison.Ordinal);
        }
    }

    private sealed class FixedJobs : IFailingJobs
    {
        public ImmutableArray<FailingJob> Failing { get; set; } = [];

        public ImmutableArray<FailingJob> List() => Failing;

        public void RetryNow()
        {
        }
    }
}
