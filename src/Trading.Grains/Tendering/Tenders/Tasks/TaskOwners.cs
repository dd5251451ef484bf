using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Lists everybody who can have a task in a procedure. An office is represented by an actor without a certificate, so
/// these actors serve only to read tasks.
/// </summary>
public static class TaskOwners
{
    /// <summary>Returns one actor for each office and party that runs or supervises the tender.</summary>
    public static IEnumerable<Actor> Officials(Tender tender)
    {
        if (tender.Registration is not { } registration)
        {
            yield break;
        }

        foreach (var role in (Role[])[Role.Reception, Role.Organisation, Role.Attestation, Role.Finance, Role.Notifier])
        {
            yield return new(registration.By.Party, default, role) { Centre = registration.Centre };
        }

        yield return new(registration.Tenderee, default, Role.Tenderee);
        if (registration.Agency is { } agency)
        {
            yield return new(agency, default, Role.Agency);
        }

        // Only the bureau that ordered a suspension can lift it.
        var bureaus = tender.Stops.Where(stop => stop.Lifted is null).Select(stop => stop.Ordered.By.Party)
            .Prepend(tender.Notice?.Documents.Authority?.Code ?? PartyId.Withheld);
        foreach (var bureau in bureaus.Distinct())
        {
            yield return new(bureau, default, Role.Supervisor) { Centre = registration.Centre };
        }
    }

    /// <summary>Returns one actor for each office and party that runs an auction or an agency selection.</summary>
    /// <param name="authority">The competent authority; null if any supervisor may act.</param>
    /// <param name="owner">The seller or project owner.</param>
    public static IEnumerable<Actor> OfSession(CentreId? centre, PartyId? authority, PartyId owner) =>
    [
        new(authority ?? PartyId.Withheld, default, Role.Supervisor) { Centre = centre },
        new(PartyId.Withheld, default, Role.Organisation) { Centre = centre },
        new(PartyId.Withheld, default, Role.Attestation) { Centre = centre },
        new(owner, default, Role.Tenderee),
    ];

    internal static IEnumerable<Actor> Custodians(Tender tender) =>
        from custodian in tender.Notice?.Policy.Custodians ?? []
        select new Actor(new PartyId(custodian.Code), tender.Notice!.SigningKeyOf(custodian), Role.Custodian);

    /// <summary>
    /// Returns the lot's bidders once the opening has begun. Bidders only sign the opening record voluntarily, so
    /// that stage has none, which spares building a statement for each.
    /// </summary>
    internal static IEnumerable<Actor> Bidders(Lot lot) => lot.Opening is null || lot.Stage == LotStage.Opened
        ? []
        : lot.LiveBids.Select(bid => new Actor(bid.Bidder, default, Role.Bidder));

    internal static IEnumerable<(Actor Actor, int Seat)> Committee(Lot lot) =>
        from seat in lot.Evaluation?.Seats ?? []
        let role = seat.Member.Kind == MemberKind.Expert ? Role.Expert : Role.Tenderee
        select (new Actor(seat.Member.Party, seat.Member.Certificate, role), seat.Number);

    internal static IEnumerable<Actor> AwardPanel(Tender tender, Lot lot) =>
        from seat in lot.Award.Panel?.Seats ?? []
        select new Actor(tender.Registration!.Tenderee, seat.Member.Certificate, Role.Tenderee);
}
