using System.Globalization;
using Trading.Application.Onsite.Dossiers;
using Trading.Application.Platform.Access;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>
/// Endpoints of a tender's dossier (docs/concepts/onsite/dossiers.md). The attestation department compiles and signs
/// the dossier and can read its catalogue. Supervisors and auditors can download the files directly. Other users need a
/// recorded request from an authority.
/// </summary>
internal sealed class DossierApi(
    IGrainFactory grains, ILawProvider law, IDossierService dossiers, DossierVolumeDownloads downloads)
    : IApiService
{
    private const string BasePath = "/api/dossiers/{tender}";

    private static readonly CommandRoute Commands = new(BasePath + "/acts/", call => call.Tender.Value);

    /// <summary>The roles that may list dossiers and read their catalogues.</summary>
    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of(Role.Attestation, Role.Supervisor, Role.Auditor);

    /// <summary>
    /// The roles that may download dossier files without an access case (a recorded request from an authority). The
    /// same roles may download the restricted archive.
    /// </summary>
    public static RoleAccessRule FileReaders { get; } = RoleAccessRule.Of(Role.Supervisor, Role.Auditor);

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get("dossier", BasePath, Readers, "现场记录卷宗", "A tender's dossier: for each lot that has ended its dates, its volume and its supplements.",
            ApiEndpoint.Use<DossierApi>(api => api.View))
            with { Answer = typeof(DossierView) },
        ApiEndpoint.Get("dossier_tasks", BasePath + "/lots/{lot}/tasks", Readers, "立卷清单",
            "Lists the items missing from a lot's dossier and counts the unfiled documents.",
            ApiEndpoint.Use<DossierApi>(api => api.Tasks))
            with { Answer = typeof(DossierTasks) },
        ApiEndpoint.Get(
            "volume_files", BasePath + DossierVolumeDownloads.Part + "/files", Readers, "卷内文件",
            "The files of a volume or a supplement, and its dossier/1.",
            ApiEndpoint.Use<DossierApi>(api => api.Files))
            with { Answer = typeof(VolumeFiles) },
        ApiEndpoint.Get("volume", BasePath + DossierVolumeDownloads.Part, FileReaders, "下载卷宗", "A volume or a supplement as a zip.",
            ApiEndpoint.Use<DossierApi>(api => api.DownloadVolume)) with { MediaType = DossierVolumeDownloads.Zip },
        DossierVolumeDownloads.WithFileMediaTypes(ApiEndpoint.Get("volume_file", BasePath + DossierVolumeDownloads.File, FileReaders, "查阅卷内文件",
            "Downloads one file of a volume or supplement by its number.",
            ApiEndpoint.Use<DossierApi>(api => api.DownloadFile))),
        .. Commands.ForAll<DossierCommand>(),
        .. DossierAccessApi.All,
    ];

    /// <summary>Parses an integer path parameter.</summary>
    public static int ParseRouteNumber(ApiRequestContext call, string name) => call.Route(
        name,
        text =>
            int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
                ? number
                : throw new FormatException("Expected a whole number."));

    private Task<Dossier> RequireDossier(ApiRequestContext call) => DossierLookup.Require(grains, call.Tender, call.Actor);

    private async Task<IResult> View(ApiRequestContext call) => ApiResults.Json(DossierView.Of(await RequireDossier(call), law.InForce.Calendar));

    private async Task<IResult> Tasks(ApiRequestContext call) => ApiResults.Json(
        await dossiers.Tasks(call.Tender, (await RequireDossier(call)).Of(call.Lot) ?? throw new RefusedException(DossierRefusal.LotStillRuns), call.Aborted));

    private async Task<IResult> Files(ApiRequestContext call) =>
        ApiResults.Json(VolumeFiles.Of((await downloads.Open(call, await RequireDossier(call))).Manifest));

    private async Task<IResult> DownloadVolume(ApiRequestContext call)
    {
        var volume = await downloads.Open(call, await RequireDossier(call));
        await call.LogAccess(call.Tender, call.Lot, volume.Manifest.Sm3());
        return DossierVolumeDownloads.SendZip(call, volume);
    }

    private async Task<IResult> DownloadFile(ApiRequestContext call)
    {
        var volume = await downloads.Open(call, await RequireDossier(call));
        var file = DossierVolumeDownloads.FileOf(call, volume);
        await call.LogAccess(call.Tender, call.Lot, file.Sm3);
        return DossierVolumeDownloads.SendFile(call, await volume.Read(file.Sm3, call.Aborted), file.Path);
    }
}
