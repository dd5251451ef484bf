using System.Net;
using AngleSharp.Html.Parser;
using Trading.Web.Tests.Platform.Components;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Calendars;

/// <summary>The statutory time limit calculator (法定时限推算): a GET form that needs no JavaScript.</summary>
public sealed class TimeLimitCalculatorPageTests(SharedHosts hosts) : IClassFixture<SharedHosts>
{
    [Fact]
    public async Task The_result_shows_the_date_the_article_and_the_excluded_days()
    {
        var (page, _) = await Get("/law?method=negotiation&clock=negotiation/preparation&day=2027-02-03&known=start&time=&from=&to=");

        Assert.Equal("响应文件提交截止最早在 2027 年 2 月 15 日（星期一）。", page.QuerySelector("#said")!.TextContent.Trim());
        Assert.Contains("政府采购非招标采购方式管理办法 第二十九条", page.QuerySelector("#answer")!.TextContent, StringComparison.Ordinal);
        Assert.Contains(page.QuerySelectorAll("#answer tbody tr"), row => row.TextContent.Contains("春节", StringComparison.Ordinal));
        Assert.Equal("negotiation/preparation", page.QuerySelector("#clock option[selected]")!.GetAttribute("value"));
        Assert.Equal("/law?clock=negotiation/2027@1/preparation&start=2027-02-03", page.QuerySelector("#answer a[href^='/law']")!.GetAttribute("href"));
    }

    [Fact]
    public async Task A_permalink_keeps_its_rule_pack_version()
    {
        var (page, _) = await Get("/law?clock=procurement/2026@1/publicity_start&start=2027-01-05");

        Assert.Contains("procurement/2026@1", page.QuerySelector("#answer")!.TextContent, StringComparison.Ordinal);
        Assert.Equal("procurement/2026@1/publicity_start", page.QuerySelector("#clock option[selected]")!.GetAttribute("value"));
    }

    [Theory]
    [InlineData("/law")]
    [InlineData("/law?method=land")]
    [InlineData("/law?pack=works/2026@1")]
    [InlineData("/law?method=none&pack=none&clock=none")]
    [InlineData("/law?lang=en")]
    public async Task The_page_lists_time_limits_whether_the_procurement_method_is_omitted_valid_or_unknown(string address)
    {
        var (page, status) = await Get(address);

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.True(page.QuerySelectorAll("tbody tr").Length > 2);
        Assert.NotEmpty(page.QuerySelectorAll("#clock option"));
    }

    [Theory]
    [InlineData("day=2027-02-30&known=start", "没有“2027-02-30”这一天")]
    [InlineData("day=2019-02-03&known=start", "2019-02-03 无法推算")]
    [InlineData("day=2027-02-03&known=start&from=2027-02-09&to=2027-02-05", "暂停写作首日和末日")]
    [InlineData("day=<script>&known=start", "没有“<script>”这一天")]
    public async Task An_invalid_query_shows_an_error_on_the_page(string query, string sentence)
    {
        var (page, status) = await Get($"/law?method=negotiation&clock=negotiation/preparation&{query}");

        Assert.Equal(HttpStatusCode.OK, status);
        Assert.Contains(sentence, page.QuerySelector("#answer[role=alert]")!.TextContent, StringComparison.Ordinal);
    }

    private async Task<(AngleSharp.Html.Dom.IHtmlDocument Page, HttpStatusCode Status)> Get(string address)
    {
        var host = await hosts.Get(() => PagesHost.StartAsync());
        using var answer = await host.Client.GetAsync(address);
        return (new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync()), answer.StatusCode);
    }
}
