using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Refusals of the commands for site visits, in order of precedence.</summary>
public static class SiteVisitRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal TooManySiteVisits = Declare.Conflict(
        "A lot can have at most 10 notices of site visits.", "每个标段最多发布 10 次踏勘通知。", advice: Next.LimitReached);

    public static readonly Refusal SiteVisitTimeWrong = Declare.Invalid(
        "Choose a time that is at least 24 hours ahead and before the bid deadline, so that all potential bidders can "
        + "attend.",
        "踏勘时间须在 24 小时之后、投标截止之前，以便所有潜在投标人都能参加。");

    public static readonly Refusal SiteVisitDuringSale = Declare.Invalid(
        "In a government procurement tender, the site visit must take place after the period for obtaining the "
        + "documents has ended.",
        "政府采购招标的现场考察，须在招标文件提供期限截止之后组织。",
        "政府采购货物和服务招标投标管理办法 第二十六条");

    public static readonly Refusal SiteVisitNotHeld = Declare.Conflict(
        "This action is available only for an announced site visit that has begun and has not been rescheduled.",
        "没有这次踏勘，或者踏勘尚未开始、已经改期。",
        advice: Next.SeeProjectPage);

    public static readonly Refusal SiteVisitFileWrong = Declare.Invalid(
        "The site visit's attachment must be a single, non-empty file of at most 20 MB.", "附件限一个，不能为空，且不超过 20 MB。");

    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
