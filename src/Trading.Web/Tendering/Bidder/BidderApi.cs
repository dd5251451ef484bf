using System.Collections.Immutable;
using Trading.Application.Parties;
using Trading.Application.Platform;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Identity;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Tendering.Bidder;

/// <summary>Serves a bidder's own bids, receipts and letters to API clients.</summary>
internal sealed class BidderApi(
    BidderLotsQuery ownTenders, PartyReceiptsQuery ownReceipts, CurrentUserAccessor visitors, IGrainFactory grains)
    : IApiService
{
    private static readonly RoleAccessRule Bidders = RoleAccessRule.Of(Role.Bidder);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("my_bids", "/api/me/bids", Bidders, "我的投标", "The bids of the caller's party in all tenders, with what became of each.",
            Use<BidderApi>(api => api.Bids))
            with { Answer = typeof(ImmutableArray<OwnBidLine>) },
        Get("my_receipts", "/api/me/receipts", Bidders, "全部回执", "The receipts of the caller's party in tenders, auctions, draws and selections, issued again.",
            Use<BidderApi>(api => api.AllReceipts))
            with { Answer = typeof(ImmutableArray<IssuedReceipt>) },
        Get("own_receipts", "/api/tenders/{tender}/receipts", Bidders, "本项目的回执",
            "Returns the receipts of the caller's party in one tender.",
            Use<BidderApi>(api => api.ReceiptsOfTender))
            with { Answer = typeof(ImmutableArray<IssuedReceipt>) },
        Get("own_letters", "/api/tenders/{tender}/letters", Bidders, "我的通知书", "The letters to the caller's party: invitation, list, award, result, failure.",
            Use<BidderApi>(api => api.Letters))
            with { Answer = typeof(ImmutableArray<OwnLetter>) },
    ];

    private async Task<IResult> Bids(ApiRequestContext call) => ApiResults.Json<ImmutableArray<OwnBidLine>>(
    [
        .. from row in await AllBids(ownTenders, await VisitorOf(call))
           orderby row.Notice.Published descending
           select new OwnBidLine(
               row.Notice.Tender, row.Notice.TenderName, row.Notice.LotName, row.Notice.State, row.Notice.Deadline, row.Own!, row.MustRelease, row.MustConfirm,
               row.Outcome?.HasWon, row.Outcome?.Rank, row.Outcome?.Points),
    ]);

    private static async Task<ImmutableArray<BidRow>> AllBids(BidderLotsQuery tenders, CurrentUser visitor) =>
        (await tenders.Bids(visitor, await tenders.Current(visitor), page: 1, size: int.MaxValue)).Rows;

    private async Task<IResult> AllReceipts(ApiRequestContext call) => Issued(await ownReceipts.All(await VisitorOf(call), call.Aborted));

    private async Task<IResult> ReceiptsOfTender(ApiRequestContext call)
    {
        await Find(call);
        return Issued(await ownReceipts.OfTender(StreamId.Of(TenderGrain.Kind, call.Tender.Value), call.Actor.Party, call.Aborted));
    }

    private async Task<IResult> Letters(ApiRequestContext call) => ApiResults.Json((await (await Find(call)).StandingOf([call.Actor])).Letters);

    private static IResult Issued(IEnumerable<IReceipt> receipts) =>
        ApiResults.Json<ImmutableArray<IssuedReceipt>>(
            [
                .. receipts.Select(receipt =>
                    new IssuedReceipt(receipt.Event!.Value, receipt.Received, receipt.ToText()))
            ]);

    private async Task<CurrentUser> VisitorOf(ApiRequestContext call) => await visitors.Find() ?? throw new RefusedException(ApiRefusals.LoginNeeded);

    private async Task<ITenderGrain> Find(ApiRequestContext call) =>
        grains.GetGrain<ITenderGrain>(call.Tender.Value) is var grain && await grain.View() is not null
            ? grain
            : throw new RefusedException(ApiRefusals.NotFound);
}
