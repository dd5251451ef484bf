using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>Framework agreement refusals, in order of precedence, as listed in docs/reference/refusals.md.</summary>
public static class FrameworkRefusal
{
    private const string Regulation = "政府采购框架协议采购方式管理暂行办法（财政部令第110号） ";

    private static readonly RefusalList Declare = new();

    public static readonly Refusal FrameworkRoleOther = Declare.Forbidden(
        "Your role cannot perform this action on a framework agreement.", "框架协议的该事项不属于此角色。");
    public static readonly Refusal FrameworkBegunAlready = Declare.Conflict(
        "A framework agreement with this number already exists.", "该编号的框架协议已经存在。", advice: Next.CheckExistingRecord);
    public static readonly Refusal FrameworkUnknown = Declare.NotFound(
        "No framework agreement with this number was found.", "没有该框架协议。");
    public static readonly Refusal FrameworkPartyOther = Declare.Forbidden(
        "You cannot perform this action, because another party to this framework agreement is responsible for it.",
        "该事项属于其他主体。");
    public static readonly Refusal FrameworkHeld = Declare.Conflict(
        "The authority has suspended this procurement.",
        "监督部门已暂停该采购活动。",
        "政府采购法 第五十七条",
        advice: Next.AwaitEndOfSuspension);
    public static readonly Refusal FrameworkStageOther = Declare.Conflict(
        "The framework agreement's start and end dates do not allow this action today.",
        "框架协议不在可以办理该事项的期限内。",
        Regulation + "第十五条",
        advice: Next.AwaitTask);

    // ---- Creating the agreement (订立)
    public static readonly Refusal FrameworkNotShortlisted = Declare.Conflict(
        "The framework agreement needs a completed tender that has shortlisted suppliers for it.",
        "该征集项目尚未全部结束，或者没有相应的入围结果。",
        Regulation + "第九条",
        advice: new(
            "由征集人先在项目页面确定各包的入围结果。",
            "The soliciting body must first settle each package's shortlist on the project page."));
    public static readonly Refusal FrameworkMalformed = Declare.Invalid(
        "A field in this framework agreement request is missing or invalid. Check its format and length.",
        "有内容缺失、过长或者格式不符。",
        "docs/concepts/methods/frameworks.md");
    public static readonly Refusal FrameworkGroundUnknown = Declare.Invalid(
        "The selected legal ground does not permit this type of framework agreement (open or closed).",
        "不属于可以采用该种框架协议的情形。",
        Regulation + "第三条、第十条");
    public static readonly Refusal FrameworkNeedsChoice = Declare.Conflict(
        "This framework agreement lets service users choose their provider, so each item needs at least two "
        + "shortlisted suppliers. Repeat the call for suppliers.",
        "由服务对象自主选择的服务，每个采购包须有两家以上入围供应商；请重新征集。",
        Regulation + "第三条");
    public static readonly Refusal FrameworkTermTooLong = Declare.Invalid(
        "The framework agreement runs longer than the standard limit. Shorten it or give a reason.",
        "有效期超过一般期限，且没有说明理由。",
        Regulation + "第十五条");
    public static readonly Refusal OpenFrameworkIsDirect = Declare.Invalid(
        "Under an open framework agreement, direct selection is the only allowed way to choose a supplier.",
        "开放式框架协议只能直接选定成交供应商。",
        Regulation + "第四十二条");
    public static readonly Refusal OutsideNotAllowed = Declare.Conflict(
        "A supplier outside the shortlist can be chosen only under a closed framework agreement for goods that "
        + "expressly allows this.",
        "只有载明此项的封闭式货物框架协议，才可以将合同授予非入围供应商。",
        Regulation + "第三十七条",
        advice: Next.FollowAgreement);
    public static readonly Refusal FrameworkAboveCeiling = Declare.Invalid(
        "A shortlisted price is above the item's ceiling.",
        "入围价格高于最高限制单价。",
        Regulation + "第十三条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal FrameworkFull = Declare.Conflict(
        "This framework agreement cannot take another entry of this kind (supplier, application, offer, suspension "
        + "or order), because the limit has been reached.",
        "该框架协议的供应商、申请、报价、暂停或者采购的数量已达上限。",
        "docs/concepts/methods/frameworks.md",
        advice: Next.LimitReached);

    // ---- Admitted suppliers (入围供应商)
    public static readonly Refusal EntrantNoReturn = Declare.Conflict(
        "A supplier that was removed, or that left a closed agreement, cannot rejoin.",
        "被清退或者已退出封闭式框架协议的供应商，不得再次加入。",
        Regulation + "第十九条",
        advice: Next.DisputeIfWrong);
    public static readonly Refusal EntrantUnknown = Declare.NotFound(
        "This action needs a supplier that is currently shortlisted under the framework agreement and, for an "
        + "order, for the item being ordered.",
        "该供应商不是相应的入围供应商。",
        Regulation + "第九条、第十七条");
    public static readonly Refusal EntrantWaits = Declare.Conflict(
        "An earlier request from this supplier is still pending.",
        "该供应商此前的申请尚待答复。",
        advice: new("由征集人先答复此前的申请。", "The soliciting body must answer the earlier application first."));
    public static readonly Refusal EntrantAsksNothing = Declare.Conflict(
        "This supplier has no pending request of this type under the framework agreement.",
        "该供应商没有等待办理的此项事项。",
        advice: Next.AwaitTask);
    public static readonly Refusal AgreementDiffers = Declare.Invalid(
        "The terms, items or prices in the supplier's framework agreement differ from those in the shortlist or the "
        + "published notice.",
        "协议的条件、采购包或者价格与入围结果、征集公告不一致。",
        Regulation + "第二十九条、第三十八条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal EnoughEntrantsLeft = Declare.Conflict(
        "A supplementary tender is not allowed while enough shortlisted suppliers remain.",
        "剩余入围供应商没有低于法定比例，不得补充征集。",
        Regulation + "第三十一条",
        advice: Next.AwaitTask);

    // ---- Call-offs (第二阶段)
    public static readonly Refusal PurchaserNotCovered = Declare.Forbidden(
        "This purchaser is not entitled to order under this framework agreement.",
        "该采购人不在框架协议的适用范围内。",
        Regulation + "第十四条");
    public static readonly Refusal CallOffWayOther = Declare.Conflict(
        "The framework agreement specifies a different method of choosing the supplier for an order.",
        "框架协议约定的是另一种确定成交供应商的方式。",
        Regulation + "第三十二条",
        advice: Next.FollowAgreement);
    public static readonly Refusal CallOffUnknown = Declare.NotFound(
        "This order does not exist under the framework agreement, or is not at a stage that allows this action.",
        "没有等待办理此事项的该笔采购。");
    public static readonly Refusal CallOffOutOfTurn = Declare.Conflict(
        "Orders under this framework agreement rotate among the suppliers, and it is another supplier's turn.",
        "尚未轮到该供应商，或者其本轮已经获得合同授予。",
        Regulation + "第三十四条",
        advice: Next.FollowAgreement);
    public static readonly Refusal RoundTooShort = Declare.Invalid(
        "The deadline for second-round offers under this framework agreement leaves suppliers less than the minimum "
        + "time to respond. Set a later deadline.",
        "二次竞价给予供应商的响应时间不足。",
        Regulation + "第三十三条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal RoundIsOver = Declare.Conflict(
        "The deadline for second-round offers has passed.",
        "二次竞价的报价时间已经结束。",
        Regulation + "第三十三条",
        advice: Next.TooLate);
    public static readonly Refusal RoundRuns = Declare.Conflict(
        "A second round of bidding under this framework agreement is still in progress.",
        "二次竞价尚未结束。",
        Regulation + "第三十三条",
        advice: Next.AwaitTime);
    public static readonly Refusal AboveAgreedPrice = Declare.Invalid(
        "The price is higher than the supplier's price in the framework agreement.",
        "价格高于该供应商的协议价格。",
        Regulation + "第十三条、第三十三条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal CallOffTooLarge = Declare.Invalid(
        "The amount exceeds the framework agreement's limit for a single order.",
        "超过框架协议约定的单笔采购限额。",
        Regulation + "第三条",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal CallOffSignedAlready = Declare.Conflict(
        "This party has already signed the contract.", "本方已经签署该合同。", advice: Next.AlreadyDone);
    public static readonly Refusal OutsideNotCheaper = Declare.Conflict(
        "A supplier outside the shortlist can be chosen only if its price is below that of every shortlisted "
        + "supplier.",
        "只有价格低于所有入围供应商的非入围供应商，才可以获得合同。",
        Regulation + "第三十七条",
        advice: Next.FollowAgreement);

    // ---- Suspension (暂停)
    public static readonly Refusal FrameworkStopTooLong = Declare.Invalid(
        "The suspension's end date must be today or later, and within the maximum period that the law allows.",
        "暂停的截止日期早于今日，或者超过法定期限。",
        "政府采购法 第五十七条");
    public static readonly Refusal FrameworkNotHeld = Declare.Conflict(
        "This framework agreement has no suspension that can be lifted now.", "现在没有可以解除的暂停。", advice: Next.AwaitTask);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;

    internal static Refusal Malformed(string field) => FrameworkMalformed.With("field", field);
}
