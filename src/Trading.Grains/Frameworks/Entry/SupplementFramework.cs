using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// 补充征集: adds suppliers to a framework agreement's item that has too few left (第110号令 31). The new suppliers are the
/// shortlist of a later tender, and they join for the rest of the agreement's term.
/// </summary>
/// <param name="Reason">The justification for adding suppliers, which describes the effect of having too few.</param>
/// <param name="Admission">The later tender's shortlist. It must contain exactly one lot.</param>
[Act("补充入围供应商", "Adds the shortlist of a later tender to an item of which too few entrants are left.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency), During(FrameworkStage.Entering, FrameworkStage.InForce)]
public sealed record SupplementFramework(LotId Item, string Reason, Admission Admission) : FrameworkCommand
{
    internal override bool IsOfOrganiser => true;

    /// <summary>Set by the server: true while the tender that produced the shortlist is suspended.</summary>
    public bool? IsTenderSuspended { get; init; }

    internal override Decision<FrameworkEvent> Decide(Framework framework, CommandEnvelope<FrameworkCommand> act)
    {
        if (IsTenderSuspended == true)
        {
            return FrameworkRefusal.FrameworkHeld;
        }

        if (Admission.Organiser != framework.Begun!.Organiser)
        {
            return FrameworkRefusal.FrameworkPartyOther;
        }

        if (Admission.Lots is not [var lot])
        {
            return FrameworkRefusal.FrameworkNotShortlisted;
        }

        var predatesAgreement = lot.At <= framework.Begun.At;
        if (predatesAgreement)
        {
            return FrameworkRefusal.FrameworkNotShortlisted;
        }

        var isUsedAlready = framework.Supplements.Any(one =>
            one.Admission.Tender == Admission.Tender && one.Admission.Lots[0].Lot == lot.Lot);
        if (isUsedAlready)
        {
            return FrameworkRefusal.FrameworkNotShortlisted;
        }

        // Skip suppliers that left or were removed, because article 19 bars them from rejoining. Also skip the item's
        // existing suppliers, so that they keep their rank and price.
        ImmutableArray<PartyId> skipped = [.. lot.Places.Select(place => place.Party).Where(party =>
            framework.Suppliers.GetValueOrDefault(party) is { } known
            && (known.Gone is not null || known.Places.Any(place => place.Item == Item)))];
        if (framework.Terms.Item(Item) is not { } item || framework.IsOpen)
        {
            return FrameworkRefusal.Malformed("item");
        }

        if (!FrameworkRules.IsLine(Reason))
        {
            return FrameworkRefusal.Malformed("reason");
        }

        if (BeginFramework.CheckPrices(item, lot) is { } refusal)
        {
            return refusal;
        }

        if (framework.Suppliers.Count + lot.Places.Length > FrameworkLimits.Suppliers)
        {
            return FrameworkRefusal.FrameworkFull;
        }

        var areAllSkipped = skipped.Length == lot.Places.Length;
        if (areAllSkipped)
        {
            return FrameworkRefusal.EntrantNoReturn;
        }

        if (!framework.IsShortOf(Item))
        {
            return FrameworkRefusal.EnoughEntrantsLeft.With("left", framework.LeftOf(Item))
                .With("of", framework.Rotas[Item].First);
        }

        return new FrameworkSupplemented(Item, Reason, Admission, skipped) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>More suppliers were added to an item's shortlist (补充入围供应商).</summary>
/// <param name="PassedOver">
/// The suppliers on the later tender's shortlist that were not added to the framework agreement.
/// </param>
[Title("补充入围供应商", "Framework agreement supplemented")]
[ReplayCheck("terms")]
public sealed record FrameworkSupplemented(LotId Item, string Reason, Admission Admission, ImmutableArray<PartyId> PassedOver) : FrameworkEvent
{
    internal override Framework Evolve(Framework framework) => Admission.Lots.Aggregate(
        framework with { Supplements = framework.Supplements.Add(this) },
        (state, lot) => state.Shortlisting(Item, lot with { Places = lot.Places.RemoveAll(place => PassedOver.Contains(place.Party)) }));

    internal override SupplementFramework ToCommand() => new(Item, Reason, Admission);
}
