using Trading.Grains.Law;

namespace Trading.Grains.Tenders;

/// <summary>Describes the causes of failure in Chinese, for pages and official documents.</summary>
public static class LotFailureLabels
{
    /// <summary>Describes a failure. A committee's failure has a reason only if the method's steps caused it.</summary>
    public static string Describe(FailureView failure, RulePack rules) =>
        failure is { Cause: FailureCause.NoneLeft, Reason: not null } ? "按评标办法没有可以排序的投标" : Of(failure.Cause, rules);

    public static string Of(FailureCause cause, RulePack rules) => cause switch
    {
        // For methods without a public opening, these labels do not say whether the responses were opened, because the
        // public archive does not show that.
        FailureCause.TooFewBids when !ProcurementMethodDefinition.Of(rules).HasPublicOpening => "符合要求的投标人不足法定家数",
        FailureCause.NoneLeft when !ProcurementMethodDefinition.Of(rules).HasPublicOpening => "评审过程中，符合要求且报价未超过限价的投标人不足法定家数",
        FailureCause.TooFewBids => "投标人不足三个，不予开标，投标文件不开启",
        FailureCause.TooFewOpened => "开启的投标文件不足，不再评标",
        FailureCause.TooFewQualified => "资格合格的投标人不足三家，不得评标",
        FailureCause.NoneLeft => "否决全部投标，或者剩余投标缺乏竞争",
        FailureCause.NoCandidateLeft => "没有可以递补的中标候选人",
        FailureCause.Annulled => "依行政监督部门的决定认定无效",
        FailureCause.Terminated => "招标人终止招标",
        FailureCause.CustodiansMissing => "保管人缺席，投标文件不能开启",
        _ => "招标人拒签合同",
    };
}
