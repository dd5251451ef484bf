using System.Collections.Concurrent;
using Microsoft.Playwright;

namespace Trading.Web.Tests.Survey;

/// <summary>
/// What the rules of accessibility were asked about already. Pages share most of what they show: header, menus, panels, rows. The same thing
/// on the same ground gets the same answer, in either language and at any width, so that each is judged where it first stands.
/// </summary>
internal sealed class Judged
{
    private readonly ConcurrentDictionary<string, bool> _forms = [];

    /// <summary>Contrast takes two thirds of the rules' time. It is measured until it was found enough for these letters on these colours.</summary>
    private readonly ConcurrentDictionary<string, bool> _legible = new() { [""] = true };

    /// <summary>What breaks a rule among what is new on this page.</summary>
    public async Task<string[]> Rules(IPage page)
    {
        var forms = await Probe.Forms(page);
        var fresh = Enumerable.Range(0, forms.Length).Where(place => _forms.TryAdd(forms[place].Form, true)).ToArray();
        if (fresh.Length == 0)
        {
            return [];
        }

        var verdict = await Probe.Rules(page, fresh, contrast: fresh.Any(place => !_legible.ContainsKey(forms[place].Ink)));
        foreach (var ink in verdict.Legible)
        {
            _legible[ink] = true;
        }

        return verdict.Faults;
    }
}
