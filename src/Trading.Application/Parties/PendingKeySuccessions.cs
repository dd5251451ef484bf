using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Parties;
using Trading.Grains.Shell;

namespace Trading.Application.Parties;

/// <summary>Finds the key changes that await confirmation.</summary>
internal static class PendingKeySuccessions
{
    public static async Task<ImmutableArray<WaitingSuccession>> ListPending(
        IPendingKeySuccessionIndex waiting, UserDirectory people, ImmutableArray<Role> roles, DateTimeOffset now, CancellationToken cancellation)
    {
        var found = ImmutableArray.CreateBuilder<WaitingSuccession>();
        foreach (var party in waiting.Parties)
        {
            if (await people.View(party, cancellation) is not { Successions: { } asked } view)
            {
                continue;
            }

            found.AddRange(
                from one in asked
                where now < one.Until && roles.Any(role => KeySuccessionRules.Awaits(view.Kind, one, role))
                select new WaitingSuccession(
                    party, view.Name, one.Number, view.Certificates.FirstOrDefault(c => c.Id == one.Former)?.Name ?? "",
                    one.Certificate.Name, one.Statement.Text,
                    one.AskedAt, one.Until, [.. one.Confirmed.Keys], [.. roles.Where(role => KeySuccessionRules.Awaits(view.Kind, one, role))]));
        }

        return found.ToImmutable();
    }
}
