using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A lot's draw request and proposed winner. The centre's organisation department sees only the request.</summary>
public sealed record LotPreparation(LotId Lot, DrawRequest? Draw, PartyId? Winner)
{
    /// <summary>Returns the preparations that the actor may see, or null if there are none.</summary>
    internal static ImmutableArray<LotPreparation>? For(Tender tender, Actor actor)
    {
        if (actor.Role is not (Role.Tenderee or Role.Agency or Role.Organisation) || !TenderGate.IsOpenTo(tender, actor))
        {
            return null;
        }

        ImmutableArray<LotPreparation> found =
        [
            .. from lot in tender.LotsInOrder
               let winner = actor.Role == Role.Organisation ? null : PrepareAward.ProposalOf(lot)
               where lot.DrawRequest is not null || winner is not null
               select new LotPreparation(lot.Id, lot.DrawRequest, winner),
        ];
        return found.IsEmpty ? null : found;
    }
}
