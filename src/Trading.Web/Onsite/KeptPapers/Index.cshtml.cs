using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Client.Messages;
using Trading.Grains.KeptPapers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Onsite.KeptPapers;

/// <summary>
/// Filed documents (项目资料): lists the tenders with documents that the user may see, or one tender's documents with the filing forms.
/// </summary>
internal sealed class FiledDocumentsModel(IGrainFactory grains, IFiledDocumentIndex folders, CurrentUserAccessor visitors, PageLocalizer t) : PageModel
{
    public const int PageRows = 50;

    /// <summary>
    /// The tender number as entered by the user; empty when the page lists the tenders that have documents visible to
    /// the user.
    /// </summary>
    [BindProperty(SupportsGet = true, Name = "tender")]
    public string? Asked { get; set; }

    /// <summary>The selected tender; null on the list page or if the entered number is invalid.</summary>
    public TenderId? Tender { get; private set; }

    /// <summary>The selected tender; null if no tender with that number is registered on this platform.</summary>
    public TenderView? Registered { get; private set; }

    /// <summary>The project's name; null if it is hidden from the user or not yet entered.</summary>
    public string? Project { get; private set; }

    public ImmutableArray<KeptPaperView> Papers { get; private set; } = [];

    /// <summary>
    /// The current user, in a role that may file documents for the selected tender; null if the user has no such role.
    /// </summary>
    public Actor? Keeper { get; private set; }

    public ImmutableArray<(PaperFolder Folder, ImmutableArray<KeptPaperView> Papers)> Listed { get; private set; } = [];

    public int Number { get; private set; }

    public bool HasMore { get; private set; }

    public string LabelOf(KeptKind kind) => kind switch
    {
        KeptKind.Plan => t["招标计划（公开）"],
        KeptKind.EarlyDocuments => t["提前公示的招标文件（公开）"],
        KeptKind.Approval => t["立项文件、代理机构信用查询"],
        KeptKind.Notice => t["公告、邀请书"],
        KeptKind.Documents => t["招标文件"],
        KeptKind.Opening => t["开标记录"],
        KeptKind.Bid => t["投标文件"],
        KeptKind.Evaluation => t["评标资料"],
        KeptKind.Award => t["定标资料"],
        KeptKind.Contract => t["合同"],
        KeptKind.Guarantee => t["保证金凭证、保函"],
        KeptKind.Supervision => t["异议、投诉和监督文书"],
        _ => t["其他资料"],
    };

    public async Task OnGetAsync(int? p)
    {
        var visitor = await visitors.Find();
        Actor[] actors = visitor is null ? [] : [.. DocumentFilingRules.Readers.Where(visitor.Is).Select(visitor.As)];
        var filers = actors.Where(actor => DocumentFilingRules.FilingRoles.Contains(actor.Role));
        if ((Tender = Read(Asked?.Trim())) is not { } tender)
        {
            Number = Math.Clamp(p ?? 1, 1, int.MaxValue / PageRows);
            var page = folders.VisibleTo(actors).Skip((Number - 1) * PageRows).Take(PageRows + 1).ToList();
            (Listed, HasMore, Keeper) = (
                [.. page.Take(PageRows).Select(one => (one, KeptPaperView.AllOf(one, actors)))],
                page.Count > PageRows,
                filers.FirstOrDefault());
            return;
        }

        var folder = await grains.GetGrain<IKeptPapersGrain>(tender.Value).Folder();
        Registered = await grains.GetGrain<ITenderGrain>(tender.Value).View();
        Papers = KeptPaperView.AllOf(folder, actors);
        Keeper = filers.FirstOrDefault(actor =>
            Registered is { } registered
                ? actor.Serves(registered.Centre)
                : folder.Project is null || actor.Serves(folder.Centre));
        Project = Registered?.Name ?? (Papers.IsEmpty && Keeper is null ? null : folder.Project);
    }

    private static TenderId? Read(string? text)
    {
        try
        {
            return string.IsNullOrEmpty(text) ? null : TenderId.Create(text);
        }
        catch (FormatException)
        {
            return null;
        }
    }
}
