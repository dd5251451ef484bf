using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Web.Identity;

/// <summary>An encryption certificate in use, and whose it is.</summary>
internal sealed record Keeper(string Name, string Party, Certificate Certificate);

/// <summary>Among whom a person chooses, where something is closed to people of other offices.</summary>
internal sealed class Keepers(People people, CentreKeys keys, TimeProvider clock, IServiceProvider services)
{
    /// <param name="centre">Whose people: those of another centre could open nothing that belongs to this one.</param>
    public Task<ImmutableArray<Keeper>> Attestation(CentreId? centre, CancellationToken cancellation) => Of(keys.Party, Role.Attestation, centre, cancellation);

    /// <summary>Who may call drawn experts.</summary>
    public Task<ImmutableArray<Keeper>> Notifiers(CentreId? centre, CancellationToken cancellation) => Of(keys.Party, Role.Notifier, centre, cancellation);

    /// <summary>
    /// The supervisors are those whose office keeps a share of this tender; where no supervisor does, all that are registered.
    /// </summary>
    public Task<ImmutableArray<Keeper>> Supervisors(TenderView tender, CancellationToken cancellation) => Supervisors(tender, tender.Centre, cancellation);

    public async Task<ImmutableArray<Keeper>> Supervisors(TenderView? tender, CentreId? centre, CancellationToken cancellation)
    {
        PartyId[] offices = tender?.Policy is null ? [] : PolicyRecord.Parse(tender.Policy).Custodians
            .Where(custodian => custodian.Role == CustodianRole.Supervisor)
            .Select(custodian => PartyId.Create(custodian.Code))
            .Distinct().ToArray();
        if (offices.Length == 0)
        {
            offices = services.GetService<ICredit>()?.Find(null, PartyKind.Supervisor, page: 1, count: 100).Rows.Select(row => row.Party).ToArray() ?? [];
        }

        var found = ImmutableArray.CreateBuilder<Keeper>();
        foreach (var office in offices)
        {
            found.AddRange(await Of(office, Role.Supervisor, centre, cancellation));
        }

        return found.ToImmutable();
    }

    /// <summary>Whose encryption certificates may take part in a draw of this tender, by the party's number.</summary>
    public async Task<ImmutableDictionary<int, ImmutableArray<Keeper>>> ForDraw(TenderView tender, CancellationToken cancellation)
    {
        var own = await Of(tender.Tenderee, Role.Tenderee, tender.Centre, cancellation);
        var agency = tender.Agency is { } party ? await Of(party, Role.Agency, tender.Centre, cancellation) : [];
        return await With(own.AddRange(agency), tender, tender.Centre, cancellation);
    }

    /// <summary>The same where a party draws with centre and supervisor for what it buys or sells itself.</summary>
    /// <param name="centre">Which centre holds it; <see cref="CentreId.All"/> where that is still to be chosen.</param>
    public async Task<ImmutableDictionary<int, ImmutableArray<Keeper>>> ForOwner(PartyId owner, CentreId? centre, CancellationToken cancellation) =>
        await With(await Of(owner, Role.Tenderee, centre, cancellation), tender: null, centre, cancellation);

    private async Task<ImmutableDictionary<int, ImmutableArray<Keeper>>> With(
        ImmutableArray<Keeper> owners, TenderView? tender, CentreId? centre, CancellationToken cancellation) =>
        ImmutableDictionary<int, ImmutableArray<Keeper>>.Empty
            .Add(1, await Of(keys.Party, Role.Organisation, centre, cancellation))
            .Add(2, owners)
            .Add(3, await Supervisors(tender, centre, cancellation));

    /// <summary>Returns the keys of the people who hold the role and are not absent.</summary>
    private async Task<ImmutableArray<Keeper>> Of(PartyId party, Role role, CentreId? centre, CancellationToken cancellation)
    {
        if (await people.View(party, cancellation) is not { } view)
        {
            return [];
        }

        var now = clock.GetUtcNow();
        var usable =
            from holder in view.Holders(role, now)
            where !view.IsAbsent(holder, role) && (centre == CentreId.All || view.ActorOf(holder.Id, role).Serves(centre))
            from key in view.EncryptionKeysOf(holder, now)
            orderby key.Name != holder.Name
            select key;
        var found = ImmutableArray.CreateBuilder<Keeper>();
        foreach (var key in usable.DistinctBy(key => key.Id))
        {
            var certificate = Certificate.FromPem(key.Pem);
            if (await people.IsKeeper(certificate, role, cancellation))
            {
                found.Add(new Keeper(key.Name, view.Name, certificate));
            }
        }

        return found.ToImmutable();
    }
}
