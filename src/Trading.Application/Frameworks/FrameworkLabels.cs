using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Frameworks;
using Trading.Grains.Shell;

namespace Trading.Application.Frameworks;

/// <summary>Labels for framework agreements, as Chinese resource keys.</summary>
internal static class FrameworkLabels
{
    /// <summary>The prefix of the legal citations on the pages: Ministry of Finance Order 110.</summary>
    public const string Order = "财政部令第110号";

    public static (string Words, string Class) Of(FrameworkStage stage, bool isStopped) => isStopped ? ("已暂停", "bad") : stage switch
    {
        FrameworkStage.Entering => ("尚未生效", "wait"),
        FrameworkStage.InForce => ("有效期内", "good"),
        FrameworkStage.Expired => ("已期满", "wait"),
        _ => ("已汇总公告", ""),
    };

    public static (string Words, string Class) Of(CallOffStage stage) => stage switch
    {
        CallOffStage.Bidding => ("二次竞价中", "wait"),
        CallOffStage.Awarded => ("已成交，待签合同", "wait"),
        CallOffStage.Signed => ("已签合同", "good"),
        CallOffStage.Ended => ("没有订立合同", "bad"),
        _ => ("授予非入围供应商", "good"),
    };

    public static string Of(CallOffWay way) => way switch
    {
        CallOffWay.Direct => "直接选定",
        CallOffWay.SecondRound => "二次竞价",
        _ => "顺序轮候",
    };

    public static string Of(RemovalGround ground) => ground switch
    {
        RemovalGround.Collusion => "恶意串通",
        RemovalGround.FalsePapers => "提供虚假材料",
        RemovalGround.RefusedCallOff => "无正当理由拒不接受合同授予",
        RemovalGround.NotPerforming => "经请求仍不按约定履行合同",
        RemovalGround.Banned => "被禁止或者限制参加政府采购活动",
        _ => "框架协议约定的其他情形",
    };

    public static string KindOf(bool isOpen) => isOpen ? "开放式框架协议" : "封闭式框架协议";

    /// <summary>Returns a task's title for its form and the dashboard.</summary>
    public static string TitleOf(Framework framework, UserFrameworkTask own, PartyId person) => own.Task.Command switch
    {
        "apply_to_framework" =>
            own.Task.IsDuty ? "签署框架协议"
                : framework.Suppliers.GetValueOrDefault(person) is { Admitted: not null, Gone: null } ? "更新产品或者联系方式"
                : "申请加入",
        "admit_entrant" => "审核并签订协议",
        "refuse_entrant" => "退回申请",
        "note_agreements_filed" => "登记协议备案",
        "supplement_framework" => "补充入围供应商",
        "leave_framework" => "申请退出",
        "answer_exit" => "答复退出申请",
        "remove_entrant" => "清退入围供应商",
        "place_call_off" => framework.Terms.Way == CallOffWay.Rotation ? "按轮候顺序采购" : "直接选定供应商",
        "open_second_round" => "发起二次竞价",
        "offer_in_round" => "二次竞价报价",
        "sign_call_off" => "签署采购合同",
        "end_call_off" => own.Role == Role.Bidder ? "不接受合同授予" : "取消本次采购",
        "buy_outside" => "抄送授予非入围供应商的结果",
        "stop_framework" => "暂停框架协议采购",
        "resume_framework" => "恢复框架协议采购",
        _ => "发布成交结果汇总公告",
    };

    /// <summary>
    /// Returns the other commands with which the user can complete a task, such as refusing an applicant instead of
    /// admitting it.
    /// </summary>
    public static ImmutableArray<string> AlternativesTo(FrameworkTask task) => task.Command switch
    {
        "admit_entrant" => ["refuse_entrant"],
        "sign_call_off" => ["end_call_off"],
        _ => [],
    };

    /// <summary>
    /// Whether a task is optional. An admitted supplier is invited to a round but need not make an offer.
    /// </summary>
    public static bool IsOptional(FrameworkTask task) => task.Command == "offer_in_round";

    /// <summary>Returns the URL of the task's form.</summary>
    public static string AddressOf(FrameworkId framework, FrameworkTask task) =>
        $"/frameworks/{framework}{(task.Number is { } number ? FormattableString.Invariant($"/call-offs/{number}") : "")}#{KeyOf(task)}";

    /// <summary>Returns the key of a task's form, unique on its page.</summary>
    public static string KeyOf(FrameworkTask task) =>
        task.Supplier is { } supplier ? $"{task.Command}-{supplier}".ToLowerInvariant() : task.Command;

    public static string Text(DateOnly day) => day.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
}
