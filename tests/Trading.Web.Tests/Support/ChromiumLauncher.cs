using System.Runtime.CompilerServices;
using Microsoft.Playwright;
using Xunit.v3;

namespace Trading.Web.Tests.Support;

/// <summary>
/// Launches Debian's Chromium: the headless shell if installed, otherwise the full browser, which needs twice the CPU time. If
/// both are missing, browser tests are skipped with a reason.
/// </summary>
internal static class ChromiumLauncher
{
    private const string FullBrowserPath = "/usr/bin/chromium";

    /// <summary>
    /// The Chromium features to disable. Without RenderDocument a tab keeps its frame across navigations, which saves
    /// an eighth of the CPU time. This list replaces Playwright's own, so it repeats the features that Playwright
    /// disables for page automation.
    /// </summary>
    private const string DisabledFeatures = "RenderDocument,AvoidUnnecessaryBeforeUnloadCheckSync,AvoidCorsURLLoaderRestartOnRedirect,"
        + "BlockOriginHeaderModificationOnRedirect,HttpsUpgrades,PaintHolding,ThirdPartyStoragePartitioning,"
        + "MediaRouter,NetworkTimeServiceQuerying,OptimizationHints,Translate";

    /// <summary>Allocator hardening and trimming, which pages cannot observe. Disabling them saves 3% of the CPU time.</summary>
    private const string AllocatorFeatures = "PartitionAllocBackupRefPtr,PartitionAllocMemoryReclaimer,PartitionAllocSchedulerLoopQuarantine,"
        + "PartitionAllocWithAdvancedChecks,PartitionAllocEventuallyZeroFreedMemory";

    /// <summary>
    /// Chromium arguments that leave no memory for rasterising, which saves a fifth of the CPU time. Layout, painting
    /// and input still work. The tiles are large, so that none fits into that memory and a frame has few to draw.
    /// </summary>
    private static readonly string[] NoRasterArgs =
    [
        "--force-gpu-mem-available-mb=1", "--default-tile-width=2048", "--default-tile-height=2048",
        "--max-untiled-layer-width=2048", "--max-untiled-layer-height=2048",
    ];

    /// <summary>
    /// Chromium arguments that keep a context in one renderer process, which retains its fonts and compiled scripts and so
    /// needs no serialized code cache. Contexts still never share a process. This saves a seventh of the CPU time.
    /// </summary>
    private static readonly string[] OneRendererArgs = ["--renderer-process-limit=1", "--disable-site-isolation-trials", "--v8-cache-options=none"];

    /// <summary>
    /// V8 options for pages that live a few seconds: no mid-tier compilation, full optimization only of very hot functions, and
    /// no full collection of a small heap.
    /// </summary>
    private const string ShortLivedPagesArg = "--js-flags=--no-maglev --invocation-count-for-turbofan=30000 --initial-old-space-size=256";

    public static readonly string Path = new[] { "/usr/bin/chromium-headless-shell", FullBrowserPath }.FirstOrDefault(File.Exists) ?? FullBrowserPath;

    /// <summary>
    /// The browser that all tests share, because starting it costs a second of CPU time. It exits with the test
    /// process.
    /// </summary>
    private static readonly Lazy<Task<IBrowser>> _browser = new(Start);

    public static string? SkipReason => File.Exists(Path) ? null : $"{Path} is missing.";

    public static async Task<SharedBrowserScope> OpenScope() => new SharedBrowserScope(await _browser.Value);

    private static async Task<IBrowser> Start()
    {
        var playwright = await Playwright.CreateAsync();
        return await playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = Path,

            // Running the GPU and network services in the browser process saves an eighth of its CPU time.
            Args =
            [
                "--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--in-process-gpu", "--enable-features=NetworkServiceInProcess2",
                "--num-raster-threads=1", $"--disable-features={DisabledFeatures},{AllocatorFeatures}", ShortLivedPagesArg, .. OneRendererArgs,
                .. ScreenshotOutput.Folder is null ? NoRasterArgs : [],
            ],
        });
    }
}

/// <summary>A fact that needs a browser.</summary>
internal sealed class ChromiumFactAttribute : FactAttribute, ITraitAttribute
{
    public ChromiumFactAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => Skip = ChromiumLauncher.SkipReason;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TestTier.ExtendedTraits;
}

/// <summary>A theory that needs a browser.</summary>
internal sealed class ChromiumTheoryAttribute : TheoryAttribute, ITraitAttribute
{
    public ChromiumTheoryAttribute([CallerFilePath] string? sourceFilePath = null, [CallerLineNumber] int sourceLineNumber = -1)
        : base(sourceFilePath, sourceLineNumber) => Skip = ChromiumLauncher.SkipReason;

    public IReadOnlyCollection<KeyValuePair<string, string>> GetTraits() => TestTier.ExtendedTraits;
}
