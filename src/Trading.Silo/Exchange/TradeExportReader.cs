using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Trading.Proofs.Primitives;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Exchange;

/// <summary>
/// Reads tenders and auctions for data exchange: their publicly visible events, and codes, numbers and names from read
/// models.
/// </summary>
internal sealed class TradeExportReader(IVisibleEventReader journal, ProjectionRunner views) : ITradeExportReader, IDealCodeIndex, ISubscribedReadModel
{
    Subscription ISubscribedReadModel.Source => views;

    public async ValueTask<TenderExportData?> Find(TenderId tender, CancellationToken cancellation = default)
    {
        var (codes, number) = (
            OfTender(tender),
            views.Read(connection => connection.ReadNumber(
                "select number from traded_tender where tender = $tender", ("$tender", tender.Value))));
        if (codes.IsEmpty)
        {
            return null;
        }

        var events = ImmutableArray.CreateBuilder<ExportedTenderEvent>();
        await foreach (var recorded in journal.Read(StreamId.Of(TenderGrain.Kind, tender.Value), cancellation: cancellation))
        {
            if (ReportedEventTypes.IsDecoded(recorded.Type))
            {
                events.Add(new(EventCodec<TenderEvent>.Instance.Decode(recorded), EventHashChain.DigestOf(recorded)));
            }
        }

        var particulars = ImmutableArray.CreateBuilder<ParticularsStated>();
        await foreach (var recorded in journal.Read(StreamId.Of(IParticularsGrain.Kind, tender.Value), cancellation: cancellation))
        {
            particulars.Add((ParticularsStated)EventCodec<ParticularsEvent>.Instance.Decode(recorded));
        }

        var contracts = ImmutableArray.CreateBuilder<ExportedContractEvent>();
        foreach (var lot in codes.Keys.Select(lot => new LotId(lot)))
        {
            // Read one contract stream per award of the lot, because each replacement winner has a separate contract.
            for (var before = events.Count(one => one.Event is LotEvent e and (CandidatePassedOver or ResultWithdrawn) && e.Lot == lot); before >= 0; before--)
            {
                await foreach (var recorded in journal.Read(
                    StreamId.Of(ContractGrain.Kind, ContractId.Of(tender, lot, before).Value),
                    cancellation: cancellation))
                {
                    if (ReportedEventTypes.IsContractEvent(recorded.Type))
                    {
                        contracts.Add(new((ContractTold)EventCodec<ContractEvent>.Instance.Decode(recorded), EventHashChain.DigestOf(recorded)));
                    }
                }
            }
        }

        var attempts = views.Read(connection => connection.ReadRows(
            "select lot, turn from tendered_lot where tender = $tender",
            row => KeyValuePair.Create(new LotId(row.GetString(0)), row.GetInt32(1)),
            ("$tender", tender.Value))
            .ToImmutableDictionary());
        return new TenderExportData(
            tender, events.ToImmutable(), codes, (int)number, particulars.ToImmutable(),
            NameOf) { Contracts = contracts.ToImmutable(), Turns = attempts };
    }

    public async ValueTask<AuctionExportData?> Find(AuctionId auction, CancellationToken cancellation = default)
    {
        if (Of(DealSubject.Of(auction)) is not { } code)
        {
            return null;
        }

        var events = ImmutableArray.CreateBuilder<AuctionEvent>();
        await foreach (var recorded in journal.Read(StreamId.Of(AuctionGrain.Kind, auction.Value), cancellation: cancellation))
        {
            if (ReportedEventTypes.IsAuctionEvent(recorded.Type))
            {
                events.Add(EventCodec<AuctionEvent>.Instance.Decode(recorded));
            }
        }

        var particulars = ImmutableArray.CreateBuilder<FieldsStated>();
        await foreach (var recorded in journal.Read(StreamId.Of(IParticularsGrain.Kind, AuctionParticularsKey.For(auction)), cancellation: cancellation))
        {
            particulars.Add((FieldsStated)EventCodec<ParticularsEvent>.Instance.Decode(recorded));
        }

        return new AuctionExportData(auction, events.ToImmutable(), code, particulars.ToImmutable(), NameOf);
    }

    public ImmutableArray<ExportedLotEvent> Steps(long after, int count) => views.Read(connection => connection.ReadRows(
        "select number, tender, lot, event from traded_step where number > $after order by number limit $count",
        row => new ExportedLotEvent(row.GetInt64(0), new TenderId(row.GetString(1)), new LotId(row.GetString(2)), new Digest(row.Bytes(3)!)),
        ("$after", after), ("$count", count)).ToImmutableArray());

    public DealCode? Of(DealSubject subject) => views.Read(connection => connection.ReadRow(
        "select code from deal_code where subject = $subject", row => (DealCode?)DealCode.Create(row.GetString(0)), ("$subject", subject.Key)));

    public ImmutableSortedDictionary<string, DealCode> OfTender(TenderId tender) => views.Read(connection => connection.ReadRows(
        "select lot, code from deal_code where tender = $tender",
        row => KeyValuePair.Create(row.GetString(0), DealCode.Create(row.GetString(1))),
        ("$tender", tender.Value))
        .ToImmutableSortedDictionary(StringComparer.Ordinal));

    public DealSubject? Find(DealCode code) => views.Read(connection => connection.ReadRow(
        "select tender, lot, auction from deal_code where code = $code",
        row =>
            row.IsDBNull(2)
                ? DealSubject.Of(new TenderId(row.GetString(0)), new LotId(row.GetString(1)))
                : DealSubject.Of(new(row.GetString(2))),
        ("$code", code.Value)));

    /// <summary>Returns a party's name at that time, or its code if it was not yet registered.</summary>
    private string NameOf(PartyId party, DateTimeOffset at) => views.Read(connection => connection.ReadRow(
        "select name from party_called where code = $code and at <= $at order by at desc limit 1",
        row => row.GetString(0),
        ("$code", party.Value),
        ("$at", at.ToUnixTimeMilliseconds())))
        ?? party.Value;
}
