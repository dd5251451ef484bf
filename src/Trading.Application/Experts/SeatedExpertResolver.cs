using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Experts;

/// <summary>
/// Looks up the current party and certificate of each expert who won a committee seat in a draw. The draw's own list is
/// out of date if an expert linked or replaced a certificate after the pool was frozen, for example at check-in.
/// </summary>
public sealed class SeatedExpertResolver(IGrainFactory grains, UserDirectory users)
{
    public async Task<ImmutableArray<ExpertEntry>> Of(Draw? draw)
    {
        var found = ImmutableArray.CreateBuilder<ExpertEntry>();
        foreach (var entry in draw?.SeatedExperts ?? [])
        {
            var identity = await grains.GetGrain<IExpertPoolGrain>(entry.LentBy ?? draw!.Terms!.Pool).IdentityOf(entry.Number, entry.Party);
            var known = identity is null ? entry : entry with { Party = identity.Party, Certificate = identity.Certificate };
            found.Add(
                await users.View(known.Party, default) is { } view
                    && !HasLogin(view, known.Certificate)
                    && GetLoginCertificates(view, Role.Expert).FirstOrDefault() is var other
                    && other != default ? known with { Certificate = other } : known);
        }

        return found.ToImmutable();
    }

    /// <summary>
    /// Returns the name of an expert's employer (工作单位) as written in the expert pool. Used when the employer is not a
    /// registered organisation.
    /// </summary>
    public async Task<string?> WorkplaceOf(Draw draw, ExpertEntry entry) =>
        (await grains.GetGrain<IExpertPoolGrain>(entry.LentBy ?? draw.Terms!.Pool).IdentityOf(entry.Number, entry.Party))?.Workplace;

    /// <summary>
    /// Whether the expert can log in. A committee cannot finish its evaluation if a member cannot log in.
    /// </summary>
    public async Task<bool> CanLogIn(ExpertEntry entry, CancellationToken cancellation) =>
        await users.View(entry.Party, cancellation) is { } view && HasLogin(view, entry.Certificate);

    /// <summary>Whether the expert can log in with this certificate or with one that replaced it.</summary>
    private static bool HasLogin(PartyView view, Digest certificate) => GetLoginCertificates(view).Any(one => view.ActorOf(one, Role.Expert).Is(certificate));

    private static IEnumerable<Digest> GetLoginCertificates(PartyView view, Role? role = null) =>
        view.Certificates.Where(one => view.IsPerson(one.Id) && (role is null || one.Roles.Contains(role.Value))).Select(one => one.Id);
}
