using Trading.Grains.Shell;

namespace Trading.Grains.Settings;

/// <summary>Refusals of settings commands, in order of precedence.</summary>
public static class SettingsRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal NotThisActor = Declare.Forbidden(
        "You are not permitted to perform this action.", "当前操作人无权办理此事项。", "GB/T 22239-2019");

    public static readonly Refusal NoticeMalformed = Declare.Invalid(
        "A notice must be one line of 1 to 200 printable characters.", "公告应为一行，1 至 200 个可打印字符。");

    public static readonly Refusal PeriodMalformed = Declare.Invalid(
        "The notice's end time must be after its start time, and at most 92 days later.", "公告的结束时间须晚于开始时间，且不超过 92 天。");

    public static readonly Refusal PeriodOver = Declare.Invalid(
        "The notice's end time has already passed.", "公告的结束时间已经过去。");

    public static readonly Refusal TooManyNotices = Declare.Conflict(
        "Three notices are already published or scheduled. Remove one first.", "已有三条公告在发布或待发布，请先撤下一条。");

    public static readonly Refusal NoticeUnknown = Declare.NotFound(
        "This system notice was not found among those published or scheduled.", "没有这条在发布或待发布的公告。");

    public static readonly Refusal ContactMoved = Declare.Conflict(
        "Another user has just changed this setting. Review the change, then save again.", "他人刚刚改动过，请看过之后再保存。");

    public static readonly Refusal ContactMalformed = Declare.Invalid(
        "Enter a telephone number and business hours. Each field allows up to 100 printable characters.",
        "须填写电话与办公时间；每项不超过 100 个可打印字符。");

    public static readonly Refusal ContactSame = Declare.Conflict(
        "There is nothing to save, because the settings have not changed.", "内容没有变化。", advice: Next.NothingChanged);
}
