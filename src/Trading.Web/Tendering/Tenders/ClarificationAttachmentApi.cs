using Trading.Application.Platform;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;

namespace Trading.Web.Tendering.Tenders;

/// <summary>
/// Serves the attachments of a bidder's clarification, such as cost evidence. They are restricted to the lot's committee, the
/// supervisor and the bidder, and are never published.
/// </summary>
internal sealed class ClarificationAttachmentApi(IGrainFactory grains, IDocumentStore documents) : IApiService
{
    /// <summary>
    /// Returns an attachment of a bidder's answer, to that bidder or to a caller who can see the answer in the
    /// evaluation room.
    /// </summary>
    public async Task<IResult> Download(ApiRequestContext call)
    {
        var digest = call.RouteDigest("digest");
        var tender = grains.GetGrain<ITenderGrain>(call.Tender.Value);
        var room = await tender.EvaluationFor(call.Lot, call.Actor);
        var own = call.Roles.Contains(Role.Bidder) ? await tender.ViewFor(call.Actor with { Role = Role.Bidder }) : null;
        var suppliers = (room?.Talks?.Suppliers ?? []).Concat(own?.Talks.Where(one => one.Lot == call.Lot).Select(one => one.Own) ?? []);
        var file = (room?.Clarifications ?? []).Concat<IClarification>(own?.Clarifications.Where(one => one.Lot == call.Lot) ?? [])
            .SelectMany(one => one.Files)
            .Concat(suppliers.SelectMany(one => one.Talks).SelectMany(talk => talk.Files))
            .FirstOrDefault(one => one.Sm3 == digest);
        return await Send(call, call.Lot, file);
    }

    /// <summary>
    /// Logs the access and returns an attachment that the caller is already authorised to read. Throws a not-found
    /// refusal if the file is null or missing.
    /// </summary>
    public async Task<IResult> Send(ApiRequestContext call, LotId? lot, AnsweredFile? file)
    {
        var content = file is null ? null : await documents.Open(file.Sm3, call.Aborted);
        if (content is null)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(call.Tender, lot, file!.Sm3);
        return file.Kind == "pdf" ? ApiResults.InlineFile(call.Http, content, "application/pdf")
            : ApiResults.File(call.Http, content, "application/octet-stream", $"{Path.GetFileNameWithoutExtension(file.Name)}.{file.Kind}");
    }
}
