using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Guests;

/// <summary>
/// The reasons for refusing a command or message when two centres arrange seats for remote evaluation, in order of
/// precedence.
/// </summary>
public static class RemoteBookingRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal GuestRoleOther = Declare.Forbidden(
        "Only the organisation department can arrange seats for remote evaluation.", "异地评标的工位由组织部门安排。");

    public static readonly Refusal GuestRecordWrong = Declare.Invalid(
        "The remote evaluation message exchanged between the trading centres is not in the required format.",
        "这不是异地评标的往来记录，或者不符合它的格式。");

    public static readonly Refusal GuestCentreUnknown = Declare.Forbidden(
        "The partner trading centre was not recognised. For remote evaluation, each centre must register the "
        + "other's current server address and certificate.",
        "两个中心没有按这些地址和证书互相登记。");

    public static readonly Refusal GuestCertificateEnded = Declare.Forbidden(
        "The other centre's registered certificate is outside its validity period. Register its new certificate.",
        "对方中心登记的证书不在有效期内，请登记它的新证书。",
        "电子签名法 第十三条");

    public static readonly Refusal GuestCentreSilent = Declare.Conflict(
        "The partner trading centre for remote evaluation is not responding.",
        "对方中心现在没有应答。",
        advice: Next.CheckWithOtherCentre);

    public static readonly Refusal GuestOfferWrong = Declare.Invalid(
        "A centre can offer other centres at most 200 evaluation seats, priced at 0 to 10,000 yuan per seat per "
        + "hour.",
        "最多共享两百个工位，每工位每小时的费用为 0 至 10,000 元。");

    public static readonly Refusal GuestBookingUnknown = Declare.NotFound(
        "This remote evaluation booking was not found between the two centres.", "两个中心之间没有这个预约。");

    public static readonly Refusal GuestRecordDiffers = Declare.Conflict(
        "This update to a remote evaluation booking does not match the original booking's details, such as its "
        + "seats or times.",
        "记录与它的预约不符：工位、时间或摘要不同。",
        advice: Next.CheckWithOtherCentre);

    public static readonly Refusal GuestBookingCancelled = Declare.Conflict(
        "The centre hosting the evaluation has cancelled this booking.",
        "主场已经取消这个预约。",
        advice: Next.CheckWithOtherCentre);

    public static readonly Refusal GuestAnsweredAlready = Declare.Conflict(
        "This seat booking request has already been answered, and the answer cannot be changed.",
        "这个预约已经答复过，以第一次答复为准。",
        advice: Next.DoneByAnother);

    public static readonly Refusal GuestSeatsNotGiven = Declare.Conflict(
        "No seats were allocated to this booking.", "这个预约没有得到工位。", advice: Next.CheckWithOtherCentre);

    public static readonly Refusal GuestSeatsTaken = Declare.Conflict(
        "Not enough seats for remote evaluation are free at that time.",
        "这段时间空闲的共享工位不够。",
        advice: Next.ChooseOtherSeats);

    public static readonly Refusal TooManyGuestRecords = Declare.Conflict(
        "A remote evaluation limit has been reached: 100 bookings a day between two centres, or 200 check-ins per "
        + "booking.",
        "两个中心之间每天最多一百个预约，每个预约最多两百次签到。",
        advice: Next.LimitReached);

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
