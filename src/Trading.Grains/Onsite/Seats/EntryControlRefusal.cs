using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>Refusals of entry control and seat commands, in order of precedence.</summary>
public static class EntryControlRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal DoorRoleOther = Declare.Forbidden(
        "Only the attestation department can record entry to the evaluation area.", "评标区的出入由见证部门登记。");

    public static readonly Refusal DoorDayOther = Declare.Conflict(
        "A person's entry to the evaluation area must be recorded on the day they enter.",
        "入场只能在当天登记。",
        advice: Next.TooLate);

    public static readonly Refusal SeatsNotBooked = Declare.Conflict(
        "This seat booking was not found among the active bookings for this date.",
        "当天没有这项工位预约，或者预约已经结束。",
        advice: Next.CheckBooking);

    public static readonly Refusal NotOnDoorList = Declare.Conflict(
        "Only committee members and drawn experts can check in to the evaluation area. Drawn experts must wait "
        + "until the list of their names is unsealed.",
        "此人不在入场名单上：既不是评标委员会成员，也不在已启封的抽取名单中。",
        "公共资源交易中心招标投标现场管理暂行办法 第十二条",
        advice: new(
            "请联系交易中心组织科核对名单；核实之前不得按评委放行。",
            "Ask the centre's organisation department to check the list before admitting the person as a member."));

    public static readonly Refusal AdmittedAlready = Declare.Conflict(
        "The person has already checked in and has not checked out.", "此人已经签到，尚未签退。", advice: Next.DoneByAnother);

    public static readonly Refusal SeatNotFree = Declare.Conflict(
        "The seat cannot be assigned. Checking in requires a free seat that belongs to this booking.",
        "该工位不属于这项预约或者已经有人，或者已没有空余工位。",
        advice: Next.ChooseFreeOne);

    public static readonly Refusal AdmissionUnknown = Declare.NotFound(
        "This check-in was not found in the records for this date.", "当天没有这条签到记录。");

    public static readonly Refusal LockerWrong = Declare.Invalid(
        "A locker number must be one line of 1 to 16 characters. Leave it empty if no phone was deposited.",
        "寄存柜号为一行，1 至 16 个字符；未交通讯设备的不填柜号。");

    public static readonly Refusal LockerTaken = Declare.Conflict(
        "This locker already holds another person's phone.", "该寄存柜已存放他人的通讯设备。", advice: Next.ChooseFreeOne);

    public static readonly Refusal DoorNoteWrong = Declare.Invalid(
        "Enter a note on who was in the evaluation area and what you observed, as one line of at most 200 "
        + "characters.",
        "请用一行（不超过二百个字符）写明人员和所见情况。");

    public static readonly Refusal TooManyAtDoor = Declare.Conflict(
        "Each day, a centre can record at most 2,000 check-ins to the evaluation area and 2,000 visits by other "
        + "people.",
        "每个中心每天最多登记两千次签到和两千次其他人员进入。",
        advice: Next.LimitReached);

    public static readonly Refusal SeatNotYours = Declare.Forbidden(
        "This evaluation seat is not currently assigned to you. Ask the staff at the entrance.",
        "该工位现在不是您的，请向入口的见证人员询问。",
        releasedStatus: 409);

    public static readonly Refusal SeatOpenElsewhere = Declare.Conflict(
        "This evaluation seat's page is already open in another window or on another computer. Continue there, or "
        + "close it first.",
        "该工位已在另一窗口或另一台电脑上打开：请在那里继续，或者先关闭那里的页面。");

    public static readonly Refusal SeatNotLive = Declare.Conflict(
        "There is no live view of this evaluation seat, because its page is not open on the seat's computer.",
        "该工位的页面没有打开，没有画面可看。",
        advice: new("请现场人员打开该工位的页面。", "Ask the staff on site to open the seat's page."));

    public static readonly Refusal TooManySeatWatchers = Declare.Conflict(
        "At most four people can watch the live view of an evaluation seat at once.",
        "每个工位最多四人同时查看。",
        advice: new("其他人关闭画面之后，您可以再查看。", "You can watch once another viewer has left."));

    public static readonly Refusal CallClosed = Declare.Conflict(
        "You cannot join the committee's conference call at this stage of the evaluation. Wait for the next stage.",
        "现阶段您不能参加通话，请等待下一阶段。");

    public static readonly Refusal CallOpenElsewhere = Declare.Conflict(
        "You have already joined the committee's conference call in another window. Leave it there first.",
        "您已在另一窗口参加通话，请先在那里退出。");

    public static readonly Refusal CallFull = Declare.Conflict(
        "The committee's conference call is full: it allows nine members and two supervisors. Use the written "
        + "discussion instead.",
        "通话最多容纳九名评委和两名监督人员，请使用文字讨论。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
