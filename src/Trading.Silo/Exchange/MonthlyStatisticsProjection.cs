using Microsoft.Data.Sqlite;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Figures;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Projections;
using Trading.Silo.Storage;

namespace Trading.Silo.Exchange;

/// <summary>Records deals and their cancellations by month in Beijing time, as the source of the monthly statistics.</summary>
public sealed class MonthlyStatisticsProjection : IProjection
{
    public string Name => "figures";

    public int Version => 3;

    public IReadOnlyList<string> Tables => ["deal", "dealt"];

    public void Create(SqliteConnection connection) => connection.Run(
        """
        create table dealt (
          subject text primary key, tender text, lot text, auction text, name text not null, kind integer not null, level integer not null, buys integer not null, basis integer not null,
          centre text not null) without rowid;
        create table deal (
          number integer primary key, subject text not null, month text not null, price integer not null, basis integer not null, saved integer not null, gained integer not null,
          corrects text, voided integer not null default 0);
        create index deal_month on deal (month);
        create index deal_subject on deal (subject, number);
        """);

    public void Apply(RecordedEvent @event, SqliteConnection connection)
    {
        if (@event.Stream.KeyOf(TenderGrain.Kind) is { } tender && IsOfTender(@event.Type))
        {
            Handle(new TenderId(tender), EventCodec<TenderEvent>.Instance.Decode(@event), connection);
        }
        else if (@event.Stream.KeyOf(AuctionGrain.Kind) is { } auction && IsOfAuction(@event.Type))
        {
            Handle(DealSubject.Of(new AuctionId(auction)), EventCodec<AuctionEvent>.Instance.Decode(@event), connection);
        }
    }

    private static bool IsOfTender(string type) =>
        type is "tender_registered" or "tender_published" or "documents_amended" or "lot_awarded"
            or "candidate_passed_over" or "result_withdrawn" or "lot_failed";

    private static bool IsOfAuction(string type) => type is "auction_announced" or "auction_amended" or "asset_sold" or "default_recorded";

    private static void Handle(TenderId tender, TenderEvent @event, SqliteConnection connection)
    {
        switch (@event)
        {
            case TenderRegistered e:
                foreach (var plan in e.Lots)
                {
                    StoreSubject(
                        DealSubject.Of(tender, plan.Id), $"{e.Name} {plan.Name}", e.RulePack, e.Tenderee,
                        isPurchase: true, plan.Estimate, e.Centre, connection);
                }

                break;
            case TenderPublished e:
                UpdateCeilings(tender, e.Documents, connection);
                break;
            case DocumentsAmended e:
                foreach (var plan in e.Documents.Correction?.Lots ?? [])
                {
                    connection.Run(
                        "update dealt set name = $name where subject = $subject",
                        ("$name", $"{e.Documents.Correction!.Name} {plan.Name}"), ("$subject", DealSubject.Of(tender, plan.Id).Key));
                }

                UpdateCeilings(tender, e.Documents, connection);
                break;
            case LotAwarded e:
                RecordDeal(DealSubject.Of(tender, e.Lot), e.Price, e.At, connection);
                break;
            case CandidatePassedOver or ResultWithdrawn or LotFailed:
                ReverseDeal(DealSubject.Of(tender, ((LotEvent)@event).Lot), @event.At, connection);
                break;
        }
    }

    private static void Handle(DealSubject auction, AuctionEvent @event, SqliteConnection connection)
    {
        switch (@event)
        {
            case AuctionAnnounced { Terms: var terms } e:
                StoreSubject(auction, terms.Asset.Name, terms.Pack, terms.Seller, terms.IsReverse, terms.TotalOf(terms.Ladder.Start), e.Centre, connection);
                break;
            case AuctionAmended { Terms: var terms }:
                connection.Run(
                    "update dealt set name = $name, basis = $basis where subject = $subject",
                    ("$name", terms.Asset.Name), ("$basis", terms.TotalOf(terms.Ladder.Start).Fen), ("$subject", auction.Key));
                break;
            case AssetSold e:
                RecordDeal(auction, e.Price, e.At, connection);
                break;
            case DefaultRecorded e:
                ReverseDeal(auction, e.At, connection);
                break;
        }
    }

    private static void StoreSubject(
        DealSubject subject,
        string name,
        string pack,
        PartyId owner,
        bool isPurchase,
        Money basis,
        CentreId? centre,
        SqliteConnection connection) =>
        connection.Run(
            """
        insert or replace into dealt (subject, tender, lot, auction, name, kind, level, buys, basis, centre)
        values ($subject, $tender, $lot, $auction, $name, $kind, $level, $buys, $basis, $centre)
        """,
            ("$subject", subject.Key), ("$tender", subject.Tender?.Value), ("$lot", subject.Lot?.Value), ("$auction", subject.Auction?.Value), ("$name", name),
            ("$kind", (int)DealClassifier.Of(pack)), ("$level", (int)DealClassifier.LevelOf(Regions.Of(owner))),
            ("$buys", isPurchase ? 1 : 0), ("$basis", basis.Fen),
            ("$centre", InstalledCentre.IdentifierOf(centre)));

    private static void UpdateCeilings(TenderId tender, TenderDocuments documents, SqliteConnection connection)
    {
        foreach (var terms in documents.Lots)
        {
            connection.Run(
                "update dealt set basis = $basis where subject = $subject",
                ("$basis", terms.Ceiling.Fen),
                ("$subject", DealSubject.Of(tender, terms.Lot).Key));
        }
    }

    private static void RecordDeal(DealSubject subject, Money price, DateTimeOffset at, SqliteConnection connection) => connection.Run(
        """
        insert into deal (subject, month, price, basis, saved, gained)
        select subject, $month, $price, case buys when 1 then basis else 0 end, case buys when 1 then basis - $price else 0 end, case buys when 1 then 0 else $price - basis end
        from dealt where subject = $subject
        """,
        ("$subject", subject.Key), ("$month", MonthOf(at)), ("$price", price.Fen));

    /// <summary>
    /// Cancels the latest valid deal of a lot or auction by adding a reversing entry in the month of the cancellation.
    /// </summary>
    private static void ReverseDeal(DealSubject subject, DateTimeOffset at, SqliteConnection connection)
    {
        if (connection.ReadRow(
            "select number from deal where subject = $subject and corrects is null and voided = 0 order by number desc limit 1",
            row => (long?)row.GetInt64(0),
            ("$subject", subject.Key)) is { } deal)
        {
            connection.Run(
                """
                insert into deal (subject, month, price, basis, saved, gained, corrects)
                select subject, $month, -price, -basis, -saved, -gained, month from deal where number = $deal
                """,
                ("$month", MonthOf(at)), ("$deal", deal));
            connection.Run("update deal set voided = 1 where number = $deal", ("$deal", deal));
        }
    }

    private static string MonthOf(DateTimeOffset at) => MonthlyStatisticsQuery.FormatMonth(BeijingDay.Of(at));
}
