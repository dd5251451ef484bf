using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Grains.Complaints;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Complaints;

/// <summary>Endpoints of complaints. A case that the caller may not see returns 404.</summary>
internal sealed class ComplaintApi(IComplaintIndex complaints, IDocumentStore documents, IGrainFactory grains) : IApiService
{
    /// <summary>The maximum number of published decisions per response.</summary>
    private const int MaxRulings = 500;

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get("rulings", "/api/complaints", RoleAccessRule.Anybody, "投诉处理决定", "The last 500 published decisions on complaints.",
            ApiEndpoint.Use<ComplaintApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<PublishedRuling>) },
        ApiEndpoint.Get(
            "complaint", "/api/complaints/{complaint}", RoleAccessRule.LoggedIn, "投诉案件",
            "Returns the parts of a complaint that the caller may see.",
            ApiEndpoint.Use<ComplaintApi>(api => api.View))
            with { Answer = typeof(ComplaintView) },
        ApiEndpoint.Get("complaint_file", "/api/complaints/{complaint}/files/{digest}", RoleAccessRule.LoggedIn, "投诉案件附件",
            "Downloads a case attachment that the caller may see.", ApiEndpoint.Use<ComplaintApi>(api => api.File))
            with { MediaType = "application/octet-stream", OtherMediaTypes = ["application/pdf"] },
        .. new CommandRoute("/api/complaints/{complaint}/acts/", call => IdOf(call).Value).ForAll<ComplaintCommand>(),
    ];

    /// <summary>
    /// Tries each of the user's roles in turn, and returns the complaint as seen by the first role that may read it;
    /// null if none may.
    /// </summary>
    public static async Task<(Actor Actor, ComplaintView View)?> Find(IComplaintGrain grain, IEnumerable<Actor> actors)
    {
        foreach (var actor in actors)
        {
            if (await grain.ViewFor(actor) is { } view)
            {
                return (actor, view);
            }
        }

        return null;
    }

    private Task<IResult> List(ApiRequestContext call) => Task.FromResult(ApiResults.Json(complaints.Published(MaxRulings)));

    private async Task<IResult> View(ApiRequestContext call) => ApiResults.Json((await RequireVisibleCase(call)).View);

    private async Task<IResult> File(ApiRequestContext call)
    {
        var digest = call.RouteDigest("digest");
        var (_, view) = await RequireVisibleCase(call);
        var file = view.Papers.SelectMany(paper => paper.Files).Append(view.Ruling?.File).FirstOrDefault(one => one?.Sm3 == digest);
        var content = file is null ? null : await documents.Open(digest, call.Aborted);
        if (content is null)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(tender: null, lot: null, digest);
        return file!.Kind == "pdf" ? ApiResults.InlineFile(call.Http, content, "application/pdf")
            : ApiResults.File(call.Http, content, "application/octet-stream", $"{Path.GetFileNameWithoutExtension(file.Name)}.{file.Kind}");
    }

    private async Task<(Actor Actor, ComplaintView View)> RequireVisibleCase(ApiRequestContext call) =>
        await Find(Grain(call), call.Roles.Select(call.As)) ?? throw new RefusedException(ApiRefusals.NotFound);

    private static ComplaintId IdOf(ApiRequestContext call) => call.Route("complaint", ComplaintId.Create);

    private IComplaintGrain Grain(ApiRequestContext call) => grains.GetGrain<IComplaintGrain>(IdOf(call).Value);
}
