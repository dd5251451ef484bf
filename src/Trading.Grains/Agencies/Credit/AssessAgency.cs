using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Agencies;

/// <summary>Deducts credit points from an agency (扣信用分).</summary>
/// <param name="Evidence">Digest of a supporting document.</param>
[Act("扣信用分", "Deducts credit points from an agency for one incident.", IsFinal = true)]
[By(Role.Attestation, Role.Supervisor)]
public sealed record AssessAgency(PartyId Party, int Points, string Reason, Digest? Evidence = null) : AgencyCommand
{
    internal override Decision<AgencyEvent> Decide(AgencyPool pool, CommandEnvelope<AgencyCommand> act)
    {
        if (AgencyRules.Check(pool, Party, Reason) is { } refusal)
        {
            return refusal;
        }

        var scoringBan = pool.Find(Party)!.Agency?.Offers
            .Select(offer => AgencyRules.FindScoringBan(offer.Service, act))
            .FirstOrDefault(found => found is not null);
        if (scoringBan is { } article)
        {
            return AgencyRefusal.AgencyNotScored with { Article = article };
        }

        if (Points is < 1 || Points > AgencyMarketRulePack.Current.Credit.Full)
        {
            return AgencyRefusal.CreditPointsMalformed;
        }

        return AgencyRules.WithSuspension(
            pool,
            act,
            Party,
            [AgencyRules.CreateAssessedEvent(pool, act, Party, Points, AgencyRules.EscapeReason(Reason), Evidence)]);
    }
}
