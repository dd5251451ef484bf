using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Demo;
using Trading.Demo.Methods;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Documents;
using Trading.Web.Tests.Demo;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Tendering.Talks;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class AttachmentRetentionTests
{
    [Fact]
    public async Task A_negotiation_attachment_survives_the_expiry_sweep_and_is_in_the_restricted_archive()
    {
        await using var host = await DemoHost.Start();
        var (tender, purchase, attached) = await AwardAndSweep(host);

        // Closing the purchase also verifies its public and restricted archives.
        await purchase.Close();

        using var record = await Download(host, tender, restricted: true);
        Assert.True(record.Archive.Contains(ArchivePaths.Document(attached)));
        Assert.False(record.Archive.Contains(ArchivePaths.Missing));
    }

    [Fact]
    public async Task Archives_are_still_created_when_an_attachment_was_deleted_and_the_missing_file_is_reported()
    {
        await using var host = await DemoHost.Start();
        var (tender, _, attached) = await AwardAndSweep(host);
        await host.Services.GetRequiredService<FileDocumentStore>().Delete(attached);

        tender.Clock.JumpTo(tender.Now.AddDays(28));
        await DemoAwardSteps.Archive(tender, "测试项目，不签订合同。");

        using var open = await Download(host, tender, restricted: false);
        using var restricted = await Download(host, tender, restricted: true);
        Assert.DoesNotContain(await ArchiveVerifier.VerifyAsync(open).ToListAsync(), check => check.IsFailed);
        Assert.Equal(Digest.OfUtf8($"{ArchivePaths.Document(attached)}\n"), await restricted.Archive.DigestAsync(ArchivePaths.Missing));
        var failed = Assert.Single(await ArchiveVerifier.VerifyAsync(restricted).ToListAsync(), check => check.IsFailed);
        Assert.Contains("missing from the archive", failed.Detail, StringComparison.Ordinal);
    }

    private static Task<PublishedRecord> Download(DemoHost host, DemoTenderContext tender, bool restricted) =>
        Eventually.WaitFor("the archive", async () =>
        {
            try
            {
                var zip = new MemoryStream();
                await (await host.Participants.Auditor.Client.Record(tender.Id, restricted)).CopyToAsync(zip);
                return ArchiveKinds.Open(zip);
            }
            catch (CentreRefusedException e) when (e.Problem.Status == 404)
            {
                return null;
            }
        });

    private static async Task<(DemoTenderContext Tender, DemoProcurementSteps Purchase, Digest Attached)> AwardAndSweep(DemoHost host)
    {
        var store = host.Services.GetRequiredService<FileDocumentStore>();
        var (tender, lot, suppliers) = (host.Tender("TEST-TALK-4"), DemoTenderContext.Lot, host.Participants.Bidders[..2]);
        var pack = RulePack.Load("consultation/2026");
        var purchase = new DemoProcurementSteps(tender, pack);
        await DemoNotice.Register(
            tender, "测试服务采购", pack.Name, "测试采购计划", new LotPlan(lot, "服务", DemoConsultation.Terms.Ceiling));
        await purchase.Publish(await purchase.Documents("磋商文件", DemoConsultation.Terms));
        await purchase.Respond(suppliers[0], DemoConsultation.OpeningListOf(790_000));
        await purchase.Respond(suppliers[1], DemoConsultation.OpeningListOf(775_000));
        await purchase.Decrypt(suppliers);
        var talks = new DemoNegotiationSteps(tender, purchase.ChoosePanel(3));
        await talks.Begin();
        await talks.RunRound("请说明人员安排。", "两名护理员。", [suppliers[1]]);

        var client = suppliers[0].Client;
        var attached = await client.Upload(new MemoryStream("%PDF-1.7 plan"u8.ToArray()), DocumentClass.Restricted);
        var unused = await client.Upload(new MemoryStream("%PDF-1.7 draft"u8.ToArray()), DocumentClass.Restricted);
        Talk round = (await client.Mine(tender.Id)).Talks.Single().Own.Talks[^1];
        await client.AnswerRound(tender.Id, lot, round, ["见附件。"], [new AttachedFile(attached, "服务方案.pdf")]);
        await talks.Seal(suppliers.Zip([762_000L, 741_000L]));
        await talks.Open();
        await talks.Report();
        await purchase.Award();

        tender.Clock.JumpTo(tender.Now.AddHours(25));
        await DocumentExpiryCheck.Run(host.Services);
        Assert.Null(await store.Describe(unused));
        return (tender, purchase, attached);
    }
}
