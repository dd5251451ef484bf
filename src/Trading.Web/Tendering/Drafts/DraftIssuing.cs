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

namespace Trading.Web.Drafts;

/// <summary>Previews the documents of a draft, and takes the tenderee's seals on them before the publication.</summary>
internal sealed class DraftIssuing(
    IDocumentIssuer issuer, CentreKeys keys, TimeProvider clock, ILawBook law, DraftApi draftApi, IssuedApi issuedApi) : IApiService
{
    public static IEnumerable<ApiEndpoint> Endpoints(Access readers) =>
    [
        IssuedApi.Download("draft", readers, "Returns an unsealed preview of a document that the draft would issue.",
            ApiEndpoint.Use<DraftIssuing>(api => api.Preview)),
        .. IssuedApi.Sealing("draft", Access.Of(Role.Tenderee, Role.Agency),
            ApiEndpoint.Use<DraftIssuing, DocumentPlan>(api => async call => (await api.Require(call)).Plan)),
    ];

    public async Task<(TenderDocumentPlan Plan, PlannedDocument[] Added)?> Of(Draft draft, CancellationToken cancellation)
    {
        var current = draft.Tender is { } tender ? await issuer.Plan(StreamId.Of(TenderGrain.Kind, tender.Value), cancellation) : null;
        return DraftDocuments.Of(draft, (TenderDocumentPlan?)current, keys.Party, clock.GetUtcNow(), law.InForce);
    }

    private async Task<(TenderDocumentPlan Plan, PlannedDocument[] Added)> Require(ApiCall call) =>
        await Of(await draftApi.Find(call), call.Aborted) ?? throw new RefusedException(Problems.NotFound);

    private async Task<IResult> Preview(ApiCall call)
    {
        var (plan, added) = await Require(call);
        var (document, format) = IssuedApi.Requested(call, added);
        return await issuedApi.Copy(call, plan, document, format);
    }
}
