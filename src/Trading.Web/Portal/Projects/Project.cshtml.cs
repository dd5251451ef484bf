using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Application.Platform.Inboxes;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Codes;
using Trading.Grains.Drafts;
using Trading.Grains.Draws;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Portal.Departments;
using Trading.Web.Tendering.Bidder;
using Trading.Web.Tendering.Drafts;
using Trading.Web.Tendering.Tenderee;
using Trading.Web.Tendering.Tenders;

namespace Trading.Web.Portal.Projects;

/// <summary>The page of a tender: its stage, who acts next, the visitor's own tasks and documents, and the public notice.</summary>
internal sealed class ProjectModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    DraftPreviews previews,
    IExpertDrawIndex draws,
    IDealCodeIndex codes,
    CurrentUserAccessor visitors)
    : TenderModel(grains, names, clock, previews, draws, codes)
{
    public CurrentUser? Visitor { get; private set; }

    public ImmutableArray<NextStepLine> Next { get; private set; } = [];

    /// <summary>The visitor's inbox items for this tender and for the drafts that re-tender its lots.</summary>
    public ImmutableArray<InboxItem> Tasks { get; private set; } = [];

    /// <summary>
    /// The lots for which the visitor may order a re-evaluation, excluding those for which the inbox already has that
    /// task.
    /// </summary>
    public ImmutableArray<LotView> Reevaluable { get; private set; } = [];

    /// <summary>
    /// The tenderee's section of the page; null unless the visitor acts for the tenderee or its agency.
    /// </summary>
    public TendereeTenderModel? Owner { get; private set; }

    /// <summary>
    /// The staff's section of the page; null unless the visitor works in a department of the tender's centre.
    /// </summary>
    public StaffTenderModel? Staff { get; private set; }

    public ImmutableArray<OwnBidHistory> Bids { get; private set; } = [];

    /// <summary>Whether a read model is unavailable, so that the page lacks some sections.</summary>
    public bool IsIncomplete { get; private set; }

    public async Task<IActionResult> OnGetAsync(string? tender, string? draft, CancellationToken cancellation)
    {
        if (!await LoadNotice(tender, draft, cancellation))
        {
            return NotFound();
        }

        Visitor = await visitors.Find();
        if (Preview is null)
        {
            try
            {
                await LoadSections(cancellation);
            }
            catch (GrainBusyException)
            {
                // Show the page without the remaining sections, because bidders must be able to read the notice while a
                // read model is being rebuilt. The inbox section depends on most read models.
                IsIncomplete = true;
            }
        }

        return Page();
    }

    /// <summary>Returns the address of a task's form, which may be on this page.</summary>
    public string AddressOf(InboxItem item)
    {
        var isStaffTask = Staff?.Tasks.Any(task => task.Key == item.Key) == true;
        if (isStaffTask)
        {
            return $"#{item.Key}";
        }

        if (item.Address == Address && Owner is not null)
        {
            return item.Part is null ? "#tender" : $"#lot-{item.Part}";
        }

        return item.Address;
    }

    private async Task LoadSections(CancellationToken cancellation)
    {
        if (Service<ISupervisedTenders>().All.FirstOrDefault(one => one.Id == Tender.Id) is { } running)
        {
            Next = NextStepLine.Of(await Service<NextStepsQuery>().Of(running, Visitor));
        }

        if (Visitor is not { } visitor)
        {
            return;
        }

        Owner = await Service<TendereeTenderModel>().For(this, visitor, cancellation);
        Staff = await Service<StaffTenderModel>().For(this, visitor, hasForms: Owner is null, cancellation);
        Bids = await Service<BidHistoryQuery>().ForTender(Tender, visitor, cancellation);
        var retenders = Tender.Lots.Where(lot => lot.Failure is not null)
            .Select(lot => Service<IDraftIndex>().FindRetenderDraft(Tender.Id, lot.Id)?.Id.Value).OfType<string>().ToHashSet(StringComparer.Ordinal);
        Tasks = [.. (await Service<Inbox>().Of(visitor, cancellation)).Where(item => item.Matter.Id == Tender.Id.Value || retenders.Contains(item.Part ?? ""))];
        var offered = new HashSet<OfferedAct>();
        foreach (var actor in visitor.InEachRole.Where(one => one.Role is Role.Tenderee or Role.Agency or Role.Supervisor))
        {
            offered.UnionWith((await Grain.ViewFor(actor))?.Offered ?? []);
        }

        Reevaluable =
        [
            .. Tender.Lots.Where(lot => offered.Contains(new OfferedAct(lot.Id, "order_reevaluation"))
                && !Tasks.Any(item => item.Command == "order_reevaluation" && item.Part == lot.Id.Value)),
        ];
    }

    /// <summary>
    /// Resolves a page section's service on demand, because most readers are anonymous and do not need it.
    /// </summary>
    private T Service<T>() where T : notnull => HttpContext.RequestServices.GetRequiredService<T>();
}
