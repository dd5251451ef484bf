using System.Collections.Immutable;
using Trading.Application.Platform;
using Trading.Client.Messages;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;
using Trading.Web.Api;
using Trading.Web.Identity;
using static Trading.Web.Api.ApiEndpoint;

namespace Trading.Web.Bidder;

/// <summary>What a bidder's own pages show it, for its programs: bids, receipts, letters.</summary>
internal static class BidderApi
{
    private static readonly Access Bidders = Access.Of(Role.Bidder);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("my_bids", "/api/me/bids", Bidders, "我的投标", "The bids of the caller's party in all tenders, with what became of each.", Bids)
            with { Answer = typeof(ImmutableArray<OwnBidLine>) },
        Get("my_receipts", "/api/me/receipts", Bidders, "全部回执", "The receipts of the caller's party in tenders, auctions, draws and selections, issued again.", AllReceipts)
            with { Answer = typeof(ImmutableArray<IssuedReceipt>) },
        Get("own_receipts", "/api/tenders/{tender}/receipts", Bidders, "本项目的回执",
            "Returns the receipts of the caller's party in one tender.", ReceiptsOfTender)
            with { Answer = typeof(ImmutableArray<IssuedReceipt>) },
        Get("own_letters", "/api/tenders/{tender}/letters", Bidders, "我的通知书", "The letters to the caller's party: invitation, list, award, result, failure.", Letters)
            with { Answer = typeof(ImmutableArray<OwnLetter>) },
    ];

    private static async Task<IResult> Bids(ApiCall call) => Answers.Json<ImmutableArray<OwnBidLine>>(
    [
        .. from row in await AllBids(call.Get<OwnTenders>(), await VisitorOf(call))
           orderby row.Notice.Published descending
           select new OwnBidLine(
               row.Notice.Tender, row.Notice.TenderName, row.Notice.LotName, row.Notice.State, row.Notice.Deadline, row.Own!, row.MustRelease, row.MustConfirm,
               row.Outcome?.HasWon, row.Outcome?.Rank, row.Outcome?.Points),
    ]);

    private static async Task<ImmutableArray<BidRow>> AllBids(OwnTenders tenders, Visitor visitor) =>
        (await tenders.Bids(visitor, await tenders.Current(visitor), page: 1, size: int.MaxValue)).Rows;

    private static async Task<IResult> AllReceipts(ApiCall call) => Issued(await call.Get<OwnReceipts>().All(await VisitorOf(call), call.Aborted));

    private static async Task<IResult> ReceiptsOfTender(ApiCall call)
    {
        await Find(call);
        return Issued(await call.Get<OwnReceipts>().OfTender(StreamId.Of(TenderGrain.Kind, call.Tender.Value), call.Actor.Party, call.Aborted));
    }

    private static async Task<IResult> Letters(ApiCall call) => Answers.Json((await (await Find(call)).StandingOf([call.Actor])).Letters);

    private static IResult Issued(IEnumerable<IReceipt> receipts) =>
        Answers.Json<ImmutableArray<IssuedReceipt>>([.. receipts.Select(receipt => new IssuedReceipt(receipt.Event!.Value, receipt.Received, receipt.ToText()))]);

    private static async Task<Visitor> VisitorOf(ApiCall call) => await call.Get<Visitors>().Find() ?? throw new RefusedException(Problems.LoginNeeded);

    private static async Task<ITenderGrain> Find(ApiCall call) =>
        call.Get<IGrainFactory>().GetGrain<ITenderGrain>(call.Tender.Value) is var grain && await grain.View() is not null ? grain : throw new RefusedException(Problems.NotFound);
}
