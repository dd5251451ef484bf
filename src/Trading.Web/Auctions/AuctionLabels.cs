using System.Globalization;
using System.Text.Json;
using Trading.Application.Platform;
using Trading.Evaluation;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Auctions;

/// <summary>Display text for auctions.</summary>
internal static class AuctionLabels
{
    /// <summary>The steps of the progress bar, in order.</summary>
    public static readonly AuctionStage[] Steps =
        [AuctionStage.Announced, AuctionStage.Listing, AuctionStage.Asking, AuctionStage.Bidding, AuctionStage.Sold, AuctionStage.Confirmed];

    public static string Of(AuctionStage stage, PageLocalizer t) => stage switch
    {
        AuctionStage.Announced => t["公告与报名"],
        AuctionStage.Listing => t["挂牌报价"],
        AuctionStage.Quiet => t["挂牌静默期"],
        AuctionStage.Asking => t["询问是否继续"],
        AuctionStage.Bidding => t["限时竞价"],
        AuctionStage.Lottery => t["摇号"],
        AuctionStage.Quantity => t["竞配建"],
        AuctionStage.FinalOffer => t["一次报价"],
        AuctionStage.Ended => t["竞价时间已到"],
        AuctionStage.Reserve => t["启封底价"],
        AuctionStage.Sold => t["成交"],
        AuctionStage.Confirmed => t["已签成交确认书"],
        AuctionStage.Unsold => t["未成交"],
        AuctionStage.Paused => t["已中止"],
        AuctionStage.Defaulted => t["成交作废"],
        _ => t["已终止"],
    };

    /// <summary>Explains a stage to viewers, according to the notice's terms.</summary>
    public static string ExplainStage(AuctionStage stage, AuctionTerms terms, PageLocalizer t) => stage switch
    {
        AuctionStage.Announced => t["可以报名和缴纳保证金；挂牌开始后接受报价。"],
        AuctionStage.Listing => t["每次报价须优于当前价；报价不可撤回。"],
        AuctionStage.Quiet => t["挂牌截止前的最后时段，不接受报价。"],
        AuctionStage.Asking => t["愿意继续的竞买人请在时间到之前确认。"],
        AuctionStage.Bidding when terms.Times.ExtendWithinSeconds > 0 =>
            t["结束前 {0}内的报价，把结束时间延到该报价后 {0}；时间到，最优报价成交。", FormatDuration(terms.Times.ExtendWithinSeconds, t)],
        AuctionStage.Bidding => t["每次报价重新计时；时间到，最优报价成交。"],
        AuctionStage.Lottery => t["报价已达到最高限价，由三方抽取随机数决定。"],
        AuctionStage.Quantity => t["报价已达到最高限价，在此基础上竞配建数量。"],
        AuctionStage.FinalOffer => t["报价已达到最高限价，继续参加的竞买人各密封递交一次报价。"],
        AuctionStage.Reserve => t["由中心和监督部门共同启封底价和一次报价。"],
        AuctionStage.Paused => t["时间停住，恢复后按公告规则继续。"],
        AuctionStage.Ended => t["正在记录结果。"],
        _ => "",
    };

    /// <summary>Returns the label of a stage's countdown.</summary>
    public static string CountdownLabel(AuctionStage stage, PageLocalizer t) => stage switch
    {
        AuctionStage.Announced => t["距挂牌开始"],
        AuctionStage.Listing => t["距挂牌报价截止"],
        AuctionStage.Quiet => t["距询问开始"],
        AuctionStage.Paused => t["距恢复"],
        _ => t["剩余时间"],
    };

    public static string ClassOf(AuctionStage stage) => stage switch
    {
        AuctionStage.Sold or AuctionStage.Confirmed => "good",
        AuctionStage.Unsold or AuctionStage.Terminated or AuctionStage.Defaulted => "bad",
        AuctionStage.Paused or AuctionStage.Quiet or AuctionStage.Announced => "wait",
        _ => "live",
    };

    /// <summary>Returns the index of the progress bar's current step; past the last index once all steps are done.</summary>
    public static int StepOf(AuctionStage stage) => stage switch
    {
        AuctionStage.Quiet => 1,
        AuctionStage.Lottery or AuctionStage.Quantity or AuctionStage.FinalOffer or AuctionStage.Ended or AuctionStage.Reserve or AuctionStage.Paused => 3,
        AuctionStage.Unsold or AuctionStage.Terminated or AuctionStage.Defaulted => 4,
        AuctionStage.Confirmed => Steps.Length,
        _ => Array.IndexOf(Steps, stage),
    };

    /// <summary>Returns the label of the reason why an auction ended without a deal. An unknown code is shown unchanged.</summary>
    public static string OfCause(string cause, PageLocalizer t) => cause switch
    {
        AuctionResultCalculator.NoOffer => t["没有人报价"],
        AuctionResultCalculator.SingleBidder => t["只有一个竞买人，公告不允许单独成交"],
        AuctionResultCalculator.NobodyWentOn => t["达到最高限价后没有人报名继续"],
        AuctionResultCalculator.BelowReserve => t["最优报价未达到底价"],
        AuctionResultCalculator.BuyerTurnedAway => t["最优报价人的竞买资格已被取消"],
        AuctionOutcome.Terminated => t["已终止"],
        _ => cause,
    };

    /// <summary>
    /// Describes how the winner is chosen once offers reach the auction's maximum price, for example by lottery.
    /// </summary>
    public static string Of(CeilingRule rule, PageLocalizer t) => rule switch
    {
        CeilingRule.Lottery => t["达到后摇号"],
        CeilingRule.Quantity => t["达到后竞配建"],
        CeilingRule.HighestOffer => t["达到后一次报价，最高者得"],
        _ => t["达到后一次报价，最接近平均价者得"],
    };

    /// <summary>Returns the resource key that describes an outage's effect on the auction. Its arguments are the outage's start and end.</summary>
    public static string OfInterruption(bool isTimeRestored) => isTimeRestored
        ? "系统在 {0} 至 {1} 之间中断：时间已顺延，限时竞价重新计时。" : "系统在 {0} 至 {1} 之间中断：按公告，时间照常计算。";

    /// <summary>Formats yuan as <c>9,400,000</c>, with fen only if they are not zero.</summary>
    public static string Yuan(Money amount) => Yuan(amount.Fen / 100m);

    /// <inheritdoc cref="Yuan(Money)"/>
    public static string Yuan(decimal yuan) => yuan.ToString(yuan == decimal.Truncate(yuan) ? "#,0" : "#,0.00", CultureInfo.InvariantCulture);

    /// <summary>Returns the unit of offer prices, such as yuan per square metre (元/平方米).</summary>
    public static string Unit(AuctionTerms terms, PageLocalizer t) => terms.Basis?.Unit(t.IsEnglish) ?? t["元"];

    public static string Price(Money price, AuctionTerms terms, PageLocalizer t) => $"{Yuan(price)} {Unit(terms, t)}";

    /// <summary>
    /// Formats what the next offer must reach: a price or, once the maximum price is reached and bidders compete on
    /// quantity, a quantity. Returns a dash if no offers are accepted.
    /// </summary>
    public static string FormatNextOffer(AuctionRoom room, PageLocalizer t) =>
        room is { Stage: AuctionStage.Quantity, Terms.Ladder: { QuantityStep: { } step } ladder }
            ? t["配建数量 {0}", Quantity((room.Top?.Quantity ?? 0) + step, ladder)]
        : room.Next is { } next ? Yuan(next) : "—";

    /// <summary>
    /// Formats the quantity of extra construction (配建) that a bidder offers on top of the maximum price, with the unit
    /// from the auction notice, if any.
    /// </summary>
    public static string Quantity(long quantity, PriceLadder ladder) =>
        string.Create(CultureInfo.InvariantCulture, $"{quantity:#,0} {ladder.QuantityUnit}").TrimEnd();

    /// <summary>Formats the premium over the start price (the discount, in a reverse auction): <c>56.67%</c>.</summary>
    public static string Premium(AuctionTerms terms, Money price) => string.Create(
        CultureInfo.InvariantCulture,
        $"{100m * (terms.IsReverse ? terms.Ladder.Start.Fen - price.Fen : price.Fen - terms.Ladder.Start.Fen) / terms.Ladder.Start.Fen:0.00}%");

    /// <summary>Describes the reason for a pause, and the resumption time if one was announced.</summary>
    public static string OfPause(AuctionRoom room, PageLocalizer t) =>
        t["已中止：{0}", room.Paused!] + (room.Until is { } until ? " " + t["{0} 恢复竞价。", BeijingTime.Second(until)] : "");

    /// <summary>Formats a duration in its largest whole unit: 3600 seconds as <c>1 小时</c>, 90 as <c>90 秒</c>.</summary>
    public static string FormatDuration(int seconds, PageLocalizer t) =>
        seconds > 0 && seconds % 3600 == 0 ? t["{0} 小时", seconds / 3600]
        : seconds > 0 && seconds % 60 == 0 ? t["{0} 分钟", seconds / 60]
        : t["{0} 秒", seconds];

    /// <summary>Returns the localized strings for the page's script, as JSON.</summary>
    public static string ForScript(AuctionTerms terms, PageLocalizer t)
    {
        var labels = Enum.GetValues<AuctionStage>().ToDictionary(stage => $"stage:{JsonNameOf(stage)}", stage => Of(stage, t));
        foreach (var stage in Enum.GetValues<AuctionStage>())
        {
            labels[$"sentence:{JsonNameOf(stage)}"] = ExplainStage(stage, terms, t);
            labels[$"until:{JsonNameOf(stage)}"] = CountdownLabel(stage, t);
            labels[$"class:{JsonNameOf(stage)}"] = ClassOf(stage);
            labels[$"step:{JsonNameOf(stage)}"] = StepOf(stage).ToString(CultureInfo.InvariantCulture);
        }

        labels["number"] = t["{0} 号"];
        labels["listing"] = t["挂牌"];
        labels["timed"] = t["限时竞价"];
        labels["match"] = t["优先购买权"];
        labels["quantity"] = t["配建数量 {0}"];
        labels["offer"] = t["第 {0} 次报价：{1}"];
        labels["offers"] = t["又有 {0} 次报价，现在{1}"];
        labels["leads:price"] = t["{0} 号 {1} 元"];
        labels["leads:quantity"] = t["{0} 号，配建数量 {1}；下一次至少 {2}"];
        labels["leads"] = t["您领先"];
        labels["trails"] = t["您未领先"];
        labels["overtaken"] = t["已被超过，您未领先"];
        labels["start"] = t["起始价"];
        labels["more"] = t["再加 {0}"];
        labels["less"] = t["再减 {0}"];
        labels["yuan"] = "{0} " + Unit(terms, t);
        labels["accepted"] = t["您的报价 {0}已接受。"];
        labels["receipt"] = t["保存回执（{0} 元）"];
        labels["title:asked"] = t["请确认继续 {0}"];
        labels["title:out"] = t["不能继续竞价"];
        labels["title:overtaken"] = t["已被超过：{0}"];
        labels["unknown"] = t["连接中断，不知道谁领先"];
        labels["old"] = t["超过三秒没有收到大厅的消息，页面上的价格可能已经变了。"];
        labels["day"] = t["天"];
        labels["left"] = t["剩余时间"];
        labels["host"] = t["组织"];
        labels["auctioneer"] = t["拍卖师"];
        labels["supervisor"] = t["监督"];
        labels["paused"] = t["已中止：{0}"];
        labels["resumes"] = t["{0} 恢复竞价。"];
        labels["interrupted:true"] = t[OfInterruption(isTimeRestored: true)];
        labels["interrupted:false"] = t[OfInterruption(isTimeRestored: false)];
        foreach (var (name, text) in ClockDriftLabels.Drift(t))
        {
            labels[name] = text;
        }

        return JsonSerializer.Serialize(labels, GrainJson.Options);
    }

    /// <summary>Returns a stage's JSON name.</summary>
    public static string JsonNameOf(AuctionStage stage) => JsonNamingPolicy.SnakeCaseLower.ConvertName(stage.ToString());
}
