using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Drafts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Drafts;

/// <summary>Lists the drafts of the visitor's party or department, each with its next step and waiting time.</summary>
internal sealed class DraftsModel(
    CurrentUserAccessor visitors,
    IDraftIndex drafts,
    ICentreTemplates templates,
    IGrainFactory grains,
    IVisibleEventReader reader,
    TimeProvider clock) : PageModel
{
    private const int PageSize = 20;

    private static readonly Role[] Roles = [Role.Tenderee, Role.Agency, Role.Reception, Role.Organisation];

    public CurrentUser Visitor { get; private set; } = null!;

    public DateTimeOffset Now { get; private set; }

    public ImmutableArray<DraftListRow> Lines { get; private set; } = [];

    /// <summary>
    /// The requested page of finished drafts, taken from the visitor's role that has the most. It determines the paging
    /// of the displayed list, which combines the drafts of all the visitor's roles. The first page also shows the
    /// active drafts.
    /// </summary>
    public Paged<DraftRow> Finished { get; private set; } = null!;

    public int Total { get; private set; }

    public bool MayStart => Visitor.Is(Role.Tenderee) || Visitor.Is(Role.Agency);

    /// <summary>The centre's templates (中心范本).</summary>
    public ImmutableArray<DraftCopySource> OfCentre => DraftCopySources.OfCentre(templates);

    /// <summary>The earlier tenders of the visitor's party that a new draft can be copied from.</summary>
    public ImmutableArray<DraftCopySource> Earlier { get; private set; } = [];

    /// <summary>The tender preselected for copying.</summary>
    public string? Copied => Request.Query["copy"];

    /// <summary>Shows the list of drafts.</summary>
    /// <param name="tender">An optional tender id. If that tender has a draft, the page redirects to the draft.</param>
    public async Task<IActionResult> OnGetAsync(string? tender, int number, CancellationToken cancellation)
    {
        (Visitor, Now) = ((await visitors.Find())!, clock.GetUtcNow());
        var actors = Roles.Where(Visitor.Is).Select(Visitor.As).ToArray();
        if (!string.IsNullOrEmpty(tender) && actors.SelectMany(actor => drafts.FindFor(actor, new TenderId(tender))).MaxBy(row => row.StartedAt) is { } found)
        {
            return RedirectToPage("Draft", new { draft = found.Id.Value });
        }

        var lists = Array.ConvertAll(actors, actor => (actor.Role, Active: drafts.ActiveFor(actor), Finished: drafts.FinishedFor(actor, number, PageSize)));
        Finished = lists.MaxBy(list => list.Finished.Total).Finished;
        Total = lists.SelectMany(list => list.Active).DistinctBy(row => row.Id).Count() + Finished.Total;
        var rows = lists.Where(list => list.Finished.Page == Finished.Page)
            .SelectMany(list => (Finished.Page == 1 ? list.Active : []).Concat(list.Finished.Rows).Select(row => (list.Role, Row: row)))
            .DistinctBy(one => one.Row.Id);
        var lines = ImmutableArray.CreateBuilder<DraftListRow>();
        foreach (var (role, row) in rows)
        {
            lines.Add(new DraftListRow(row, role, await IsPublished(row).WaitAsync(cancellation)
                || await AmendmentDraftQuery.IsPublished(grains, reader, row, Visitor.As(role), cancellation)));
        }

        Lines = [.. lines.OrderBy(line => line.IsMine ? 0 : 1).ThenByDescending(line => line.Row.ChangedAt)];
        Earlier = !MayStart
            ? []
            : await DraftCopySources.FromEarlierTenders(
                grains, Visitor, Copied, Lines.Where(line => line.IsPublished).Select(line => line.Row.Tender!.Value));
        return Page();
    }

    /// <summary>
    /// Whether the draft's notice has been published. The tender is queried, because the draft does not record its
    /// publication.
    /// </summary>
    private async Task<bool> IsPublished(DraftRow row) =>
        row is { Kind: DraftKind.Notice, Tender: { } tender }
        && await grains.GetGrain<ITenderGrain>(tender.Value).View() is { Documents: not null };
}

/// <summary>A row of the draft list, with the visitor's next action.</summary>
internal sealed record DraftListRow(DraftRow Row, Role Role, bool IsPublished)
{
    /// <summary>Whether the next action is the visitor's.</summary>
    public bool IsMine => !IsPublished && (Row.State switch
    {
        DraftState.Writing or DraftState.Accepted => Role is Role.Tenderee or Role.Agency,
        DraftState.HandedIn => Role == Role.Reception,
        DraftState.Signed => Role == Role.Organisation,
        _ => false,
    });

    public string Next => IsPublished ? "已发布" : Row.State switch
    {
        DraftState.Writing => Row.IsReturned ? "按退回意见修改" : "继续编制",
        DraftState.HandedIn => "受理登记",
        DraftState.Accepted => "招标人签名",
        DraftState.Signed => "发布",
        _ => "无",
    };
}
