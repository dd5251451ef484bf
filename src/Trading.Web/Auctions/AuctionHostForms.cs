using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;
using static Trading.Web.Platform.Components.FormFields;

namespace Trading.Web.Auctions;

/// <summary>Defines the forms of hosts and supervisors. <see cref="AuctionFormBuilder"/> selects them.</summary>
/// <param name="sale">The seller and the starting price.</param>
internal sealed class AuctionHostForms(PageLocalizer t, AuctionId auction, Role role, FormConfirmation sale)
{
    private static readonly CommandFormField Reason = Line("reason", "理由");

    private static readonly CommandFormField From =
        Minutes("from", "几分钟后恢复（不填为最早）") with { IsOptional = true };

    private FormTarget Target => AuctionEndpoints.TargetOf(auction, role);

    /// <param name="headers">The headers of the encrypted price files.</param>
    public CommandForm KeyShares(ImmutableArray<string> headers) => new(
        typeof(ReleasePrices), Target, t["启封密封的价格"],
        t["竞价时间已到。中心和监督部门各用自己的加密密钥启封，双方都确认后才能读出底价和一次报价。"])
    {
        Button = t["确认启封"], ScriptData = headers, ScriptAdds = ["halves"],
    };

    public CommandForm Announcement() => new(
        typeof(TellRoom), Target, t["现场公告"], t["大厅里的每个人都会看到，并写入记录。"], Line("text", "内容"))
    {
        Button = t["发布"], IsOptional = true,
    };

    public CommandForm Pause() => new(
        typeof(PauseAuction), Target, t["中止竞价"], t["时间停住，不接受报价，直到恢复。"], Reason)
    {
        Button = t["中止"], IsOptional = true,
    };

    public CommandForm Resumption() => new(typeof(ResumeAuction), Target, t["恢复竞价"], t["按公告的规则继续计时。"])
    {
        Button = t["恢复"],
    };

    public CommandForm ResumptionAfterOutage() => new(
        typeof(ResumeAuction), Target, t["恢复竞价"], t["参与各方会收到通知，暂停的时限届时重新起算。"], ResumptionTime())
    {
        Button = t["通知恢复时间"],
    };

    /// <summary>Schedules the resumption in advance, because bidders have only minutes in the timed stages.</summary>
    /// <param name="warning">The minimum notice.</param>
    /// <param name="scheduled">The time that is already announced; null if there is none.</param>
    public CommandForm TimedResumption(string warning, string? scheduled) => new(
        typeof(ResumeAuction), Target, t["恢复竞价"],
        t["竞买人先收到通知，至少提前 {0}；恢复后重新计时。", warning]
        + " " + t["累计中止超过十分钟的，系统顺延到 30 分钟工作时间之后。"]
        + (scheduled is null ? "" : " " + t["已通知 {0} 恢复，可以改期。", scheduled]), From)
    {
        Button = t["通知恢复时间"],
    };

    public CommandForm Suspension() => new(
        typeof(StopAuction), Target, t["责令暂停竞价"], t["凭书面通知暂停：报价、启封和成交都不再办理，只有本部门能解除。"],
        Line("notice", "暂停通知的文号"), Line("reason", "理由（公开，不写投诉人）"),
        RestrictedPdf("file", "暂停通知书（PDF，可以不附）") with { IsOptional = true })
    {
        Button = t["责令暂停"], Confirmation = sale, IsOptional = true,
    };

    public CommandForm SuspensionEnd() => new(
        typeof(LiftAuctionStop), Target, t["解除竞价暂停"], t["暂停的时间不计算在内；限时竞价先通知竞买人，再重新计时。"],
        Line("notice", "解除通知的文号"), ResumptionTime())
    {
        Button = t["解除暂停"], Confirmation = sale,
    };

    public CommandForm Termination() => new(
        typeof(TerminateAuction), Target, t["终止竞价"], t["竞价到此为止，不产生结果，不能恢复。"], Reason)
    {
        Button = t["终止"], Confirmation = sale, IsOptional = true,
    };

    /// <param name="proposal">Describes the pending proposal; empty if there is none.</param>
    public CommandForm VoidProposal(string proposal) => new(
        typeof(VoidOffer), Target, t["撤销错误报价"], AboutVoiding(proposal), Whole("height", "报价记录中的序号（#）"), Reason)
    {
        Button = t["提议撤销"], Confirmation = sale, IsOptional = true,
    };

    public CommandForm VoidApproval(string proposal, long height, int bidder, string price) => new(
        typeof(VoidOffer), Target, t["撤销错误报价"], AboutVoiding(proposal), Reason)
    {
        Button = t["同意撤销"], Fixed = new { height },
        Confirmation = new(new(t["竞买号"], $"{bidder}"), new(t["报价"], price)),
    };

    /// <param name="hasOffers">Whether somebody has made an offer, after which only deadlines can change.</param>
    public CommandForm Amendment(string unit, bool hasOffers, bool hasArea, bool isLease)
    {
        CommandFormField[] changes =
        [
            .. When(
                !hasOffers, Line("name", "标的名称"), Paragraphs("description", "标的说明"),
                Yuan("start", "起始价（{0}）") with { Unit = unit }, Yuan("step", "加价（减价）幅度"),
                Yuan("deposit", "保证金（元）")),
            .. When(!hasOffers && hasArea, Figure("area", "计价面积或者数量")),
            .. When(!hasOffers && isLease, Whole("lease_months", "租期（月）")),
            .. When(!hasOffers, Moment("listing_start", "挂牌开始（北京时间）")),
            Moment("listing_end", "挂牌截止（北京时间）"),
            Moment("application_deadline", "申请截止（北京时间）"),
            Moment("deposit_deadline", "保证金到账截止（北京时间）"),
        ];
        return new(
            typeof(AmendAuction), Target, t["发布补充公告"],
            t["只填写要变更的项目。只顺延截止时间的立即发布，其他变更经出让人签署后发布。已有报价的，只能调整截止时间；中止的竞价随公告恢复。"],
            [
                Line("reason", "补充公告正文"),
                .. changes.Select(one => one with { Name = $"changes.{one.Name}", IsOptional = true }),
            ])
        {
            Button = t["签名并发布"], Fixed = new { Changes = new { } }, Confirmation = sale,
            IsOptional = true, IsFolded = true,
        };
    }

    private string AboutVoiding(string proposal) =>
        $"{proposal} {t["组织方和监督方都确认后，该报价及其后的报价公开作废；恢复后从此前的有效报价继续。"]}".TrimStart();
}
