using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Experts.Draws;

/// <summary>Labels for draws, as Chinese resource keys.</summary>
internal static class DrawLabels
{
    /// <summary>The steps of the progress bar, in order.</summary>
    public static readonly string[] Steps = ["会签条件", "冻结专家库", "抽取中", "密封名单"];

    /// <summary>Returns the index of the progress bar's current step; past the last index once all steps are done.</summary>
    public static int StepOf(DrawRoom room) => room.Stage switch
    {
        DrawStage.Countersigning => 0,
        DrawStage.Freezing => 1,
        DrawStage.Sealing => 3,
        DrawStage.Sealed or DrawStage.Unsealed => 4,
        _ when room.Pool is null => room.CountersignedAt is null ? 0 : 1,
        _ => 2,
    };

    public static string Of(DrawStage stage) => stage switch
    {
        DrawStage.Countersigning => "等待会签",
        DrawStage.Freezing => "冻结专家库",
        DrawStage.Rounds => "抽取中",
        DrawStage.Sealing => "密封名单",
        DrawStage.Sealed => "名单已密封",
        DrawStage.Unsealed => "名单已启封",
        _ => "已作废",
    };

    public static string ClassOf(DrawStage stage) => stage switch
    {
        DrawStage.Sealed => "wait",
        DrawStage.Unsealed => "good",
        DrawStage.Void => "bad",
        _ => "live",
    };

    public static string Of(SeatAnswer answer) => answer switch
    {
        SeatAnswer.Accepts => "参加",
        SeatAnswer.Declines => "不能参加",
        SeatAnswer.Silent => "无人应答",
        SeatAnswer.DrawnBefore => "先前抽取已抽中",
        _ => "应当回避",
    };

    /// <summary>Returns the status label of a copy of the sealed letter.</summary>
    public static string Of(LetterView letter) => letter.Step switch
    {
        null => letter.Sent.Length < 2 ? "等待另一方确认打印" : "双方已确认，等待打印电脑",
        LetterStep.Printing => "正在打印",
        LetterStep.Printed => "已打印，等待封装交出",
        LetterStep.Failed => "没有打印完整，作废",
        LetterStep.HandedOver => "已封装交出",
        _ => "已当场开启",
    };

    /// <summary>Returns the label of a statutory ground (法定情形) for appointing experts directly.</summary>
    public static string OfCase(TransactionKind kind, string id, PageLocalizer t) =>
        ExpertAppointmentRulePack.For(kind).Find(id) is not { } known ? id : t.IsEnglish ? known.En : known.Zh;

    /// <summary>
    /// Returns the description of the reason why a draw was voided. A reason code unknown to this release is shown
    /// unchanged.
    /// </summary>
    public static string OfCause(string cause, PageLocalizer t) =>
        DrawVoidReasons.Find(cause) is not { } known ? cause : t.IsEnglish ? known.English : known.Chinese;
}
