using Microsoft.Playwright;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Journeys;

/// <summary>
/// Tests the page that verifies a tender archive in the browser. The archive may come from a different trading centre.
/// </summary>
[Trait(TestTier.Gate, "true")]
public sealed class ArchiveVerificationPageTests
{
    private static readonly string ArchivePath = SamplePath("works.public.zip");

    [ChromiumTheory]
    [InlineData(1280)]
    [InlineData(360)]
    public async Task The_browser_accepts_a_valid_archive_and_rejects_a_tampered_archive(int width)
    {
        await using var host = await CentreHost.StartNew();
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await UserBrowser.Open(browser, host, width);
        var page = user.Page;
        await user.GoTo("/records");

        await page.SetInputFilesAsync("#file", ArchivePath);
        await page.Locator("[data-verdict].good").WaitForAsync();
        await page.Locator("[data-outcome=failed]").AssertCount(0);
        Assert.True(await page.Locator("[data-outcome=held]").CountAsync() >= 22);
        await page.Locator("[data-verdict]").AssertContainsText("trading verify works.public.zip");

        // Groups of checks that all pass are collapsed and show only their totals.
        await page.Locator("[data-kind=tender] [data-chapter]").AssertCount(7);
        await page.Locator("[data-chapter][open]").AssertCount(0);
        await page.Locator("[data-kind=tender] summary").First.AssertContainsText("13 项成立");
        await user.AssertNoOverflow($"record-check-{width}");

        // Flip one bit in the middle of the archive. That byte belongs to a sealed bid file, which the zip stores
        // uncompressed.
        var changed = await File.ReadAllBytesAsync(ArchivePath);
        changed[changed.Length / 2] ^= 1;
        await Choose(page, changed);
        await page.Locator("[data-verdict].bad").WaitForAsync();
        Assert.Equal("failed", await page.Locator("[data-kind=tender] [data-check='2']").GetAttributeAsync("data-outcome"));
        await page.Locator("[data-kind=tender] [data-check='2']").AssertVisible();

        // Two groups of checks fail and are expanded, one for the changed file's digest and one for its decryption.
        await page.Locator("[data-chapter][open]").AssertCount(2);
        await user.AssertNoOverflow($"record-check-changed-{width}");

        await page.SetInputFilesAsync("#file", SamplePath("auction.timed.zip"));
        await page.Locator("[data-verdict].good").WaitForAsync();
        Assert.Equal("held", await page.Locator("[data-kind=auction] [data-check='16']").GetAttributeAsync("data-outcome"));
        await page.Locator("[data-chapter][open]").AssertCount(0);
        await page.Locator("[data-kind=auction] summary").Nth(2).ClickAsync();
        await user.AssertNoOverflow($"record-check-auction-{width}");

        await Choose(page, changed[..^100]);
        await page.GetByText("没有核验任何一项").WaitForAsync();
        await page.Locator("[data-outcome=held]").AssertCount(0);
        Assert.Empty(user.Errors);
    }

    private static string SamplePath(string name) => Path.Combine(AppContext.BaseDirectory, "vectors/closed-records", name);

    private static Task Choose(IPage page, byte[] record) => page.SetInputFilesAsync(
        "#file", new FilePayload { Name = "changed.zip", MimeType = "application/zip", Buffer = record });
}
