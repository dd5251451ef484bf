using System.Collections.Immutable;
using System.Text;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;
using Trading.Web.Portal.Departments;
using Trading.Web.Tendering.Bidder;

namespace Trading.Web.Portal.Projects;

/// <summary>The "My projects" page (我的项目): the visitor's projects in all roles, and a bidder's receipts.</summary>
internal sealed class ProjectsModel(
    CurrentUserAccessor visitors,
    UserProjectsQuery projects,
    QueueModel queue,
    BidsModel bids,
    BidderLotsQuery tenders,
    PartyReceiptsQuery receipts) : PageModel
{
    public CurrentUser Visitor { get; private set; } = null!;

    public ImmutableArray<UserProject> Projects { get; private set; } = [];

    public QueueModel? Queue { get; private set; }

    /// <summary>
    /// The visitor's bids. Tenderees and agencies may bid too, but for them this is null until they have done so.
    /// </summary>
    public BidsModel? Bids { get; private set; }

    public bool IsBuyer => Visitor.Is(Role.Tenderee) || Visitor.Is(Role.Agency);

    public async Task OnGetAsync(int number, CancellationToken cancellation)
    {
        Visitor = (await visitors.Find())!;
        Projects = await projects.Of(Visitor);
        if (QueueModel.Departments.Any(Visitor.Is))
        {
            await queue.Load(Visitor, Request.Query, cancellation);
            Queue = queue;
        }

        if (Visitor.Is(Role.Bidder))
        {
            await bids.Load(Visitor, number);
            Bids = IsBuyer && bids.Mine.Total == 0 ? null : bids;
        }
    }

    /// <summary>Returns one bid receipt as a file.</summary>
    public async Task<IActionResult> OnGetFileAsync(string tender, string lot, long version, CancellationToken cancellation)
    {
        if (await visitors.Find() is not { } visitor || !visitor.Is(Role.Bidder))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        var all = await receipts.OfBids(visitor, await tenders.ForTenders([new TenderId(tender)], visitor), cancellation);
        var receipt = all.FirstOrDefault(one => one.Record.Lot == lot && one.Record.Version == version);
        return receipt is null ? NotFound() : Text(receipt.Receipt.ToText(), receipt.FileName);
    }

    /// <summary>Returns all receipts in one file for <c>trading verify --receipt</c>.</summary>
    public async Task<IActionResult> OnGetAllAsync(CancellationToken cancellation)
    {
        if (await visitors.Find() is not { } visitor || !visitor.Is(Role.Bidder))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        return await receipts.All(visitor, cancellation) is { IsEmpty: false } all
            ? Text(Proofs.Records.Receipts.ToText(all), $"{visitor.Id}.receipts.txt") : Redirect("/projects");
    }

    private FileContentResult Text(string text, string name) => File(Encoding.UTF8.GetBytes(text), "text/plain; charset=utf-8", name);
}
