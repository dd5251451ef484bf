using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Trading.Web.Tests.Survey;

/// <summary>A pool of tabs, because each new tab starts a process and reloads all scripts. A tab is cleared between users.</summary>
/// <param name="newContext">Creates a context for each tab. Tabs of one context would share a process and block each other.</param>
internal sealed class BrowserTabPool(Func<Task<IBrowserContext>> newContext)
{
    private readonly ConcurrentBag<IPage> _free = [];
    private readonly ConcurrentDictionary<IPage, EventHandler<string>> _errorHandlers = [];

    /// <summary>Takes a tab from the pool for a user.</summary>
    /// <param name="token">The user's token; null for an anonymous visitor.</param>
    /// <param name="onError">Receives script errors.</param>
    public async Task<IPage> Rent(string? token, Action<string> onError)
    {
        var tab = _free.TryTake(out var free) ? free : await (await newContext()).NewPageAsync();
        await tab.SetExtraHTTPHeadersAsync(
            token is null ? [] : new Dictionary<string, string> { ["Authorization"] = $"Bearer {token}" });
        EventHandler<string> handler = (_, error) => onError(error);
        _errorHandlers[tab] = handler;
        tab.PageError += handler;
        return tab;
    }

    /// <summary>
    /// Navigates to the address and returns the HTTP status. Reads the status from the page's Performance API, because
    /// Playwright returns no response when it cannot match the request to the navigation.
    /// </summary>
    public static async Task<int> Load(IPage tab, Uri address)
    {
        await tab.GotoAsync(address.ToString());
        var status = await tab.EvaluateAsync<int>("performance.getEntriesByType('navigation')[0].responseStatus");
        Assert.InRange(status, 200, 599);
        return status;
    }

    /// <summary>
    /// Returns a tab to the pool and stops its page's timers and reloads. A live page's reload could otherwise replace
    /// the next navigation.
    /// </summary>
    public async Task Return(IPage tab)
    {
        await tab.EvaluateAsync("""
            () => {
              sessionStorage.clear();
              navigation.addEventListener('navigate', (event) => event.navigationType === 'reload' && event.preventDefault());
              for (let timer = setTimeout(() => {}); timer > 0; timer--) clearInterval(timer);
            }
            """);
        _errorHandlers.TryRemove(tab, out var handler);
        tab.PageError -= handler;
        _free.Add(tab);
    }
}
