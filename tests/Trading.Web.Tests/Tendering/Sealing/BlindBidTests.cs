using Trading.Proofs.Records;
using Trading.Web.Tests.Desks;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Sealing;

/// <summary>暗标: the technical bid is a part of its own, which the sealing page asks for and seals with the others.</summary>
public sealed class BlindBidTests
{
    /// <summary>The next read of a file ends when the button that seals was pressed.</summary>
    private const string SlowDisk =
        """
        () => {
          const read = Blob.prototype.arrayBuffer;
          const pressed = new Promise((done) => document.querySelector('[data-seal]').addEventListener('click', () => setTimeout(done, 100)));
          Blob.prototype.arrayBuffer = function () { Blob.prototype.arrayBuffer = read; return pressed.then(() => read.call(this)); };
        }
        """;

    [ChromiumFact]
    public async Task A_technical_bid_that_is_marked_blind_is_asked_for_and_sealed_by_itself()
    {
        await using var host = await CentreHost.Begin();
        var (_, bidder) = await BidFiles.Open(host, isBlind: true);
        await using var browser = await InChromium.Visit();
        var desk = await BidFiles.Sit(browser, host, bidder);
        var page = desk.Page;
        await BidFiles.Fill(desk, bidder, BidFiles.Zip(400_000));
        await page.ClickAsync("[data-seal]");
        await page.Locator("#technical-file-error").GetByText("请选择技术标").WaitForAsync();

        // What no member could open is found before it is sealed.
        await page.SetInputFilesAsync("#technical-file", BidFiles.Payload("技术标.zip", BidFiles.Zip(200, "总平面图.dwg")));
        await page.Locator("#technical-file-error").GetByText("总平面图.dwg").WaitForAsync();
        await page.SetInputFilesAsync("#technical-file", BidFiles.Payload("旧稿.zip", BidFiles.Zip(200, "施工组织设计.pdf")));
        await page.Locator("[data-part=technical] [data-chosen]").Says("旧稿.zip");
        await desk.Picture("sealing-blind");

        // Who chooses another file and presses at once seals that one, however slow the disk is.
        await page.EvaluateAsync(SlowDisk);
        await page.SetInputFilesAsync("#technical-file", BidFiles.Payload("技术标.zip", BidFiles.Zip(200_000, "施工组织设计.pdf")));
        await BidFiles.Seal(page);
        var records = await BidFiles.Save(page, parts: 3);
        Assert.Contains(records, record => record.SuggestedFilename.EndsWith("-technical.seal.json", StringComparison.Ordinal));
        await page.ClickAsync("[data-send]");
        await BidFiles.Received(page);
        var receipt = Receipt.Parse(await desk.Download(page.Locator("[data-receipt-save]")));
        Assert.Equal(["summary", "technical", "all"], receipt.Record.Parts.Select(part => part.Part));
        Assert.InRange(receipt.Record.Parts[1].FileSize, 200_000, 400_000);
        Assert.Empty(desk.Complaints);
    }
}
