using Trading.Application.Platform;
using Trading.Grains.Drafts;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Identity;
using Trading.Web.Issuing;

namespace Trading.Web.Drafting;

/// <summary>Previews the documents of a draft, and takes the tenderee's seals on them before the publication.</summary>
internal static class DraftIssuing
{
    public static IEnumerable<ApiEndpoint> Endpoints(Access readers) =>
    [
        IssuedApi.Download("draft", readers, "Returns an unsealed preview of a document that the draft would issue.", Preview),
        .. IssuedApi.Sealing("draft", Access.Of(Role.Tenderee, Role.Agency), async call => (await Require(call)).Plan),
    ];

    public static async Task<(TenderDocumentPlan Plan, PlannedDocument[] Added)?> Of(Draft draft, HttpContext http)
    {
        var services = http.RequestServices;
        var current = draft.Tender is { } tender
            ? await services.GetRequiredService<IDocumentIssuer>().Plan(StreamId.Of(TenderGrain.Kind, tender.Value), http.RequestAborted) : null;
        return DraftDocuments.Of(
            draft, (TenderDocumentPlan?)current, services.GetRequiredService<CentreKeys>().Party,
            services.GetRequiredService<TimeProvider>().GetUtcNow(), services.GetRequiredService<ILawBook>().InForce);
    }

    private static async Task<(TenderDocumentPlan Plan, PlannedDocument[] Added)> Require(ApiCall call) =>
        await Of(await DraftApi.Find(call), call.Http) ?? throw new RefusedException(Problems.NotFound);

    private static async Task<IResult> Preview(ApiCall call)
    {
        var (plan, added) = await Require(call);
        var (document, format) = IssuedApi.Requested(call, added);
        return await IssuedApi.Copy(call, plan, document, format);
    }
}
