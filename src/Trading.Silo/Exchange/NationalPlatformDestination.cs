using System.Collections.Immutable;
using System.Net.Http.Headers;
using System.Text.Json;
using System.Text.Json.Serialization;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Contracts;
using Trading.Grains.Journal;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Trades;
using Delivery = Trading.Grains.Outbox.Delivery;

namespace Trading.Silo.Exchange;

/// <summary>
/// Sends the national standard's data sets to the public service platform, using trading-exchange/1
/// (docs/integration/exchange.md).
/// </summary>
internal sealed class NationalPlatformDestination(
    IConsistentQuery<ITradeExportReader> tradeQuery, ReportingCentre centre, ExchangeOptions options, IHttpClientFactory clients) : IOutboxDestination
{
    public const string Client = "exchange";

    /// <summary>JSON options that ignore unknown members, which later protocol versions may add.</summary>
    private static readonly JsonSerializerOptions LenientJson = new(GrainJson.Options) { UnmappedMemberHandling = JsonUnmappedMemberHandling.Skip };

    public string Name => "national";

    public bool IsOpen => options.Url.Length > 0 && centre.Faults.IsEmpty;

    public ImmutableArray<string> StreamKinds =>
        [TenderGrain.Kind, AuctionGrain.Kind, IParticularsGrain.Kind, ICodeGrain.Kind, ContractGrain.Kind];

    private bool IsJson => options.Form == "json";

    public async ValueTask<ImmutableArray<OutboxMessage>> MessagesOf(StreamId subject, long position, CancellationToken cancellation)
    {
        // Wait until the read models have processed the triggering event, because they supply the deal codes and party
        // names.
        var trades = await tradeQuery.Read(cancellation);
        IEnumerable<DataExchangeMessage> messages = [];
        if (subject.KeyOf(AuctionGrain.Kind) is { } auction)
        {
            if (await trades.Find(new AuctionId(auction), cancellation) is { } sale)
            {
                messages = AuctionMessageMapper.Of(sale, centre);
            }
        }
        else if (await trades.Find(new TenderId(subject.KeyOf(TenderGrain.Kind)!), cancellation) is { } tender)
        {
            messages = TenderMessageMapper.Of(tender, centre);
        }

        return
        [
            .. messages.Select(message => new OutboxMessage(
                message.Key, message.Version, message.Title, IsJson ? message.ToJson() : message.ToXml(),
                IsJson ? DataExchangeMessage.Json : DataExchangeMessage.Xml, message.After,
                [.. message.Faults.Select(fault => new MessageFault(fault.Chinese, fault.English))])),
        ];
    }

    public async ValueTask<(Delivery Delivery, string? Answer)> Send(OutboxMessage message, CancellationToken cancellation)
    {
        using var content = new ReadOnlyMemoryContent(message.Content) { Headers = { ContentType = new MediaTypeHeaderValue(message.MediaType, "utf-8") } };
        using var http = clients.CreateClient(Client);
        http.DefaultRequestHeaders.Authorization = options.Token.Length > 0 ? new("Bearer", options.Token) : null;
        using var response = await http.PostAsync(options.Url, content, cancellation);
        response.EnsureSuccessStatusCode();
        try
        {
            var answer = JsonSerializer.Deserialize<HubAnswer>(await response.Content.ReadAsByteArrayAsync(cancellation), LenientJson);
            return answer is { Protocol: DataExchangeMessage.Protocol } && answer.Key == message.Key && answer.Version == message.Version
                ? (answer.Taken ? Delivery.Taken : Delivery.Refused, answer.Words)
                : throw new HttpRequestException("The answer is not to the message that was sent.");
        }
        catch (JsonException e)
        {
            throw new HttpRequestException("The answer is not of the form of trading-exchange/1.", e);
        }
    }

    /// <summary>
    /// Returns the stream of the tender or auction that must be reported because of this event; null if the event
    /// triggers no report.
    /// </summary>
    public StreamId? SubjectOf(RecordedEvent recorded)
    {
        if (recorded.Stream.KeyOf(TenderGrain.Kind) is not null)
        {
            return ReportedEventTypes.TriggersReport(recorded.Type) ? recorded.Stream : null;
        }

        if (recorded.Stream.KeyOf(AuctionGrain.Kind) is not null)
        {
            return ReportedEventTypes.IsAuctionEvent(recorded.Type) ? recorded.Stream : null;
        }

        if (recorded.Stream.KeyOf(IParticularsGrain.Kind) is { } stated)
        {
            return AuctionParticularsKey.Of(stated) is { } sale ? Of(sale) : StreamId.Of(TenderGrain.Kind, stated);
        }

        if (recorded.Stream.KeyOf(ICodeGrain.Kind) is not null)
        {
            return EventCodec<DealCodeEvent>.Instance.Decode(recorded) switch
            {
                CodeAssigned { Subject.Tender: { } coded } => Of(coded),
                CodeAssigned { Subject.Auction: { } coded } => Of(coded),
                _ => null,
            };
        }

        if (ReportedEventTypes.IsContractEvent(recorded.Type)
            && ((ContractTold)EventCodec<ContractEvent>.Instance.Decode(recorded)).Facts.Tender is { } signed)
        {
            return Of(signed);
        }

        return null;
    }

    private static StreamId? Of(TenderId tender) => StreamId.Of(TenderGrain.Kind, tender.Value);

    private static StreamId? Of(AuctionId auction) => StreamId.Of(AuctionGrain.Kind, auction.Value);
}
