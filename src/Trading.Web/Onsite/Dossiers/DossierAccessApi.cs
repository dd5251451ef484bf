using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Pipeline;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Documents;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>
/// Endpoints of dossier access cases (调阅), in which an authority reads or copies a tender's dossier. Callers who may
/// not see a case get 404, and each access is logged before content is sent.
/// </summary>
internal sealed class DossierAccessApi(
    IGrainFactory grains, TimeProvider clock, DossierVolumeDownloads downloads, CommandSender sender, AccessLog accessLog,
    IDossierService dossiers, ILawProvider law, IDocumentStore documents)
    : IApiService
{
    private const string BasePath = "/api/cases/{case}";

    private static readonly CommandRoute Commands = new(BasePath + "/acts/", call => IdOf(call).Value);

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get("cases", "/api/cases", RoleAccessRule.LoggedIn, "调阅列表", "Lists the dossier access cases that the caller may see, newest first.",
            ApiEndpoint.Use<DossierAccessApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<CaseRow>) },
        ApiEndpoint.Get("case", BasePath, RoleAccessRule.LoggedIn, "调阅",
            "Returns an access case with its access log.", ApiEndpoint.Use<DossierAccessApi>(api => api.View)) with { Answer = typeof(CaseView) },
        DossierVolumeDownloads.WithFileMediaTypes(ApiEndpoint.Get("case_paper", BasePath + "/paper", RoleAccessRule.LoggedIn, "调阅文书",
            "The scan of the authority's written request.", ApiEndpoint.Use<DossierAccessApi>(api => api.DownloadRequestScan))),
        ApiEndpoint.Get(
            "case_files", BasePath + DossierVolumeDownloads.Part + "/files", RoleAccessRule.LoggedIn, "可查阅的文件",
            "The files of a part that an open case covers.",
            ApiEndpoint.Use<DossierAccessApi>(api => api.Files))
            with { Answer = typeof(VolumeFiles) },
        DossierVolumeDownloads.WithFileMediaTypes(ApiEndpoint.Get(
            "case_file", BasePath + DossierVolumeDownloads.File, RoleAccessRule.LoggedIn, "凭调阅查看文件",
            "Downloads one file; access is logged in the case.",
            ApiEndpoint.Use<DossierAccessApi>(api => api.DownloadFile))),
        ApiEndpoint.Get(
            "case_copy", BasePath + DossierVolumeDownloads.Part, RoleAccessRule.LoggedIn, "凭调阅复制卷宗",
            "A whole part as a zip; the copy is recorded with the case.",
            ApiEndpoint.Use<DossierAccessApi>(api => api.Copy))
            with { MediaType = DossierVolumeDownloads.Zip },
        ApiEndpoint.Get(
            "copy_receipt", BasePath + "/looks/{look}/receipt", RoleAccessRule.LoggedIn, "卷宗复制回执",
            "The dossier-copy/1 of a copy, signed by the centre.",
            ApiEndpoint.Use<DossierAccessApi>(api => api.Receipt))
            with { MediaType = "text/plain" },
        Commands.For<OpenCase>(),
        Commands.For<CloseCase>(),
    ];

    /// <summary>
    /// Lists the authorities' requests for dossier access that the user may see in any of their roles, newest first.
    /// </summary>
    public static LazyPagedList<CaseRow> RowsFor(IDossierService dossiers, IReadOnlyList<Actor> person, DateTimeOffset now) =>
        dossiers.CasesVisibleTo(person)
            .Select(one => new CaseRow(one.Id, one.Opened!.Name, one.Opened.Terms, one.Opened.At, one.IsOpenAt(now), one.Looks.Count));

    private static CaseId IdOf(ApiRequestContext call) => call.Route("case", CaseId.Create);

    private ICaseGrain GrainOf(ApiRequestContext call) => grains.GetGrain<ICaseGrain>(IdOf(call).Value);

    private static Actor[] ActorsOf(ApiRequestContext call) => [.. call.Roles.Select(call.As), call.Actor];

    private DateTimeOffset Now(ApiRequestContext call) => clock.GetUtcNow();

    private Task<Dossier> DossierOf(ApiRequestContext call, AuthorityCase found) => grains.GetGrain<IDossierGrain>(found.Opened!.Terms.Tender.Value).Whole();

    private async Task<AuthorityCase> RequireCase(ApiRequestContext call) =>
        await GrainOf(call).Whole() is var found && ActorsOf(call).Any(found.IsKnownTo) ? found : throw new RefusedException(DossierRefusal.CaseUnknown);

    /// <summary>
    /// Opens the dossier volume named in the route, for an authority that has requested access to it. Refuses if that
    /// request is no longer open, or does not entitle the caller to read files.
    /// </summary>
    private async Task<(AuthorityCase Case, Actor Looker, IDossierVolumeReader Volume)> OpenVolume(ApiRequestContext call)
    {
        var found = await RequireCase(call);
        var reader = ActorsOf(call).FirstOrDefault(found.IsLookedAtBy) ?? throw new RefusedException(DossierRefusal.DossierRoleOther);
        return found.IsOpenAt(Now(call))
            ? (found, reader, await downloads.Open(call, await DossierOf(call, found)))
            : throw new RefusedException(DossierRefusal.CaseEnded);
    }

    /// <summary>
    /// Records that a user read or copied a dossier. The entry goes both to the log of the authority's access request
    /// and to the user's access history.
    /// </summary>
    private async Task LogAccess(ApiRequestContext call, Actor looker, IDossierVolumeReader volume, string? path, Digest sm3)
    {
        var look = new LookAtDossier(call.Lot, volume.Manifest.Number, path, sm3);
        if ((await sender.Send(IdOf(call).Value, looker, look)).Refusal is { } refusal)
        {
            throw new RefusedException(refusal);
        }

        await accessLog.Record(
            call.Http, new AuthenticatedUser(looker.Party, looker.Certificate),
            new AccessEvent.ContentViewed(
                looker.Role, path is null ? "case_copy" : "case_file", volume.Manifest.Tender, volume.Manifest.Lot, sm3,
                IdOf(call).Value) { At = default });
    }

    private Task<IResult> List(ApiRequestContext call) => Task.FromResult(ApiResults.Json(RowsFor(dossiers, ActorsOf(call), Now(call)).ReadAll()));

    private async Task<IResult> View(ApiRequestContext call)
    {
        var found = await RequireCase(call);
        return ApiResults.Json(CaseView.Of(found, await DossierOf(call, found), Now(call), law.InForce.Calendar));
    }

    private async Task<IResult> DownloadRequestScan(ApiRequestContext call)
    {
        var opened = (await RequireCase(call)).Opened!;
        await call.LogAccess(tender: null, lot: null, opened.Terms.Scan!.Value);
        return DossierVolumeDownloads.SendFile(
            call, await documents.Open(opened.Terms.Scan.Value, call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound), $"调阅文书.{opened.ScanKind}");
    }

    private async Task<IResult> Files(ApiRequestContext call)
    {
        var (found, _, volume) = await OpenVolume(call);
        return ApiResults.Json(VolumeFiles.Of(volume.Manifest, found.Opened!.Terms));
    }

    private async Task<IResult> DownloadFile(ApiRequestContext call)
    {
        var (_, reader, volume) = await OpenVolume(call);
        var file = DossierVolumeDownloads.FileOf(call, volume);
        await LogAccess(call, reader, volume, file.Path, file.Sm3);
        return DossierVolumeDownloads.SendFile(call, await volume.Read(file.Sm3, call.Aborted), file.Path);
    }

    private async Task<IResult> Copy(ApiRequestContext call)
    {
        var (_, reader, volume) = await OpenVolume(call);
        await LogAccess(call, reader, volume, path: null, volume.Manifest.Sm3());
        return DossierVolumeDownloads.SendZip(call, volume);
    }

    private async Task<IResult> Receipt(ApiRequestContext call)
    {
        var found = await RequireCase(call);
        return found.Looks.ElementAtOrDefault(DossierApi.ParseRouteNumber(call, "look") - 1) is { Path: null } copy
            ? ApiResults.Text(dossiers.Receipt(found, copy).ToFile())
            : throw new RefusedException(ApiRefusals.NotFound);
    }
}
