using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Api;
using Trading.Web.Refusals;

namespace Trading.Web.Tenders;

/// <summary>Tenders as anybody may see them, and as the caller may see them.</summary>
internal static class TenderApi
{
    public static async Task<IResult> View(ApiCall call) => Answers.Json(await Find(call));

    public static async Task<IResult> Opening(ApiCall call)
    {
        var view = await Find(call);
        var lot = view.Lots.FirstOrDefault(l => l.Id == call.Lot);
        return lot?.Opening is { } opening ? Answers.Json(opening) : throw new RefusedException(Problems.NotFound);
    }

    /// <summary>In every role the caller holds, or in the one it names.</summary>
    public static async Task<IResult> Mine(ApiCall call)
    {
        var grain = call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value);
        var roles = call.Actor.Role == Role.Public ? call.Roles : [call.Actor.Role];
        var own = ImmutableArray<OwnBid>.Empty;
        var enquiries = ImmutableArray<OwnEnquiry>.Empty;
        var clarifications = ImmutableArray<OwnClarification>.Empty;
        var talks = ImmutableArray<OwnTalks>.Empty;
        AnswerQueue? queue = null;
        var credit = ImmutableArray<CreditLookUpView>.Empty;
        var openings = ImmutableArray<OwnOpening>.Empty;
        var tasks = ImmutableArray.CreateBuilder<OpenTask>();
        foreach (var role in roles)
        {
            var view = await grain.ViewFor(call.As(role));
            if (view is not null)
            {
                own = own.IsEmpty ? view.OwnBids : own;
                enquiries = enquiries.IsEmpty ? view.OwnEnquiries : enquiries;
                clarifications = clarifications.IsEmpty ? view.Clarifications : clarifications;
                talks = talks.IsEmpty ? view.Talks : talks;
                queue ??= view.Queue;
                credit = credit.IsEmpty ? view.Credit : credit;
                openings = openings.IsEmpty ? view.Openings : openings;
                tasks.AddRange(view.Tasks.Where(task => !tasks.Contains(task)));
            }
        }

        return Answers.Json(new TenderViewForActor(own, tasks.ToImmutable())
        {
            OwnEnquiries = enquiries,
            Openings = openings,
            Clarifications = clarifications,
            Talks = talks,
            Queue = queue,
            Credit = credit,
        });
    }

    private static async Task<TenderView> Find(ApiCall call) =>
        await call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value).View()
            ?? throw new RefusedException(Problems.NotFound);
}
