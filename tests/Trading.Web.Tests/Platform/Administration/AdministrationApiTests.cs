using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Platform.Administration;
using Trading.Web.Supervision.Audit;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Administration;

public sealed partial class AdministrationApiTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    private const string PartySearchPath = "api/registrations/searches", AuditSearchPath = "api/acts/searches", RestrictedSearchPath = "api/acts/restricted-searches";

    private readonly CentreHost _shared = centre.Host;

    [Fact]
    public async Task Party_search_finds_a_registered_party_and_not_an_unknown_one()
    {
        var bidder = await _shared.NewParty("测试投标人一公司", CentreHost.Code(3), PartyKind.Bidder);
        using var http = await LogInAs(_shared, Role.SecurityAdministrator);
        using var browser = BrowserLikeHttpClient.Of(_shared);
        var pair = _shared.Keys.AdministratorPairs.Single(a => a.Role == Role.SecurityAdministrator).Pair;
        Assert.Null(await browser.LogIn(pair.SigningKey, pair.Signing));

        await _shared.WaitUntilIdle();
        var found = await PostSearch(http, PartySearchPath, "{\"words\":\"投标人一\"}");
        Assert.Contains(bidder.Party.Value, found, StringComparison.Ordinal);
        Assert.Contains("\"total\":1", found, StringComparison.Ordinal);
        Assert.DoesNotContain("000-00000000", found, StringComparison.Ordinal);
        Assert.NotNull(await Search(http, PartySearchPath, "{\"kind\":\"notary\"}", "\"total\":0"));
        Assert.Contains(bidder.Party.Value, await PostForm(browser.Http, "admin/parties", new() { ["q"] = bidder.Party.Value }), StringComparison.Ordinal);
        foreach (var unknown in new[] { CentreHost.Code(9), "X1", new string('9', 40), "%3Cscript%3E", "a'b" })
        {
            using var page = await http.GetAsync($"admin/parties/{unknown}");
            Assert.Equal(HttpStatusCode.NotFound, page.StatusCode);
        }
    }

    [Theory]
    [InlineData("api/certificates/ending?days=0")]
    [InlineData("api/certificates/ending?days=367")]
    [InlineData("api/certificates/ending?days=x")]
    public async Task An_invalid_query_parameter_returns_400_with_its_name(string path)
    {
        using var http = await LogInAs(_shared, Role.SecurityAdministrator);
        using var answer = await http.GetAsync(path);
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Contains("query/", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("{\"kind\":\"nobody\"}", "$.kind")]
    [InlineData("{\"page\":99999999999999999999}", "$.page")]
    [InlineData("{\"name\":\"x\"}", "$.name")]
    public async Task An_invalid_search_body_returns_400_with_the_error_location(string body, string location)
    {
        using var http = await LogInAs(_shared, Role.SecurityAdministrator);
        using var answer = await http.PostAsync(PartySearchPath, Json(body));
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        Assert.Contains(location, await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("?kind=nobody&p=x")]
    [InlineData("?p=-5")]
    [InlineData("?q=%25%27%22%3Cscript%3E")]
    public async Task The_search_page_accepts_any_input_and_escapes_it(string query)
    {
        using var http = await LogInAs(_shared, Role.SecurityAdministrator);
        var html = await http.GetStringAsync($"admin/parties{query}");
        Assert.DoesNotContain("<script>", html.Split("<main")[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_certificate_is_listed_as_expiring_thirty_days_before_it_expires()
    {
        await using var host = await CentreHost.StartNew();
        var bidder = await host.NewParty("测试投标人一公司", CentreHost.Code(3), PartyKind.Bidder);
        var ends = bidder.Identity.Certificate.NotAfter;
        await host.WaitUntilIdle();

        // Move the clock to exactly 30 days before the certificate expires, because the list counts from the current
        // time to the exact expiry time.
        host.Clock.MoveTo(ends.AddDays(-30));
        using var http = await LogInAs(host, Role.SecurityAdministrator);
        Assert.Contains(bidder.Party.Value, await http.GetStringAsync("api/certificates/ending"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("from=2026-13-01")]
    [InlineData("from=gestern")]
    [InlineData("from=0001-01-01")]
    [InlineData("until=9999-12-31")]
    [InlineData("from=2026-03-02&until=2026-03-01")]
    [InlineData("from=2026-03-02 09:00&until=2026-03-02 09:00")]
    [InlineData("family=nothing")]
    [InlineData("type=nothing")]
    [InlineData("role=nothing")]
    [InlineData("person=abc")]
    [InlineData("party=a b")]
    [InlineData("after=here")]
    public async Task An_invalid_search_form_names_the_field_and_keeps_the_input(string query)
    {
        using var http = await LogInAs(_shared, Role.AuditAdministrator);
        var fields = query.Split('&').Select(field => field.Split('=')).ToDictionary(field => field[0], field => field[1]);
        using var answer = await http.PostAsync(AuditSearchPath, Json(JsonSerializer.Serialize(fields)));
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);

        var html = await http.GetStringAsync($"admin/audit?{query}&words=keepme");
        Assert.Contains("还不能检索", html, StringComparison.Ordinal);
        Assert.Contains("value=\"keepme\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_next_page_of_an_audit_search_posts_the_same_filters_and_reason()
    {
        await using var host = await CentreHost.StartNew();
        var pair = host.Keys.AdministratorPairs.Single(a => a.Role == Role.AuditAdministrator).Pair;
        using var browser = BrowserLikeHttpClient.Of(host);
        for (var i = 0; i <= new AuditTrailQuery(AuditTrailScope.Audit).Count; i++)
        {
            Assert.Null(await browser.LogIn(pair.SigningKey, pair.Signing));
        }

        var filters = new Dictionary<string, string> { ["type"] = "logged_in", ["whole"] = "true", ["reason"] = "翻页" };
        await host.WaitUntilIdle();
        var first = await PostForm(browser.Http, "admin/audit", filters);
        Assert.Contains("name=\"after\"", first, StringComparison.Ordinal);
        Assert.DoesNotMatch("href=\"[^\"]*(logged_in|after=)", first);

        var again = first.Split("<form class=\"acts\"")[1].Split("</form>")[0];
        var fields = Field().Matches(again).ToDictionary(field => field.Groups[1].Value, field => WebUtility.HtmlDecode(field.Groups[2].Value));
        var second = await PostForm(browser.Http, "admin/audit", fields);
        Assert.Contains("logged_in", fields.Values);
        Assert.Contains("查阅已记录", second, StringComparison.Ordinal);
        Assert.NotEqual(first.Split("<tbody>")[1].Split("</tr>")[0], second.Split("<tbody>")[1].Split("</tr>")[0]);
    }

    [Fact]
    public void The_end_date_of_an_audit_search_includes_that_whole_day()
    {
        var query = new AuditForm { From = "2026-03-02", Until = "2026-03-02" }.Read(AuditTrailScope.Audit, out var faults);
        Assert.Empty(faults);
        Assert.Equal(TimeSpan.FromDays(1), query.Until - query.From);
        Assert.Equal(new DateTimeOffset(2026, 3, 2, 0, 0, 0, TimeSpan.FromHours(8)), query.From);
    }

    [Fact]
    public async Task Access_and_role_events_need_a_reason_to_view_and_the_viewing_is_logged()
    {
        var tenderee = await _shared.NewParty("测试招标人", CentreHost.Code(1), PartyKind.Tenderee, Role.Tenderee);
        using var http = await LogInAs(_shared, Role.AuditAdministrator);

        using var refused = await http.PostAsync(RestrictedSearchPath, Json("{\"type\":\"role_granted\"}"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, refused.StatusCode);
        Assert.Contains("LookNeedsReason", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        using var tooLong = await http.PostAsync(RestrictedSearchPath, Json($"{{\"reason\":\"{new string('x', AuditForm.ReasonLimit + 1)}\"}}"));
        Assert.Equal(HttpStatusCode.UnprocessableEntity, tooLong.StatusCode);

        await _shared.WaitUntilIdle();
        Assert.Contains(tenderee.Party.Value, await PostSearch(http, RestrictedSearchPath, "{\"type\":\"role_granted\",\"reason\":\"年度审计\"}"), StringComparison.Ordinal);
        Assert.DoesNotContain("role_granted", await PostSearch(http, AuditSearchPath, "{\"type\":\"role_granted\"}"), StringComparison.Ordinal);
        await _shared.WaitUntilIdle();
        Assert.Contains("年度审计", await PostSearch(http, RestrictedSearchPath, "{\"type\":\"content_viewed\",\"reason\":\"再看\"}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_journal_hash_chain_is_checked_on_demand_without_revealing_the_event_count()
    {
        using var http = await LogInAs(_shared, Role.AuditAdministrator);
        using var begun = await http.PostAsync("api/journal/checks", null);
        Assert.Equal(HttpStatusCode.OK, begun.StatusCode);

        var ended = await Eventually.WaitFor("the end of the check", async () =>
            await http.GetStringAsync("api/journal/checks") is var text && text.Contains("ended_at", StringComparison.Ordinal) ? text : null);
        Assert.DoesNotContain("fault", ended, StringComparison.Ordinal);
        Assert.DoesNotContain("events", ended, StringComparison.Ordinal);
        await _shared.WaitUntilIdle();
        Assert.NotNull(await Search(http, RestrictedSearchPath, "{\"type\":\"journal_checked\",\"reason\":\"复核\"}", "journal_checked"));
        Assert.Contains("全部成立", await http.GetStringAsync("admin/audit"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_system_page_warns_if_next_years_holiday_schedule_is_not_loaded()
    {
        await using var host = await CentreHost.StartNew();
        host.Clock.MoveTo(new DateTimeOffset(2027, 1, 4, 9, 0, 0, TimeSpan.FromHours(8)));
        using var http = await LogInAs(host, Role.SystemAdministrator);
        Assert.Contains("2028 年放假安排尚未载入", await http.GetStringAsync("admin/system"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_system_page_shows_settings_but_no_data_path_or_journal_position()
    {
        using var http = await LogInAs(_shared, Role.SystemAdministrator);
        var html = await http.GetStringAsync("admin/system");

        Assert.DoesNotContain(_shared.Data, html, StringComparison.Ordinal);
        Assert.Contains("Journal:PageSize", html, StringComparison.Ordinal);
        Assert.Contains("2027@1", html, StringComparison.Ordinal);
        Assert.DoesNotContain("年放假安排尚未载入", html, StringComparison.Ordinal);
        Assert.Contains("命令行", html, StringComparison.Ordinal);
        Assert.DoesNotContain("position", await http.GetStringAsync("api/house"), StringComparison.Ordinal);
        var settings = _shared.App.Services.GetRequiredService<EffectiveSettings>().Rows;
        Assert.All(settings, row => Assert.NotNull(SettingDescriptions.Of(row.Name)));
        Assert.Equal(SettingSource.CommandLine, settings.Single(row => row.Name == "Log:Interval").Source);
        Assert.Equal(SettingSource.Built, settings.Single(row => row.Name == "Nudges:AtOnce").Source);
    }

    [Theory]
    [InlineData(PartyKind.Auditor, Role.Auditor, 6)]
    [InlineData(PartyKind.Supervisor, Role.Supervisor, 7)]
    public async Task Auditors_and_supervisors_cannot_use_restricted_audit_functions(PartyKind kind, Role role, int code)
    {
        var auditor = await _shared.NewParty($"测试检索单位{code}", CentreHost.Code(code), kind, role);
        using var http = new HttpClient { BaseAddress = _shared.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", (await auditor.Client.Login(auditor.Identity)).Token);

        var html = await http.GetStringAsync("admin/audit");
        Assert.Contains("id=\"search\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"whole\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain("核验日志链</h2>", html, StringComparison.Ordinal);
        using var restrictedSearch = await http.PostAsync(RestrictedSearchPath, Json("{\"reason\":\"x\"}"));
        Assert.Equal(HttpStatusCode.Forbidden, restrictedSearch.StatusCode);

        // An auditor or supervisor can run an ordinary search through the form. A search that includes restricted
        // events fails, even if a reason is given.
        using var browser = await BrowserLikeHttpClient.Of(_shared, auditor);
        Assert.Contains("id=\"found\"", await PostForm(browser.Http, "admin/audit", new() { ["words"] = "无此事" }), StringComparison.Ordinal);
        await Assert.ThrowsAsync<HttpRequestException>(() =>
            PostForm(browser.Http, "admin/audit", new() { ["whole"] = "true", ["reason"] = "x" }));
    }

    internal static async Task<HttpClient> LogInAs(CentreHost host, Role role)
    {
        var pair = host.Keys.AdministratorPairs.Single(a => a.Role == role).Pair;
        using var client = host.Client();
        var login = await client.Login(ClientIdentity.Of(pair.SigningKey, pair.Signing));
        var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue("Bearer", login.Token);
        return http;
    }

    private static async Task<string?> Search(HttpClient http, string path, string body, string wanted) =>
        await PostSearch(http, path, body) is var text && text.Contains(wanted, StringComparison.Ordinal) ? text : null;

    private static async Task<string> PostSearch(HttpClient http, string path, string body)
    {
        using var answer = await http.PostAsync(path, Json(body));
        var text = await answer.Content.ReadAsStringAsync();
        Assert.True(answer.IsSuccessStatusCode, text);
        return text;
    }

    /// <summary>Posts a page's form with its antiforgery token and returns the response.</summary>
    private static async Task<string> PostForm(HttpClient http, string page, Dictionary<string, string> fields)
    {
        var token = Field().Matches(await http.GetStringAsync(page)).First(field => field.Groups[1].Value == "__RequestVerificationToken").Groups[2].Value;
        using var form = new FormUrlEncodedContent(new Dictionary<string, string>(fields) { ["__RequestVerificationToken"] = token });
        using var answer = await http.PostAsync(page, form);
        return await answer.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
    }

    [GeneratedRegex("name=\"([^\"]+)\"(?: type=\"hidden\")? value=\"([^\"]*)\"")]
    private static partial Regex Field();

    private static StringContent Json(string text) => new(text, Encoding.UTF8, "application/json");
}
