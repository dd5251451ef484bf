using System.Globalization;
using Trading.Application.Deposits;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Evaluation.Statements;
using Trading.Evaluation.Tables;
using Trading.Grains.Documents;
using Trading.Grains.Ledgers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Api;

namespace Trading.Web.Deposits;

/// <summary>Endpoints of deposit ledgers.</summary>
internal sealed class LedgerApi(
    LedgerFactsReader ledgerFacts, LotDepositReader deposits, AuctionDepositService auctionRegister, IGrainFactory grains,
    IDocumentStore documents, BankStatementRouter statementRouter, HttpCommandAdapter commands)
    : IApiService
{
    public Task<IResult> View(ApiRequestContext call) => LogAndReturnLedger(call, KeyOf(call));

    public Task<IResult> OfLot(ApiRequestContext call) => LogAndReturnLedger(call, ILedgerGrain.KeyOf(call.Tender, call.Lot));

    /// <summary>Returns the caller's payment details. Access is not logged, because the log would reveal prospective bidders.</summary>
    public async Task<IResult> GetPaymentDetails(ApiRequestContext call)
    {
        _ = await ledgerFacts.Bonds(call.Tender, call.Lot);
        return ApiResults.Json(await deposits.SlipOf(ILedgerGrain.KeyOf(call.Tender, call.Lot), call.Actor.Party));
    }

    public async Task<IResult> GetAuctionPaymentDetails(ApiRequestContext call)
    {
        var auction = call.Route("auction", text => TextId.Check(text, 64, "auction"));
        return await auctionRegister.RequiredAmountOf(auction) is null
            ? throw new RefusedException(ApiRefusals.NotFound) : ApiResults.Json(await auctionRegister.SlipOf(auction, call.Actor.Party));
    }

    public async Task<IResult> Report(ApiRequestContext call)
    {
        var bonds = await DepositReportPolicy.Read(grains.GetGrain<ITenderGrain>(call.Tender.Value), call.Lot, [call.Actor]);
        return bonds?.Bonds is { } known
            && await deposits.Ledger(call.Tender, call.Lot)
                .Report([.. known.Where(bond => !bond.IsWithdrawn).Select(bond => bond.Bidder)]) is { } report
            ? ApiResults.Json(report) : throw new RefusedException(ApiRefusals.NotFound);
    }

    public async Task<IResult> PaymentFile(ApiRequestContext call)
    {
        var number = call.Route("batch", text => int.Parse(text, NumberStyles.None, CultureInfo.InvariantCulture));
        var format = Evaluation.Statements.PaymentFile.Find(call.Query("format") ?? "icbc")
            ?? throw new RefusedException(ApiRefusals.Malformed(
                "query/format",
                $"Known are {string.Join(", ", Evaluation.Statements.PaymentFile.All.Select(one => one.Id))}."));
        var ledger = await deposits.Ledger(KeyOf(call)).View();
        call.Actor.RequireCentre(ledger.Centre);
        if (ledger.Batches.FirstOrDefault(batch => batch.Number == number && batch.Stage == BatchStage.Released) is not { } batch)
        {
            throw new RefusedException(LedgerRefusal.BatchUnknown);
        }

        await call.LogAccess(ledger.Tender, ledger.Lot, default);
        var orders = batch.Refunds.Index().Select(one => new PaymentOrder(
            one.Item.To, one.Item.Total, "退还保证金", new RefundReference(number, one.Index + 1).For(ledger)));
        return Results.Bytes(format.Write("退款", ledger.Account!, orders).ToWorkbook(), TableFile.WorkbookMedia, $"refunds-{ledger.Key[..8]}-{number}.xlsx");
    }

    /// <summary>
    /// Downloads a file attached to a guarantee claim, a response to a claim, a revocation or a forfeiture decision.
    /// Finance staff, supervisors, auditors, the tenderee and its agency may download it.
    /// </summary>
    public async Task<IResult> DownloadAttachment(ApiRequestContext call)
    {
        var (digest, ledger) = (call.RouteDigest("digest"), await ledgerFacts.View(KeyOf(call)));
        call.Actor.RequireCentre(ledger.Centre);
        if (call.Actor.Role is Role.Tenderee or Role.Agency)
        {
            _ = await ledgerFacts.RequireTenderee(KeyOf(call), call.Actor);
        }

        var attachments = ledger.Claims.SelectMany(claim => claim.Papers.Concat(claim.Answer?.Papers ?? []))
            .Concat((ledger.Guarantees ?? []).SelectMany(letter => letter.RevokedBy ?? []))
            .Concat(ledger.Decisions.SelectMany(decision => decision.Papers));
        if (attachments.FirstOrDefault(paper => paper.File == digest) is not { } found || await documents.Open(digest, call.Aborted) is not { } content)
        {
            throw new RefusedException(ApiRefusals.NotFound);
        }

        await call.LogAccess(ledger.Tender, ledger.Lot, digest);
        return ApiResults.File(call.Http, content, "application/octet-stream", found.Name);
    }

    public async Task<IResult> Import(ApiRequestContext call) =>
        HttpCommandAdapter.Respond(await statementRouter.Import(KeyOf(call), commands.Source<ImportStatementRequest>(call), call.Aborted));

    public async Task<IResult> Claim(ApiRequestContext call) =>
        HttpCommandAdapter.Respond(await statementRouter.Claim(KeyOf(call), commands.Source<ClaimLine>(call), call.Aborted));

    private async Task<IResult> LogAndReturnLedger(ApiRequestContext call, string key)
    {
        var ledger = await deposits.Ledger(key).View();
        call.Actor.RequireCentre(ledger.Centre);
        await call.LogAccess(ledger.Tender, ledger.Lot, default);
        return ApiResults.Json(ledger.Auction is { } auction ? (await auctionRegister.Compare(auction)).View() : ledger);
    }

    public static string KeyOf(ApiRequestContext call) => call.Route("ledger", key => TextId.Check(key, 32, "ledger"));
}
