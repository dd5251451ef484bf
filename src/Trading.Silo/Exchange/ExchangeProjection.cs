using Microsoft.Data.Sqlite;
using Trading.Grains.Codes;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Ocds;
using Trading.Grains.Outbox;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Primitives;
using Trading.Silo.Projections;
using Trading.Silo.Storage;

namespace Trading.Silo.Exchange;

/// <summary>
/// Maintains the tables for data exchange: deal codes, tender numbers, parties' name history, each lot's public
/// milestone events, and the responses of receiving systems.
/// </summary>
public sealed class ExchangeProjection : IProjection
{
    private static readonly string PartyRegisteredType = GrainJson.NameOf(typeof(PartyRegistered));

    private static readonly string PartyChangedType = GrainJson.NameOf(typeof(PartyChanged));

    private static readonly string TenderRegisteredType = GrainJson.NameOf(typeof(TenderRegistered));

    public string Name => "exchange";

    public int Version => 3;

    public IReadOnlyList<string> Tables => ["deal_code", "traded_tender", "traded_step", "tendered_lot", "party_called", "sent_message"];

    public void Create(SqliteConnection connection) => connection.Run(
        """
        create table deal_code (subject text primary key, code text not null unique, tender text, lot text, auction text) without rowid;
        create index deal_code_tender on deal_code (tender, lot) where tender is not null;
        create table traded_tender (number integer primary key, tender text not null unique);
        create table traded_step (id integer primary key, tender text not null, lot text not null, event blob not null, number integer unique);
        create index traded_step_lot on traded_step (tender, lot, id) where number is null;
        create table tendered_lot (tender text not null, lot text not null, tenderee text not null, name blob not null, turn integer not null, failed integer not null default 0, primary key (tender, lot)) without rowid;
        create index tendered_lot_name on tendered_lot (name) where failed > 0;
        create table party_called (code text not null, at integer not null, name text not null, primary key (code, at)) without rowid;
        create table sent_message (
          destination text not null, key text not null, subject text not null, version integer not null, content blob not null, delivery integer not null,
          title text not null, answer text, at integer not null, primary key (destination, key)) without rowid;
        create index sent_message_at on sent_message (destination, at, key);
        create index sent_message_refused on sent_message (destination, delivery, at, key);
        create index sent_message_subject on sent_message (destination, subject, at, key);
        """);

    public void Apply(RecordedEvent @event, SqliteConnection connection)
    {
        if (@event.Type == PartyRegisteredType || @event.Type == PartyChangedType)
        {
            StorePartyName(@event, connection);
        }
        else if (@event.Stream.KeyOf(ICodeGrain.Kind) is not null)
        {
            StoreDealCode(EventCodec<DealCodeEvent>.Instance.Decode(@event), connection);
        }
        else if (@event.Stream.KeyOf(IOutboxGrain.Kind) is { } outbox)
        {
            StoreResponses(OutboxKey.Of(outbox), EventCodec<OutboxEvent>.Instance.Decode(@event), connection);
        }
        else if (@event.Type == TenderRegisteredType)
        {
            StoreAttemptNumbers(@event.Stream.KeyOf(TenderGrain.Kind)!, (TenderRegistered)EventCodec<TenderEvent>.Instance.Decode(@event), connection);
        }
        else if (@event.Stream.KeyOf(TenderGrain.Kind) is { } tender && ReportedEventTypes.IsStep(@event.Type))
        {
            StoreStep(tender, @event, connection);
        }
        else if (ReportedEventTypes.IsContractEvent(@event.Type)
            && ((ContractTold)EventCodec<ContractEvent>.Instance.Decode(@event)).Facts is { Tender: { } traded, Lot: { } lot })
        {
            StoreStep(traded.Value, lot.Value, EventHashChain.DigestOf(@event).ToArray(), connection);
        }
    }

    private static void StorePartyName(RecordedEvent @event, SqliteConnection connection)
    {
        var name = EventCodec<PartyEvent>.Instance.Decode(@event) switch
        {
            PartyRegistered e => e.Name,
            PartyChanged e => e.Name,
            _ => null,
        };
        if (name is not null)
        {
            connection.Run(
                "insert or replace into party_called (code, at, name) values ($code, $at, $name)",
                ("$code", @event.Stream.KeyOf("party")), ("$at", @event.RecordedAt.ToUnixTimeMilliseconds()), ("$name", name));
        }
    }

    private static void StoreDealCode(DealCodeEvent @event, SqliteConnection connection)
    {
        if (@event is not CodeAssigned { Subject: var subject } e)
        {
            return;
        }

        connection.Run(
            "insert into deal_code (subject, code, tender, lot, auction) values ($subject, $code, $tender, $lot, $auction)",
            ("$subject", subject.Key), ("$code", e.Code.Value), ("$tender", subject.Tender?.Value),
            ("$lot", subject.Lot?.Value), ("$auction", subject.Auction?.Value));
        if (subject is { Tender: { } tender, Lot: { } lot })
        {
            connection.Run("insert or ignore into traded_tender (tender) values ($tender)", ("$tender", tender.Value));

            // Give sequence numbers to the lot's events that were recorded before it had a deal code. Only numbered
            // events are exported.
            foreach (var step in connection.ReadRows(
                "select id from traded_step where tender = $tender and lot = $lot and number is null order by id",
                row => row.GetInt64(0),
                ("$tender", tender.Value),
                ("$lot", lot.Value)))
            {
                AssignStepNumber(step, connection);
            }
        }
    }

    /// <summary>
    /// Stores each lot's tendering attempt number (招标次数): the number of earlier failed tenders for the same lot, plus
    /// one.
    /// </summary>
    private static void StoreAttemptNumbers(string tender, TenderRegistered registered, SqliteConnection connection)
    {
        foreach (var plan in registered.Lots)
        {
            connection.Run(
                "insert into tendered_lot (tender, lot, tenderee, name, turn) values ($tender, $lot, $tenderee, $name, 1 + (select count(*) from tendered_lot where name = $name and failed > 0))",
                ("$tender", tender), ("$lot", plan.Id.Value), ("$tenderee", registered.Tenderee.Value),
                ("$name", Digest.OfUtf8(RetenderMatcher.KeyOf(registered, plan)).ToArray()));
        }
    }

    /// <summary>
    /// Updates the stored lot names after a project's names are corrected. A re-tendered lot is matched to its earlier
    /// attempts by name, and will use the corrected names.
    /// </summary>
    private static void Rename(string tender, ProjectCorrection correction, SqliteConnection connection)
    {
        var tenderee = connection.ReadRow(
            "select tenderee from tendered_lot where tender = $tender limit 1", row => new PartyId(row.GetString(0)), ("$tender", tender));
        foreach (var plan in correction.Lots)
        {
            connection.Run(
                "update tendered_lot set name = $name where tender = $tender and lot = $lot",
                ("$tender", tender), ("$lot", plan.Id.Value), ("$name", Digest.OfUtf8(RetenderMatcher.KeyOf(tenderee, correction.Name, plan)).ToArray()));
        }
    }

    private static void StoreStep(string tender, RecordedEvent @event, SqliteConnection connection)
    {
        var (decoded, digest) = (EventCodec<TenderEvent>.Instance.Decode(@event), EventHashChain.DigestOf(@event).ToArray());
        if (!OcdsReleaseBuilder.IsReleased(decoded))
        {
            return;
        }

        if (decoded is DocumentsAmended { Documents.Correction: { } correction })
        {
            Rename(tender, correction, connection);
        }

        if (decoded is LotFailed failed)
        {
            connection.Run("update tendered_lot set failed = 1 where tender = $tender and lot = $lot", ("$tender", tender), ("$lot", failed.Lot.Value));
        }

        string[] lots = decoded switch
        {
            TenderPublished e => [.. e.Documents.Lots.Select(terms => terms.Lot.Value)],
            LotEvent e => [e.Lot.Value],
            _ =>
            [
                .. connection.ReadRows(
                    "select distinct lot from traded_step where tender = $tender order by lot",
                    row => row.GetString(0),
                    ("$tender", tender))
            ],
        };
        foreach (var lot in lots)
        {
            StoreStep(tender, lot, digest, connection);
        }
    }

    private static void StoreStep(string tender, string lot, byte[] @event, SqliteConnection connection)
    {
        connection.Run("insert into traded_step (tender, lot, event) values ($tender, $lot, $event)", ("$tender", tender), ("$lot", lot), ("$event", @event));
        if (connection.ReadNumber("select count(*) from deal_code where tender = $tender and lot = $lot", ("$tender", tender), ("$lot", lot)) > 0)
        {
            AssignStepNumber(connection.ReadNumber("select last_insert_rowid()"), connection);
        }
    }

    private static void AssignStepNumber(long step, SqliteConnection connection) => connection.Run(
        "update traded_step set number = (select coalesce(max(number), 0) + 1 from traded_step) where id = $id", ("$id", step));

    private static void StoreResponses(OutboxKey outbox, OutboxEvent @event, SqliteConnection connection)
    {
        if (@event is not MessagesAnswered e)
        {
            return;
        }

        foreach (var message in e.Messages)
        {
            connection.Run(
                """
                insert or replace into sent_message (destination, key, subject, version, content, delivery, title, answer, at)
                values ($destination, $key, $subject, $version, $content, $delivery, $title, $answer, $at)
                """,
                ("$destination", outbox.Destination), ("$key", message.Key), ("$subject", outbox.Subject.Value),
                ("$version", message.Version), ("$content", message.Content.ToArray()),
                ("$delivery", (int)message.Delivery), ("$title", message.Title), ("$answer", message.Answer), ("$at", e.At.ToUnixTimeMilliseconds()));
        }
    }
}
