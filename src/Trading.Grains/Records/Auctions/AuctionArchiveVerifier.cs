using System.Collections.Immutable;
using static Trading.Grains.Records.CommonArchiveChecks;

namespace Trading.Grains.Records;

/// <summary>
/// The checks of an auction's archive. The first twelve are the same as for a tender (<see cref="ArchiveVerifier"/>).
/// Check numbers are permanent.
/// </summary>
public static class AuctionArchiveVerifier
{
    /// <summary>All checks of an auction's archive, in numerical order.</summary>
    public static ImmutableArray<ArchiveCheck<AuctionArchive>> Checks { get; } =
    [
        .. Of<AuctionArchive>(),
        CreateExtendedReplayCheck<AuctionArchive>(
            13, "notice", "公告内容完整，期限符合规定", "the auction notice was complete and met its statutory time limits",
            ConsentChecks.OfAuction),
        CreateReplayCheck<AuctionArchive>(
            14,
            "admissions",
            "竞买人报名、资格与保证金依规则确认",
            "bidders applied, provided deposits and were admitted in accordance with the rules"),
        new(
            15, "signatures", "报价的签名即当时所收",
            "the archived signatures on the offers match those recorded when the offers were received",
            AuctionArchiveChecks.SignaturesAreAsRecorded),
        CreateReplayCheck<AuctionArchive>(
            16,
            "offers",
            "每次报价有效，且按规则移动结束时间",
            "each offer was valid, and any extension of the auction's end time followed the rules"),
        CreateReplayCheck<AuctionArchive>(17, "time", "中止、恢复与系统中断依规则计时", "after each pause or outage, bidders had the time that the notice specifies"),
        CreateReplayCheck<AuctionArchive>(
            18,
            "lottery",
            "摇号可由各方随机数重算",
            "the lottery result can be recomputed from the secret random values that the parties revealed"),
        CreateReplayCheck<AuctionArchive>(19, "result", "结果可由报价重算", "the auction result can be recomputed from the offers"),
        CreateReplayCheck<AuctionArchive>(20, "letter", "成交确认书由买卖双方签署", "the buyer and the seller signed the sale confirmation"),
        new(21, "replay", "重放事件得到竞价结果", "the recorded events show that the auction ended, with or without a sale", AuctionArchiveChecks.ReplayEnds),
        new(22, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files", AuctionArchiveChecks.HasNoUnexpectedFiles),
        CreateReplayCheck<AuctionArchive>(
            23,
            "sealed",
            "底价与一次报价依规则密封、启封",
            "the reserve price and the final offers were sealed and opened in accordance with the rules"),
        new(24, "prices-opened-again", "密封的价格重新开启，与公布的一致", "the sealed prices decrypt to the published prices", AuctionArchiveChecks.PricesDecryptAsRecorded),
        new(25, "calendars", CalendarChecks.Chinese, CalendarChecks.English, CalendarChecks.CompareWithBuiltIn),
        new(26, "end-countersigned", "竞买人见证了最后一次报价", "bidders countersigned the last offer", AuctionArchiveChecks.EndWasCountersigned)
        {
            Types = ["end_countersigned"],
        },
    ];
}
