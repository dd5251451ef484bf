using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Trading.Demo;
using Trading.Demo.Practice;
using Trading.Grains.Evaluations;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Silo.Subscriptions;

namespace Trading.Web.Tests.Demo;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class PracticeTests
{
    private const string DeadlineStep = "Skip to the deadline and start the opening";
    private const string SkipWaitStep = "Do not wait for me: move the clock to the end of the decryption window";
    private const string ConfirmStep = "No more objections: the host and attestation officer sign the opening record";

    [Fact]
    public async Task A_new_bidder_completes_the_practice_tender_and_its_receipt_verifies_against_the_public_log()
    {
        await using var host = await PracticeTenderHost.Start();
        var newcomer = await host.Register("测试新手一公司", 1);
        var tender = host.Guide.Tender!.Value;
        var policy = Proofs.Records.PolicyRecord.Parse((await newcomer.Client.Tender(tender)).Policy!);
        var bid = await DemoBid.Seal(newcomer, policy, 90m, version: 1, RandomNumberGenerator.Fill, newcomer.EncryptionCertificates);
        var receipt = await newcomer.Client.Submit(tender, DemoTenderContext.Lot, bid.Files, newcomer.EncryptionCertificates, replaces: false);

        Assert.Equal(DeadlineStep, host.Guide.Next!.English);
        await host.RunToNextStop();
        Assert.Equal(SkipWaitStep, host.Guide.Next!.English);
        await newcomer.Client.Release(tender, DemoTenderContext.Lot, newcomer.Locks[0].Key);
        await host.Guide.RefreshNextStep();
        Assert.False(host.Guide.Next!.IsGate);
        await host.RunToNextStop();
        Assert.Equal(ConfirmStep, host.Guide.Next!.English);
        await newcomer.Client.Execute(tender, new RaiseObjection(DemoTenderContext.Lot, "测试异议"));
        await host.RunToNextStop();
        Assert.Equal(ConfirmStep, host.Guide.Next!.English);
        await host.RunToNextStop();

        Assert.True(host.Guide.IsFinished);
        var lot = (await newcomer.Client.Tender(tender)).Lots.Single();
        Assert.Equal(4, lot.Opening!.Rows.Count(row => row.State == RowState.Opened));
        Assert.Equal("已收到，将依法处理（测试答复）。", Assert.Single(lot.Opening.Objections).Answer);
        Assert.NotNull(lot.Result!.Winner);
        using var record = TenderArchive.Open(await WaitForArchive(newcomer, tender));
        Assert.Empty((await DemoRunnerTests.Verify(record)).Where(check => check.IsFailed).Select(check => check.Detail));
        var complete = await Support.Eventually.WaitFor("the receipt's leaf in the log", () => newcomer.Client.Complete(receipt));
        Assert.Null(complete.Check((await newcomer.Client.Centre()).PublicKey, await newcomer.Client.LogKey()));
    }

    [Fact]
    public async Task A_practice_tender_that_the_robots_finish_leaves_no_alert_in_either_list()
    {
        await using var host = await PracticeTenderHost.Start();
        await host.RunUntil("end");
        await host.Services.GetRequiredService<SubscriptionRuntime>().WaitUntilIdle(Support.Eventually.MaxWait);
        var supervisor = host.Guide.People!.Of(DemoVisitorRole.Supervisor);
        using var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new("Bearer", (await supervisor.Client.Login(supervisor.Identity)).Token);

        Assert.Contains((await supervisor.Client.Cards()).Cards, card => card.Row.Kind == Grains.Law.CardKind.Hint);
        foreach (var list in new[] { "supervision", "supervision?others=true" })
        {
            Assert.DoesNotContain("data-alert=", await http.GetStringAsync(list), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task An_abnormally_low_bidder_is_asked_to_clarify_before_the_review_continues()
    {
        await using var host = await PracticeTenderHost.Start();
        var newcomer = await host.Register("测试新手三公司", 3);
        var tender = host.Guide.Tender!.Value;
        var policy = Proofs.Records.PolicyRecord.Parse((await newcomer.Client.Tender(tender)).Policy!);
        var bid = await DemoBid.Seal(newcomer, policy, 40m, version: 1, RandomNumberGenerator.Fill, newcomer.EncryptionCertificates);
        await newcomer.Client.Submit(tender, DemoTenderContext.Lot, bid.Files, newcomer.EncryptionCertificates, replaces: false);

        // Advancing the practice tender is idempotent: requesting the stage at which it is already waiting changes
        // nothing.
        Assert.Equal((tender, PracticeGate.Bid), await host.RunUntil("bid"));
        Assert.Equal((tender, PracticeGate.Release), await host.RunUntil("release"));
        Assert.Equal((tender, PracticeGate.Release), await host.RunUntil("release"));
        await newcomer.Client.Release(tender, DemoTenderContext.Lot, newcomer.Locks[0].Key);
        Assert.Equal((tender, PracticeGate.Objection), await host.RunUntil("release"));
        Assert.Equal((tender, PracticeGate.Answer), await host.RunUntil("answer"));

        Assert.StartsWith("A bidder may still clarify its price", host.Guide.Next!.English, StringComparison.Ordinal);
        Assert.Contains("成本依据", Assert.Single((await newcomer.Client.Mine(tender)).Clarifications).Text, StringComparison.Ordinal);
        await newcomer.Client.AnswerClarification(tender, DemoTenderContext.Lot, 1, ["自有砂石料场（测试说明）。"]);
        Assert.Equal((tender, PracticeGate.End), await host.RunUntil("end"));
        Assert.True(host.Guide.IsFinished);
        Assert.Equal((TenderId.Create("TEST-0003"), PracticeGate.Bid), await host.RunUntil("bid"));
    }

    [Fact]
    public async Task A_failure_to_decrypt_is_attributed_to_the_bidder_and_the_other_bids_open()
    {
        await using var host = await PracticeTenderHost.Start();
        var newcomer = await host.Register("测试新手二公司", 2);
        var tender = host.Guide.Tender!.Value;
        var policy = Proofs.Records.PolicyRecord.Parse((await newcomer.Client.Tender(tender)).Policy!);
        var bid = await DemoBid.Seal(newcomer, policy, 90m, version: 1, RandomNumberGenerator.Fill, newcomer.EncryptionCertificates);
        await newcomer.Client.Submit(tender, DemoTenderContext.Lot, bid.Files, newcomer.EncryptionCertificates, replaces: false);

        await host.RunToNextStop();
        await host.RunToNextStop();
        await host.RunToNextStop();

        var rows = (await newcomer.Client.Tender(tender)).Lots.Single().Opening!.Rows;
        Assert.Equal(Attribution.Bidder, rows.Single(row => row.Bidder == newcomer.Party).Attribution);
        Assert.Equal(3, rows.Count(row => row.State == RowState.Opened));
        await host.Guide.BeginRound();
        await host.RunToNextStop();
        Assert.NotEqual(tender, host.Guide.Tender);
    }

    [Fact]
    public async Task Scripted_demo_users_skip_a_step_that_a_visitor_already_performed_with_a_demo_key()
    {
        await using var host = await PracticeTenderHost.Start();
        var tender = host.Guide.Tender!.Value;
        var pem = host.Guide.People!.KeyFileOf("custodian-1")!;
        var person = host.Guide.People.All.Single(role => role.Name == "custodian-1").Person;
        Assert.Equal(person.Certificate.Id, Certificate.FromPem(pem).Id);
        Assert.Equal(person.Certificate.PublicKey, KeyFile.Read(pem, DemoIdentities.Passphrase).PublicKey);
        Assert.Throws<FormatException>(() => KeyFile.Read(pem, "another"));
        Assert.Null(host.Guide.People.KeyFileOf("nobody"));

        await host.RunToNextStop(single: true);
        await Support.Eventually.WaitFor("the live set to be frozen", async () =>
            await person.Client.FindTask(tender, DemoTenderContext.Lot, "sign_live_set"));
        await person.Client.SignLiveSet(tender, DemoTenderContext.Lot);
        await host.Guide.RefreshNextStep();

        Assert.Contains(host.Guide.People.All.Single(role => role.Name == "custodian-3").Person.Name, host.Guide.Next!.English, StringComparison.Ordinal);
        await host.RunToNextStop();
        Assert.Equal(ConfirmStep, host.Guide.Next!.English);
    }

    [Fact]
    public async Task The_guide_reports_that_the_robots_are_locked_out_and_a_role_starts_a_new_tender()
    {
        await using var host = await PracticeTenderHost.Start();
        await host.Guide.PrepareJourney(DemoVisitorRole.Expert, CancellationToken.None);
        var (tender, spare) = (host.Guide.Tender!.Value, host.Cast.Experts[DemoParticipants.Seats]);
        var member = new CommitteeMember(spare.Certificate.Id, spare.Party, MemberKind.Expert, null);
        await host.Cast.Organisation.Client.Execute(tender, new ReplaceMember(DemoTenderContext.Lot, 1, member, ReplacementCause.Unable, "因病不能继续"));
        using var http = new HttpClient { BaseAddress = host.Url };

        Assert.Contains("上一步没有办成", await http.GetStringAsync("demo"), StringComparison.Ordinal);
        Assert.NotNull(await host.Guide.PrepareJourney(DemoVisitorRole.Bidder, CancellationToken.None));
        Assert.NotEqual(tender, host.Guide.Tender);
    }

    private static Task<MemoryStream> WaitForArchive(DemoPerson person, TenderId tender) =>
        Support.Eventually.WaitFor("the record to be published", async () =>
        {
            try
            {
                await using var record = await person.Client.Record(tender, false);
                var copy = new MemoryStream();
                await record.CopyToAsync(copy);
                copy.Position = 0;
                return copy;
            }
            catch (Trading.Client.CentreRefusedException e) when (e.Problem.Status == 404)
            {
                return null;
            }
        });
}
