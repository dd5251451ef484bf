using System.Globalization;
using System.Text.Json.Nodes;
using Microsoft.Playwright;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Platform.Connector;

/// <summary>
/// Tests the /connector page, which checks key middleware (the local program that signs and decrypts for the browser).
/// Our own middleware must pass, and faulty middleware must fail exactly the expected checks.
/// </summary>
public sealed class ConformanceTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    [ChromiumFact]
    public async Task Our_own_key_middleware_passes_every_check_including_the_user_declining_to_sign()
    {
        var host = centre.Host;
        var person = await new TenderApiScenario(host).NewBidder(centre.NextNumber());
        await using var middleware = await KeyMiddlewareFixture.Start(
            person, host.Url, text => !text.Contains("请在中间件里拒绝", StringComparison.Ordinal));
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host);
        await Visit(userBrowser, middleware.Address);
        await userBrowser.SaveScreenshot("connector");

        Assert.Equal(Enumerable.Range(1, 13).ToDictionary(n => n, _ => "pass"), await Run(userBrowser));
        await userBrowser.Page.ClickAsync("[data-run-manual]");
        await userBrowser.Page.Locator("[data-check='14'][data-state=pass]").WaitForAsync();
        await userBrowser.SaveScreenshot("connector-passed");
        var reportText = await userBrowser.Download(userBrowser.Page.Locator("[data-report]"));
        var report = JsonNode.Parse(reportText)!;
        Assert.Equal("ca-connector-report/1", report["type"]!.GetValue<string>());
        Assert.Equal(14, report["checks"]!.AsArray().Count(check => check!["result"]!.GetValue<string>() == "pass"));
        Assert.DoesNotContain(person.Identity.Certificate.CommonName, reportText, StringComparison.Ordinal);
        Assert.Contains("not signed", middleware.TerminalOutput, StringComparison.Ordinal);
        Assert.Empty(userBrowser.Errors);
    }

    [ChromiumFact]
    public async Task A_faulty_middleware_fails_exactly_the_expected_checks()
    {
        var host = centre.Host;
        var person = await new TenderApiScenario(host).NewBidder(centre.NextNumber());
        await using var good = await KeyMiddlewareFixture.Start(person, host.Url);
        var violation = Violations[0];
        await using var faultyProxy = await ProtocolViolatingProxy.Start(good, () => violation);
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host);
        foreach (var one in Violations)
        {
            violation = one;
            await Visit(userBrowser, faultyProxy.Address);
            var failed = (await Run(userBrowser)).Where(row => row.Value == "fail").Select(row => row.Key);
            Assert.Equal($"{one.Name}: {string.Join(' ', one.Fails)}", $"{one.Name}: {string.Join(' ', failed)}");
        }

        // Middleware that signs without asking the user fails check 14, the manual check in which the user must decline
        // to sign.
        await Visit(userBrowser, good.Address);
        await userBrowser.Page.ClickAsync("[data-run-manual]");
        await userBrowser.Page.Locator("[data-check='14'][data-state=fail]").WaitForAsync();
    }

    [ChromiumFact]
    public async Task The_key_middleware_check_shows_one_failure_if_it_cannot_connect_and_refuses_non_local_addresses()
    {
        var host = centre.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host);
        await Visit(userBrowser, $"ws://127.0.0.1:{KeyMiddlewareFixture.FreePort()}");
        Assert.Equal("1 fail", string.Join(", ", (await Run(userBrowser)).Select(row => $"{row.Key} {row.Value}")));
        await userBrowser.Page.Locator("[data-check='1'] [data-detail]").AssertContainsText("请启动它");

        await userBrowser.GoTo("/connector?address=ws://192.0.2.1:17800");
        await userBrowser.Page.Locator("[role=alert]").First.AssertContainsText("只检查本机上的中间件");
        await userBrowser.Page.Locator("[data-run]").AssertDisabled();
        await userBrowser.GoTo("/connector");
        await userBrowser.Page.RunAndWaitForConsoleMessageAsync(
            () => userBrowser.Page.EvaluateAsync("() => { new WebSocket('ws://127.0.0.1:1').onerror = null; }"),
            new PageRunAndWaitForConsoleMessageOptions
            {
                Predicate = message => message.Text.Contains("Content Security Policy", StringComparison.Ordinal),
            });
    }

    [ChromiumFact]
    public async Task A_user_logs_in_through_the_key_middleware()
    {
        var port = KeyMiddlewareFixture.FreePort();
        await using var host = await CentreHost.StartNew($"--Centre:Middleware=ws://127.0.0.1:{port}");
        var person = await new TenderApiScenario(host).NewBidder(1);
        await using var middleware = await KeyMiddlewareFixture.Start(person, host.Url, _ => true, port);
        await using var browser = await ChromiumLauncher.OpenScope();
        var userBrowser = await UserBrowser.Open(browser, host);
        await userBrowser.GoTo("/login?back=/bids");
        await userBrowser.Page.CheckAsync("#source-middleware");
        await userBrowser.Page.ClickAsync("#login button[type=submit]");
        await userBrowser.Page.WaitForURLAsync(new Uri(host.Url, "/projects").ToString());
        Assert.Contains("login/1", middleware.TerminalOutput, StringComparison.Ordinal);
        Assert.Empty(userBrowser.Errors);
    }

    private static readonly ProtocolViolation[] Violations =
    [
        new("no name", [1]) { Answer = (request, answer) => [RewriteResult(request, answer, "hello", result => result.Remove("name"))] },
        new("any version", [2])
        {
            Answer = (request, answer) => IsCallTo(request, "hello") && answer.ContainsKey("error")
                ? [Result(answer, new JsonObject { ["protocol"] = "trading-ca/1", ["name"] = "any" })] : [answer],
        },
        new("one certificate", [3, 7, 8, 9, 11])
        {
            Answer = (request, answer) => [RewriteResult(request, answer, "certificates", result => result["certificates"]!.AsArray().RemoveAt(1))],
        },
        new("changes the text", [4])
        {
            Request = request =>
            {
                if (IsCallTo(request, "sign") && request["params"]?["text"] is JsonValue text && text.TryGetValue<string>(out var words))
                {
                    // Normalise by hand, because string.Normalize does nothing with invariant globalization.
                    request["params"]!["text"] = words.Replace("e\u0301", "\u00e9", StringComparison.Ordinal);
                }

                return request;
            },
        },
        new("short texts only", [5])
        {
            Request = request => IsCallTo(request, "sign") && request.ToJsonString().Length > 1_000_000 ? null : request,
            Answer = (request, answer) => [answer.Count == 0 ? Error(request!, "failed") : answer],
        },
        new("unknown is failed", [6]) { Answer = (_, answer) => [ReplaceErrorCode(answer, "unknown-certificate", "failed")] },
        new("usage is failed", [7]) { Answer = (_, answer) => [ReplaceErrorCode(answer, "wrong-usage", "failed")] },
        new("other content", [8, 11])
        {
            Answer = (request, answer) => [RewriteResult(request, answer, "open_envelope", result =>
            {
                if (result["content"] is not null)
                {
                    result["content"] = "AAAA";
                }
            })],
        },
        new("foreign is an error", [9])
        {
            Answer = (request, answer) => IsCallTo(request, "open_envelope") && answer["result"] is JsonObject result && result["content"] is null
                ? [Error(answer, "failed")] : [answer],
        },
        new("silent when malformed", [10]) { Answer = (_, answer) => answer["id"] is null ? [] : [answer] },
        new("answers twice", [11])
        {
            Answer = (request, answer) => IsCallTo(request, "open_envelope") ? [answer, (JsonObject)answer.DeepClone()] : [answer],
        },
        new("stays after close", [13])
        {
            Request = request => IsCallTo(request, "close") ? null : request,
            Answer = (request, answer) => [answer.Count == 0 ? Result(new JsonObject { ["id"] = request!["id"]!.DeepClone() }, []) : answer],
        },
        new("dies with a page", [12, 13]) { DiesWithPage = true },
    ];

    private static bool IsCallTo(JsonObject? request, string method) => request?["method"]?.ToString() == method;

    private static JsonObject RewriteResult(JsonObject? request, JsonObject answer, string method, Action<JsonObject> change)
    {
        if (IsCallTo(request, method) && answer["result"] is JsonObject result)
        {
            change(result);
        }

        return answer;
    }

    private static JsonObject Result(JsonObject answer, JsonObject result) => new() { ["id"] = answer["id"]?.DeepClone(), ["result"] = result };

    private static JsonObject Error(JsonObject of, string code) => new()
    {
        ["id"] = of["id"]?.DeepClone(), ["error"] = new JsonObject { ["code"] = code, ["message"] = "no" },
    };

    private static JsonObject ReplaceErrorCode(JsonObject answer, string from, string to) =>
        answer["error"]?["code"]?.ToString() == from ? Error(answer, to) : answer;

    private static Task Visit(UserBrowser userBrowser, string address) => userBrowser.GoTo($"/connector?address={Uri.EscapeDataString(address)}");

    /// <summary>Runs the checks and returns the state of each one that ran, by number.</summary>
    private static async Task<Dictionary<int, string>> Run(UserBrowser userBrowser)
    {
        await userBrowser.Page.ClickAsync("[data-run]");
        await userBrowser.Page.Locator("[data-summary-line]:visible").WaitForAsync();
        var found = new Dictionary<int, string>();
        foreach (var row in await userBrowser.Page.Locator("[data-check]").AllAsync())
        {
            if (await row.GetAttributeAsync("data-state") is { } state and not "not-run")
            {
                found.Add(int.Parse((await row.GetAttributeAsync("data-check"))!, CultureInfo.InvariantCulture), state);
            }
        }

        return found;
    }
}
