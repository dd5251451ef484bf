namespace Trading.Web.Tests.Support;

/// <summary>
/// Patches the Playwright driver in the build output to speed up browser tests. Playwright sends its 330 KB selector
/// engine to every document, and recompiling it takes a third of a page load's CPU time. No option prevents this, so
/// the patch registers the unchanged engine once per tab, which lets Chromium cache the compiled code.
/// </summary>
internal static class PlaywrightDriver
{
    private const string Engine = "globalThis.cachedSelectorEngine";

    /// <summary>
    /// The names of two variables in Playwright's bundled JavaScript: the selector engine's source, and the expression
    /// that instantiates the engine.
    /// </summary>
    private const string Source = "source5", Expression = "source14";

    private static readonly (string Old, string New)[] Edits =
    [
        // Register the selector engine once per tab. Fall back to sending its full source if a document did not run the
        // registered script, for example because scripts are disabled.
        (
            $"this.rawEvaluateHandle({Expression}).then(",
            $$"""
            ((this.delegate._client.engines ??= {})[this.world] ??= this.delegate._client.send("Page.addScriptToEvaluateOnNewDocument", {
                source: "{{Engine}} = (module) => {" + {{Source}} + "\n}",
                worldName: this.world === "utility" ? this.frame._page.delegate.utilityWorldName : undefined,
                runImmediately: true,
            }))
                .then(() => this.rawEvaluateHandle({{Expression}}.replace({{Source}}, "{{Engine}}(module);")))
                .catch(() => this.rawEvaluateHandle({{Expression}})).then(
            """),

        // Disable element previews: they only label a handle in a debugger, and would load the selector engine into the
        // page's own script context.
        ("this._initializePreview()", "Promise.resolve()"),

        // Do not build an accessibility tree of the page each time a retrying assertion is not yet true. The failure message
        // still has the expected and the received value.
        ("this._ariaSnapshotForExpect(element, options, frameVisible)", "void 0"),
    ];

    public static void CacheSelectorEngine()
    {
        var path = Path.Combine(AppContext.BaseDirectory, ".playwright", "package", "lib", "coreBundle.js");
        var driver = File.ReadAllText(path);
        if (driver.Contains(Engine, StringComparison.Ordinal))
        {
            return;
        }

        foreach (var (old, replacement) in Edits)
        {
            Assert.True(driver.AsSpan().Count(old) == 1, $"Playwright's driver has changed at '{old}'. Update or delete {nameof(PlaywrightDriver)}.");
            driver = driver.Replace(old, replacement, StringComparison.Ordinal);
        }

        // Write a temporary file and rename it, because another test process may be reading the driver.
        var edited = $"{path}.{Environment.ProcessId}";
        File.WriteAllText(edited, driver);
        File.Move(edited, path, overwrite: true);
    }
}
