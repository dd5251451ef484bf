using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Identity;

namespace Trading.Web.Clearings;

/// <summary>
/// Who sees the reports of clearing: supervision, audit, and the lot's own committee. They show every bidder's prices item by item, so
/// neither bidders nor the centre's staff do, and every look is recorded. What companies did in past tenders a committee is not shown.
/// </summary>
internal sealed class ClearingAccess(IClearingDesk desk, IGrainFactory grains, People people, AccessLog accessLog)
{
    /// <summary>The role in which a person may see the lot's clearing; null for everybody else.</summary>
    public async Task<Role?> RoleOf(Person person, ImmutableArray<Role> roles, TenderId tender, LotId lot)
    {
        var centre = (await grains.GetGrain<ITenderGrain>(tender.Value).View())?.Centre;
        foreach (var role in roles.Where(role => role is Role.Supervisor or Role.Auditor))
        {
            if ((await people.ActorOf(person, role)).Serves(centre))
            {
                return role;
            }
        }

        foreach (var role in roles.Where(role => role is Role.Expert or Role.Tenderee))
        {
            // As for the bids themselves: for members, once all have declared their interests, and where bids are marked under
            // codes, once their names are open: before that a member sees no price.
            var room = await grains.GetGrain<ITenderGrain>(tender.Value).EvaluationFor(lot, await people.ActorOf(person, role));
            if (room is { Own: not null, Bids: [{ Price: not null }, ..] })
            {
                return role;
            }
        }

        return null;
    }

    /// <summary>The recorded reports for somebody who may see them; null where there are none yet.</summary>
    public async Task<(BidsCleared Recorded, ClearedLot Lot)?> Read(HttpContext http, Person person, Role role, TenderId tender, LotId lot)
    {
        if (await desk.Read(tender, lot, http.RequestAborted) is not { } found)
        {
            return null;
        }

        await accessLog.Record(http, person, new AccessEvent.ContentViewed(
            role, "clearing", tender.Value, lot.Value, found.Recorded.Report) { At = default });
        var report = found.Lot.Report;
        return role is Role.Supervisor or Role.Auditor ? found
            : (found.Recorded, found.Lot with { Report = report with { Signals = [.. report.Signals.Where(signal => !signal.IsHistory)] } });
    }
}
