using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>Deposit register refusals, in order of precedence, as listed in docs/reference/refusals.md.</summary>
public static class DepositRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DepositRoleOther = Declare.Forbidden(
        "Only finance staff can record deposits.", "保证金由财务人员登记。", advice: Next.AskFinance, releasedStatus: 409);
    public static readonly Refusal DepositMalformed = Declare.Invalid(
        "Enter the bank's transaction reference. A new deposit also needs a positive amount and the bidder's "
        + "credit code or platform number.",
        "须填写金额、统一社会信用代码和银行流水号。",
        advice: Next.CorrectEntries, releasedStatus: 409);
    public static readonly Refusal ArrivalInFuture = Declare.Invalid(
        "A deposit's arrival time cannot be later than the time it is recorded.", "到账时间不得晚于登记时间。");
    public static readonly Refusal DepositEnteredAlready = Declare.Conflict(
        "This party's deposit has already been recorded.", "该单位的保证金已经登记。", advice: Next.DoneByAnother);
    public static readonly Refusal DepositUnknown = Declare.NotFound(
        "No deposit is recorded for this party.", "没有该单位的保证金登记。", advice: Next.AskFinance, releasedStatus: 409);
    public static readonly Refusal DepositEntryUnknown = Declare.Conflict(
        "No entry with this amount and reference awaits confirmation.", "没有这一笔待复核的保证金登记。", advice: Next.DoneByAnother);
    public static readonly Refusal DepositOfOwn = Declare.Forbidden(
        "Another finance officer must confirm a deposit that you entered.", "本人登记的保证金，须由另一位财务人员复核。",
        advice: Next.AskColleague);
    public static readonly Refusal DepositTooSmall = Declare.Conflict(
        "The amount received is less than the required deposit.", "到账金额少于应缴保证金。", advice: Next.ProvideFullDeposit);
    public static readonly Refusal DepositReturnedAlready = Declare.Conflict(
        "This deposit has already been refunded.", "该保证金已经退还。", advice: Next.DoneByAnother);
    public static readonly Refusal DepositIsForfeited = Declare.Conflict(
        "The deposit is forfeited because the buyer is in default.",
        "竞得人违约，保证金不予退还。",
        "docs/concepts/procedure.md 保证金",
        advice: Next.CheckLedger);
    public static readonly Refusal DepositIsSetOff = Declare.Conflict(
        "The deposit has already been applied to the purchase price.",
        "保证金已经抵作价款。",
        "招标拍卖挂牌出让国有建设用地使用权规定 第二十一条",
        advice: Next.CheckLedger);
    public static readonly Refusal NothingToSetOff = Declare.Conflict(
        "This deposit cannot be applied to the price. It must be the buyer's cash deposit, and the contract "
        + "must be signed but not yet fully paid.",
        "合同已签订、价款未付清，且竞得人以现金缴纳保证金的，才能抵作价款。",
        advice: Next.AwaitTask);
    public static readonly Refusal DepositUnproven = Declare.Conflict(
        "The bank's statement does not show this deposit, so it cannot be applied to the price.",
        "银行流水中没有这笔保证金，不能抵作价款。",
        advice: Next.AskFinance);
    public static readonly Refusal NothingToPayOut = Declare.Conflict(
        "This deposit cannot be paid out. A deposit is paid out only once, after it has been forfeited or "
        + "applied to the price.",
        "该保证金不属于不予退还或者抵作价款的款项，或者已经划转。",
        advice: Next.AwaitTask);
    public static readonly Refusal PayoutInLedger = Declare.Conflict(
        "This deposit is managed in the deposit ledger. Create a payment batch there to pay it out.",
        "该款项已记入保证金台账，请在台账中制作批次划转。");
    public static readonly Refusal DepositIsFrozen = Declare.Conflict(
        "The deposit cannot be refunded while the bidder is still taking part in the auction.",
        "保证金在竞价结束前冻结，不得退还。",
        "docs/concepts/procedure.md 保证金",
        advice: Next.AwaitRefund);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
