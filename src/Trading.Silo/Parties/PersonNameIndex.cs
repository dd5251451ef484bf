using System.Collections.Immutable;
using Trading.Grains.Parties;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Parties;

/// <summary>
/// Searches for people by the name on their certificate. Revoked certificates are included, so that the holders' past
/// actions can still be found.
/// </summary>
public sealed class PersonNameIndex(ProjectionRunner views) : IPersonNameIndex, ISubscribedReadModel
{
    Subscription ISubscribedReadModel.Source => views;

    public ImmutableArray<NamedCode> Find(string words, int count)
    {
        (string Name, object? Value)[] parameters = Digest.TryParse(words, out var key) ? [("$key", key.ToArray())]
            : [
                .. words.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)
                    .Take(PartyQuery.MaximumWords)
                    .Select((word, i) => ($"$word{i}", (object?)word))
            ];
        var conditions = parameters.Select(one =>
            one.Name == "$key"
                ? "c.certificate = $key"
                : $"instr(lower(c.name || ' ' || p.name), lower({one.Name})) > 0");
        return parameters.Length == 0 ? [] : views.Read(connection => connection.ReadRows(
            $"""
            select c.certificate, c.name, p.name from party_certificate c join party p on p.party = c.party
            where p.kind <> $expert and c.usage & $sign <> 0 and {string.Join(" and ", conditions)}
            order by c.name, c.revoked, c.certificate limit $count
            """,
            row => new NamedCode(new Digest(row.Bytes(0)).ToString(), row.GetString(1), row.GetString(2)),
            [.. parameters, ("$expert", (int)PartyKind.Expert), ("$sign", (int)CertificateUsage.Sign), ("$count", count)]).ToImmutableArray());
    }
}
