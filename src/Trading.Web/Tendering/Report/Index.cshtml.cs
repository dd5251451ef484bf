using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Tendering.Report;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Tenders;
using Trading.Web.Issuing;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Report;

/// <summary>The evaluation report (评标报告), with the notes and actions that follow it.</summary>
internal sealed class ReportModel(CurrentUserAccessor visitors, ReportAccess access, IPartyNames names, IGrainFactory grains, TimeProvider clock)
    : DocumentPage(grains, names, clock)
{
    public ReportWithPartyNames Named { get; private set; } = null!;

    public OfficialDocumentViewModel Sheet { get; private set; } = null!;

    /// <summary>The form for ordering a re-evaluation (重新评审); null if the current user cannot order one.</summary>
    public DashboardTask? Reevaluation { get; private set; }

    /// <summary>Returns 404 to unauthorised visitors, so that they cannot tell whether a report exists.</summary>
    public async Task<IActionResult> OnGetAsync(string tender, string lot, int? former)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot, HttpContext.RequestAborted)
            || await access.Read(HttpContext.ToReadContext(), visitor.Person, visitor.Roles, Tender.Id, Lot.Id, former) is not { } report
            || (await LoadDocuments()).FindLast(one => one.Basis == report.View.ReportSm3) is not { } document)
        {
            return NotFound();
        }

        (Named, Sheet) = (report, await ViewModelOf(document));
        Reevaluation = former is null
            && (await Grain.ViewFor(visitor.As(report.Reader)))?.Offered
                .Contains(new OfferedAct(Lot.Id, "order_reevaluation")) == true
                ? new DashboardTask(
                    Tender.Id, Tender.Name, Lot.Name, report.Reader,
                    new OpenTask(
                        Lot.Id, "order_reevaluation", null, null,
                        null) { IsOptional = true }) { Kind = Rules.Kind, Now = Now }
                : null;
        return Page();
    }
}
