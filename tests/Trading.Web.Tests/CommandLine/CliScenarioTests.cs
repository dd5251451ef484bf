using System.Text.Json.Nodes;
using Trading.Client;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.CommandLine;

/// <summary>Bidders, custodians and an auditor use the CLI against a real centre, from registration to the verified archive.</summary>
public sealed class CliScenarioTests
{
    private static readonly string[] Lot = ["--tender", TenderApiScenario.Id.Value, "--lot", TenderApiScenario.Lot.Value];

    [Fact]
    [Trait(TestTier.Name, TestTier.Quick)]
    public async Task Bids_are_submitted_opened_and_verified_with_the_CLI()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        using var first = NewCliUser(host);
        using var second = NewCliUser(host);
        using var third = NewCliUser(host);
        using var auditor = NewCliUser(host);
        using var centre = host.Client();
        var policy = (await centre.Tender(TenderApiScenario.Id)).Policy!;
        foreach (var (bidder, number) in new[] { (first, 1), (second, 2), (third, 3) })
        {
            await RegisterAndLogIn(bidder, host, number);
            await bidder.Write("policy.txt", policy);
            await Seal(bidder, number, version: 1, priceFen: 900_000_000 + number);
            await Submit(bidder, version: 1);
        }

        var fourth = await scenario.NewBidder(4);
        await (await scenario.Seal(fourth, 1, 900_000_004)).Submit();

        // The first bidder replaces its bid and adds the transparency log's inclusion proof to its receipt. The second
        // bidder withdraws.
        await Seal(first, 1, version: 2, priceFen: 800_000_000);
        await InvalidateToken(first);
        await Submit(first, version: 2);
        await CompleteReceipt(first, host);
        await second.AssertSucceeds(["withdraw", .. Lot, .. second.Identity, "--reason", "测试撤回", "--receipt", second.PathOf("withdrawal.receipt")]);
        Assert.Contains("recorded: bid_withdrawn", second.Out, StringComparison.Ordinal);
        await second.AssertSucceeds("receipt", second.PathOf("withdrawal.receipt"), "--centre-cert", first.PathOf("centre.crt"));
        Assert.Contains("bid_withdrawn", second.Out, StringComparison.Ordinal);
        Assert.Contains("no active bid", await second.AssertFails(["withdraw", .. Lot, .. second.Identity]), StringComparison.Ordinal);

        // Run the bid opening, with two custodians and two bidders using the CLI.
        using var tenderee = await Custodian(scenario, 0);
        using var centreCustodian = await Custodian(scenario, 1);
        Assert.Contains(
            "The bid opening is at",
            await first.AssertFails(Release(first, "--encrypt-key", "keys/encrypt.key")), StringComparison.Ordinal);
        host.Clock.MoveTo(TenderApiScenario.Deadline);
        await scenario.WaitForTender("the closing", () => scenario.Custodians[0].Client.FindTask(TenderApiScenario.Id, TenderApiScenario.Lot, "sign_live_set"));
        await RunCustodyCommand("sign-live-set", tenderee, centreCustodian);
        await scenario.Organiser.Client.BeginOpening(
            TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Officer.Encryption, scenario.Supervisor.Encryption);
        Assert.Contains(
            "that you did not submit; your bid was not released for decryption",
            await first.AssertFails(Release(first, "--encrypt-key", "keys/encrypt.key", "--receipt", "v1.receipt")),
            StringComparison.Ordinal);
        await first.AssertSucceeds(Release(first, "--encrypt-key", "keys/encrypt.key", "--receipt", "v2.receipt"));
        Assert.Contains("recorded: bid_released", first.Out, StringComparison.Ordinal);

        // The third bidder submits plaintext copies instead of decrypting. A file that differs from the sealed content
        // is refused.
        string[] records = ["--seal-record", "summary-v1.seal.json", "--seal-record", "all-v1.seal.json"];
        Assert.Contains(
            "identical to the file that was sealed as bid part all",
            await third.AssertFails(Release(third, [.. records, "--copy", "summary-v1.txt", "--copy", "policy.txt"])),
            StringComparison.Ordinal);
        await third.AssertSucceeds(
            Release(third, [.. records, "--copy", "all-v1.txt", "--copy", "summary-v1.txt", "--receipt", "v1.receipt"]));
        Assert.Contains("recorded: copy_handed_in", third.Out, StringComparison.Ordinal);
        Assert.Contains(
            "[NoLiveBid", await second.AssertFails(Release(second, "--encrypt-key", "keys/encrypt.key")), StringComparison.Ordinal);
        await fourth.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, fourth.EncryptionKey);
        await scenario.Organiser.Client.Execute(TenderApiScenario.Id, new CloseWindow(TenderApiScenario.Lot));
        await RunCustodyCommand("sign-window-shut", tenderee, centreCustodian);
        await RunCustodyCommand("release", tenderee, centreCustodian);
        await AssertOpenedPrices(scenario, centre);

        // The archive proves that the opened content is what was sealed.
        var record = await new AwardApiScenario(scenario).Finish(fourth);
        await File.WriteAllBytesAsync(auditor.PathOf("record.zip"), record.ToArray());
        await Verify(auditor, first, second, third);
    }

    /// <summary>Gets keys certified by the test CA, registers and logs in.</summary>
    private static async Task RegisterAndLogIn(CliTestUser bidder, CentreHost host, int number)
    {
        var (name, code) = ($"测试投标人{number}公司", CentreHost.Code(100 + number));
        await bidder.AssertSucceeds(
            "keys", "new", "--subject", name, "--code", code, "--out", bidder.PathOf("keys"), "--server", host.Url.ToString());
        var early = await bidder.AssertFails(["login", .. bidder.Identity]);
        Assert.Contains("[", early, StringComparison.Ordinal);
        await bidder.AssertSucceeds(
            ["register", .. bidder.Identity, "--encrypt-cert", bidder.PathOf("keys/encrypt.crt"), "--name", name,
            "--contact", "测试联系人", "--phone", "000-00000000"]);
        await bidder.AssertSucceeds(["login", .. bidder.Identity]);
        Assert.Contains($"logged in as {code} (Bidder)", bidder.Out, StringComparison.Ordinal);
        using var client = host.Client();
        await bidder.Write("centre.crt", (await client.Centre()).ToPem());
        await bidder.Write("log.vkey", (await client.LogKey()).ToString());
    }

    /// <summary>Invalidates the cached token, as a revocation would, so that the CLI must log in again.</summary>
    private static async Task InvalidateToken(CliTestUser bidder)
    {
        var path = Assert.Single(Directory.GetFiles(bidder.PathOf("settings/tokens")));
        var cached = JsonNode.Parse(await File.ReadAllTextAsync(path))!;
        cached["Token"] = "a-token-of-nobody";
        await File.WriteAllTextAsync(path, cached.ToJsonString());
    }

    private static async Task Seal(CliTestUser bidder, int number, int version, long priceFen)
    {
        var list = $"{{\"days\":300,\"manager\":\"测试项目经理\",\"price_fen\":{priceFen}}}";
        var documents = string.Concat(Enumerable.Repeat($"测试投标人{number} 第{version}版\n", 10_000));
        foreach (var (part, content) in new[] { ("summary", list), ("all", documents) })
        {
            var file = await bidder.Write($"{part}-v{version}.txt", content);
            await bidder.AssertSucceeds(
                "seal", file, "--tender", TenderApiScenario.Id.Value, "--lot", TenderApiScenario.Lot.Value, "--part", part,
                "--bidder", CentreHost.Code(100 + number), "--version", $"{version}", "--policy", bidder.PathOf("policy.txt"),
                "--bidder-cert", bidder.PathOf("keys/encrypt.crt"), "-o", bidder.PathOf($"{part}-v{version}.bidseal"));
        }
    }

    private static async Task Submit(CliTestUser bidder, int version)
    {
        var receipt = bidder.PathOf($"v{version}.receipt");
        await bidder.AssertSucceeds(
            ["submit", .. Lot, .. bidder.Identity, "--version", $"{version}", "--encrypt-cert", bidder.PathOf("keys/encrypt.crt"),
            "--receipt", receipt, bidder.PathOf($"summary-v{version}.bidseal"), bidder.PathOf($"all-v{version}.bidseal")]);
        var record = Receipt.Parse(await File.ReadAllTextAsync(receipt)).Record;
        Assert.Equal(version, record.Version);
        Assert.Equal(["summary", "all"], record.Parts.Select(p => p.Part));
    }

    private static async Task CompleteReceipt(CliTestUser bidder, CentreHost host)
    {
        var path = bidder.PathOf("v2.receipt");
        string[] check =
        [
            "receipt", path, "--centre-cert", bidder.PathOf("centre.crt"), "--file", bidder.PathOf("summary-v2.bidseal"),
            "--file", bidder.PathOf("all-v2.bidseal"),
        ];
        await host.WaitForPublicLog();
        await bidder.AssertSucceeds([.. check, "--server", host.Url.ToString()]);
        Assert.NotNull(Receipt.Parse(await File.ReadAllTextAsync(path)).Proof);
        await bidder.AssertSucceeds([.. check, "--log-key", bidder.PathOf("log.vkey")]);
        Assert.Contains("holds: the log ", bidder.Out, StringComparison.Ordinal);
        Assert.Contains("summary-v2.bidseal is part summary", bidder.Out, StringComparison.Ordinal);
        Assert.Contains(
            "is not listed in this receipt",
            await bidder.AssertFails("receipt", path, "--centre-cert", bidder.PathOf("centre.crt"), "--file", bidder.PathOf("all-v1.bidseal")),
            StringComparison.Ordinal);
    }

    private static string[] Release(CliTestUser bidder, params string[] options) =>
    [
        "release", .. Lot, .. bidder.Identity,
        .. options.Select(o => o.StartsWith("--", StringComparison.Ordinal) ? o : bidder.PathOf(o)),
    ];

    private static async Task<CliTestUser> Custodian(TenderApiScenario scenario, int index)
    {
        var (cli, person) = (NewCliUser(scenario.Host), scenario.Custodians[index]);
        await cli.WriteKeyFiles(
            (Sm2PrivateKey)person.Identity.Key, person.Identity.Certificate, person.EncryptionKey, person.Encryption);
        return cli;
    }

    private static async Task RunCustodyCommand(string subcommand, params CliTestUser[] custodians)
    {
        foreach (var custodian in custodians)
        {
            string[] key = subcommand == "release" ? ["--encrypt-key", custodian.PathOf("keys/encrypt.key")] : [];
            await custodian.AssertSucceeds(["custody", subcommand, .. Lot, .. custodian.Identity, .. key]);
            Assert.Contains("recorded: ", custodian.Out, StringComparison.Ordinal);
        }
    }

    private static async Task AssertOpenedPrices(TenderApiScenario scenario, CentreClient centre)
    {
        var room = await scenario.WaitForTender("the opening", async () =>
            await centre.Opening(TenderApiScenario.Id, TenderApiScenario.Lot) is { Phase: OpeningPhase.PriceReading } open ? open : null);
        Assert.Equal(
            [(1, 800_000_000), (3, 900_000_003), (4, 900_000_004)],
            room.Rows.Select(r => (Bidder: r.Bidder.Value, r.Price!.Value.Fen)).Order()
                .Select(r => (Enumerable.Range(1, 4).Single(n => CentreHost.Code(100 + n) == r.Bidder), r.Fen)));
    }

    private static async Task Verify(CliTestUser auditor, CliTestUser first, CliTestUser second, CliTestUser third)
    {
        string[] verify = ["verify", auditor.PathOf("record.zip"), "--log-key", first.PathOf("log.vkey")];
        string[] all = [first.PathOf("v1.receipt"), first.PathOf("v2.receipt"), second.PathOf("v1.receipt"), third.PathOf("v1.receipt")];
        await auditor.AssertSucceeds([.. verify, .. all.SelectMany(r => new[] { "--receipt", r })]);
        Assert.Contains(" 0 failed", auditor.Out, StringComparison.Ordinal);
        Assert.All(all, path => Assert.Contains($"holds  {path}: ", auditor.Out, StringComparison.Ordinal));

        // Putting another bid's file digest into the receipt breaks the centre's signature.
        var text = await File.ReadAllTextAsync(all[1]);
        var (own, other) = (FileOf(text), FileOf(await File.ReadAllTextAsync(all[3])));
        Assert.Contains(own, text, StringComparison.Ordinal);
        var changed = await auditor.Write("changed.receipt", text.Replace(own, other, StringComparison.Ordinal));
        Assert.Contains(
            "the receipt was not signed by the centre that issued this archive", await auditor.AssertFails([.. verify, "--receipt", changed]), StringComparison.Ordinal);
    }

    private static string FileOf(string receipt) => Receipt.Parse(receipt).Record.Parts[0].FileSm3.ToBase64();

    private static CliTestUser NewCliUser(CentreHost host) => new(host.Url.ToString(), host.Clock);
}
