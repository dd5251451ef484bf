using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.WebUtilities;
using Trading.Evaluation;
using Trading.Grains.Tenders;
using Trading.Web.Platform.Components;

namespace Trading.Web.Tests.Portal;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class PortalFilterTests
{
    private static readonly DateTimeOffset Now = new(2026, 3, 2, 4, 0, 0, TimeSpan.Zero);

    [Fact]
    public void Every_filter_parameter_is_parsed()
    {
        var query = Read("?q=道路&kind=works&notice=award&state=Bidding&region=3201&least=1.5&most=2&from=2026-03-02&until=2026-03-02&page=7")
            .Lots(Now);
        Assert.Equal(
            new LotQuery(
                Now, "道路", "works", NoticeState.Bidding, 7, 20, "3201", Money.FromYuan(15_000), Money.FromYuan(20_000),
                new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.FromHours(8)), new DateTimeOffset(2026, 3, 3, 0, 0, 0, TimeSpan.FromHours(8)),
                NoticeKind.Award),
            query);
    }

    [Theory]
    [InlineData("?from=2026-02-30", "from")]
    [InlineData("?from=2.3.2026", "from")]
    [InlineData("?until=9999-12-31", "until")]
    [InlineData("?from=1999-12-31", "from")]
    [InlineData("?from=2026-03-02&until=2026-03-01", "until")]
    [InlineData("?least=2&most=1", "most")]
    [InlineData("?least=-1", "least")]
    [InlineData("?least=1.0000005", "least")]
    [InlineData("?most=99999999999999999999", "most")]
    [InlineData("?state=<script>", "state")]
    [InlineData("?state=3", "state")]
    [InlineData("?notice=nothing", "notice")]
    [InlineData("?region=3", "region")]
    [InlineData("?region=00", "region")]
    [InlineData("?region=32%27", "region")]
    [InlineData("?tenderee=abc", "tenderee")]
    public void An_invalid_parameter_is_reported_and_ignored(string text, string field)
    {
        var filter = Read(text);
        Assert.Equal(field, Assert.Single(filter.Faults).Field);
        Assert.Equal(new LotQuery(Now), filter.Lots(Now));
        Assert.True(filter.IsSearch);
    }

    [Theory]
    [InlineData("?least=1&most=1")]
    [InlineData("?from=2026-03-02&until=2026-03-02")]
    [InlineData("?from=2000-01-01&until=2100-12-31")]
    [InlineData("?least=0")]
    [InlineData("?least=１，２００万元&most=12000000元")]
    public void The_narrowest_and_widest_ranges_are_accepted(string text) => Assert.Empty(Read(text).Faults);

    [Theory]
    [InlineData("?page=99999999999999", 1)]
    [InlineData("?page=-1", 1)]
    [InlineData("?page=x", 1)]
    [InlineData("?page=2&page=3", 1)]
    [InlineData("?page=2147483647", int.MaxValue)]
    public void An_invalid_page_number_means_the_first_page(string text, int page) => Assert.Equal(page, Read(text).Page);

    [Fact]
    public void Paging_and_filter_links_keep_the_search_text_URL_encoded()
    {
        var filter = Read("?q=" + Uri.EscapeDataString("\"><script>") + "&page=3&other=1&region=32");
        Assert.Equal("/?q=%22%3E%3Cscript%3E&region=32&page=4", filter.PageAddress("/", 4));
        Assert.Equal("/?q=%22%3E%3Cscript%3E", filter.Address("/", "region"));
    }

    private static PortalFilter Read(string query) => PortalFilter.Read(new QueryCollection(QueryHelpers.ParseQuery(query)));
}
