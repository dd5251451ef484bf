using System.Globalization;
using Trading.Application.Platform;
using Trading.Grains.Feeds;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Feeds;

internal sealed class SavedSearchSummarizer(INoticeIndex notices) : ISavedSearchSummarizer
{
    /// <summary>The maximum number of notices in an email. Its link leads to the full list.</summary>
    public const int MaxNotices = 20;

    public (Wording Subject, Wording Text)? Summarise(SavedSearch search, DateOnly day, DateTimeOffset now)
    {
        var (filter, begins) = (SavedSearchParser.Read(search.Query), BeijingDay.StartOf(day));
        var found = notices.Find(filter.Notices(now) with
        {
            Count = MaxNotices, Lots = filter.Lots(now) with { From = search.Since > begins ? search.Since : begins, Until = BeijingDay.EndOf(day) },
        });
        if (found.Total == 0)
        {
            return null;
        }

        var date = day.ToString("O", CultureInfo.InvariantCulture);
        return (
            Localize(t => t["{0} 的新公告（{1} 条）：{2}", date, found.Total, SavedSearchParser.Describe(filter, t)]),
            Localize(t => string.Join("\n\n", found.Rows
                .Select(
                    row => $"{t[DomainLabels.Of(row.Kind)]} · {row.TenderName} {row.LotName}\n{row.Tender} · {t["投标截止"]} {BeijingTime.Second(row.Deadline)}")
                .Append(t["时间均为北京时间。不想再收到，请在“关注与推送”里删除这个搜索。"]))));
    }

    private static Wording Localize(Func<PageLocalizer, string> words) =>
        new(words(new PageLocalizer(Language.Chinese)), words(new PageLocalizer(Language.English)));
}
