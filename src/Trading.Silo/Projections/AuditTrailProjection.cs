using System.Text.Json;
using Microsoft.Data.Sqlite;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Silo.Storage;

namespace Trading.Silo.Projections;

/// <summary>
/// Builds the audit history: one row per event, with names and digests but no content.
/// <see cref="AuditVisibilityFilter"/> leaves out events that are still secret. Rows get their own consecutive numbers,
/// so that no gap reveals an omitted event.
/// </summary>
public sealed class AuditTrailProjection : IProjection
{
    public string Name => "acts";

    public int Version => 5;

    public IReadOnlyList<string> Tables => ["act", "act_word", "act_name"];

    public void Create(SqliteConnection connection) => connection.Run(
        """
        create table act (
          number integer primary key, at integer not null, family integer not null, supervised integer not null, type text not null,
          tender text, lot text, party text, certificate text, role integer, about text not null, result text not null,
          times integer not null, stream text not null, version integer not null,
          event blob not null, leaf blob not null, before blob, after blob);
        create index act_at on act (at, number);
        create index act_supervised on act (at, number) where supervised = 1;
        create index act_tender on act (tender, at, number) where tender is not null;
        create index act_party on act (party, at, number);
        create index act_party_type on act (party, type, at, number);
        create index act_type on act (type, at, number);
        create index act_role on act (role, at, number);
        create index act_family on act (family, at, number);
        create index act_result on act (result, at, number);
        create virtual table act_word using fts5 (words, content = '', tokenize = 'unicode61');
        create table act_name (kind text not null, id text not null, name text not null, primary key (kind, id)) without rowid;
        """);

    public void Apply(RecordedEvent @event, SqliteConnection connection)
    {
        using var body = JsonDocument.Parse(@event.Body);
        var entry = AuditEventParser.Read(@event, body.RootElement);
        foreach (var (kind, id, name) in AuditEventParser.NamesIn(@event, body.RootElement))
        {
            connection.Run(
                "insert or replace into act_name (kind, id, name) values ($kind, $id, $name)",
                ("$kind", kind), ("$id", id), ("$name", name));
        }

        var before = entry.Before ?? FindReplacedDigest(entry, connection);
        var digest = EventHashChain.DigestOf(@event);
        connection.Run(
            """
            insert into act (at, family, supervised, type, tender, lot, party, certificate, role, about, result, times, stream, version,
              event, leaf, before, after)
            values ($at, $family, $supervised, $type, $tender, $lot, $party, $certificate, $role, $about, $result, $times, $stream,
              $version, $event, $leaf, $before, $after)
            """,
            ("$at", @event.RecordedAt.ToUnixTimeMilliseconds()),
            ("$family", (int)entry.Family),
            ("$supervised", entry.IsSupervised ? 1 : 0),
            ("$type", @event.Type),
            ("$tender", entry.Tender),
            ("$lot", entry.Lot),
            ("$party", entry.Party),
            ("$certificate", entry.Certificate),
            ("$role", entry.Role is { } role ? (int)role : null),
            ("$about", entry.About),
            ("$result", entry.Result),
            ("$times", entry.Times),
            ("$stream", @event.Stream.Value),
            ("$version", @event.Version),
            ("$event", digest.ToArray()),
            ("$leaf", BlindedLeaf.Entry(EventHashChain.LeafSalt(@event.Salt).AsSpan(), digest).ToArray()),
            ("$before", before?.ToArray()),
            ("$after", entry.After?.ToArray()));
        var title = AuditTrailTitles.Of(@event.Type);
        connection.Run(
            "insert into act_word (rowid, words) values ((select max(number) from act), $words)",
            ("$words", FullTextTokenizer.Index(
                title.Chinese, title.English, AuditTrailTitles.InDossier(@event.Type), entry.About, entry.Result, entry.Tender, entry.Lot, entry.Party,
                NameOf("tender", entry.Tender, connection), NameOf("party", entry.Party, connection),
                NameOf("person", entry.Certificate, connection))));
    }

    /// <summary>
    /// Returns the digest that this event replaces, such as that of the tender documents before an amendment.
    /// </summary>
    private static Digest? FindReplacedDigest(AuditEventData entry, SqliteConnection connection) => entry is not { Replaces: { } types, Tender: { } tender }
        ? null
        : connection.ReadRow(
            $"""
             select after from act where tender = $tender and type in ({string.Join(", ", types.Select(type => $"'{type}'"))})
             order by number desc limit 1
             """,
            row => row.Bytes(0) is { } bytes ? new Digest(bytes) : (Digest?)null,
            ("$tender", tender));

    private static string? NameOf(string kind, string? id, SqliteConnection connection) => id is null ? null : connection.ReadRow(
        "select name from act_name where kind = $kind and id = $id", row => row.GetString(0), ("$kind", kind), ("$id", id));
}
