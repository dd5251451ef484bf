using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Trading.Application.Parties;
using Trading.Grains.Drafts;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Invitations;

/// <summary>
/// The shortlist page of a prequalification (资格预审结果), a first stage (第一阶段) or a framework admission (入围结果). The
/// tenderee reads proposals, determines the shortlist and starts the follow-up tender. Each participant reads its own
/// letter.
/// </summary>
internal sealed class ShortlistModel(
    IGrainFactory grains,
    IPartyNames names,
    TimeProvider clock,
    CurrentUserAccessor visitors,
    OpenedBidFileReader fileReader) : TenderPage(grains, names, clock)
{
    public ProcurementMethodDefinition Plan => ProcurementMethodDefinition.Of(Rules);

    /// <summary>The full shortlist, if the visitor may see it.</summary>
    public OwnShortlist? Whole { get; private set; }

    /// <summary>The current user's own shortlist result; null if the user's company did not take part.</summary>
    public OwnShortlist? Own { get; private set; }

    public bool MayDetermine { get; private set; }

    /// <summary>The role in which the visitor can draft the follow-up tender, or null.</summary>
    public Role? Writer { get; private set; }

    public ILookup<PartyId, (OpenedPart Part, OpenedBidFile Paper)> Proposals { get; private set; } = null!;

    public string Title => Plan.Shortlists switch
    {
        ShortlistKind.Qualified => "资格预审结果",
        ShortlistKind.Proposers => "第一阶段结果",
        _ => "入围结果",
    };

    /// <summary>
    /// The draft templates offered for the follow-up tender, which must be under the same law as this procedure.
    /// </summary>
    public IEnumerable<DraftTemplate> Templates => DraftTemplates.All.Where(template =>
        RulePacks.Find(template.RulePack) is { } pack
        && pack.Kind == Rules.Kind
        && ProcurementMethodDefinition.Of(pack) is { Shortlists: null, HasPublicOpening: true });

    public async Task<IActionResult> OnGetAsync(string tender, string lot, CancellationToken cancellation)
    {
        if (!await Load(tender, lot, cancellation) || Plan.Shortlists is null)
        {
            return NotFound();
        }

        Whole = Lot.Shortlist is { Parties: { } entrants } published ? new OwnShortlist(Lot.Id, entrants, [], published.At) : null;
        var visitor = await visitors.Find();
        foreach (var role in visitor?.Roles ?? [])
        {
            var mine = await Grain.ViewFor(visitor!.As(role));
            var seen = mine?.Shortlists.FirstOrDefault(one => one.Lot == Lot.Id);
            (Own, Whole) = role == Role.Bidder ? (seen, Whole) : (Own, seen ?? Whole);
            MayDetermine |= mine?.Tasks.Any(task => task.Lot == Lot.Id && task.Command == "determine_shortlist") == true;
            Writer ??= role is Role.Tenderee or Role.Agency && seen?.At is not null && Plan.IsUnpriced ? role : null;
        }

        var lists = new[] { Whole, Own }.OfType<OwnShortlist>();
        await LoadPartyNames(lists.SelectMany(list => list.Parties.Select(one => one.Party).Concat(list.Out.Select(one => one.Party))), cancellation);
        Proposals = await Read(Whole?.Proposals ?? [], cancellation);
        return Page();
    }

    private async Task<ILookup<PartyId, (OpenedPart, OpenedBidFile)>> Read(ImmutableArray<MarkedBid> proposals, CancellationToken cancellation)
    {
        var found = new List<(PartyId Party, OpenedPart Part, OpenedBidFile Paper)>();
        foreach (var proposal in proposals)
        {
            foreach (var part in proposal.Parts.Where(part => part.Part != DecryptionFailureAttribution.PublicPart))
            {
                found.AddRange((await fileReader.List(part, cancellation)).Select(paper => (proposal.Bidder, part, paper)));
            }
        }

        return found.ToLookup(one => one.Party, one => (one.Part, one.Paper));
    }
}
