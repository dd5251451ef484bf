using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Feeds;

/// <summary>Refusals for feeds, follows and webhooks, in order of precedence.</summary>
public static class FeedRefusal
{
    private static readonly RefusalList Declare = new();

    public static readonly Refusal FeedNotReady = Declare.Unavailable(
        "The activity feed is still being prepared. Try again shortly.", "动态正在根据日志生成，请稍后再试。");

    public static readonly Refusal CursorUnknown = Declare.Gone(
        "This activity feed cursor belongs to another user or centre, or predates a restore from backup. Read the "
        + "feed from the beginning and skip entries that you already have.",
        "该游标属于其他人员或其他交易中心，或者早于一次数据恢复；请从头读取，并跳过已知的编号。");

    public static readonly Refusal SubscriptionsOfOther = Declare.Forbidden(
        "You cannot manage another organisation's webhooks or the list of tenders that it follows.", "只能办理本单位的关注与推送。");

    public static readonly Refusal TooManyFollowed = Declare.Conflict(
        "A party can follow at most 5,000 tenders. Unfollow some first.", "最多关注五千个项目，请先取消一些关注。");

    public static readonly Refusal WebhooksOff = Declare.Conflict(
        "Webhooks are disabled at this centre. Poll the feed instead.", "本中心未开通推送，请读取动态接口。");

    public static readonly Refusal WebhookAddressWrong = Declare.Invalid(
        "A webhook needs a public https URL of at most 1,000 characters, without a user name or a # fragment.",
        "推送地址应当是公网的 https 地址，不超过一千个字符，不含用户名和 #。");

    public static readonly Refusal WebhookTwice = Declare.Conflict(
        "You already have a webhook with this address.", "该推送地址已经添加。", advice: Next.DoneByAnother);

    public static readonly Refusal TooManyWebhooks = Declare.Conflict(
        "A person can have at most five webhooks. Remove one first.", "每人最多五个推送地址，请先删除一个。");

    public static readonly Refusal WebhookUnknown = Declare.NotFound(
        "This webhook was not found in your account.", "没有这个推送地址。");

    public static readonly Refusal TooManyWebhookTests = Declare.Throttled(
        "A party can test its webhooks at most ten times a minute. Try again shortly.", "每分钟最多测试十次，请稍后再试。");

    public static readonly Refusal SearchWrong = Declare.Invalid(
        "A saved search needs at least one filter other than dates, and every filter must be valid.",
        "保存的搜索至少要有一个日期以外的条件，而且每个条件都要写对。");

    public static readonly Refusal TooManySearches = Declare.Conflict(
        "A person can have at most 20 saved searches. Remove one first.", "每人最多保存二十个搜索，请先删除一个。");

    /// <summary>All refusals, in order of precedence.</summary>
    public static ImmutableArray<Refusal> All { get; } = Declare.InOrder;
}
