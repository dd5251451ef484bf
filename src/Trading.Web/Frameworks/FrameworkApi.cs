using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Frameworks;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Documents;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Frameworks;

/// <summary>Endpoints of framework agreements.</summary>
internal sealed class FrameworkApi(
    IFrameworkIndex frameworks, ILawProvider law, IDocumentStore documents, IFrameworkArchives frameworkRecords,
    TimeProvider clock)
    : IApiService
{
    /// <summary>Call-offs per page.</summary>
    public const int PageLength = 50;

    private const string BasePath = "/api/frameworks/{framework}";
    private const string CommandPath = BasePath + "/acts/";
    private const int ListLimit = 100;

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("frameworks", "/api/frameworks", RoleAccessRule.Anybody, "框架协议列表", "The last 100 framework agreements.",
            Use<FrameworkApi>(api => api.List)) with { Answer = typeof(ImmutableArray<FrameworkView>) },
        Get("framework", BasePath, RoleAccessRule.Anybody, "框架协议", "Terms, entrants and catalogue of an agreement.",
            Use<FrameworkApi>(api => api.View)) with { Answer = typeof(FrameworkView) },
        Get("own_framework", BasePath + "/mine", RoleAccessRule.Of([.. UserFrameworksQuery.Roles]), "我的框架协议事项",
            "Returns the caller's available actions under an agreement and the applications it may read.",
            Use<FrameworkApi>(api => api.Own))
            with { Answer = typeof(OwnFrameworkView) },
        Get("call_offs", BasePath + "/call-offs", RoleAccessRule.Anybody, "第二阶段成交结果", "Fifty call-offs of an agreement, the last first.",
            Use<FrameworkApi>(api => api.CallOffs))
            with { Answer = typeof(ImmutableArray<CallOffView>), Query = [("before", "the last number of the page before")] },
        Get("call_off", BasePath + "/call-offs/{number}", RoleAccessRule.Anybody, "第二阶段采购", "One call-off; while its second round runs, offers are anonymous.",
            Use<FrameworkApi>(api => api.CallOff))
            with { Answer = typeof(CallOffView) },
        Get("framework_paper", BasePath + "/papers/{digest}", RoleAccessRule.Of(Role.Tenderee, Role.Agency, Role.Supervisor, Role.Auditor), "框架协议证明材料",
            "Downloads a pending application's documents or the evidence for an outside purchase, for the organiser and supervisors; access is logged.",
            Use<FrameworkApi>(api => api.DownloadDocument))
            with { MediaType = "application/octet-stream" },
        Get("framework_record", BasePath + "/record", RoleAccessRule.Anybody, "框架协议公开档案", "The newest public archive of an agreement.",
            Use<FrameworkApi>(api => api.Record)) with { MediaType = "application/zip" },
        Get(
            "restricted_framework_record", BasePath + "/restricted-record",
            RoleAccessRule.Of(Role.Tenderee, Role.Agency, Role.Supervisor, Role.Auditor), "框架协议受限档案",
            "Downloads an agreement's restricted archive with applications and refusals, for the organiser and "
            + "supervisors; access is logged.",
            Use<FrameworkApi>(api => api.RestrictedRecord)) with { MediaType = "application/zip" },
        .. new CommandRoute(CommandPath, call => IdOf(call).Value).ForAll<FrameworkCommand>(),
    ];

    /// <summary>
    /// Returns a page of the call-offs whose numbers are lower than <c>before</c>, newest first. Each is looked up by
    /// its number, without scanning the list.
    /// </summary>
    public static ImmutableArray<CallOffView> Page(FrameworkWithCallOffs book, int before)
    {
        var top = Math.Clamp(before - 1, 0, book.CallOffs.Count);
        return [.. Enumerable.Range(0, Math.Min(PageLength, top)).Select(down => CallOffView.Of(book.Framework, book.Find(top - down)!))];
    }

    private Task<IResult> List(ApiRequestContext call) =>
        Task.FromResult(ApiResults.Json(frameworks.Page(1, ListLimit).Rows.Select(one => FrameworkView.Of(one, Now(call))).ToImmutableArray()));

    private async Task<IResult> View(ApiRequestContext call) => ApiResults.Json(FrameworkView.Of((await LoadAgreement(call)).Framework, Now(call)));

    private async Task<IResult> Own(ApiRequestContext call) =>
        ApiResults.Json(OwnFrameworkView.Of((await LoadAgreement(call)).Framework, call.Actor, law.InForce.Calendar, Now(call)));

    private async Task<IResult> CallOffs(ApiRequestContext call) =>
        ApiResults.Json(Page(await LoadAgreement(call), call.Query("before") is { } before ? call.Parse("query/before", before, ParseNumber) : int.MaxValue));

    private async Task<IResult> CallOff(ApiRequestContext call) =>
        await LoadAgreement(call) is var agreement && agreement.Find(call.Route("number", ParseNumber)) is { } found
            ? ApiResults.Json(CallOffView.Of(agreement.Framework, found)) : throw new RefusedException(ApiRefusals.NotFound);

    private async Task<IResult> DownloadDocument(ApiRequestContext call)
    {
        var (digest, agreement) = (call.RouteDigest("digest"), await LoadAgreement(call));
        var isNamed = OwnFrameworkView.SeesAll(agreement.Framework, call.Actor)
            && (agreement.Framework.Suppliers.Values.Any(one => one.Applied?.Papers == digest) || agreement.CallOffs.Any(one => one.Outside?.Proof == digest));
        var content = (isNamed ? await documents.Open(digest, call.Aborted) : null) ?? throw new RefusedException(ApiRefusals.NotFound);
        await call.LogAccess(null, null, digest);
        return ApiResults.File(call.Http, content, "application/octet-stream", digest.ToString());
    }

    private Task<IResult> Record(ApiRequestContext call) => Task.FromResult(Zip(call, frameworkRecords.Open(IdOf(call)), ""));

    private async Task<IResult> RestrictedRecord(ApiRequestContext call)
    {
        var record = OwnFrameworkView.SeesAll((await LoadAgreement(call)).Framework, call.Actor)
            ? await frameworkRecords.OpenRestricted(IdOf(call), call.Aborted)
            : null;
        if (record is not null)
        {
            await call.LogAccess(null, null, default);
        }

        return Zip(call, record, "-restricted");
    }

    private static IResult Zip(ApiRequestContext call, Stream? record, string form) =>
        ApiResults.File(call.Http, record ?? throw new RefusedException(ApiRefusals.NotFound), "application/zip", $"{IdOf(call)}{form}.record.zip");

    private async Task<FrameworkWithCallOffs> LoadAgreement(ApiRequestContext call) =>
        await frameworks.Find(IdOf(call), call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound);

    private static FrameworkId IdOf(ApiRequestContext call) => call.Route("framework", FrameworkId.Create);

    private DateTimeOffset Now(ApiRequestContext call) => clock.GetUtcNow();

    private static int ParseNumber(string text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            ? number
            : throw new FormatException("Expected the number of a call-off.");
}
