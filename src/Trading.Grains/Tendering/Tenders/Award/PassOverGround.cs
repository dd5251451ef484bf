using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The legal ground for moving to the next candidate.</summary>
public enum PassOverGround
{
    /// <summary>放弃中标: the candidate gave up the award.</summary>
    Withdrew,

    /// <summary>拒签合同: the winner refused to sign.</summary>
    ContractRefused,

    /// <summary>不提交履约保证金: the winner did not provide the performance bond.</summary>
    NoPerformanceBond,

    /// <summary>不可抗力: force majeure prevents performance.</summary>
    ForceMajeure,

    /// <summary>不符合中标条件: the candidate broke the law or no longer qualifies.</summary>
    Disqualified,

    /// <summary>异议、质疑或者投诉成立: an objection or complaint against the candidate was upheld.</summary>
    Upheld,

    /// <summary>投标失效: the bid's validity ended, or the bidder refused to extend it.</summary>
    ValidityEnded,

    /// <summary>合同撤销或者解除: the candidate's contract was cancelled or terminated.</summary>
    ContractEnded,

    /// <summary>兼投不兼中: the candidate already holds as many lots as it may win.</summary>
    LotLimit,
}

/// <summary>Determines the ground of a pass-over and checks it against the lot.</summary>
internal static class PassOverGrounds
{
    /// <summary>Older clients send only a reason, which must then name the ground in the usual legal terms.</summary>
    private static readonly ImmutableArray<(PassOverGround Ground, string[] Terms)> _terms =
    [
        (PassOverGround.ForceMajeure, ["不可抗力"]),
        (PassOverGround.Upheld, ["异议成立", "质疑成立", "投诉成立"]),
        (PassOverGround.Disqualified, ["违法", "弄虚作假", "虚假", "串通", "行贿", "失信", "不符合中标条件", "取消中标资格", "取消成交资格"]),
        (PassOverGround.NoPerformanceBond, ["履约保证金", "履约担保", "履约保函"]),
        (PassOverGround.Withdrew, ["放弃", "弃标"]),
        (PassOverGround.ContractRefused, ["拒签", "拒绝签订", "不签订", "拒绝订立"]),
    ];

    public static string Article(Tender tender) => TenderLaw.Pack(tender).Article(
        "招标投标法实施条例 第五十五条；工程建设项目施工招标投标办法 第五十八条", "政府采购法实施条例 第四十九条；政府采购质疑和投诉办法 第十六条、第三十二条");

    /// <summary>Whether a bidder was disqualified in this or an earlier evaluation of the lot.</summary>
    public static bool IsDisqualified(Lot lot, PartyId bidder) =>
        lot.PassOvers.Any(one => one.Candidate == bidder && one.Ground is PassOverGround.Disqualified or PassOverGround.Upheld);

    /// <summary>Whether the record alone shows that the candidate can no longer win.</summary>
    public static bool MustGo(Tender tender, Lot lot, PartyId candidate, DateOnly day) =>
        IsDisqualified(lot, candidate) || BidValidity.HasLapsed(tender, lot, candidate, day) || LotLimits.IsReached(tender, lot, candidate);

    /// <summary>Returns the ground to record, or null if there is none. The lot's own facts override the stated ground.</summary>
    public static PassOverGround? Of(LotAct act, PassOverCandidate command)
    {
        var stated = command.Ground ?? NamedIn(command.Reason);
        return stated == PassOverGround.Upheld || UpheldRules.Outstanding(act.Tender, act.Lot).Any() ? PassOverGround.Upheld
            : stated == PassOverGround.Disqualified || IsDisqualified(act.Lot, command.Candidate) ? PassOverGround.Disqualified
            : act.Lot.Award.ContractEnd is not null ? PassOverGround.ContractEnded
            : BidValidity.HasLapsed(act.Tender, act.Lot, command.Candidate, BeijingDay.Of(act.At)) ? PassOverGround.ValidityEnded
            : LotLimits.IsReached(act.Tender, act.Lot, command.Candidate) ? PassOverGround.LotLimit
            : stated switch
            {
                PassOverGround.ForceMajeure => stated,
                PassOverGround.Withdrew or PassOverGround.ContractRefused or PassOverGround.NoPerformanceBond =>
                    BidValidity.Binds(act.Tender, act.Lot, command.Candidate, BeijingDay.Of(act.At)) ? stated : null,
                _ => null,
            };
    }

    private static PassOverGround? NamedIn(string reason) => _terms
        .Where(one => one.Terms.Any(term => reason.Contains(term, StringComparison.Ordinal)))
        .Select(one => (PassOverGround?)one.Ground).FirstOrDefault();
}
