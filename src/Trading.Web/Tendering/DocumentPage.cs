using Trading.Application.Parties;
using Trading.Grains.Issuing;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Issuing;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering;

/// <summary>A page that shows official documents of a tender.</summary>
internal abstract class DocumentPage(IGrainFactory grains, IPartyNames names, TimeProvider clock) : TenderPage(grains, names, clock)
{
    protected TenderDocumentPlan Plan { get; private set; } = null!;

    protected Actor[] Roles { get; private set; } = [];

    protected IDocumentIssuer Issuer => HttpContext.RequestServices.GetRequiredService<IDocumentIssuer>();

    public DocumentValidity ValidityOf(PlannedDocument document) => DocumentValidity.Of(Plan, document);

    /// <summary>
    /// Loads the tender's official documents and returns those that the visitor may read, oldest first.
    /// </summary>
    protected async Task<List<PlannedDocument>> LoadDocuments()
    {
        var plan = await Issuer.Plan(StreamId.Of(TenderGrain.Kind, Tender.Id.Value), HttpContext.RequestAborted);
        Plan = (TenderDocumentPlan)await plan.WithContracts(HttpContext.RequestServices.GetRequiredService<IGrainFactory>());
        Roles = [.. (await HttpContext.RequestServices.GetRequiredService<CurrentUserAccessor>().Find())?.InEachRole ?? []];
        return [.. Plan.ReadableBy(Roles)];
    }

    protected Task<OfficialDocumentViewModel> ViewModelOf(PlannedDocument document) =>
        OfficialDocumentViewModel.Read(Issuer, Plan, document, HttpContext.RequestAborted);
}
