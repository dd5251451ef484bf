using System.IO.Compression;
using System.Security.Cryptography;
using Microsoft.Playwright;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Tendering.Journeys;

namespace Trading.Web.Tests.Tendering.Sealing;

/// <summary>Test files and steps for the sealing page.</summary>
internal static class SealingPageSteps
{
    public const string Passphrase = "测试口令 correct horse";

    public static string SealingPage => $"/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/bid";

    /// <summary>A zip of bid documents of the given size.</summary>
    public static byte[] Zip(int bytes, string name = "投标文件.bin")
    {
        var packed = new MemoryStream();
        using (var zip = new ZipArchive(packed, ZipArchiveMode.Create))
        {
            using var entry = zip.CreateEntry(name, CompressionLevel.NoCompression).Open();
            entry.Write(RandomNumberGenerator.GetBytes(bytes));
        }

        return packed.ToArray();
    }

    public static FilePayload Payload(string name, byte[] content) => new() { Name = name, MimeType = "application/octet-stream", Buffer = content };

    /// <summary>
    /// Starts a centre with the default tender, advances the clock into its bidding period and registers one bidder.
    /// </summary>
    public static async Task<(TenderApiScenario Play, TestUser Bidder)> StartWithBidder(params string[] settings) =>
        await AddBidder(await TenderApiScenario.Start(settings));

    /// <summary>Does the same on the given centre, for another CA or other terms.</summary>
    public static async Task<(TenderApiScenario Play, TestUser Bidder)> PublishTenderWithBidder(CentreHost host, bool isBlind = false)
    {
        var scenario = new TenderApiScenario(host) { IsBlind = isBlind };
        await scenario.Publish();
        return await AddBidder(scenario);
    }

    /// <summary>Logs in and opens the sealing page.</summary>
    public static async Task<UserBrowser> OpenSealingPage(SharedBrowserScope browser, CentreHost host, TestUser bidder)
    {
        var user = await UserBrowser.Open(browser, host);
        await user.LogInAndOpen(UserBrowser.KeysOf(bidder), "/projects");
        await user.GoTo(SealingPage);
        await user.Page.Locator("#seal [data-body]:visible").WaitForAsync();
        return user;
    }

    public static async Task FillList(IPage page)
    {
        await page.FillAsync("#list-price_fen", "9399880.00");
        await page.FillAsync("#list-days", "300");
        await page.FillAsync("#list-manager", "测试项目经理");
    }

    public static async Task Fill(UserBrowser user, TestUser bidder, byte[] zip)
    {
        await FillList(user.Page);
        await user.Page.SetInputFilesAsync("#bid-file", Payload("bid.zip", zip));
        await user.ChooseKeyFiles(UserBrowser.KeysOf(bidder));
        await user.Page.FillAsync("#passphrase", Passphrase);
    }

    public static async Task Seal(IPage page)
    {
        await page.ClickAsync("[data-seal]");
        await UserBrowser.WaitForSuccess(page.Locator("[data-meter=seal].done"), page.Locator("#seal .error"));
    }

    /// <summary>Downloads the recovery file and returns its seal records, one for each part of the bid.</summary>
    public static async Task<FilePayload[]> Save(IPage page, int parts = 2)
    {
        var records = Unzip(await Download(page, "[data-save]"));
        Assert.Equal(parts, records.Length);
        return records;
    }

    public static Task<FilePayload> SaveBackup(IPage page) => Download(page, "[data-backup-save]");

    /// <summary>Returns the files that were submitted as one part, from the bid's backup.</summary>
    public static async Task<FilePayload[]> SubmittedFiles(IPage page, string part = "all") => Unzip(
        Unzip(await SaveBackup(page)).Single(one => one.Name.EndsWith($"-{part}.original.zip", StringComparison.Ordinal)));

    public static FilePayload[] Unzip(FilePayload file)
    {
        using var zip = new ZipArchive(new MemoryStream(file.Buffer));
        return [.. zip.Entries.Select(entry =>
        {
            using var reader = new BinaryReader(entry.Open());
            return Payload(entry.FullName, reader.ReadBytes((int)entry.Length));
        })];
    }

    public static Task WaitForReceipt(IPage page) => UserBrowser.WaitForSuccess(page.Locator("[data-receipt]"), page.Locator("#seal .error"));

    private static async Task<FilePayload> Download(IPage page, string button)
    {
        var download = await page.RunAndWaitForDownloadAsync(() => page.ClickAsync(button));
        return Payload(download.SuggestedFilename, await File.ReadAllBytesAsync(await download.PathAsync()));
    }

    private static async Task<(TenderApiScenario Play, TestUser Bidder)> AddBidder(TenderApiScenario scenario)
    {
        scenario.Host.Clock.Advance(TimeSpan.FromHours(2));
        return (scenario, await scenario.NewBidder(1));
    }
}
