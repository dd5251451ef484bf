using Trading.Grains.Dossiers;
using Trading.Grains.Records;

namespace Trading.Demo.Onsite;

/// <summary>Demonstrates the on-site dossier (现场记录卷宗): it is built, countersigned, then downloaded and verified offline by the auditor.</summary>
internal static class DemoDossier
{
    public static async Task Run(DemoTenderContext tender, string data)
    {
        var (cast, narrator, officer) = (tender.Cast, tender.Story, tender.Cast.Attestation.Client);
        narrator.Chapter("卷宗", "The dossier");
        var (passed, _) = await DemoVerification.VerifyArchive(narrator, () => cast.LateBidder.Client.Record(tender.Id, false), printChecks: false);
        await narrator.Step(
            $"项目归档，公开档案 {passed} 项核验成立，其中有暗标的逐项排序。",
            $"The tender is archived. Its public archive passes {passed} checks, including the check of the blind ordering.");
        await DemoTenderContext.WaitUntil(async () => !(await officer.Dossier(tender.Id)).Lots.IsEmpty, "the dossier to be started");
        await officer.MakeVolume(tender.Id, DemoTenderContext.Lot);
        await officer.CountersignVolume(tender.Id, DemoTenderContext.Lot, 1);
        var dossier = await officer.Dossier(tender.Id);
        var (lot, missing) = (dossier.Lots[0], dossier.Lots[0].Missing ?? []);
        await narrator.Step(
            $"卷宗自动汇集，见证员会签：{lot.Volumes[0].Files} 个文件，保存至 {dossier.KeptThrough:yyyy-MM-dd}。演示里没有的，卷宗照实列出：{string.Join("、", missing.Select(gap => gap.Text))}。",
            $"The dossier is compiled and countersigned: {lot.Volumes[0].Files} files, retained through {dossier.KeptThrough:yyyy-MM-dd}. It lists the items missing from this demo: {string.Join(", ", missing.Select(gap => gap.Code))}.");

        var path = PathIn(data);
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        await using (var file = File.Create(path))
        await using (var volume = await cast.Auditor.Client.Volume(tender.Id, DemoTenderContext.Lot, 1))
        {
            await volume.CopyToAsync(file);
        }

        await Verify(narrator, path);
    }

    /// <summary>Returns the path at which the auditor's downloaded copy of the dossier is saved.</summary>
    public static string PathIn(string data) => Path.GetFullPath(Path.Combine(data, "copies", $"{DemoScenario.Tender}.dossier.zip"));

    private static async Task Verify(DemoNarrator narrator, string path)
    {
        await using var file = File.OpenRead(path);
        using var opened = DossierZipReader.Open(file, () => new MemoryStream());
        var checks = await DossierVerifier.VerifyAsync(opened);
        if (checks.FirstOrDefault(check => check.Outcome != CheckOutcome.Held) is { } other)
        {
            throw new DemoFailedException($"check {other.Number} {other.Id} of the dossier: {other.Detail}");
        }

        await narrator.Step(
            $"审计人员取走一份，离线核验：{checks.Length} 项全部成立。",
            $"The auditor downloads a copy and verifies it offline: all {checks.Length} checks passed.");
        foreach (var check in checks)
        {
            narrator.PrintLine($"{check.Number,2} ✓ {check.Chinese}  {check.English}");
        }

        narrator.PrintLine($"trading dossier verify {path}");
    }
}
