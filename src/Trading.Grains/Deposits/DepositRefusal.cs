using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>Deposit register refusals, in order of precedence, as listed in docs/reference/refusals.md.</summary>
public static class DepositRefusal
{
    private static readonly List<Refusal> _all = [];

    public static readonly Refusal DepositRoleOther = Is("Only finance staff can record deposits.", "保证金由财务人员登记。");
    public static readonly Refusal DepositMalformed = Is(
        "Enter the bank's transaction reference. A new deposit also needs a positive amount and the bidder's "
        + "credit code or platform number.",
        "须填写金额、统一社会信用代码和银行流水号。");
    public static readonly Refusal ArrivalInFuture = Is(
        "A deposit's arrival time cannot be later than the time it is recorded.",
        "到账时间不得晚于登记时间。");
    public static readonly Refusal DepositEnteredAlready = Is("This party's deposit has already been recorded.", "该单位的保证金已经登记。");
    public static readonly Refusal DepositUnknown = Is("No deposit is recorded for this party.", "没有该单位的保证金登记。");
    public static readonly Refusal DepositTooSmall = Is(
        "The amount received is less than the required deposit.", "到账金额少于应缴保证金。");
    public static readonly Refusal DepositReturnedAlready = Is("This deposit has already been refunded.", "该保证金已经退还。");
    public static readonly Refusal DepositIsForfeited = Is(
        "The deposit is forfeited because the buyer is in default.",
        "竞得人违约，保证金不予退还。", "docs/concepts/procedure.md 保证金");
    public static readonly Refusal DepositIsSetOff = Is(
        "The deposit has already been applied to the purchase price.", "保证金已经抵作价款。", "招标拍卖挂牌出让国有建设用地使用权规定 第二十一条");
    public static readonly Refusal NothingToSetOff = Is(
        "This deposit cannot be applied to the price. It must be the buyer's cash deposit, and the contract "
        + "must be signed but not yet fully paid.",
        "合同已签订、价款未付清，且竞得人以现金缴纳保证金的，才能抵作价款。");
    public static readonly Refusal NothingToPayOut = Is(
        "This deposit cannot be paid out. A deposit is paid out only once, after it has been forfeited or "
        + "applied to the price.",
        "该保证金不属于不予退还或者抵作价款的款项，或者已经划转。");
    public static readonly Refusal PayoutInLedger = Is(
        "This deposit is managed in the deposit ledger. Create a payment batch there to pay it out.",
        "该款项已记入保证金台账，请在台账中制作批次划转。");
    public static readonly Refusal DepositIsFrozen = Is(
        "The deposit cannot be refunded while the bidder is still taking part in the auction.",
        "保证金在竞价结束前冻结，不得退还。",
        "docs/concepts/procedure.md 保证金");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = [.. _all];

    private static Refusal Is(string english, string chinese, string? article = null, [CallerMemberName] string code = "")
    {
        var refusal = new Refusal(code, english, chinese, article);
        _all.Add(refusal);
        return refusal;
    }
}
