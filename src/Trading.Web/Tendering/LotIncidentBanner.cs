using System.Globalization;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Web.Tendering;

/// <summary>The public note on every page about a failed or delayed lot: the cause, the next steps and what the lot is waiting for.</summary>
internal sealed record LotIncidentBanner(TenderView Tender, LotView Lot)
{
    /// <summary>Whether the page shows by itself, and live, whom the opening waits for.</summary>
    public bool HasLiveWait { get; init; }

    public string Address => $"/tenders/{Tender.Id}/lots/{Lot.Id}";

    /// <summary>The next steps that the law allows, given how many times the lot has failed.</summary>
    public IEnumerable<FailedLotNextStep> Next =>
        Lot.Failure is not { } failure || failure.Method is not null
            ? []
            : LotTerminationRulePack.For(Tender.Rules.Kind).NextStepsAfter(failure.Failures);
}

/// <summary>
/// Labels for irregular events in a lot, such as a passed-over candidate or a withdrawn result. The Chinese labels are
/// also resource keys.
/// </summary>
internal static class IncidentLabels
{
    public static string Of(PassOverGround ground) => ground switch
    {
        PassOverGround.Withdrew => "放弃中标",
        PassOverGround.ContractRefused => "拒签合同",
        PassOverGround.NoPerformanceBond => "不按要求提交履约保证金",
        PassOverGround.ForceMajeure => "因不可抗力不能履行合同",
        PassOverGround.Disqualified => "被查实违法或者不符合中标条件",
        PassOverGround.Upheld => "异议或者投诉成立",
        PassOverGround.LotLimit => "兼投不兼中，中标标段数已满",
        PassOverGround.ValidityEnded => "投标有效期届满或者拒绝延长",
        _ => "合同已经撤销或者解除",
    };

    public static string Of(WithdrawalView withdrawal) => withdrawal switch
    {
        { Ground: { } ground } => Of(ground),
        { Cause: WithdrawalCause.PassedOver } => "依次递补",
        { Cause: WithdrawalCause.Reevaluation } => "重新评审",
        _ => "流标",
    };

    public static string Of(DateOnly day) => day.ToString("O", CultureInfo.InvariantCulture);

    public static string Of(CustodyWay way) => way switch
    {
        CustodyWay.SealRecords => "由投标人用密封记录开启",
        CustodyWay.Successor => "等候接替的保管人",
        _ => "重新招标",
    };
}
