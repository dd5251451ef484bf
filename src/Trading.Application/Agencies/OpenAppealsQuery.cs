using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Grains.Agencies;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Selections;
using Trading.Grains.Shell;

namespace Trading.Application.Agencies;

/// <summary>Finds the appeals of experts and agencies that await the supervisor. Covers all regions, so that none is overlooked.</summary>
internal sealed class OpenAppealsQuery(IGrainFactory grains, IExpertDrawIndex draws, ISelectionIndex selections)
    : IPageQuery
{
    /// <summary>Returns one entry for each expert pool and each agency with open appeals; empty unless the visitor is a supervisor.</summary>
    public async Task<ImmutableArray<OpenAppealSummary>> Of(CurrentUser visitor)
    {
        if (!visitor.Is(Role.Supervisor))
        {
            return [];
        }

        var found = ImmutableArray.CreateBuilder<OpenAppealSummary>();
        foreach (var pool in draws.Pools)
        {
            // Show only the number of appeals. The experts' names appear only on the expert pool's page, where access
            // is logged.
            if ((await grains.GetGrain<IExpertPoolGrain>(pool).AppealsFor(visitor.As(Role.Supervisor))).Length is > 0 and var count)
            {
                found.Add(new OpenAppealSummary("专家考评申诉", pool, count, $"/experts?pool={Uri.EscapeDataString(pool)}#appeals", pool));
            }
        }

        foreach (var pool in selections.Pools)
        {
            found.AddRange(
                from member in (await grains.GetGrain<IAgencyPoolGrain>(pool).View()).Members.Values
                let count = member.Assessments.Count(one => one.IsAppealOpen)
                where count > 0
                select new OpenAppealSummary(
                    "机构信用申诉", member.Agency?.Name ?? member.Party.Value, count,
                    $"/agencies/{Uri.EscapeDataString(pool)}/{member.Party}#decide_agency_appeal", pool, member.Party));
        }

        return found.ToImmutable();
    }
}

/// <param name="Title">The title of the entry, as Chinese text that also serves as the localization key.</param>
/// <param name="Whose">The name of the expert pool or the agency that the appeals come from.</param>
/// <param name="Address">The URL of the page on which the appeals are decided.</param>
/// <param name="Party">The id of the appealing agency, or null for experts' appeals.</param>
internal sealed record OpenAppealSummary(string Title, string Whose, int Count, string Address, string Pool, PartyId? Party = null);
