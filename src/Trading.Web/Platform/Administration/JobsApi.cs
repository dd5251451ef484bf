using System.Collections.Immutable;
using Trading.Application.Platform.Access;
using Trading.Grains.House;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Platform.Administration;

/// <summary>Lets the system administrator list and retry failing background jobs.</summary>
internal sealed class JobsApi(IFailingJobs failingJobs) : IApiService
{
    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get("failing_jobs", "/api/house/jobs", RoleAccessRule.Of(Role.SystemAdministrator), "持续失败的后台任务",
            "Lists up to 200 background jobs that keep failing.",
            ApiEndpoint.Use<JobsApi>(api => api.List)) with { Answer = typeof(ImmutableArray<FailingJob>) },
        ApiEndpoint.Post("retry_jobs", "/api/house/jobs/retry", RoleAccessRule.Of(Role.SystemAdministrator), "重试后台任务",
            "Retries all failed background jobs at once.", ApiEndpoint.Use<JobsApi>(api => api.Retry)),
    ];

    private Task<IResult> List(ApiRequestContext call) => Task.FromResult(ApiResults.Json(failingJobs.List()));

    private Task<IResult> Retry(ApiRequestContext call)
    {
        failingJobs.RetryNow();
        return Task.FromResult(Results.NoContent());
    }
}
