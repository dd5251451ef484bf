using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Frameworks;
using Trading.Application.Parties;
using Trading.Grains.Frameworks;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Frameworks;

/// <summary>Shows an agreement's public terms, catalogue, admitted suppliers and results, and each party's actions.</summary>
internal sealed class FrameworkModel(
    IFrameworkIndex frameworks,
    UserFrameworksQuery own,
    CurrentUserAccessor visitors,
    IPartyNames names,
    ILawProvider law,
    TimeProvider clock,
    IFrameworkArchives records)
    : FrameworkPage(frameworks, own, visitors, names, law, clock)
{
    public FrameworkView Shown { get; private set; } = null!;

    public ImmutableArray<CallOffView> CallOffs { get; private set; } = [];

    public PaginationLinks Pages { get; private set; } = null!;

    /// <summary>
    /// The current user's tasks for individual call-offs (orders under this agreement). They are done on each
    /// call-off's own page.
    /// </summary>
    public ImmutableArray<UserFrameworkTask> Elsewhere { get; private set; } = [];

    /// <summary>
    /// The signed-in supplier's request to join or leave the framework agreement; null if there is no request.
    /// </summary>
    public RequestView? Asked { get; private set; }

    public bool HasRecord { get; private set; }

    public async Task<IActionResult> OnGetAsync(string framework, int number, [FromServices] UserFrameworksQuery tasks, CancellationToken cancellation)
    {
        if (!await Load(framework, null, cancellation))
        {
            return NotFound();
        }

        var pages = Math.Max(1, (Framework.CallOffs + FrameworkApi.PageLength - 1) / FrameworkApi.PageLength);
        Pages = new PaginationLinks(
            page => FormattableString.Invariant($"/frameworks/{Framework.Id}?number={page}#results"),
            Math.Clamp(number, 1, pages),
            pages);
        (Shown, CallOffs) = (FrameworkView.Of(Framework, Now), FrameworkApi.Page(Book, Framework.CallOffs + 1 - (Pages.Page - 1) * FrameworkApi.PageLength));
        Elsewhere = Visitor is null ? [] : [.. tasks.TasksOf(Visitor, Framework).Where(one => one.Task is { IsDuty: true, Number: not null })];
        Asked = Visitor?.Is(Role.Bidder) == true ? OwnFrameworkView.Of(Framework, Visitor.As(Role.Bidder), Calendar, Now).Requests.FirstOrDefault() : null;
        using (var record = records.Open(Framework.Id))
        {
            HasRecord = record is not null;
        }

        await LoadPartyNames(
            [
                Shown.Organiser, .. Shown.Entrants.Select(one => one.Party),
                .. Tasks.Select(one => one.Task.Supplier).OfType<PartyId>(), .. CallOffs.Select(one => one.Purchaser),
                .. (Shown.Summary?.Purchasers ?? []).Select(one => one.Party),
            ],
            cancellation);
        return Page();
    }

    /// <summary>
    /// Returns a contracted supplier's name and address for the agreement's summary. The address is null for a supplier
    /// outside the agreement.
    /// </summary>
    public (string Name, string? Address) SupplierOf(PartyId party) => Framework.Suppliers.GetValueOrDefault(party)?.Admitted is { } entrant
        ? (NameOf(party), entrant.Agreement.Contact)
        : (
            Book.CallOffs.FindLast(one => one.Outside?.Outsider.Party == party)?.Outside!.Outsider.Name ?? party.Value,
            null);
}
