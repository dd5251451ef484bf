using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

public static class OutageRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal OutageMalformed = Declare.Invalid(
        "The outage must have started within the last 72 hours. Its end must be after its start and at most 24 "
        + "hours from now. Give a one-line reason of up to 500 characters.",
        "中断的开始时间须在过去 72 小时之内，结束时间须晚于开始时间且不迟于 24 小时之后；原因为一行，不超过 500 字。");

    public static readonly Refusal OutageRecordedAlready = Declare.Conflict(
        "The period overlaps an outage that was already confirmed.", "该时段与已确认的中断重叠。", advice: Next.DoneByAnother);

    public static readonly Refusal OutageReportUnknown = Declare.Conflict(
        "This outage report has already been reviewed, or a newer report has replaced it.",
        "该中断报告已经处理或者已被替换。",
        advice: Next.DoneByAnother);

    public static readonly Refusal ClockPaused = Declare.Conflict(
        "The countdown for this step was paused by a system outage. Before continuing, announce when it will "
        + "resume.",
        "计时已暂停，请先公告恢复时间。");

    public static readonly Refusal NotPaused = Declare.Conflict(
        "No countdown paused by a system outage is waiting for a restart time.",
        "没有等待公告恢复时间的时限。",
        advice: Next.DoneByAnother);

    public static readonly Refusal ResumptionTimeInvalid = Declare.Invalid(
        "Choose a time from 09:00 to 17:00 on a working day, at least 30 working minutes and at most 30 days from "
        + "now.",
        "请选择工作日 9:00 至 17:00 之间的时间：至少提前 30 分钟（按工作时间计），最迟在 30 日之内。");

    public static readonly Refusal ReceiptNotOfCentre = Declare.Invalid(
        "This is not a receipt that this trading centre signed. Present one complete receipt, unchanged.",
        "这不是本交易中心签发的回执。请原样出示一份完整的回执。");

    public static readonly Refusal NothingLost = Declare.Conflict(
        "Nothing was lost: the centre has the action on this receipt, or the receipt is for a refused offer. You "
        + "do not need to do anything.",
        "没有丢失：交易中心有这份回执所记的操作，或者这是被拒绝的报价的回执。您无需办理。",
        advice: Next.SeeProjectPage);

    public static readonly Refusal LossUnknown = Declare.Conflict(
        "These lost actions have already been reviewed.", "这些丢失的操作已经核查。", advice: Next.DoneByAnother);

    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
