using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Complaints;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Platform.Identity;
using Trading.Web.Tendering;

namespace Trading.Web.Complaints;

/// <summary>
/// The form for filing a complaint (投诉书) that follows up one of the user's objections. Before the user signs, the page
/// warns of defects that could prevent the complaint from being accepted.
/// </summary>
internal sealed class FileComplaintModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    ILawProvider law) : TenderPage(grains, names, clock)
{
    public CurrentUser Visitor { get; private set; } = null!;

    /// <summary>The visitor's written objections, newest first.</summary>
    public ImmutableArray<OwnEnquiry> Objections { get; private set; } = [];

    /// <summary>
    /// The number of the objection that the complaint follows up: the objection named in the URL, or else the user's
    /// latest.
    /// </summary>
    public int? Objection { get; private set; }

    public ImmutableArray<ComplaintNote> Notes { get; private set; } = [];

    /// <summary>
    /// The deadline for filing a complaint about the selected objection; null if the deadline cannot be calculated.
    /// </summary>
    public LegalTime? Ends { get; private set; }

    public IEnumerable<(PartyId Party, string Name)> Accused =>
        new[] { Tender.Tenderee, Tender.Agency }.OfType<PartyId>().Concat(Tender.Lots.SelectMany(lot => lot.Opening?.Rows.Select(row => row.Bidder) ?? []))
            .Distinct().Where(party => party != Visitor.Id).Select(party => (party, NameOf(party)));

    public static string Short(string text) => text.ReplaceLineEndings(" ") is { Length: > 40 } line ? $"{line[..40]}…" : text.ReplaceLineEndings(" ");

    public async Task<IActionResult> OnGetAsync(string tender, int? objection, CancellationToken cancellation)
    {
        if (!await Load(tender, lot: null, cancellation) || Tender.Documents is null)
        {
            return NotFound();
        }

        Visitor = (await visitors.Find())!;
        Objections =
        [
            .. ((await Grain.ViewFor(Visitor.As(Role.Bidder)))?.OwnEnquiries ?? [])
                .Where(one => one is { Enquiry: Enquiry.Objection, WithdrawnAt: null })
                .Reverse()
        ];
        var about = Objections.FirstOrDefault(one => one.Number == objection) ?? Objections.FirstOrDefault();
        Objection = about?.Number;
        var matter = await Grain.MatterOf(
            about?.Lot,
            about is null ? ComplaintSubject.Other
                : about.Lot is null ? ComplaintSubject.Documents : ComplaintSubject.Result,
            Objection,
            Visitor.Id);
        Notes = matter is null ? [] : ComplaintDefectChecker.Of(matter, Now, law.InForce.Calendar);
        Ends = matter is null ? null : ComplaintTimeLimits.FilingEndsAt(matter, law.InForce.Calendar);
        await LoadPartyNames(Tender.Lots.SelectMany(lot => lot.Opening?.Rows.Select(row => row.Bidder) ?? []), cancellation);
        return Page();
    }
}
