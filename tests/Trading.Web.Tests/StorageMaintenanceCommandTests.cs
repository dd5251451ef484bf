using Trading.Grains.Tenders;
using Trading.Web.Platform.Identity;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests;

/// <summary>Tests the operator's CLI commands for backup, restore and moving documents.</summary>
public sealed class StorageMaintenanceCommandTests
{
    private const string NewLogOrigin = "--Log:Origin=trading.localhost/sm3/2";

    [Fact]
    public async Task A_live_backup_is_restored_with_relocated_documents_and_its_bids_can_be_opened()
    {
        await using var host = await CentreHost.StartNew();
        var folder = Directory.CreateTempSubdirectory("trading-backup-");
        var (backup, keys) = (Path.Combine(folder.FullName, "backup"), Path.Combine(folder.FullName, "keys"));
        var documentsSetting = $"--Documents:Place={folder.CreateSubdirectory("shared").FullName}";
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidders = new List<TestUser>();
        for (var i = 1; i <= 3; i++)
        {
            bidders.Add(await scenario.NewBidder(i));
            await (await scenario.Seal(bidders[^1], 1, 900_000_000 + i)).Submit();
        }

        Assert.Equal(0, Run("--backup", backup, "--keys", keys, "--data", host.Data).Code);
        await host.Restart(
            () =>
            {
                Directory.Delete(host.Data, recursive: true);
                Assert.Equal(0, Run("--restore", backup, "--keys", keys, "--data", host.Data, NewLogOrigin).Code);
                Assert.Equal(0, Run("--move-documents", "--data", host.Data, documentsSetting).Code);
                return Task.CompletedTask;
            },
            NewLogOrigin, documentsSetting);
        await host.WaitUntilIdle();

        // After a restore, bidding cannot close until the supervisor and the tenderee have decided.
        var supervisor = scenario.Supervisor.Client;
        var lost = Assert.Single((await supervisor.Tender(scenario.Tender)).LostPeriods ?? []);
        await supervisor.Execute(scenario.Tender, new DecideLostPeriod(lost.Until, IsConfirmed: true, "磁盘损坏属实"));
        await scenario.Tenderee.Client.Execute(scenario.Tender, new KeepDeadline("距截止时间尚早，不顺延"));
        await scenario.Open(bidders);
        folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("--backup")]
    [InlineData("--backup", "--data", "x")]
    public void A_command_without_its_folder_argument_is_refused(params string[] args) =>
        Assert.Contains("needs a folder", Assert.Throws<InvalidDataException>(() => Run(args)).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("log.key")]
    [InlineData("log.crt")]
    [InlineData("centre.sign.key", "centre.sign.crt")]
    public void An_incomplete_key_folder_is_refused_and_no_key_is_created_or_overwritten(params string[] missing)
    {
        var data = Directory.CreateTempSubdirectory("trading-keys-");
        var keys = data.CreateSubdirectory("keys");
        File.WriteAllText(Path.Combine(data.FullName, "data.key"), "");
        foreach (var name in new[] { "centre.sign", "centre.encrypt", "log" }.SelectMany(name => new[] { $"{name}.key", $"{name}.crt" }).Except(missing))
        {
            File.WriteAllText(Path.Combine(keys.FullName, name), name);
        }

        var before = keys.GetFiles().Length;
        var refused = Assert.Throws<InvalidDataException>(() => new KeyFolder(keys.FullName));
        Assert.EndsWith($"{missing[0]} is missing: restore all of keys/ from its backup. Nothing was changed.", refused.Message, StringComparison.Ordinal);
        Assert.Equal(before, keys.GetFiles().Length);
        data.Delete(recursive: true);
    }

    private static (int Code, string Said) Run(params string[] args)
    {
        var output = new StringWriter();
        return (StorageMaintenanceCommand.Run(args, output, output, TimeProvider.System), output.ToString());
    }
}
