using Microsoft.Playwright;

namespace Trading.Web.Tests.Desks;

/// <summary>What a page shows, asked until it does: it may be loading again at the moment of a single look, and then shows nothing.</summary>
internal static class Shown
{
    /// <summary>Milliseconds that anything on a page may take.</summary>
    public const float Patience = 120_000;

    public static Task Counts(this ILocator these, int count) =>
        Assertions.Expect(these).ToHaveCountAsync(count, new LocatorAssertionsToHaveCountOptions { Timeout = Patience });

    public static Task Says(this ILocator place, string words) =>
        Assertions.Expect(place).ToContainTextAsync(words, new LocatorAssertionsToContainTextOptions { Timeout = Patience, UseInnerText = true });

    public static Task IsShown(this ILocator one) =>
        Assertions.Expect(one).ToBeVisibleAsync(new LocatorAssertionsToBeVisibleOptions { Timeout = Patience });

    public static Task IsHidden(this ILocator one) =>
        Assertions.Expect(one).ToBeHiddenAsync(new LocatorAssertionsToBeHiddenOptions { Timeout = Patience });

    /// <summary>A picture whose file came. Waiting for an expression would not do: it is evaluated again as text, which the pages forbid.</summary>
    public static Task IsLoaded(this ILocator picture) =>
        Assertions.Expect(picture).Not.ToHaveJSPropertyAsync("naturalWidth", 0, new LocatorAssertionsToHaveJSPropertyOptions { Timeout = Patience });

    /// <summary>A button or field that takes nothing now.</summary>
    public static Task IsShut(this ILocator control) =>
        Assertions.Expect(control).ToBeDisabledAsync(new LocatorAssertionsToBeDisabledOptions { Timeout = Patience });
}
