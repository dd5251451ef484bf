using Trading.Client;
using Trading.Grains.Records;
using Trading.Proofs.Records;

namespace Trading.Demo;

/// <summary>Downloads archives and receipts and verifies them offline (离线核验).</summary>
internal static class DemoVerification
{
    /// <summary>Verifies the tender's public and restricted archives, and every receipt.</summary>
    public static async Task VerifyArchivesAndReceipts(DemoTenderContext tender, IEnumerable<Receipt> receipts)
    {
        var (cast, narrator) = (tender.Cast, tender.Story);
        foreach (var (client, isRestricted) in new[] { (cast.LateBidder.Client, false), (cast.Auditor.Client, true) })
        {
            var (passed, _) = await VerifyArchive(narrator, () => client.Record(tender.Id, isRestricted), printChecks: !isRestricted);
            await narrator.Step(
                $"{(isRestricted ? "受限" : "公开")}档案：{passed} 项核验成立。",
                $"The {(isRestricted ? "restricted" : "public")} archive: {passed} checks passed, none failed.");
        }

        var (centre, log) = (await cast.LateBidder.Client.Centre(), await cast.LateBidder.Client.LogKey());
        foreach (var receipt in receipts)
        {
            if (receipt.Check(centre.PublicKey, log) is { } fault)
            {
                throw new DemoFailedException($"a receipt failed verification: {fault}");
            }
        }

        await narrator.Step("每张回执离线核验成立。", "Every receipt is verified offline.");
    }

    /// <summary>Downloads an archive once it is published, and runs all its checks.</summary>
    /// <param name="printChecks">Whether to print each check.</param>
    /// <param name="isExpected">Selects the archive to wait for; null accepts any.</param>
    /// <returns>
    /// The number of checks that passed, and the number that cannot run until sealed data is decrypted.
    /// </returns>
    public static async Task<(int Held, int Waiting)> VerifyArchive(
        DemoNarrator narrator, Func<Task<Stream>> download, bool printChecks, Func<PublishedRecord, bool>? isExpected = null)
    {
        var (passed, waiting) = (0, 0);
        using var record = await WaitForArchive(download, isExpected);
        await foreach (var check in ArchiveVerifier.VerifyAsync(record))
        {
            if (check.IsFailed)
            {
                throw new DemoFailedException($"check {check.Number} {check.Id}: {check.Detail}");
            }

            passed += check.Outcome == CheckOutcome.Held ? 1 : 0;
            waiting += check.Outcome == CheckOutcome.NotYet ? 1 : 0;
            if (printChecks)
            {
                narrator.PrintLine($"{check.Number,2} {(check.Outcome == CheckOutcome.Held ? "✓" : "–")} {check.Chinese}  {check.English}");
            }
        }

        return (passed, waiting);
    }

    /// <summary>
    /// Waits for the tender's archive, which the centre timestamps in the background. If the demo's clock jumped first,
    /// the award would be timestamped weeks late.
    /// </summary>
    public static async Task WaitUntilTimestamped(DemoTenderContext tender) =>
        (await WaitForArchive(() => tender.Cast.LateBidder.Client.Record(tender.Id, false), isExpected: null)).Dispose();

    private static async Task<PublishedRecord> WaitForArchive(Func<Task<Stream>> download, Func<PublishedRecord, bool>? isExpected)
    {
        PublishedRecord? record = null;
        await DemoTenderContext.WaitUntil(
            async () =>
            {
                try
                {
                    var zip = new MemoryStream();
                    await using (var content = await download())
                    {
                        await content.CopyToAsync(zip);
                    }

                    record?.Dispose();
                    record = ArchiveKinds.Open(zip);
                    return isExpected?.Invoke(record) ?? true;
                }
                catch (CentreRefusedException e) when (e.Problem.Status == 404)
                {
                    return false;
                }
            },
            "the archive to be published");
        return record!;
    }
}
