using System.Net;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Microsoft.Extensions.DependencyInjection;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Components;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed partial class PageLayoutTests(SharedHosts hosts) : IClassFixture<SharedHosts>
{
    [Theory]
    [InlineData("/check")]
    [InlineData("/help")]
    public async Task Pages_have_no_inline_code_and_a_content_security_policy_that_forbids_it(string path)
    {
        var host = await Pages();

        using var answer = await host.Client.GetAsync(path);
        var html = await answer.Content.ReadAsStringAsync();

        Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
        var policy = Assert.Single(answer.Headers.GetValues("Content-Security-Policy"));
        Assert.Contains("default-src 'none'", policy, StringComparison.Ordinal);
        Assert.DoesNotContain("'unsafe-", policy, StringComparison.Ordinal);
        Assert.DoesNotContain(" style=", html, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("<style", html, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotMatch(InlineHandler(), html);
        Assert.All(ScriptTag().Matches(html), tag => Assert.Contains(" src=", tag.Value, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_footer_links_the_ICP_number_to_the_filing_register()
    {
        await using var host = await PagesHost.StartAsync(services => services.PostConfigure<PagesOptions>(options => options.IcpNumber = "测ICP备00000000号"));

        Assert.Matches("(?s)<footer.*href=\"https://beian.miit.gov.cn/\"[^>]*>测ICP备00000000号</a>", await host.Client.GetStringAsync("/check"));
    }

    [Fact]
    public async Task Every_bundled_script_and_stylesheet_matches_the_integrity_hash_in_its_HTML_tag()
    {
        var host = await Pages();
        var html = await host.Client.GetStringAsync("/check");
        var tags = BundleTag().Matches(html);

        Assert.True(tags.Count >= 2, "expected the style and at least one script");
        foreach (Match tag in tags)
        {
            var bytes = await host.Client.GetByteArrayAsync(tag.Groups["path"].Value);
            var integrity = "sha384-" + Convert.ToBase64String(SHA384.HashData(bytes));
            Assert.Equal(integrity, WebUtility.HtmlDecode(tag.Groups["integrity"].Value));
        }
    }

    [Fact]
    public async Task The_bundle_is_sent_as_brotli_only_to_clients_that_accept_it()
    {
        var host = await Pages();
        var html = await host.Client.GetStringAsync("/check");
        var path = BundleTag().Match(html).Groups["path"].Value;

        using var plain = await host.Client.GetAsync(path);
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.AcceptEncoding.ParseAdd("br");
        using var packed = await host.Client.SendAsync(request);

        Assert.Empty(plain.Content.Headers.ContentEncoding);
        Assert.Equal("br", Assert.Single(packed.Content.Headers.ContentEncoding));
        Assert.True(packed.Content.Headers.ContentLength < plain.Content.Headers.ContentLength);
        Assert.True(packed.Headers.CacheControl is { MaxAge.TotalDays: >= 365 });
    }

    [Fact]
    public async Task Chinese_is_the_default_and_a_chosen_language_is_remembered()
    {
        var host = await Pages();

        var first = await host.Client.GetStringAsync("/help");
        using var asked = await host.Client.GetAsync("/help?lang=en");
        var cookie = Assert.Single(asked.Headers.GetValues("Set-Cookie")).Split(';')[0];
        using var later = new HttpRequestMessage(HttpMethod.Get, "/help");
        later.Headers.Add("Cookie", cookie);
        using var kept = await host.Client.SendAsync(later);

        Assert.Contains("lang=\"zh-CN\"", first, StringComparison.Ordinal);
        Assert.Contains("<html lang=\"en\"", await kept.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task QR_codes_are_served_only_for_valid_digests()
    {
        var host = await Pages();
        var digest = Digest.OfUtf8("a sealed file");

        var svg = await host.Client.GetStringAsync($"/qr/{digest}.svg");
        using var upper = await host.Client.GetAsync($"/qr/{digest.ToString().ToUpperInvariant()}.svg");

        Assert.StartsWith("<svg", svg, StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.NotFound, upper.StatusCode);
    }

    [Theory]
    [InlineData("0123")]
    [InlineData("<script>alert(1)</script>")]
    public async Task A_malformed_digest_shows_an_error_and_is_not_echoed(string digest)
    {
        var host = await Pages();

        var html = await host.Client.GetStringAsync($"/check?digest={Uri.EscapeDataString(digest)}");

        Assert.Contains("role=\"alert\"", html, StringComparison.Ordinal);
        Assert.DoesNotContain($">{digest}", html, StringComparison.Ordinal);
        Assert.DoesNotContain("<script>", html, StringComparison.Ordinal);
    }

    private Task<PagesHost> Pages() => hosts.Get(() => PagesHost.StartAsync());

    [GeneratedRegex("\\son[a-z]+\\s*=", RegexOptions.IgnoreCase)]
    private static partial Regex InlineHandler();

    [GeneratedRegex("<script[^>]*>", RegexOptions.IgnoreCase)]
    private static partial Regex ScriptTag();

    [GeneratedRegex("(?:src|href)=\"(?<path>/dist/[^\"]+)\" integrity=\"(?<integrity>[^\"]+)\"")]
    private static partial Regex BundleTag();
}
