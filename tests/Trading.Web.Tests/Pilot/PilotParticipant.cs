using System.Collections.Concurrent;
using System.Net;
using System.Text.RegularExpressions;
using Microsoft.Playwright;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Pilot;

/// <summary>
/// Counts one participant's interactions with the pages. Navigating to a URL counts as a click, and an automatic reload
/// counts as another page.
/// </summary>
internal sealed record UserInteractionCounts(int Pages = 0, int Clicks = 0, int Fields = 0, int KeyPickings = 0, int Passphrases = 0);

/// <summary>A person's name, organisation and passphrase-protected key file.</summary>
internal sealed record Credentials(string Name, string? Code, string Certificates, string Keys);

/// <summary>
/// A participant in the end-to-end pilot test. All browser input goes through this class, which counts the input and
/// fails the test if the page shows an error.
/// </summary>
internal sealed class PilotParticipant
{
    public const string Passphrase = "测试口令 correct horse";

    private const string Confirmation = "dialog.step-up .acts > .act:first-child:enabled";

    private const string SignedConfirmation = "dialog.step-up .acts > .act:last-child:disabled";

    private readonly ConcurrentQueue<string> _accepted = new();
    private readonly Uri _baseUrl;
    private int _pages, _lastLoadedPage, _clicks, _fields, _keyFileSelections, _passphrases;
    private bool _hasPickedToday;

    private PilotParticipant(Credentials credentials, UserBrowser browser, Uri centre)
    {
        (Credentials, Browser, _baseUrl) = (credentials, browser, centre);
        Page.DOMContentLoaded += (_, page) => Interlocked.Add(ref _pages, page.Url == "about:blank" ? 0 : 1);

        // Track page loads with an event handler, because WaitForLoadStateAsync can miss a load event that arrives
        // during the call.
        Page.Load += (_, _) => Volatile.Write(ref _lastLoadedPage, _pages);
        Page.Response += (_, response) =>
        {
            if (response is { Ok: true, Request.Method: "POST" })
            {
                _accepted.Enqueue(new Uri(response.Url).Segments[^1]);
            }
        };
    }

    public Credentials Credentials { get; }

    public UserBrowser Browser { get; }

    public IPage Page => Browser.Page;

    public UserInteractionCounts Effort => new(_pages, _clicks, _fields, _keyFileSelections, _passphrases);

    /// <summary>The number of buttons pressed that sent a command.</summary>
    public int Actions => Sent.Count;

    /// <summary>The command of each action. An action with a follow-up is listed under the follow-up.</summary>
    public List<string> Sent { get; } = [];

    /// <summary>
    /// Creates a participant whose browser simulates typing on the inbox page, which stops that page from reloading
    /// itself on a timer. This is needed because Playwright fails any navigation that coincides with such a reload.
    /// </summary>
    public static async Task<PilotParticipant> Create(Credentials credentials, UserBrowser browser, Uri centre)
    {
        await browser.Page.AddInitScriptAsync("""
            addEventListener('load', () => {
              const field = document.createElement('input');
              document.querySelector('[data-inbox=live]')?.append(field);
              field.dispatchEvent(new Event('input'));
              field.remove();
            });
            """);
        return new PilotParticipant(credentials, browser, centre);
    }

    public async Task GoTo(string path)
    {
        _clicks++;
        await Browser.GoTo(path);
    }

    /// <summary>Closes the page, as people do when their work is done.</summary>
    public Task Leave() => Page.Url == "about:blank" ? Task.CompletedTask : Page.GotoAsync("about:blank");

    /// <summary>Closes the page for the night, so that the key file must be chosen again the next day.</summary>
    public Task EndDay()
    {
        _hasPickedToday = false;
        return Leave();
    }

    public async Task Click(string selector)
    {
        _clicks++;
        await Page.Locator($"{selector} >> visible=true").First.ClickAsync();
    }

    public async Task Fill(params (string Selector, string Value)[] fields)
    {
        foreach (var (selector, value) in fields)
        {
            _fields++;
            var isChoice = await Page.Locator(selector).First.EvaluateAsync<bool>("(field) => field.matches('select')");
            await (isChoice ? Page.SelectOptionAsync(selector, value) : Page.FillAsync(selector, value));
            await Page.Locator(selector).First.BlurAsync();
        }
    }

    public Task Select(string selector, string value)
    {
        _fields++;
        return Page.SelectOptionAsync(selector, value);
    }

    public Task Attach(string selector, string name, byte[] content)
    {
        _fields++;
        return Page.SetInputFilesAsync(selector, new FilePayload { Name = name, MimeType = "application/octet-stream", Buffer = content });
    }

    /// <summary>Supplies the key file and the passphrase, but only if the page asks for them.</summary>
    public async Task Unlock()
    {
        await Page.WaitForKeysSettled();
        if (!await Page.IsVisibleAsync("#passphrase") || await Page.InputValueAsync("#passphrase") != "")
        {
            return;
        }

        if (!_hasPickedToday || !await Page.IsVisibleAsync("[data-keys] [data-held]"))
        {
            _hasPickedToday = true;
            _keyFileSelections++;
            await Browser.ChooseKeyFiles(Credentials.Keys);
        }

        _passphrases++;
        await Page.FillAsync("#passphrase", Passphrase);
    }

    public async Task LogIn()
    {
        await GoTo("/desk");
        await Unlock();
        await RunAndWaitForLoad(() => Click("#login button[type=submit]"));
    }

    /// <summary>
    /// Waits until the inbox shows a task for the command, and opens the task. Fails if the task never appears, because
    /// a real user would then be stuck.
    /// </summary>
    /// <param name="about">Text that distinguishes the task from other tasks with the same command.</param>
    public async Task OpenInboxTask(string command, string about = "")
    {
        await WaitForInbox($"(data-item|data-command)=\"{command}\"");
        var task = $".inbox :is([data-item={command}], [data-command={command}]){(about == "" ? "" : $":has-text('{about}')")}";
        if (new Uri(Page.Url).AbsolutePath != "/desk" || await Page.Locator(task).CountAsync() == 0)
        {
            await GoTo("/desk");
        }

        if (await Page.Locator($"{task} [data-do]").CountAsync() == 0)
        {
            await RunAndWaitForLoad(() => Click($"{task} a.act"));
        }
    }

    /// <summary>
    /// Waits until the inbox's HTML matches a pattern. The polling is not counted as user interaction.
    /// </summary>
    public Task WaitForInbox(string pattern) => Eventually.WaitFor($"{pattern} for {Credentials.Name}", async () =>
        Regex.IsMatch(await Read("/desk"), pattern) ? this : null);

    public async Task<string> Read(string path) =>
        WebUtility.HtmlDecode(await (await Page.APIRequest.GetAsync(new Uri(_baseUrl, path).ToString())).TextAsync());

    public async Task<byte[]> Download(string path)
    {
        var response = await Page.APIRequest.GetAsync(new Uri(_baseUrl, path).ToString());
        Assert.Equal(200, response.Status);
        return await response.BodyAsync();
    }

    /// <summary>Presses a button, confirms every dialog, and waits until the server has accepted the command.</summary>
    public async Task Send(string command, string? button = null, int times = 1)
    {
        button ??= $"[data-command={command}] [data-do]";
        await Page.Locator($"{button} >> visible=true").First.WaitForAsync();
        await Unlock();
        _accepted.Clear();
        Sent.Add(command);
        await Click(button);
        await Eventually.WaitFor($"{command} by {Credentials.Name}", async () =>
        {
            if (await Page.IsVisibleAsync($"{Confirmation}:visible, .error:visible"))
            {
                await ConfirmOrFail(command);
            }

            return _accepted.Count(one => one == command) >= times ? this : null;
        });

        // A signed confirmation stays open for half a second. Until it closes, the page's fields ignore input.
        await Page.Locator(SignedConfirmation).AssertCount(0);
    }

    /// <summary>Sends a command after which the page reloads or moves on.</summary>
    public Task Submit(string command, string? button = null) => RunAndWaitForLoad(() => Send(command, button));

    /// <summary>Submits a form that the page posts to itself, without a script.</summary>
    public Task Post(string command, string button)
    {
        Sent.Add(command);
        return RunAndWaitForLoad(() => Click(button));
    }

    /// <summary>Opens a task from the inbox and submits its form with the default values.</summary>
    public async Task CompleteTask(string command)
    {
        await OpenInboxTask(command);
        await Send(command);
    }

    public async Task RunAndWaitForLoad(Func<Task> action)
    {
        var before = _pages;
        await action();
        await Eventually.WaitFor($"the page after {Page.Url}", () => Task.FromResult(Volatile.Read(ref _lastLoadedPage) > before ? this : null));
    }

    /// <summary>Checks that the page fits a phone and a laptop, and shows neither repository paths nor placeholders.</summary>
    public async Task CheckPage(string name)
    {
        Assert.DoesNotMatch("docs/|platform default|000-00000000", await Page.InnerTextAsync("body"));
        foreach (var width in new[] { 360, 1366 })
        {
            await Page.SetViewportSizeAsync(width, 768);
            await Browser.AssertNoOverflow($"pilot-{name}-{width}");
        }
    }

    private async Task ConfirmOrFail(string command)
    {
        if (await Page.IsVisibleAsync(Confirmation))
        {
            await Browser.SaveScreenshot($"pilot-confirm-{command}");
            await Click(Confirmation);
        }

        if (await Page.IsVisibleAsync(".error:visible"))
        {
            Assert.Fail($"{command} by {Credentials.Name}: {await Page.InnerTextAsync(".error:visible")}");
        }
    }
}
