using Trading.Grains.Auctions;
using Trading.Grains.Outages;
using Trading.Grains.Tenders;

namespace Trading.Application.Platform.Outages;

/// <summary>
/// Finds who supervises a procedure. A tender or auction has its own authority. Anything else goes to the supervisors
/// of the first centre, as an outage does.
/// </summary>
internal sealed class SupervisedProcedureQuery(IGrainFactory grains)
{
    public async Task<SupervisedProcedure> Find(string kind, string id)
    {
        if (kind == TenderGrain.Kind && await grains.GetGrain<ITenderGrain>(id).View() is { } tender)
        {
            return new(kind, id, tender.Name, tender.Centre, TenderAuthorities.Of(tender));
        }

        if (kind == AuctionGrain.Kind && await grains.GetGrain<IAuctionGrain>(id).View() is { } room)
        {
            return new(kind, id, room.Terms.Asset.Name, room.Centre, room.Terms.Authority is { } own ? [own] : null);
        }

        return new(kind, id, id, Centre: null, Authorities: null);
    }
}
