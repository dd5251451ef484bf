using System.Globalization;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Complaints;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Complaints;

/// <summary>
/// Shows a complaint case to the parties involved and to the supervisory authority that handles it. All other users get
/// 404.
/// </summary>
internal sealed class ComplaintCaseModel(IGrainFactory grains, IPartyNames names, CurrentUserAccessor visitors) : PageModel
{
    private readonly Dictionary<PartyId, string> _names = [];

    public ComplaintView View { get; private set; } = null!;

    public Role Role { get; private set; }

    public PartyId Party { get; private set; }

    /// <summary>The parties that can be asked to reply: the tenderee, the agency and the publicly known bidders.</summary>
    public IReadOnlyList<(PartyId Party, string Name)> Parties { get; private set; } = [];

    /// <summary>
    /// The award candidates, including those passed over, that the ruling on the complaint can refer to.
    /// </summary>
    public IReadOnlyList<(PartyId Party, string Name)> Candidates { get; private set; } = [];

    public static string Iso(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);

    public string NameOf(PartyId party) => _names.GetValueOrDefault(party, party.Value);

    public async Task<IActionResult> OnGetAsync(string complaint, CancellationToken cancellation)
    {
        var visitor = (await visitors.Find())!;
        if (!IsId(complaint)
            || await ComplaintApi.Find(grains.GetGrain<IComplaintGrain>(complaint), visitor.Roles.Select(visitor.As))
                is not (var actor, var view))
        {
            return NotFound();
        }

        (View, Role, Party) = (view, actor.Role, actor.Party);
        HttpContext.RequestServices.GetRequiredService<PageLocalizer>().Kind = view.Matter.Kind;
        var tender = view.Acts.Any(act => act is "send_copies" or "issue_ruling")
            ? await grains.GetGrain<ITenderGrain>(view.Matter.Tender.Value).View() : null;
        PartyId[] candidates =
        [
            .. (tender?.Lots ?? []).Where(lot => view.Matter.Lot is null || lot.Id == view.Matter.Lot).Select(lot => lot.Result).OfType<ResultView>()
                .SelectMany(result => result.Candidates.Concat(result.PassedOver.Select(one => one.Party))).Distinct(),
        ];
        PartyId[] others =
        [
            view.Matter.Tenderee, .. new[] { view.Matter.Agency }.OfType<PartyId>(),
            .. tender?.Lots.Where(lot => view.Matter.Lot is null || lot.Id == view.Matter.Lot)
                .SelectMany(lot => lot.Opening?.Rows.Select(row => row.Bidder) ?? []) ?? [],
        ];
        foreach (var party in others.Concat(view.Papers.Select(paper => paper.By).OfType<PartyId>()).Concat(view.Heard.Select(one => one.Party))
            .Concat(candidates).Concat(new[] { view.Complainant, view.Ruling?.Bidder }.OfType<PartyId>()).Concat(view.Matter.Partners ?? []).Distinct())
        {
            _names[party] = await names.NameOf(party, cancellation);
        }

        Candidates = [.. candidates.Select(party => (party, NameOf(party)))];
        Parties =
        [
            .. others.Distinct()
                .Where(party => party != view.Complainant && view.Heard.All(one => one.Party != party))
                .Select(party => (party, NameOf(party)))
        ];
        return Page();
    }

    private static bool IsId(string text)
    {
        try
        {
            ComplaintId.Create(text);
            return true;
        }
        catch (FormatException)
        {
            return false;
        }
    }
}
