using System.Collections.Immutable;
using Trading.Application.Platform.Access;
using Trading.Client.Messages;
using Trading.Grains.Auctions;
using Trading.Grains.Deposits;
using Trading.Grains.Pools;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.Components;
using static Trading.Web.Platform.Api.ApiEndpoint;

namespace Trading.Web.Auctions;

/// <summary>The endpoints in <see cref="ApiEndpointCatalog"/> for auctions and their deposits.</summary>
internal static class AuctionEndpoints
{
    private static readonly CommandRoute Commands = new("/api/auctions/{auction}/acts/", call => call.Route("auction", AuctionId.Create).Value);

    private static readonly RoleAccessRule BiddersAndSellers = RoleAccessRule.Of(Role.Bidder, Role.Tenderee, Role.Agency);

    /// <summary>
    /// The access rule for bidders, sellers and the people who hold key shares for decrypting sealed prices.
    /// </summary>
    private static readonly RoleAccessRule Participants = RoleAccessRule.Of([.. BiddersAndSellers.Roles, .. AuctionKeyShareHolders.Roles]);

    private static readonly RoleAccessRule LotteryParticipants = RoleAccessRule.Of([.. DrawParties.Roles]);

    /// <summary>The roles that may read a suspension notice.</summary>
    public static RoleAccessRule SuspensionNoticeReaders { get; } = RoleAccessRule.Of(
        Role.Supervisor, Role.Auditor, Role.Tenderee, Role.Agency, Role.Organisation);

    /// <summary>Returns where the forms for an auction's own commands are sent.</summary>
    public static FormTarget TargetOf(AuctionId auction, Role role) => new($"/api/auctions/{auction}/acts", role);

    public static IEnumerable<ApiEndpoint> All =>
    [
        Get("auctions", "/api/auctions", RoleAccessRule.Anybody, "竞价列表", "The last 500 auctions.",
            Use<AuctionApi>(api => api.List))
            with { Answer = typeof(ImmutableArray<AuctionRoom>) },
        Get("auction_hosts", "/api/auction-hosts", RoleAccessRule.Anybody, "拍卖机构和拍卖师", "Lists the firms and auctioneers that an auction can name.",
            Use<AuctionApi>(api => api.Hosts)) with { Answer = typeof(ImmutableArray<AuctionHost>) },
        Get(
            "auction", "/api/auctions/{auction}", RoleAccessRule.Anybody, "竞价大厅",
            "Returns an auction's current public state; bidders are anonymous until it ends.",
            Use<AuctionApi>(api => api.Room)) with { IsTimeCritical = true, Answer = typeof(AuctionRoom) },
        Get("auction_offers", "/api/auctions/{auction}/offers", RoleAccessRule.Anybody, "报价记录", "100 offers, the newest first.",
            Use<AuctionApi>(api => api.Offers))
            with { IsTimeCritical = true, Answer = typeof(ImmutableArray<OfferView>), Query = [("below",
                "only offers before this position in the offer history")] },
        Get("auction_hand", "/api/auctions/{auction}/hand", Participants, "我在本次竞价", "The caller's own part in an auction.",
            Use<AuctionApi>(api => api.Actions))
            with { IsTimeCritical = true, Answer = typeof(AuctionActions) },
        Get("lottery_hand", "/api/auctions/{auction}/lottery", LotteryParticipants, "摇号待办",
            "Returns a lottery party's available actions and the data they need.",
            Use<AuctionApi>(api => api.Lottery)) with { Answer = typeof(DrawActions) },
        Get("auction_applicants", "/api/auctions/{auction}/applicants", RoleAccessRule.Of(Role.Reception), "报名单位", "Lists the applicants; access is logged.",
            Use<AuctionApi>(api => api.Applicants)) with { Answer = typeof(ImmutableArray<AuctionApplicant>) },
        Get(
            "auction_paper", "/api/auctions/{auction}/papers/{digest}", RoleAccessRule.Of(Role.Reception), "报名材料",
            "Downloads an application document; access is logged.",
            Use<AuctionApi>(api => api.DownloadAttachment)) with { MediaType = "application/pdf" },
        Get("auction_stop_notice", "/api/auctions/{auction}/stops/{stop}/notice", SuspensionNoticeReaders, "竞价暂停通知书",
            "Returns a written suspension notice to its addressees; access is logged.",
            Use<AuctionApi>(api => api.DownloadSuspensionNotice)) with { MediaType = "application/octet-stream" },
        Get("auction_record", "/api/auctions/{auction}/record", RoleAccessRule.Anybody, "竞价档案",
            "Downloads a finished auction's public archive, from which anyone can replay it.",
            Use<AuctionApi>(api => api.DownloadArchive)) with { MediaType = "application/zip" },

        .. Commands.ForAll<AuctionCommand>(
            Commands.For<MakeOffer>() with { Rate = RateLimitCategory.Offer, YieldsToLoad = true },
            Commands.For<SealFinalOffer>() with { Rate = RateLimitCategory.Offer }),

        Get("deposits", "/api/auctions/{auction}/deposits", RoleAccessRule.Of(Role.Finance), "保证金登记", "The deposits for an auction; access is logged.",
            Use<AuctionApi>(api => api.Deposits)) with { Answer = typeof(ImmutableArray<Deposit>) },
        .. (Commands with { Path = "/api/auctions/{auction}/deposits/" }).ForAll<DepositCommand>(),
    ];
}
