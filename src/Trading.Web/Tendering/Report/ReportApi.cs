using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Web.Api;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Report;

/// <summary>The evaluation report (评标报告) as JSON and as a workbook.</summary>
internal static class ReportApi
{
    private const string Path = "/api/tenders/{tender}/lots/{lot}/report";

    private const string Workbook = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("report", Path, ReportAccess.Readers, "评标报告", "A lot's evaluation report, and what each member said to it.",
            async call => Answers.Json((await Find(call)).View)) with { Answer = typeof(ReportView) },
        Get("report_workbook", Path + ".xlsx", ReportAccess.Readers, "评标报告（Excel）",
            "Returns the evaluation report as one workbook.",
            async call => Results.Bytes(ReportTables.Workbook(await Find(call)), Workbook, $"report-{call.Tender}-{call.Lot}.xlsx"))
            with { MediaType = Workbook },
    ];

    private static async Task<NamedReport> Find(ApiCall call) =>
        await call.Get<ReportAccess>().Read(
            call.Http, new Person(call.Actor.Party, call.Actor.Certificate), call.Roles, call.Tender, call.Lot)
        ?? throw new RefusedException(Problems.NotFound);
}
