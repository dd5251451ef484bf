using System.Text.Json;
using Trading.Demo;
using Trading.Web.Tendering.Viewer;

namespace Trading.Benchmarks.Audiences;

/// <summary>
/// Simulates a committee member reading scanned bids. It sends the document viewer's requests for one page every three
/// seconds.
/// </summary>
internal static class SimulatedBidReader
{
    public const int PageBytes = 500_000;

    public static async Task Read(SimulatedPage page, BenchmarkLot lot, int pages, Task until, bool followsOcr = false)
    {
        var bids = (await page.User.Person.Client.Evaluation(lot.Tender.Id, DemoTenderContext.Lot)).Bids;
        await Task.Delay(Random.Shared.Next(3000));
        for (var turn = 0; !until.IsCompleted; turn++, await Task.Delay(3000))
        {
            var (bid, offset) = (bids[turn / pages % bids.Length], turn % pages * PageBytes);
            var file = ViewerFile.IdOf(bid.Parts.Single(part => part.Part == "all").Content, 0);
            var viewer = $"{lot.Address}/viewer?bid={bid.Bidder}&file={file}";
            foreach (var handler in offset == 0 ? ["", "Prepare", "Confirmation", "Seals"] : Array.Empty<string>())
            {
                await page.Get($"{viewer}&handler={handler}");
            }

            await page.Get($"{viewer}&handler=Bytes&ranges={offset}-{offset + PageBytes - 1}");
            if (offset == 0 || (followsOcr && turn % 3 == 0))
            {
                await page.Get($"{viewer}&handler=Scans");
            }
        }
    }

    /// <summary>Counts the pages of a lot's bids that OCR has read.</summary>
    public static async Task<int> CountRecognized(BenchmarkUser member, BenchmarkLot lot)
    {
        var bids = (await member.Person.Client.Evaluation(lot.Tender.Id, DemoTenderContext.Lot)).Bids;
        var answers = await Task.WhenAll(bids.Select(bid => member.Http.GetFromJsonAsync<JsonElement>(
            $"{lot.Address}/viewer?handler=Scans&bid={bid.Bidder}&file={ViewerFile.IdOf(bid.Parts[0].Content, 0)}")));
        return answers.Sum(answer => answer.GetProperty("read").GetInt32());
    }
}
