using System.Collections.Immutable;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Identity;

namespace Trading.Web.Drafts;

/// <summary>A published tender that a new draft can begin with.</summary>
/// <param name="Template">The id of the template that stands behind it.</param>
/// <param name="Tenderee">Whose tender it is; null of a centre's template, of which the terms alone are taken.</param>
/// <param name="Other">The code that the form asks for, as that tender had it: the agency's of a tenderee, and the other way round.</param>
internal sealed record DraftStart(string Name, TenderId Tender, string Template, CentreId? Centre = null, PartyId? Tenderee = null, PartyId? Other = null);

/// <summary>What a writer can begin with beside the templates of the release.</summary>
internal static class DraftStarts
{
    /// <summary>Earlier tenders that the list offers; any other one is copied from its own page.</summary>
    private const int MaximumEarlier = 30;

    public static ImmutableArray<DraftStart> OfCentre(ICentreTemplates templates) =>
    [
        .. from one in templates.Offered()
           let template = DraftTemplates.For(one.RulePack)
           where template is not null
           select new DraftStart(one.Name, one.Tender, template.Id),
    ];

    /// <param name="asked">A tender that is wanted though it has no draft here, or is an older one.</param>
    /// <param name="published">The tenders of the visitor's drafts, the last first.</param>
    public static async Task<ImmutableArray<DraftStart>> Earlier(IGrainFactory grains, Visitor visitor, string? asked, IEnumerable<TenderId> published)
    {
        var starts = ImmutableArray.CreateBuilder<DraftStart>();
        foreach (var id in IdOf(asked).Concat(published).Distinct().Take(MaximumEarlier))
        {
            if (await grains.GetGrain<ITenderGrain>(id.Value).View() is { Documents: not null } tender
                && (tender.Tenderee == visitor.Id || tender.Agency == visitor.Id) && DraftTemplates.For(tender.RulePack) is { } template)
            {
                starts.Add(new DraftStart(tender.Name, id, template.Id, tender.Centre, tender.Tenderee, tender.Tenderee == visitor.Id ? tender.Agency : tender.Tenderee));
            }
        }

        return starts.ToImmutable();
    }

    private static TenderId[] IdOf(string? text)
    {
        try
        {
            return text is null ? [] : [TenderId.Create(text)];
        }
        catch (FormatException)
        {
            return [];
        }
    }
}
