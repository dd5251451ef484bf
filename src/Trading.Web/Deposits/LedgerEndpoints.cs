using Trading.Application.Deposits;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Evaluation.Tables;
using Trading.Grains.CentreAccounts;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Deposits;

/// <summary>The endpoints in <see cref="ApiEndpointCatalog"/> for deposit ledgers.</summary>
internal static class LedgerEndpoints
{
    public const string ActPath = "/api/ledgers/{ledger}/acts/";

    private static readonly RoleAccessRule Readers = RoleAccessRule.Of(Role.Finance, Role.Supervisor, Role.Auditor);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("ledger", "/api/ledgers/{ledger}", Readers, "保证金台账",
            "Returns the deposit ledger of a lot or auction with every entry; access is logged.",
            Use<LedgerApi>(api => api.View))
            with { Answer = typeof(LedgerView) },
        Get("lot_ledger", "/api/tenders/{tender}/lots/{lot}/ledger", Readers, "标段保证金台账",
            "Returns a deposit ledger by tender and lot, with the key used to address its commands.",
            Use<LedgerApi>(api => api.OfLot))
            with { Answer = typeof(LedgerView) },
        Get("deposit_slip", "/api/tenders/{tender}/lots/{lot}/deposit", RoleAccessRule.Of(Role.Bidder), "我的投标保证金",
            "Returns the caller's deposit account, payment code and payment status. The request is disclosed to nobody.",
            Use<LedgerApi>(api => api.GetPaymentDetails))
            with { Answer = typeof(DepositSlip) },
        Get("auction_deposit_slip", "/api/auctions/{auction}/deposit", RoleAccessRule.Of(Role.Bidder), "我的竞买保证金",
            "Returns the caller's deposit account, payment code and payment status for an auction.",
            Use<LedgerApi>(api => api.GetAuctionPaymentDetails))
            with { Answer = typeof(DepositSlip) },
        Get("deposit_report", "/api/tenders/{tender}/lots/{lot}/deposits", DepositReportPolicy.Readers,
            "保证金缴纳情况",
            "Reports which deposits are valid and which came from the same account; available from the opening.",
            Use<LedgerApi>(api => api.Report)) with { Answer = typeof(DepositReport) },
        Get(
            "payment_file", "/api/ledgers/{ledger}/batches/{batch}/file", RoleAccessRule.Of(Role.Finance), "批量支付文件",
            "The bank's file of a released batch of refunds; access is logged.",
            Use<LedgerApi>(api => api.PaymentFile)) with { MediaType = TableFile.WorkbookMedia, Query = [("format",
                "the bank's file format: icbc or transfer")] },
        Get(
            "ledger_paper", "/api/ledgers/{ledger}/papers/{digest}",
            RoleAccessRule.Of(Role.Finance, Role.Tenderee, Role.Agency, Role.Supervisor, Role.Auditor), "保函索赔材料",
            "Downloads a document of a forfeiture, a claim, its answer or a revocation; access is logged.",
            Use<LedgerApi>(api => api.DownloadAttachment)) with { MediaType = "application/octet-stream" },
        .. new CommandRoute(ActPath, LedgerApi.KeyOf).ForAll<LedgerCommand>(
            ForCommand<ImportStatementRequest, ImportStatement>(ActPath, Use<LedgerApi>(api => api.Import))),
        ForCommand<ClaimLine, ClaimLine>(ActPath, Use<LedgerApi>(api => api.Claim)),
        .. BankStatementLayoutApi.All,
        .. new CommandRoute("/api/centre-accounts/{centre}/acts/", CentreOf).ForAll<CentreAccountCommand>(),
    ];

    private static string CentreOf(ApiRequestContext call) =>
        call.Centres.TryFind(call.Http.Request.RouteValues["centre"] as string, out var centre)
            ? centre.Word
            : throw new RefusedException(CentreRefusal.CentreUnknown);
}
