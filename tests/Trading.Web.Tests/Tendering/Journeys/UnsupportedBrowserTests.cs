using Microsoft.Playwright;
using Trading.Grains.Shell;
using Trading.Web.Tests.Platform.Administration;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Sealing;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>In an unsupported browser, every interactive page shows advice instead of a form that would not work.</summary>
public sealed class UnsupportedBrowserTests
{
    private const string Tender = "/tenders/SZ2026-001";

    /// <summary>
    /// The drafts page, which works without cryptography support in the browser because starting a draft needs no
    /// signature.
    /// </summary>
    private const string NeedsNoKeys = "/drafts";

    /// <summary>Scripts that remove a browser feature, each with the text that the page must show.</summary>
    private static readonly (string Without, string Name)[] _missingFeatures =
    [
        ("delete globalThis.Worker", "Web Worker"),
        ("delete globalThis.TransformStream", "Firefox 102"),
        ("delete Crypto.prototype.getRandomValues", "crypto.getRandomValues"),
        ("delete Blob.prototype.arrayBuffer", "Blob.slice"),
        ("Object.defineProperty(globalThis, 'crypto', { value: undefined })", "crypto.getRandomValues"),
    ];

    [ChromiumFact]
    public async Task Login_works_without_optional_JavaScript_APIs_but_a_missing_required_API_shows_a_warning()
    {
        await using var host = await CentreHost.StartNew();
        var person = await host.NewStaff("测试受理员", Role.Reception);
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host, width: 360);
        await user.Page.Context.AddInitScriptAsync(
            "delete Array.prototype.toSorted; delete Array.prototype.findLast; delete Object.hasOwn; delete AbortSignal.timeout; delete globalThis.reportError");
        await user.LogIn(UserBrowser.KeysOf(person), "-", "/desk");
        await user.Page.Locator("#old-browser").AssertCount(0);
        Assert.Empty(user.Errors);

        await user.Page.Context.AddInitScriptAsync("delete globalThis.TransformStream");
        await user.GoTo("/");
        await user.Page.Locator("#old-browser").AssertContainsText("Firefox 102");
        await user.AssertNoOverflow("old-browser");
    }

    [ChromiumFact]
    public async Task A_missing_browser_feature_is_named_on_the_key_and_sealing_pages()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        foreach (var (without, name) in _missingFeatures)
        {
            var user = await UserBrowser.Open(browser, host);
            await user.LogInAndOpen(UserBrowser.KeysOf(bidder), "/me");
            await user.Page.Context.AddInitScriptAsync(without);
            foreach (var (path, form) in new[] { ("/register", "#register"), ("/login", "[data-keys]"), (SealingPageSteps.SealingPage, "#seal") })
            {
                await user.GoTo(path);
                var notice = user.Page.Locator($"{form} [data-notice=unsupported]:visible").First;
                await notice.GetByText(name).WaitForAsync();
                await notice.AssertContainsText("命令行工具");
                await user.SaveScreenshot($"unsupported{path.Replace('/', '-')}");
            }

            await user.Page.Locator("#seal [data-body]").AssertHidden();
            await user.GoTo("/register");
            await user.Page.Locator("#register button[type=submit]").AssertHidden();
            await user.Page.Context.CloseAsync();
        }
    }

    [ChromiumFact]
    public async Task Interactive_pages_show_a_notice_when_their_script_fails_or_does_not_load()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        (string Keys, string[] Pages)[] people =
        [
            (UserBrowser.KeysOf(bidder), ["/register", "/login", "/me/certificates", SealingPageSteps.SealingPage, $"{Tender}/enquiries"]),
            (UserBrowser.KeysOf(scenario.Tenderee), [NeedsNoKeys]),
            (UserBrowser.KeysOf(scenario.Custodians[0]), ["/custody"]),
            (AdministrationScenarioTests.KeysOf(host, Role.SystemAdministrator), ["/admin/system"]),
            (AdministrationScenarioTests.KeysOf(host, Role.SecurityAdministrator), [$"/admin/parties/{bidder.Party}"]),
        ];
        foreach (var (keys, pages) in people)
        {
            var user = await UserBrowser.Open(browser, host);
            await user.LogInAndOpen(keys, "/me");
            var state = await user.Page.Context.StorageStateAsync();

            // An old browser: the script starts but hits a missing feature.
            await user.Page.Context.AddInitScriptAsync("delete globalThis.BigInt");
            foreach (var path in pages.Where(path => path != NeedsNoKeys))
            {
                await user.GoTo(path);
                await user.Page.Locator(".stopped").GetByText("浏览器太旧").WaitForAsync();
                await user.SaveScreenshot($"stopped{path.Replace('/', '-')}");
            }

            // The browser cannot parse the script or has scripts disabled, so nothing runs.
            await using var scriptless = await browser.NewContextAsync(new BrowserNewContextOptions { StorageState = state });
            await scriptless.RouteAsync("**/dist/*.js", route => route.AbortAsync());
            var without = await UserBrowser.Open(scriptless, host.Url);
            var page = without.Page;
            foreach (var path in pages)
            {
                await page.GotoAsync(new Uri(host.Url, path).ToString());
                await page.Locator(".needs-no-script:visible").GetByText("脚本没有运行").First.WaitForAsync();
                await page.Locator("main form.form button[type=submit]:visible").AssertCount(0);
                await without.SaveScreenshot($"no-script{path.Replace('/', '-')}");
            }

            await user.Page.Context.CloseAsync();
        }
    }
}
