using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Origins;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Onsite.Origins;

/// <summary>Data sources (数据来源): lists a tender's events with user, time, IP address and session.</summary>
internal sealed class ProvenanceModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors) : TenderPage(grains, names, clock)
{
    public const int PageRows = 100;

    /// <summary>Filters by IP address; empty for all.</summary>
    [BindProperty(SupportsGet = true)]
    public string? From { get; set; }

    public bool IsSealed { get; private set; }

    public int Total { get; private set; }

    public int Number { get; private set; }

    public int Pages => Math.Max(1, (Total + PageRows - 1) / PageRows);

    public ImmutableArray<OriginRow> Rows { get; private set; } = [];

    public string AddressOf(string? from, int number = 1) =>
        $"{Address}/sources"
        + (string.IsNullOrEmpty(from) ? QueryString.Empty : QueryString.Create("from", from))
            .Add(number > 1 ? QueryString.Create("p", $"{number}") : default);

    public async Task<IActionResult> OnGetAsync(string tender, int? p, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        if (!await Load(tender, lot: null, cancellation)
            || ProvenanceApi.Readers.Roles.Where(visitor.Is).Select(visitor.As).FirstOrDefault(actor => actor.Serves(Tender.Centre)) is not { } reader)
        {
            return NotFound();
        }

        var table = await ProvenanceApi.ReadAndLog(HttpContext, reader, Tender.Id);
        var rows = table.Rows.Where(row => string.IsNullOrEmpty(From) || row.Address == From).ToList();
        (IsSealed, Total) = (table.IsSealed, rows.Count);
        Number = Math.Clamp(p ?? 1, 1, Pages);
        Rows = [.. rows.Skip((Number - 1) * PageRows).Take(PageRows)];
        return Page();
    }
}
