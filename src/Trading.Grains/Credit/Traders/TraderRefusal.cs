using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Traders;

/// <summary>
/// Refusals for registering and removing a company's authorised traders (交易员). No refusal depends on which traders
/// another company has registered.
/// </summary>
public static class TraderRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal TradersOfOther = Declare.Forbidden(
        "A company can register and remove only its own traders (staff authorised to act for it).", "只能办理本单位的交易员。");

    public static readonly Refusal TraderInvalid = Declare.Invalid(
        "Enter the trader's name (at most 50 characters) and choose at least one activity that they are "
        + "authorised for.",
        "请填写姓名（不超过 50 字），并至少选择一项授权范围。");

    public static readonly Refusal TraderIdentityInvalid = Declare.Invalid(
        "Enter an 18-character citizen number with a correct check digit, or a passport or permit number of 6 to 12 "
        + "characters.",
        "证件号码有误：请核对 18 位身份证号码，或者填写 6 至 12 位的护照、通行证号码。");

    public static readonly Refusal TraderExpiryInvalid = Declare.Invalid(
        "A trader's authorisation to act for the company must end between today and three years from now.",
        "授权截止日期不能早于今天，最长三年。");

    public static readonly Refusal TradersFull = Declare.Conflict(
        "A company can have at most 50 active traders and make at most 500 trader registrations in a year.",
        "有效的交易员最多 50 名，一年内最多登记 500 次。",
        advice: Next.LimitReached);

    public static readonly Refusal TraderUnknown = Declare.NotFound(
        "This person is not currently an authorised trader of your company.", "没有这名交易员，或者授权已经结束。");

    public static ImmutableArray<Refusal> All { get; } =
    [
        TradersOfOther, TraderInvalid, TraderIdentityInvalid, TraderExpiryInvalid,
        TradersFull, TraderUnknown,
    ];
}
