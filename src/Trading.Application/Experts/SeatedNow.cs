using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Experts;

/// <summary>
/// Whom a draw seats, each as whom it can log in by now: who bound a certificate after the pool was frozen, such as at the door, or has another one since, is
/// not the one that the list says.
/// </summary>
public sealed class SeatedNow(IGrainFactory grains, People people)
{
    public async Task<ImmutableArray<ExpertEntry>> Of(Draw? draw)
    {
        var found = ImmutableArray.CreateBuilder<ExpertEntry>();
        foreach (var entry in draw?.SeatedExperts ?? [])
        {
            var identity = await grains.GetGrain<IExpertPoolGrain>(entry.LentBy ?? draw!.Terms!.Pool).IdentityOf(entry.Number, entry.Party);
            var known = identity is null ? entry : entry with { Party = identity.Party, Certificate = identity.Certificate };
            found.Add(await people.View(known.Party, default) is { } view && !Comes(view, known.Certificate) && Logins(view, Role.Expert).FirstOrDefault() is var other
                && other != default ? known with { Certificate = other } : known);
        }

        return found.ToImmutable();
    }

    /// <summary>工作单位 as the pool writes it, where the platform knows no organisation of that name.</summary>
    public async Task<string?> WorkplaceOf(Draw draw, ExpertEntry entry) =>
        (await grains.GetGrain<IExpertPoolGrain>(entry.LentBy ?? draw.Terms!.Pool).IdentityOf(entry.Number, entry.Party))?.Workplace;

    /// <summary>Whether somebody can log in as this expert: without that the committee would wait.</summary>
    public async Task<bool> CanLogIn(ExpertEntry entry, CancellationToken cancellation) =>
        await people.View(entry.Party, cancellation) is { } view && Comes(view, entry.Certificate);

    /// <summary>With this certificate, or with one that succeeded it.</summary>
    private static bool Comes(PartyView view, Digest certificate) => Logins(view).Any(one => view.ActorOf(one, Role.Expert).Is(certificate));

    private static IEnumerable<Digest> Logins(PartyView view, Role? role = null) =>
        view.Certificates.Where(one => view.IsPerson(one.Id) && (role is null || one.Roles.Contains(role.Value))).Select(one => one.Id);
}
