using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Grains.Draws;
using Trading.Grains.Experts;
using Trading.Grains.Records;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;
using Trading.Proofs.Primitives;
using Trading.Web.Tests.CommandLine;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

public sealed class DrawScenarioTests
{
    [Fact]
    public async Task Drawn_names_appear_nowhere_until_both_key_shares_unseal_the_list()
    {
        using var scanner = new ExpertNameLeakScanner();
        await using var host = await scanner.StartCentre();
        var tender = new TenderApiScenario(host);
        await tender.Publish();
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var scenario = new ExpertDrawScenario(tender) { PoolExperts = scanner.Experts, Notifier = notifier };
        TestUser?[] people = [null, tender.Organiser, tender.Officer, tender.Tenderee, tender.Supervisor, notifier];
        await scenario.Open();
        await scenario.Draw();

        var room = await scenario.Room;
        var record = DrawRecord.Parse(room.Record!);
        Assert.Equal(new DrawOutcome(room.Indices, room.Reserves), DrawCore.Draw(record, [.. room.Parties.Select(party => party.Reveal!.Value)]));
        await WaitForArchive(host, () => tender.Tenderee.Client.DrawRecord(ExpertDrawScenario.Id));
        await AssertHiddenFromVisitors(host);
        await scanner.AssertNothingIsShown(people);
        scanner.AssertNothingIsWritten();
        await AssertRefused("NotFound", () => tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, "测试"));
        await AssertRefused("UnsealTooEarly", () => scenario.Release(3));

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await scenario.Release(3);
        await AssertRefused("NotFound", () => tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, "测试"));
        await scenario.Release(1);
        await scenario.WaitForStage(DrawStage.Unsealed);
        await host.WaitUntilIdle();
        var indicators = host.App.Services.GetRequiredService<IExpertDrawIndex>().IndicatorsOf(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal(2, indicators.EarlyLooks);
        Assert.NotNull(indicators.LookedAt);
        await AssertRefused("ReasonNeeded", () => tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, ""));
        var names = await tender.Organiser.Client.DrawnNames(ExpertDrawScenario.Id, "组建评标委员会");
        Assert.Null(names.Fault(record, new DrawOutcome(room.Indices, room.Reserves)));
        Assert.Subset(scanner.Experts.Select(expert => expert.Number).ToHashSet(), names.Names.Select(name => ExpertEntry.Parse(name.Entry).Number).ToHashSet());
        await WaitForArchive(host, () => host.Client().DrawRecord(ExpertDrawScenario.Id), record => record.IsUnsealed);
        await scanner.AssertNothingIsShown(people);
        scanner.AssertNothingIsWritten();
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Quick)]
    public async Task A_party_can_verify_the_archive_before_unsealing_and_the_supervisor_can_verify_the_names_after()
    {
        using var scanner = new ExpertNameLeakScanner();
        await using var host = await scanner.StartCentre();
        var tender = new TenderApiScenario(host);
        await tender.Publish();
        var scenario = new ExpertDrawScenario(tender) { PoolExperts = scanner.Experts };
        using var cli = new CliTestUser(host.Url.ToString(), host.Clock);
        await scenario.Open();
        await scenario.Draw();

        await File.WriteAllBytesAsync(cli.PathOf("sealed.zip"), await WaitForArchive(host, () => tender.Tenderee.Client.DrawRecord(ExpertDrawScenario.Id)));
        await cli.AssertSucceeds("draw", "--verify", cli.PathOf("sealed.zip"));
        Assert.Contains("0 failed, 6 not applicable to this record, 5 not yet checkable", cli.Out, StringComparison.Ordinal);

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await scenario.Release(3);
        await scenario.Release(1);
        await scenario.WaitForStage(DrawStage.Unsealed);
        await File.WriteAllBytesAsync(cli.PathOf("opened.zip"), await WaitForArchive(
            host, () => tender.Supervisor.Client.DrawRecord(ExpertDrawScenario.Id, "监督核验"), record => record.IsUnsealed));
        await cli.AssertSucceeds("verify", cli.PathOf("opened.zip"));
        Assert.Contains("35 checks: 29 hold, 0 failed", cli.Out, StringComparison.Ordinal);

        await File.WriteAllBytesAsync(cli.PathOf("public.zip"), await WaitForArchive(host, () => host.Client().DrawRecord(ExpertDrawScenario.Id), record => record.IsUnsealed));
        await cli.AssertSucceeds("verify", cli.PathOf("public.zip"));
        Assert.Contains("24 hold, 0 failed, 11 not applicable", cli.Out, StringComparison.Ordinal);

        // The public records page finds the draw by its archive's digest. The statistics published in the following
        // month include the size of the expert pool.
        using var visitor = BrowserLikeHttpClient.Of(host);
        var digest = Digest.Of(await File.ReadAllBytesAsync(cli.PathOf("public.zip")));
        Assert.Contains($"href=\"/draws/{ExpertDrawScenario.Id}\"", await visitor.Http.GetStringAsync($"records?digest={digest}"), StringComparison.Ordinal);
        host.Clock.MoveTo(ExpertRules.NextMonth(ExpertDrawScenario.Meeting));
        await Eventually.WaitFor("the pool's numbers", async () =>
            (await visitor.Http.GetStringAsync("draws")).Contains($"<b>{scanner.Experts.Length}</b>", StringComparison.Ordinal) ? "" : null);

        // The server generates the archive with expert names on request and never stores it. After the supervisor's
        // download is deleted, no file may contain a name.
        File.Delete(cli.PathOf("opened.zip"));
        scanner.AssertNothingIsWritten();
    }

    /// <summary>Waits until an archive is published.</summary>
    internal static async Task<byte[]> WaitForArchive(CentreHost host, Func<Task<Stream>> download, Func<ExpertDrawArchive, bool>? condition = null)
    {
        await host.WaitUntilIdle();
        using var zip = new MemoryStream();
        await using var content = await download();
        await content.CopyToAsync(zip);
        using var record = Assert.IsType<ExpertDrawArchive>(ArchiveKinds.Open(new MemoryStream(zip.ToArray())));
        Assert.True(condition?.Invoke(record) ?? true, "The draw's archive is out of date.");
        return zip.ToArray();
    }

    [Fact]
    public async Task A_restart_during_a_draws_commit_phase_freezes_the_expert_pool_again_and_the_draw_completes()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.Open();
        await scenario.Commit(1);
        var root = (await scenario.Room).Pool!.Root;
        await host.Restart();
        await scenario.WaitForNewPool(root);
        await scenario.Draw();

        // The lot receives no bids, so it fails at the deadline, which must void a draw that is still in progress.
        foreach (var party in scenario.Parties)
        {
            await party.Client.Login(party.Identity);
        }

        var next = new ExpertDrawScenario(tender) { Number = DrawId.Create("SZ2026-001-E2") };
        await next.Begin();
        host.Clock.MoveTo(TenderApiScenario.Deadline.AddMinutes(1));
        await next.WaitForStage(DrawStage.Void);
        Assert.Equal(DrawRules.LotFailed, (await next.Room).Void!.Cause);
    }

    [Fact]
    public async Task A_sealed_list_of_drawn_experts_can_be_unsealed_after_a_restart()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var scenario = new ExpertDrawScenario(tender);
        await scenario.Open();
        await scenario.Draw();
        await host.Restart();
        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        await scenario.Release(1);
        await scenario.Release(3);
        await scenario.WaitForStage(DrawStage.Unsealed);
    }

    /// <summary>A called expert knows the meeting time, and must not find the project by it.</summary>
    private static async Task AssertHiddenFromVisitors(CentreHost host)
    {
        using var visitor = BrowserLikeHttpClient.Of(host);
        Assert.Empty(await host.Client().Draws());
        Assert.DoesNotContain(TenderApiScenario.Id.Value, await visitor.Http.GetStringAsync("draws"), StringComparison.Ordinal);
        foreach (var path in new[] { "draws/ID", "draws/ID?part=live", "draws/ID/sheet", "api/draws/ID", "api/draws/ID/record" })
        {
            using var response = await visitor.Http.GetAsync(path.Replace("ID", ExpertDrawScenario.Id.Value, StringComparison.Ordinal));
            Assert.Equal(path.StartsWith("api", StringComparison.Ordinal) ? 404 : 302, (int)response.StatusCode);
        }
    }

    private static async Task AssertRefused(string code, Func<Task> act) =>
        Assert.Equal(code, (await Assert.ThrowsAsync<CentreRefusedException>(act)).Problem.Code);
}
