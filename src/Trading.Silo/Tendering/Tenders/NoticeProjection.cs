using Microsoft.Data.Sqlite;
using Trading.Grains.Codes;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Tenders;
using Trading.Silo.Projections;
using Trading.Silo.Storage;

namespace Trading.Silo.Tendering.Tenders;

/// <summary>Maintains the notice tables: one row per lot with its current state, and one per notice.</summary>
public sealed class NoticeProjection : IProjection
{
    public string Name => "notices";

    public int Version => 8;

    public IReadOnlyList<string> Tables => ["notice", "notice_lot", "notice_word", "notice_party"];

    public void Create(SqliteConnection connection) => connection.Run(
        """
        create table notice_party (code text primary key, name text not null) without rowid;
        create table notice_lot (
          id integer primary key, tender text not null, lot text not null, tender_name text not null, name text not null,
          tenderee text not null, kind text not null, region text, stage integer not null,
          deadline integer not null default 0, opening integer not null default 0,
          ceiling integer, published integer, bidders integer, winner text, price integer, awarded integer, closed integer, code text,
          centre text not null, follows text,
          unique (tender, lot));
        create index notice_lot_follows on notice_lot (follows) where follows is not null;
        create index notice_lot_published on notice_lot (published, id, stage, deadline, kind, region, ceiling)
          where published is not null;
        create index notice_lot_code on notice_lot (code) where code is not null;
        create index notice_lot_opening on notice_lot (opening) where published is not null;
        create index notice_lot_awarded on notice_lot (awarded, id, region, tenderee, ceiling, price) where awarded is not null;
        create index notice_lot_closed on notice_lot (closed, tender) where closed is not null;
        create table notice (
          number integer primary key, kind integer not null, lot integer not null references notice_lot (id),
          at integer not null, until integer);
        create index notice_kind on notice (kind, at, lot);
        create index notice_lots on notice (lot);
        create virtual table notice_word using fts5 (words, tokenize = 'unicode61');
        """);

    public void Apply(RecordedEvent @event, SqliteConnection connection)
    {
        if (@event.Type == "party_registered")
        {
            var party = (PartyRegistered)EventCodec<PartyEvent>.Instance.Decode(@event);
            connection.Run(
                "insert or replace into notice_party (code, name) values ($code, $name)",
                ("$code", party.Code.Value), ("$name", party.Name));
        }
        else if (@event.Type == "party_changed" && EventCodec<PartyEvent>.Instance.Decode(@event) is PartyChanged { Name: { } name })
        {
            var code = @event.Stream.Value["party-".Length..];
            connection.Run(
                "update notice_party set name = $name where code = $code",
                ("$code", code), ("$name", PartyView.ToldAs(connection.ReadRow(
                    "select name from notice_party where code = $code", row => row.GetString(0), ("$code", code)) ?? code, name)));
        }
        else if (@event.Stream.KeyOf(ICodeGrain.Kind) is not null
            && EventCodec<DealCodeEvent>.Instance.Decode(@event)
                is CodeAssigned { Subject: { Tender: { } coded, Lot: { } lot } } assigned)
        {
            connection.Run(
                "update notice_lot set code = $code where tender = $tender and lot = $lot",
                ("$code", assigned.Code.Value),
                ("$tender", coded.Value),
                ("$lot", lot.Value));
        }
        else if (@event.Stream.Value.StartsWith(TenderGrain.Kind + "-", StringComparison.Ordinal))
        {
            var tender = new NoticeRowWriter(connection, @event.Stream.Value[(TenderGrain.Kind.Length + 1)..]);
            Apply(EventCodec<TenderEvent>.Instance.Decode(@event), tender);
        }
    }

    private static void Apply(TenderEvent @event, NoticeRowWriter tender)
    {
        switch (@event)
        {
            case TenderRegistered e:
                tender.Register(e);
                break;
            case TenderPublished e:
                tender.Publish(NoticeKind.Tender, e.Documents, e.Schedule.Text, e.At);
                break;
            case DocumentsAmended e:
                tender.Correct(e.Documents.Correction);
                tender.Publish(NoticeKind.Amendment, e.Documents, e.Schedule.Text, e.At);
                break;
            case BiddingClosed e:
                tender.SetStage(e.Lot, LotStage.Closed);
                break;
            case OpeningBegan e:
                tender.SetStage(e.Lot, LotStage.BidderRelease);
                break;
            case OpeningCalled e:
                tender.SetOpeningTime(e.Lot, e.Opening);
                break;
            case OpeningPostponed e:
                tender.SetOpeningTime(e.Lot, e.Opening);
                tender.Announce(NoticeKind.Postponement, e.Lot, e.At, e.Opening);
                break;
            case WindowClosed e:
                tender.SetStage(e.Lot, LotStage.WindowShutting);
                break;
            case WindowShut e:
                tender.SetStage(e.Lot, LotStage.CustodianRelease);
                break;
            case BidsOpened e:
                tender.SetStage(e.Lot, LotStage.Opened);
                tender.SetBidCount(e.Lot, e.Verdicts.Length);
                break;
            case OpeningConfirmed { IsComplete: true } e:
                tender.SetStage(e.Lot, LotStage.Evaluating);
                tender.Announce(NoticeKind.Opening, e.Lot, e.At, null);
                break;
            case CandidatesPublished e:
                tender.SetStage(e.Lot, LotStage.CandidatesPublished);
                tender.Announce(NoticeKind.Candidates, e.Lot, e.At, e.Until);
                break;
            case AwardDecided e:
                tender.Announce(NoticeKind.Candidates, e.Lot, e.At, e.Until);
                break;
            case ResultWithdrawn e:
                tender.ResetToStage(e.Lot, LotStage.Evaluating);
                break;
            case CandidatePassedOver e:
                tender.ResetToStage(e.Lot, LotStage.CandidatesPublished);
                break;
            case LotAwarded e:
                tender.SetStage(e.Lot, LotStage.Awarded);
                tender.Award(e);
                tender.Announce(NoticeKind.Award, e.Lot, e.At, null);
                break;
            case ShortlistNotified e:
                tender.SetStage(e.Lot, LotStage.Shortlisted);
                break;
            case RecordClosed e:
                tender.SetStage(e.Lot, LotStage.RecordClosed);
                tender.Close(e.Lot, e.At);
                break;
            case LotFailed e:
                tender.ResetToStage(e.Lot, LotStage.Failed);
                tender.Announce(NoticeKind.Failure, e.Lot, e.At, null);
                break;
        }
    }
}
