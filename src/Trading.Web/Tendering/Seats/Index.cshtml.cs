using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Evaluations;
using Trading.Grains.Experts;
using Trading.Grains.Shell;
using Trading.Web.Platform.Identity;

namespace Trading.Web.Tendering.Seats;

/// <summary>A committee member's dashboard: pending evaluations, signed score sheets and legal duties.</summary>
internal sealed class ExpertModel(
    CurrentUserAccessor visitors,
    CommitteeSeatsQuery seats,
    IGrainFactory grains,
    IExpertDrawIndex draws,
    TimeProvider clock) : PageModel
{
    public CurrentUser Visitor { get; private set; } = null!;

    public ImmutableArray<CommitteeAssignment> Seats { get; private set; } = [];

    public IEnumerable<CommitteeAssignment> Waiting => Seats.Where(seat => seat.Place.Stage != EvaluationStage.Completed);

    public IEnumerable<CommitteeAssignment> Signed => Seats.Where(seat => seat.Place.Sheet is not null);

    /// <summary>The expert's status in each pool that the expert belongs to.</summary>
    public ImmutableArray<ExpertStandingView> Standings { get; private set; } = [];

    public DateTimeOffset Now { get; private set; }

    public async Task OnGetAsync()
    {
        Now = clock.GetUtcNow();
        Visitor = (await visitors.Find())!;
        Seats = await seats.Of(Visitor);
        if (Visitor.Is(Role.Expert))
        {
            var own = await Task.WhenAll(draws.Pools.Select(pool => grains.GetGrain<IExpertPoolGrain>(pool).OwnFor(Visitor.As(Role.Expert))));
            Standings = [.. own.OfType<ExpertStandingView>()];
        }
    }
}
