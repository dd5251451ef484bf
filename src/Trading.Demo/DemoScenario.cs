using Trading.Grains.Shell;

namespace Trading.Demo;

/// <summary>The scenario of plain <c>--demo</c>: a tender, an auction and an agency selection, each verified offline.</summary>
internal static class DemoScenario
{
    /// <summary>The number of chapters, including the participants' registration before this scenario.</summary>
    public const int ChapterCount = 12;

    /// <summary>
    /// The demo tender's id. It contains no year, because commands in the README refer to its archive.
    /// </summary>
    public static readonly TenderId Tender = TenderId.Create("TEST-0001");

    /// <param name="data">The centre's data directory, which receives the receipts and archives.</param>
    public static async Task Run(DemoTenderContext tender, DemoSchedule schedule, string data)
    {
        var narrator = tender.Story;
        narrator.ChapterCount = ChapterCount;
        await DemoNotice.Run(tender, schedule);
        await DemoMessages.Subscribe(tender);
        var deposits = new DemoDeposits(tender);
        await deposits.Open();
        var bidding = new DemoBidding(tender, schedule, Path.Combine(data, "receipts"), deposits);
        await bidding.Run();
        await deposits.Pay();
        var experts = new DemoExpertDraw(tender, schedule);
        await experts.Draw();
        await bidding.Close();
        await deposits.Match();
        await DemoOpening.Run(tender);
        await deposits.Verify();
        tender = await experts.Unseal();
        await DemoAwardSteps.Evaluate(tender);
        await DemoAwardSteps.Award(tender, schedule, deposits);
        await DemoMessages.Show(tender);
        await DemoDataReporting.Run(tender);
        await DemoVerification.WaitUntilTimestamped(tender);
        await new DemoAuction(tender.Cast, tender.Clock, schedule, narrator, tender.Centre).Run();
        await new DemoAgencyMarket(tender).Run();
        await DemoContract.Perform(tender);
        narrator.Chapter("离线核验", "Independent verification", "/records");
        await DemoVerification.VerifyArchivesAndReceipts(tender, bidding.Receipts.Values);
        await experts.Verify();
        await DemoOfficialDocuments.Save(tender, Path.Combine(data, "issued"));
        var records = Path.GetFullPath(Path.Combine(data, "records"));
        narrator.PrintLine(Path.Combine(records, $"{tender.Id}.zip"));
        foreach (var other in new[] { "draws", "auctions", "selections" }
            .SelectMany(folder =>
                Directory.EnumerateFiles(Path.Combine(records, folder)).Order(StringComparer.Ordinal)))
        {
            narrator.PrintLine(other);
        }
    }
}
