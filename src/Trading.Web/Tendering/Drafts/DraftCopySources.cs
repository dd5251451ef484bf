using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Drafts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering.Drafts;

/// <summary>A published tender that a new draft can be copied from.</summary>
/// <param name="Template">The id of the underlying template.</param>
/// <param name="Tenderee">
/// The tenderee of the source tender; null for a centre's template, from which only the terms are copied.
/// </param>
/// <param name="Other">
/// The other party in the source tender, used to prefill the form: the agency if the user is the tenderee, and the
/// tenderee if the user is the agency.
/// </param>
internal sealed record DraftCopySource(string Name, TenderId Tender, string Template, CentreId? Centre = null, PartyId? Tenderee = null, PartyId? Other = null);

/// <summary>
/// Finds the centre's own templates and the earlier tenders from which a new draft can be copied. Built-in templates
/// are not included.
/// </summary>
internal static class DraftCopySources
{
    /// <summary>The maximum number of earlier tenders listed. Others can be copied from their own pages.</summary>
    private const int MaxEarlierTenders = 30;

    public static ImmutableArray<DraftCopySource> OfCentre(ICentreTemplates templates) =>
    [
        .. from one in templates.Offered()
           let template = DraftTemplates.For(one.RulePack)
           where template is not null
           select new DraftCopySource(one.Name, one.Tender, template.Id),
    ];

    /// <summary>Lists the earlier tenders that a new draft can be copied from.</summary>
    /// <param name="requested">
    /// The id of a tender that the user asked to copy. It is listed even if it is not among the most recent tenders or
    /// has no draft.
    /// </param>
    /// <param name="published">The tenders of the visitor's drafts, newest first.</param>
    public static async Task<ImmutableArray<DraftCopySource>> FromEarlierTenders(
        IGrainFactory grains, CurrentUser visitor, string? requested, IEnumerable<TenderId> published)
    {
        var sources = ImmutableArray.CreateBuilder<DraftCopySource>();
        foreach (var id in IdOf(requested).Concat(published).Distinct().Take(MaxEarlierTenders))
        {
            if (await grains.GetGrain<ITenderGrain>(id.Value).View() is { Documents: not null } tender
                && (tender.Tenderee == visitor.Id || tender.Agency == visitor.Id) && DraftTemplates.For(tender.RulePack) is { } template)
            {
                sources.Add(new DraftCopySource(
                    tender.Name, id, template.Id, tender.Centre, tender.Tenderee,
                    tender.Tenderee == visitor.Id ? tender.Agency : tender.Tenderee));
            }
        }

        return sources.ToImmutable();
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
