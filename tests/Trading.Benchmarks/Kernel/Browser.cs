namespace Trading.Benchmarks.Kernel;

/// <summary>Debian's Chromium: the whole one, as people have it, or else its headless shell, which the tests install.</summary>
internal static class Browser
{
    private const string Whole = "/usr/bin/chromium";

    public static readonly string Path = new[] { Whole, "/usr/bin/chromium-headless-shell" }.FirstOrDefault(File.Exists) ?? Whole;
}
