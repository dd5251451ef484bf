using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// Remembers which elements have had an accessibility check, so that headers, menus and rows shared by many pages are
/// checked only once. The same element on the same background gives the same result in either language and at any
/// width.
/// </summary>
internal sealed class AccessibilityCheckCache
{
    private readonly ConcurrentDictionary<string, bool> _checkedFingerprints = [];

    /// <summary>Text and background combinations known to have enough contrast. Measuring it takes two thirds of the checking time.</summary>
    private readonly ConcurrentDictionary<string, bool> _legible = new() { [""] = true };

    /// <summary>
    /// Runs the accessibility check on the page's elements that have not been checked before, and returns the
    /// violations.
    /// </summary>
    public async Task<string[]> FindNewViolations(IPage page)
    {
        var fingerprints = await BrowserPageChecks.ElementFingerprints(page);
        var newIndexes = Enumerable.Range(0, fingerprints.Length).Where(index => _checkedFingerprints.TryAdd(fingerprints[index].Form, true)).ToArray();
        if (newIndexes.Length == 0)
        {
            return [];
        }

        var verdict = await BrowserPageChecks.CheckAccessibility(page, newIndexes, [.. newIndexes.Where(index => !_legible.ContainsKey(fingerprints[index].Ink))]);
        foreach (var contrastKey in verdict.Legible)
        {
            _legible[contrastKey] = true;
        }

        return verdict.Faults;
    }
}
