using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Evaluation.Clearing;
using Trading.Grains.Shell;
using Trading.Web.Api;
using Trading.Web.Identity;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Clearing;

/// <summary>The reports of a lot's clearing (清标) as JSON and as a workbook.</summary>
internal static class ClearingApi
{
    private const string Path = "/api/tenders/{tender}/lots/{lot}/clearing";

    private static readonly Access Readers = Access.Of(Role.Supervisor, Role.Auditor, Role.Expert, Role.Tenderee);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("clearing", Path, Readers, "清标报告", "Returns a lot's bid checking reports: per bid, across bids, and the spread of prices.",
            Json) with { Answer = typeof(ClearedLot) },
        Get("clearing_workbook", Path + ".xlsx", Readers, "清标报告（Excel）", "Returns the bid checking reports as one workbook.",
            async call => Results.Bytes(
                ClearingTables.Workbook(await Find(call), ClearingPack.Works2026),
                "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", $"clearing-{call.Tender}-{call.Lot}.xlsx"))
            with { MediaType = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet" },
    ];

    private static async Task<IResult> Json(ApiCall call) => Results.Bytes(
        ReleasedClearing.ToJson(await Find(call), call.Http.Request, call.Get<CentreOptions>().SecondReleaseClients), "application/json");

    private static async Task<ClearedLot> Find(ApiCall call)
    {
        var (door, person) = (call.Get<ClearingAccess>(), new Person(call.Actor.Party, call.Actor.Certificate));
        return await door.RoleOf(person, call.Roles, call.Tender, call.Lot) is { } role
            && await door.Read(call.Http, person, role, call.Tender, call.Lot) is { } found
                ? found.Lot
                : throw new RefusedException(Problems.NotFound);
    }
}
