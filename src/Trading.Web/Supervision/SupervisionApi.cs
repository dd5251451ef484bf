using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Supervision;

/// <summary>Serves the supervisor's dashboard to API clients.</summary>
internal sealed class SupervisionApi(
    SupervisionDashboardBuilder dashboardBuilder, EvaluationWarningMonitor warningMonitor, UnlawfulAttemptsQuery unlawfulAttempts, CurrentUserAccessor visitors)
    : IApiService
{
    public async Task<IResult> GetDashboard(ApiRequestContext call) =>
        ApiResults.Json(dashboardBuilder.Build(
            await warningMonitor.FindEvaluationWarnings(),
            unlawfulAttempts.CountByTender(),
            await warningMonitor.FindDepositWarnings(),
            await visitors.Find()));
}
