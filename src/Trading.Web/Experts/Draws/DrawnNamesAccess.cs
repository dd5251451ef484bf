using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Identity;

namespace Trading.Web.Draws;

/// <summary>The names of an opened list, for page and interface alike: every look needs a reason, and is recorded with it before.</summary>
internal sealed class DrawnNamesAccess(IGrainFactory grains, People people, AccessLog accessLog)
{
    /// <summary>Characters of a reason.</summary>
    public const int ReasonLimit = 500;

    /// <summary>Who may look.</summary>
    public static readonly ImmutableArray<Role> Roles = [Role.Organisation, Role.Attestation, Role.Supervisor];

    /// <param name="what">What is looked at, as the history of access calls it.</param>
    /// <returns>The draw, its names if the list is open; null where there is no such draw.</returns>
    /// <exception cref="RefusedException">The reason is missing or too long.</exception>
    public async Task<Draw?> Enter(HttpContext http, Person person, Role role, DrawId id, string what, string? reason)
    {
        if (reason is not { Length: > 0 and <= ReasonLimit })
        {
            throw new RefusedException(ExpertRefusal.ReasonNeeded);
        }

        if (await grains.GetGrain<IDrawGrain>(id.Value).Dossier() is not { Terms: { } terms } draw)
        {
            return null;
        }

        if (CentreRefusal.Check(draw.Opened!.Centre, await people.ActorOf(person, role, http.RequestAborted)) is { } elsewhere)
        {
            throw new RefusedException(elsewhere);
        }

        await accessLog.Record(http, person, new AccessEvent.ContentViewed(
            role, what, terms.Tender.Value, terms.Lot.Value, draw.Unsealed?.Sm3 ?? default, reason) { At = default });
        return draw;
    }
}
