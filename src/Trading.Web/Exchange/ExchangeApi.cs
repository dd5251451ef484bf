using System.Collections.Immutable;
using System.Globalization;
using Trading.Application.Exchange;
using Trading.Application.Platform;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Shell;
using Trading.Grains.Trades;
using Trading.Web.Platform.Api;

namespace Trading.Web.Exchange;

/// <summary>Endpoints for looking up unified deal codes and for viewing and sending data exchange reports.</summary>
internal sealed class ExchangeApi(
    IDealCodeIndex dealCodes, IExchangeOutbox exchangeOutbox, ISentMessageIndex sentMessages, ITradeExportReader trades,
    ReportingCentre reportingCentre)
    : IApiService
{
    public Task<IResult> Find(ApiRequestContext call) => Task.FromResult(ApiResults.Json(
        dealCodes.Find(call.Route("code", text => DealCode.TryParse(text, out var code) ? code : throw new FormatException("Expected a unified deal code.")))
            ?? throw new RefusedException(ApiRefusals.NotFound)));

    public static Task<IResult> View(ApiRequestContext call) => Task.FromResult(ApiResults.Json(BuildView(call.Http.RequestServices)));

    public Task<IResult> RetryNow(ApiRequestContext call)
    {
        exchangeOutbox.RetryNow();
        return View(call);
    }

    public Task<IResult> ListSent(ApiRequestContext call) => Task.FromResult(ApiResults.Json(sentMessages.Find(new SentMessageQuery(
        call.Query("destination") ?? ExchangeView.National,
        call.Query("delivery") is { } text ? call.Parse("query/delivery", text, DeliveryOf) : null,
        Page: int.TryParse(call.Query("page"), NumberStyles.None, CultureInfo.InvariantCulture, out var page) ? page : 1))));

    public async Task<IResult> Message(ApiRequestContext call)
    {
        var tender = await trades.Find(call.Tender, call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound);
        return MessageResult(call, TenderMessageMapper.Of(tender, reportingCentre));
    }

    public async Task<IResult> AuctionMessage(ApiRequestContext call)
    {
        var auction = await trades.Find(call.Route("auction", AuctionId.Create), call.Aborted) ?? throw new RefusedException(ApiRefusals.NotFound);
        return MessageResult(call, AuctionMessageMapper.Of(auction, reportingCentre));
    }

    private static IResult MessageResult(ApiRequestContext call, ImmutableArray<DataExchangeMessage> messages)
    {
        var version = call.Route("version", text => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture));
        var message = messages.FirstOrDefault(one =>
            one.Key == call.Route("key", text => text) && one.Version == version)
            ?? throw new RefusedException(ApiRefusals.NotFound);
        return call.Query("form") == "json"
            ? Results.Bytes(message.ToJson(), DataExchangeMessage.Json + "; charset=utf-8")
            : Results.Bytes(message.ToXml(), DataExchangeMessage.Xml + "; charset=utf-8");
    }

    public static async Task<IResult> ReceivePracticeMessage(ApiRequestContext call)
    {
        var hub = call.Http.RequestServices.GetService<PracticeReportReceiver>() ?? throw new RefusedException(ApiRefusals.NotFound);
        using var content = new MemoryStream();
        await call.Http.Request.Body.CopyToAsync(content, call.Aborted);
        try
        {
            return ApiResults.Json(hub.Receive(content.ToArray(), call.Http.Request.HasJsonContentType()));
        }
        catch (FormatException e)
        {
            throw new RefusedException(ApiRefusals.Malformed("body", e.Message));
        }
    }

    internal static ExchangeView BuildView(IServiceProvider services) => ExchangeView.Of(
        services.GetRequiredService<ReportingCentre>(),
        services.GetRequiredService<IExchangeOutbox>(),
        services.GetRequiredService<IExchangeOutbox>().HasReceiver);

    internal static Delivery DeliveryOf(string text) => text switch
    {
        "taken" => Delivery.Taken,
        "refused" => Delivery.Refused,
        _ => throw new FormatException("Expected taken or refused."),
    };
}
