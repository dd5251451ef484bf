using System.Collections.Concurrent;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Survey;

/// <summary>Has every user follow its links and try its forms over HTTP, at each stage of the survey.</summary>
internal sealed class OfferedActionsSurvey
{
    private readonly ConcurrentDictionary<string, PageActionCrawler> _crawlers = [];

    /// <summary>Each user's crawler, by the user's name.</summary>
    public IReadOnlyDictionary<string, PageActionCrawler> Crawlers => _crawlers;

    public Task Crawl(CentreHost host, string stage, IEnumerable<(string Name, TestUser? Person)> visitors)
    {
        string[] routes =
        [
            .. SurveyedPage.AllOf(host.App.Services).Select(page => page.Template)
                .OrderBy(route => route.Count(c => c == '{')),
        ];
        return Parallel.ForEachAsync(visitors, new ParallelOptions { MaxDegreeOfParallelism = 4 }, async (visitor, _) =>
            await _crawlers.GetOrAdd(visitor.Name, name => new(host, name, visitor.Person, routes)).Crawl(stage));
    }
}
