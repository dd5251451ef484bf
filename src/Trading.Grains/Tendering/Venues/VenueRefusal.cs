using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>The refusals of room and seat commands, in order of precedence.</summary>
public static class VenueRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal VenueRoleOther = Declare.Forbidden(
        "Only the reception, organisation and attestation departments can manage rooms.", "场地由受理、组织、见证部门安排。");

    public static readonly Refusal VenueNameWrong = Declare.Invalid(
        "A room's name must be one line of 1 to 40 characters.", "场地名称为一行，1 至 40 个字符。");

    public static readonly Refusal TooManyVenues = Declare.Conflict(
        "A centre can have at most 100 rooms.", "每个中心最多一百个场地。", advice: Next.LimitReached);

    public static readonly Refusal VenueStillBooked = Declare.Conflict(
        "The room is still booked: cancel its bookings first.", "该场地还有预约，请先取消。");

    public static readonly Refusal VenueHasSeats = Declare.Conflict(
        "This room still has evaluation seats in use. Take them out of use first.", "该场地还有工位，请先停用工位。");

    public static readonly Refusal VenueUnknown = Declare.NotFound(
        "This room was not found at the centre.", "本中心没有这个场地。");

    public static readonly Refusal SeatCodeWrong = Declare.Invalid(
        "A seat's code must be 1 to 16 capital letters, digits and hyphens, such as A-01.",
        "工位编号为 1 至 16 位大写字母、数字或连字符，如 A-01。");

    public static readonly Refusal ZoneNameWrong = Declare.Invalid(
        "The name of a seating zone must be one line of 1 to 40 characters.", "区域名称为一行，1 至 40 个字符。");

    public static readonly Refusal SeatCodeTaken = Declare.Conflict(
        "Another seat of the centre has this code.", "本中心已有这个编号的工位。", advice: Next.CheckExistingRecord);

    public static readonly Refusal VenueInOtherZone = Declare.Conflict(
        "All seats in a room must be in the same zone, and this room's other seats are in a different one.",
        "该场地的其他工位属于另一区域。",
        advice: Next.CorrectEntries);

    public static readonly Refusal TooManySeats = Declare.Conflict(
        "A centre can have at most 500 evaluation seats.", "每个中心最多五百个工位。", advice: Next.LimitReached);

    public static readonly Refusal SeatStillBooked = Declare.Conflict(
        "The seat is still booked: cancel its bookings first.", "该工位还有预约，请先释放。");

    public static readonly Refusal BookingTimeWrong = Declare.Invalid(
        "A booking must end after it starts, on the same day, and cannot be in the past or more than a year ahead.",
        "结束时间应晚于开始时间，且在同一天；不能预约已经过去或一年以后的时间。");

    public static readonly Refusal BookingUnexplained = Declare.Invalid(
        "To book a room, select a tender or describe the purpose in one line of at most 100 characters.",
        "请选择项目，或者用一行（不超过一百个字符）写明事由。");

    public static readonly Refusal SeatsNotChosen = Declare.Invalid(
        "Choose 1 to 50 different evaluation seats.", "请选择 1 至 50 个工位，不要重复。");

    public static readonly Refusal WorkstationUnknown = Declare.NotFound(
        "This evaluation seat was not found at the centre.", "本中心没有这个工位。");

    public static readonly Refusal SeatBookedAlready = Declare.Conflict(
        "A seat, or its room, is booked for something else at that time.",
        "所选工位或其所在场地在这段时间已有其他预约。",
        advice: Next.ChooseOtherSeats);

    public static readonly Refusal TooManyBookings = Declare.Conflict(
        "A centre can have at most 500 bookings on one day.", "每个中心每天最多五百次预约。", advice: Next.LimitReached);

    public static readonly Refusal BookingOver = Declare.Conflict(
        "A past booking cannot be cancelled.", "已经结束的预约不能取消。", advice: Next.CheckBooking);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
