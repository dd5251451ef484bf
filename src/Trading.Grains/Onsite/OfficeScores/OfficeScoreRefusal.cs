using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.OfficeScores;

/// <summary>Refusals about the departments' monthly performance scores, in order of precedence.</summary>
public static class OfficeScoreRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal ScoreRoleOther = Declare.Forbidden(
        "Only supervisors can draft and publish departments' performance scores. A department can object only "
        + "to points deducted from its own score.",
        "考核由监督部门办理；科室只能对本科室的扣分提出异议。");

    public static readonly Refusal ScoreMonthWrong = Declare.Invalid(
        "Departments' performance scores cannot be drafted for this month. Months are scored once each, in order, "
        + "after the previous month's scores are published. Specify the month by its first day.",
        "考核按月依次进行，每月一次；上月结果公布后才能生成下月初稿。",
        advice: Next.CorrectEntries, releasedStatus: 409);

    public static readonly Refusal ScoreDraftTooEarly = Declare.Conflict(
        "A month's performance scores cannot be drafted until the third working day of the next month.",
        "次月第三个工作日起才能生成初稿。",
        advice: Next.AwaitTime);

    public static readonly Refusal DeductionUnknown = Declare.NotFound(
        "This deduction from a department's performance score was not found, or its current status does not allow "
        + "this action.",
        "没有这项扣分，或者该事项已经办理。");

    public static readonly Refusal ScoreObjectionLate = Declare.Conflict(
        "The period for objections to the departments' performance scores has ended.",
        "异议期已过。",
        advice: new("仍有意见的，请直接向考核人员反映。", "Raise any remaining concern with the assessor directly."));

    public static readonly Refusal ScoreNeedsAnother = Declare.Forbidden(
        "You ruled on the alert that caused this score deduction, so another supervisor must answer the objection.",
        "须由未参与认定该预警的其他监督人员答复。",
        advice: Next.AskColleague);

    public static readonly Refusal ScoreReasonMissing = Declare.Invalid(
        "Enter a reason of 1 to 500 characters on one line.", "请填写理由（一行，不超过 500 字）。");

    public static readonly Refusal ScoreDraftChanged = Declare.Conflict(
        "The draft performance scores have changed or are already published. Reload the page.", "初稿已有变化或者已经公布，请刷新。");

    public static readonly Refusal ScoreObjectionsOpen = Declare.Conflict(
        "The scores cannot be published until the objection period has ended and all objections are answered.",
        "异议期满且异议全部答复后，才能公布。",
        advice: new(
            "由考核人员先答复异议，期满之后再公布。",
            "Answer all objections, then publish the scores once the objection period ends."));

    public static ImmutableArray<Refusal> All { get; } =
    [
        ScoreRoleOther, ScoreMonthWrong, ScoreDraftTooEarly, DeductionUnknown,
        ScoreObjectionLate, ScoreNeedsAnother, ScoreReasonMissing, ScoreDraftChanged,
        ScoreObjectionsOpen,
    ];
}
