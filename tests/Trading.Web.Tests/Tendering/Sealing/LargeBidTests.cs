using System.Globalization;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>A 50 MB bid in a browser: the page stays responsive during sealing, and the upload resumes after a reload.</summary>
public sealed class LargeBidTests(ITestOutputHelper output)
{
    private const int Size = 50 * 1000 * 1000;

    [ChromiumFact]
    public async Task Sealing_a_50_MB_bid_keeps_the_page_responsive_and_an_interrupted_upload_resumes()
    {
        var (scenario, bidder) = await SealingPageSteps.StartWithBidder();
        await using var host = scenario.Host;
        await using var browser = await ChromiumLauncher.OpenScope();
        var user = await SealingPageSteps.OpenSealingPage(browser, host, bidder);
        var page = user.Page;
        var file = Path.Combine(Directory.CreateTempSubdirectory("trading-bid-").FullName, "bid.zip");
        await File.WriteAllBytesAsync(file, SealingPageSteps.Zip(Size));
        await SealingPageSteps.FillList(page);
        await page.SetInputFilesAsync("#bid-file", file);
        await user.ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await page.FillAsync("#passphrase", SealingPageSteps.Passphrase);

        await page.EvaluateAsync(Heartbeat);
        await SealingPageSteps.Seal(page);
        var beats = await page.EvaluateAsync<double[]>("() => window.beats()");
        var (median, p99) = (Percentile(beats, 0.5), Percentile(beats, 0.99));
        output.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"event loop while sealing: median {median:F0} ms, p99 {p99:F0} ms, {beats.Length} beats"));
        Assert.True(beats.Length > 20, $"{beats.Length} beats: nothing was measured");
        Assert.True(median < 200, $"median {median} ms");
        Assert.Matches("已加密", await page.Locator("[data-meter=seal] [data-text]").InnerTextAsync());
        await SealingPageSteps.Save(page);

        // The connection fails at about 60 %, and the user reloads.
        var offsets = new List<long>();
        var limit = (long)(Size * 0.6);
        await page.RouteAsync("**/api/uploads/*", async route =>
        {
            var at = long.Parse(route.Request.Headers.GetValueOrDefault("upload-offset") ?? "0", CultureInfo.InvariantCulture);
            if (route.Request.Method == "PATCH" && at >= limit)
            {
                await route.AbortAsync("connectionreset");
                return;
            }

            if (route.Request.Method == "PATCH")
            {
                offsets.Add(at);
            }

            await route.ContinueAsync();
        });
        await page.ClickAsync("[data-send]");
        await page.Locator("[data-notice=waiting]:visible").WaitForAsync();
        await page.Locator("[data-notice=waiting]").AssertContainsText("恢复后自动继续");
        var share = await page.Locator("[data-meter=upload] progress").EvaluateAsync<double>("bar => bar.value / bar.max");
        Assert.InRange(share, 0.5, 0.99);
        await page.ReloadAsync();
        await page.Locator("[data-found]:visible").WaitForAsync();
        await page.Locator("[data-found-text]").GetByText("中心已收到").WaitForAsync();
        await user.SaveScreenshot("found-after-reload");

        // The upload resumes. The connection fails again on the last chunk, whatever its size, and recovers while the page waits.
        offsets.Clear();
        limit = Size - LargestChunk;
        await page.ClickAsync("[data-go-on]");
        await page.Locator("[data-overview]:visible").AssertContainsText(Path.GetFileName(file));
        await page.Locator("[data-overview]").AssertContainsText("元整");
        await user.ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await page.ClickAsync("[data-send]");
        await page.Locator("[data-notice=waiting]:visible").WaitForAsync();
        Assert.True(offsets.Min() >= Size * 0.5, $"sent again from {offsets.Min()}");
        limit = long.MaxValue;
        await SealingPageSteps.WaitForReceipt(page);
        var list = SealingPageSteps.Unzip(await SealingPageSteps.SaveBackup(page))
            .Single(one => one.Name.Contains(".original.", StringComparison.Ordinal));
        Assert.Contains("price_fen", System.Text.Encoding.UTF8.GetString(list.Buffer), StringComparison.Ordinal);
        await page.Locator("[data-notice=partial-backup]").AssertVisible();
        Assert.Equal(1, (await bidder.Client.Mine(TenderApiScenario.Id)).OwnBids.Single().Version);
        Assert.DoesNotContain(user.Errors, text => !text.Contains("ERR_CONNECTION_RESET", StringComparison.Ordinal));
        Directory.Delete(Path.GetDirectoryName(file)!, recursive: true);
    }

    /// <summary>The largest chunk that Client/pages/upload.ts sends.</summary>
    private const long LargestChunk = 8 * 1024 * 1024;

    /// <summary>Measures the delay of the page's event loop against a 16 ms timer.</summary>
    private const string Heartbeat =
        """
        () => {
          const gaps = [];
          let last = performance.now();
          const timer = setInterval(() => {
            const now = performance.now();
            gaps.push(Math.max(0, now - last - 16));
            last = now;
          }, 16);
          window.beats = () => {
            clearInterval(timer);
            return gaps;
          };
        }
        """;

    private static double Percentile(double[] values, double share)
    {
        var sorted = values.Order().ToArray();
        return sorted[(int)Math.Min(sorted.Length - 1, sorted.Length * share)];
    }
}
