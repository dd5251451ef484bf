using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Playwright;

namespace Trading.Web.Tests.Survey;

/// <summary>Checks of a page in a browser. Each returns a list of findings, which is empty on success.</summary>
internal static class BrowserPageChecks
{
    /// <summary>
    /// The maximum number of times to tab through a page whose controls change during the keyboard check. Only the last
    /// attempt's findings are reported.
    /// </summary>
    private const int MaxKeyboardPasses = 5;

    private static readonly Lazy<string> Scripts = new(() => Load("probe.js"));

    /// <summary>
    /// The source of the axe-core accessibility checker. It is a development dependency, and the application never
    /// serves it.
    /// </summary>
    private static readonly Lazy<string> Axe = new(() => Load("../../../src/Trading.Web/node_modules/axe-core/axe.min.js"));

    /// <summary>
    /// Adds the checking scripts to every page of the context. As part of an init script, axe is compiled only once per
    /// tab.
    /// </summary>
    public static Task Install(IBrowserContext context) => context.AddInitScriptAsync($"{Scripts.Value}\nprobe.loadAxe = () => {{{Axe.Value}\n}};");

    /// <summary>
    /// Returns two cache keys for each element of the page. <c>Form</c> covers the properties that affect accessibility
    /// rules. <c>Ink</c> covers those that affect text contrast, if the element has text.
    /// </summary>
    public static async Task<(string Form, string Ink)[]> ElementFingerprints(IPage page) =>
        [.. (await RunProbe(page, "forms")).Select(line => line.Split(' ')).Select(words => (words[0], words[1]))];

    /// <summary>Runs the automated checks for WCAG 2.1, levels A and AA.</summary>
    public static async Task<string[]> CheckAccessibility(IPage page) => (await CheckAccessibility(page, [], [])).Faults;

    /// <summary>Checks the elements with these indexes in <see cref="ElementFingerprints"/>, or all elements if none is given.</summary>
    /// <param name="unmeasured">Those of the given indexes whose text contrast must be measured.</param>
    public static async Task<AccessibilityResult> CheckAccessibility(IPage page, int[] indexes, int[] unmeasured)
    {
        // Load the axe accessibility checker only on demand, because it is half a megabyte and most pages have no
        // unchecked elements.
        if (!await page.EvaluateAsync<bool>("'axe' in globalThis || (probe.loadAxe?.(), 'axe' in globalThis)"))
        {
            await page.EvaluateAsync(Axe.Value);
        }

        return await RunProbe<AccessibilityResult>(page, "rules", $"[{string.Join(',', indexes)}], [{string.Join(',', unmeasured)}]");
    }

    /// <summary>Checks the title, single heading, language, labels and horizontal overflow.</summary>
    public static Task<string[]> CheckLayout(IPage page) => RunProbe(page, "frame");

    /// <summary>Returns the runs of Chinese characters in the page's own text, with their locations.</summary>
    public static Task<string[]> FindChineseText(IPage page) => RunProbe(page, "chinese");

    /// <summary>Internal codes, JSON paths and English words on a Chinese page.</summary>
    public static Task<string[]> FindInternalCodes(IPage page) => RunProbe(page, "codes");

    /// <summary>Returns the page's internal links.</summary>
    public static Task<string[]> Links(IPage page) => RunProbe(page, "links");

    /// <summary>
    /// Checks that Tab reaches every control in order with a visible focus, and that the skip link leads to the main
    /// content.
    /// </summary>
    public static async Task<string[]> CheckKeyboard(IPage page)
    {
        var found = await TabThrough(page);
        for (var passes = 1; passes < MaxKeyboardPasses && found.Count > 0 && await page.EvaluateAsync<bool>("probe.keysChanged()"); passes++)
        {
            await page.EvaluateAsync("probe.toStart()");
            found = await TabThrough(page);
        }

        if (await page.EvaluateAsync<bool>("probe.toSkipLink()"))
        {
            await page.Keyboard.PressAsync("Enter");
            await page.Keyboard.PressAsync("Tab");
            found.AddRange(await RunProbe(page, "skipped"));
        }
        else
        {
            found.Add("no skip link");
        }

        return [.. found];
    }

    private static async Task<List<string>> TabThrough(IPage page)
    {
        var count = await page.EvaluateAsync<int>("probe.keysBegin()");

        // Send the keys together, so that the browser does not draw a frame after each.
        await Task.WhenAll(Enumerable.Range(0, count).Select(_ => page.Keyboard.DownAsync("Tab")));
        await page.Keyboard.UpAsync("Tab");
        return [.. await RunProbe(page, "keysEnd")];
    }

    /// <summary>
    /// Checks that, with JavaScript disabled, the page has readable content and no control that does nothing.
    /// </summary>
    public static Task<string[]> CheckWithoutScript(IPage page) => RunProbe(page, "withoutScript");

    /// <summary>
    /// Checks that the page shows the tender's progress bar with exactly one stage marked as current.
    /// </summary>
    public static Task<string[]> CheckStageBar(IPage page) => RunProbe(page, "stages");

    /// <summary>
    /// Whether the page is meant for printing, because it has a print button or is laid out as a paper form.
    /// </summary>
    public static Task<bool> IsPrintable(IPage page) => page.EvaluateAsync<bool>("probe.isPaper()");

    /// <summary>Checks the print layout: no controls, no dark backgrounds and nothing cut off.</summary>
    public static Task<string[]> CheckPrintLayout(IPage page) => RunProbe(page, "paper");

    private static Task<string[]> RunProbe(IPage page, string function) => RunProbe<string[]>(page, function, "");

    private static async Task<T> RunProbe<T>(IPage page, string function, string arguments)
    {
        // Transfer the result as JSON, so that it is plain data.
        var json = await page.EvaluateAsync<string>($"async () => JSON.stringify(await probe.{function}({arguments}))");
        return JsonSerializer.Deserialize<T>(json, JsonSerializerOptions.Web)!;
    }

    /// <summary>
    /// Injects the checking scripts directly into a loaded page, such as one whose own scripts do not run.
    /// </summary>
    public static Task InstallInPage(IPage page) => page.EvaluateAsync(Scripts.Value);

    private static string Load(string path, [CallerFilePath] string here = "") =>
        File.ReadAllText(Path.Combine(Path.GetDirectoryName(here)!, path));
}

/// <summary>The result of an accessibility check.</summary>
/// <param name="Faults">The rule violations.</param>
/// <param name="Legible">
/// The cache keys of the text and background combinations that were measured to have enough contrast.
/// </param>
internal sealed record AccessibilityResult(string[] Faults, string[] Legible);
