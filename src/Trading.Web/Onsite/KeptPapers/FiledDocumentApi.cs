using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.KeptPapers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Onsite.KeptPapers;

/// <summary>Endpoints of a tender's manually filed documents (docs/concepts/onsite/provenance.md).</summary>
internal sealed class FiledDocumentApi(IDocumentStore documents, IGrainFactory grains) : IApiService
{
    private const string BasePath = "/api/tender-papers/{tender}";

    private static readonly CommandRoute Commands = new(BasePath + "/acts/", call => call.Tender.Value);

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get(
            "tender_papers", BasePath, RoleAccessRule.Anybody, "招标计划与保存的资料",
            "Lists a tender's filed documents that the caller may see; the plan and advance documents are public.",
            ApiEndpoint.Use<FiledDocumentApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<KeptPaperView>) },
        ApiEndpoint.Get(
            "tender_paper_file", BasePath + "/files/{number}", RoleAccessRule.Anybody, "资料的文件",
            "Downloads a filed document; access to a non-public one is logged.",
            ApiEndpoint.Use<FiledDocumentApi>(api => api.File))
            with { MediaType = "application/octet-stream" },
        Commands.For<KeepPaper>(),
        Commands.For<StrikePaper>(),
    ];

    private async Task<IResult> List(ApiRequestContext call) => ApiResults.Json(KeptPaperView.AllOf(await Grain(call).Folder(), ActorsOf(call)));

    private async Task<IResult> File(ApiRequestContext call)
    {
        var number = call.Route(
            "number",
            text =>
                int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var read)
                    ? read
                    : throw new FormatException("A paper has a whole number."));
        var document = (await Grain(call).Folder()).ShownTo(ActorsOf(call)).FirstOrDefault(one => one.Number == number)
            ?? throw new RefusedException(ApiRefusals.NotFound);
        if (!document.IsPublic)
        {
            await call.LogAccess(call.Tender, document.Paper.Lot, document.Paper.File);
        }

        var content = await documents.Open(document.Paper.File, call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound);
        return ApiResults.File(
            call.Http,
            content,
            "application/octet-stream",
            string.Create(CultureInfo.InvariantCulture, $"{call.Tender}-{number}.{document.Extension}"));
    }

    private static Actor[] ActorsOf(ApiRequestContext call) => [.. call.Roles.Select(call.As)];

    private IKeptPapersGrain Grain(ApiRequestContext call) => grains.GetGrain<IKeptPapersGrain>(call.Tender.Value);
}
