using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Supervision.Audit;

/// <summary>
/// The page for searching the audit history. Searches use POST, to keep names out of URLs, browser history and logs. By
/// default the page shows the events that a supervisor may see. An audit administrator who gives a reason also sees
/// login, access and role events; such a search is logged first.
/// </summary>
internal sealed class AuditModel(AuditHistoryReader history, IJournalIntegrityChecker checks, CurrentUserAccessor visitors, TimeProvider clock) : PageModel
{
    [BindProperty(SupportsGet = true, Name = "")]
    public AuditForm Form { get; set; } = new();

    public ImmutableArray<AuditFormError> Faults { get; private set; } = [];

    /// <summary>The page of search results; null if the form is invalid.</summary>
    public ActPage? Found { get; private set; }

    /// <summary>Whether the search includes the restricted events: logins, data access and role changes.</summary>
    public bool IsWhole { get; private set; }

    public JournalCheckState? Check => checks.Last;

    /// <summary>
    /// Whether the visitor may see access events. Only the audit administrator may; an audit office's auditor may not.
    /// </summary>
    public bool MayLook => Visitor.Is(Role.AuditAdministrator);

    public CurrentUser Visitor { get; private set; } = null!;

    public AuditFormError? ErrorOf(string field) => Faults.FirstOrDefault(fault => fault.Field == field);

    /// <summary>
    /// Runs a search from the query string, so that a link can open a search, for example by tender and event type. The
    /// page's own form uses POST.
    /// </summary>
    public Task<IActionResult> OnGetAsync(CancellationToken cancellation) => OnPostAsync(whole: false, cancellation);

    public async Task<IActionResult> OnPostAsync([FromForm] bool whole, CancellationToken cancellation)
    {
        if (!await LoadVisitor(whole))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        if (ReadQuery() is { } query)
        {
            Found = whole ? await history.ReadAndLog(query, Visitor.As(Role.AuditAdministrator), Form.Reason!, HttpContext, cancellation) : history.Find(query);
        }

        return Page();
    }

    public Task<IActionResult> OnGetFileAsync(string? file, CancellationToken cancellation) => OnPostFileAsync(file, whole: false, cancellation);

    public async Task<IActionResult> OnPostFileAsync([FromQuery] string? file, [FromForm] bool whole, CancellationToken cancellation)
    {
        if (!await LoadVisitor(whole))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        return ReadQuery() is not { } query ? Page()
            : FileOf(whole
                ? await history.Export(query, Visitor.As(Role.AuditAdministrator), Form.Reason!, HttpContext, cancellation)
                : history.Export(query, AuditTrailScope.Supervision), file);
    }

    public async Task<IActionResult> OnPostCheckAsync()
    {
        if (!await LoadVisitor(isWhole: true))
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        // Ignore the result: if a journal check is already running, there is no need to start another.
        checks.TryStart(Visitor.As(Role.AuditAdministrator), clock.GetUtcNow());
        return LocalRedirect("/admin/audit#check");
    }

    /// <summary>Loads the visitor. Returns false if anyone but the audit administrator requests the restricted history.</summary>
    private async Task<bool> LoadVisitor(bool isWhole)
    {
        (Visitor, IsWhole) = ((await visitors.Find())!, isWhole);
        return !isWhole || MayLook;
    }

    private AuditTrailQuery? ReadQuery()
    {
        var query = Form.Read(IsWhole ? AuditTrailScope.Audit : AuditTrailScope.Supervision, out var errors);
        Faults = !IsWhole || Form.HasReason
            ? errors
            : errors.Add(new AuditFormError(
                "reason", AuditForm.LookNeedsReason.Chinese, AuditForm.LookNeedsReason.English));
        return Faults.IsEmpty ? AuditHistoryReader.LimitTo(Visitor.InEachRole, query) : null;
    }

    private FileContentResult FileOf((ImmutableArray<ActRow> Rows, bool IsComplete) export, string? file)
    {
        var name = $"acts-{clock.GetUtcNow():yyyyMMdd'T'HHmmss'Z'}";
        return file == "json"
            ? File(AuditHistoryExport.Json(export.Rows, export.IsComplete), "application/json", $"{name}.json")
            : File(AuditHistoryExport.Csv(export.Rows, export.IsComplete), "text/csv; charset=utf-8", $"{name}.csv");
    }
}
