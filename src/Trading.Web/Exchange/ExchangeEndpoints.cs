using System.Collections.Immutable;
using Trading.Application.Exchange;
using Trading.Application.Platform.Access;
using Trading.Grains.Auctions;
using Trading.Grains.Codes;
using Trading.Grains.Figures;
using Trading.Grains.National;
using Trading.Grains.Outbox;
using Trading.Grains.Particulars;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Exchange;

/// <summary>
/// Declares the endpoints for deal codes, reports, OCDS releases and statistics. Outgoing data is public; sending it and viewing the
/// queue are restricted to staff.
/// </summary>
internal static class ExchangeEndpoints
{
    private static readonly RoleAccessRule Staff = RoleAccessRule.Of([.. ExchangeAccess.Staff]);

    public static ImmutableArray<ApiEndpoint> All { get; } =
    [
        Get("deal_code", "/api/codes/{code}", RoleAccessRule.Anybody, "按统一交易标识码查找", "The lot or auction that has this unified deal code.",
            Use<ExchangeApi>(api => api.Find)) with { Answer = typeof(DealSubject) },
        Get("exchange", "/api/exchange", Staff, "数据报送情况",
            "Returns missing reporting settings and the messages pending for each destination.",
            ExchangeApi.View) with { Answer = typeof(ExchangeView) },
        Get("sent_messages", "/api/exchange/messages", Staff, "已报送的报文", "Lists a destination's responses to sent messages, newest first.",
            Use<ExchangeApi>(api => api.ListSent))
            with
        {
            Answer = typeof(SentPage),
            Query =
            [
                ("destination", "defaults to national"),
                ("delivery", "taken or refused"),
                ("page", "one-based; a value past the end returns the last page")
            ]
        },
        Post("try_exchange", "/api/exchange/tries", Staff, "立即报送", "Sends all pending messages now and retries unavailable receivers.",
            Use<ExchangeApi>(api => api.RetryNow)) with { Answer = typeof(ExchangeView) },
        new CommandRoute("/api/tenders/{tender}/particulars/acts/", call => call.Tender.Value).For<StateParticulars>(),
        new CommandRoute("/api/auctions/{auction}/particulars/acts/", call => AuctionParticularsKey.For(call.Route("auction", AuctionId.Create)))
            .For<StateFields>(),
        new CommandRoute("/api/exchange/outboxes/{outbox}/acts/", call => call.Route("outbox", OutboxKey.Of).ToString()).For<SendAgain>(),
        Get(
            "tender_message", "/api/tenders/{tender}/messages/{key}/{version}", RoleAccessRule.Anybody, "国家数据规范报文",
            "A message on the tender by the national data standard, as it is sent.",
            Use<ExchangeApi>(api => api.Message))
            with { MediaType = DataExchangeMessage.Xml, OtherMediaTypes = [DataExchangeMessage.Json], Query = [("form", "xml (default) or json")] },
        Get("auction_message", "/api/auctions/{auction}/messages/{key}/{version}", RoleAccessRule.Anybody, "竞价的国家数据规范报文",
            "Returns an auction's message under the national data standard, as it is sent.",
            Use<ExchangeApi>(api => api.AuctionMessage))
            with { MediaType = DataExchangeMessage.Xml, OtherMediaTypes = [DataExchangeMessage.Json], Query = [("form", "xml (default) or json")] },
        Post(
            "practice_hub", "/api/practice-hub", RoleAccessRule.Anybody, "练习接收端",
            "Validates and stores a trading-exchange/1 message like a public service platform; only when the test CA is enabled.",
            ExchangeApi.ReceivePracticeMessage) with
        {
            Answer = typeof(HubAnswer),
            MediaType = DataExchangeMessage.Xml,
            OtherMediaTypes = [DataExchangeMessage.Json]
        },

        Get(
            "ocds_releases", "/api/ocds/releases", RoleAccessRule.Anybody, "OCDS 发布包",
            "A package of OCDS 1.1 releases, in the order in which they became known; links.next names the next one.",
            Use<OcdsApi>(api => api.Releases))
            with { MediaType = OcdsApi.Media, Query = [("after", "the number of the last step that was seen; left out for the first page")] },
        Get("ocds_record", "/api/ocds/records/{ocid}", RoleAccessRule.Anybody, "OCDS 记录", "All releases of one contracting process, and the compiled release.",
            Use<OcdsApi>(api => api.Record)) with { MediaType = OcdsApi.Media },

        Get("figures", "/api/figures", RoleAccessRule.Anybody, "交易统计月报", "The deals of a month, by kind and level, with those that fell through in it.",
            Use<MonthlyStatisticsApi>(api => api.View)) with { Answer = typeof(MonthlyFigures), Query = MonthlyStatisticsApi.QueryParameters },
        Get("figures_csv", "/api/figures.csv", RoleAccessRule.Anybody, "交易统计月报 CSV",
            "Returns the monthly statistics as CSV.",
            Use<MonthlyStatisticsApi>(api => api.Csv)) with { MediaType = "text/csv", Query = MonthlyStatisticsApi.QueryParameters },
        Get("figures_xlsx", "/api/figures.xlsx", RoleAccessRule.Anybody, "交易统计月报 Excel",
            "Returns the monthly statistics as a workbook.", Use<MonthlyStatisticsApi>(api => api.Workbook))
            with { MediaType = Evaluation.Tables.TableFile.WorkbookMedia, Query = MonthlyStatisticsApi.QueryParameters },
    ];
}
