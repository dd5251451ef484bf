using System.Text;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.Logging;
using Trading.Grains.Documents;
using Trading.Silo.Storage;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Secrecy;

/// <summary>
/// Tests that someone who steals the data directory, a backup or the log, but not <c>data.key</c>, finds no
/// confidential text in them.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class StolenDiskTests : IDisposable
{
    private const string BidText = "测试投标文件的机密正文";
    private const string Account = "6222020000000012345";

    private readonly DirectoryInfo _backups = Directory.CreateTempSubdirectory("trading-stolen-");

    public void Dispose() => _backups.Delete(recursive: true);

    [Fact]
    public async Task Files_on_disk_do_not_reveal_bidders_identities_or_decrypted_bid_contents_or_account_numbers()
    {
        using var log = new CapturedLog(withExceptions: true);
        await using var host = await CentreHost.StartNew(builder => builder.Logging.AddProvider(log).AddFilter<CapturedLog>("Trading", LogLevel.Information));
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        TestUser[] bidders = [await scenario.NewBidder(1), await scenario.NewBidder(2), await scenario.NewBidder(3)];
        string[] codes = [.. bidders.Select(bidder => bidder.Party.Value)];
        var registered = BackUp(host, "registered");
        foreach (var bidder in bidders)
        {
            await bidder.Client.Login(bidder.Identity);
            await bidder.Client.Follow(scenario.Tender);
            await (await scenario.Seal(bidder, 1, 900_000_000, Encoding.UTF8.GetBytes(BidText + bidder.Party))).Submit();
        }

        // Registration is public. Logging in, following and bidding must add no row that names a bidder.
        var submitted = BackUp(host, "submitted");
        Assert.NotEmpty(RowsWith(registered, codes));
        Assert.Equal(RowsWith(registered, codes), RowsWith(submitted, codes));
        Assert.All(FilesWith(host.Data, codes), name => Assert.Matches(@"^(journal|views)\.db", name));
        using (var journal = Open(submitted))
        {
            // The login before each bid is stored under a unique stream name, so it cannot be linked to other rows.
            Assert.Equal([1L, 1L, 1L], journal.ReadRows(
                """
                select (select count(*) from event where stream = (
                  select stream from event where position < bid.position and stream like 'access-%' order by position desc limit 1))
                from event bid where type = 'bid_submitted'
                """,
                row => row.GetInt64(0)));
        }

        await scenario.Open(bidders);
        await scenario.Organiser.Client.Upload(new MemoryStream(Encoding.UTF8.GetBytes($"付款账号\n{Account}")), DocumentClass.Restricted);
        await scenario.Organiser.Client.Upload(new MemoryStream("public control text"u8.ToArray()), DocumentClass.Public);
        foreach (var folder in new[] { host.Data, BackUp(host, "opened") })
        {
            Assert.Single(FilesWith(folder, "public control text"));
            Assert.Empty(FilesWith(folder, [BidText, Account, .. codes.Select(code => $"access-{code}")]));
        }

        Assert.DoesNotContain(log.Lines, line => codes.Any(line.Contains));
    }

    private static SqliteConnection Open(string backup)
    {
        var journal = new SqliteConnection($"Data Source={Path.Combine(backup, "journal.db")};Mode=ReadOnly;Pooling=False");
        journal.Open();
        return journal;
    }

    private static string[] RowsWith(string backup, string[] texts)
    {
        using var journal = Open(backup);
        var rows = journal.ReadRows(
            "select cast(stream || body as blob) from event union all select cast(stream || command_id || answer as blob) from command",
            row => Encoding.Latin1.GetString(row.Bytes(0)!));
        return [.. rows.Where(row => texts.Any(row.Contains))];
    }

    private static string[] FilesWith(string folder, params string[] texts) =>
    [
        .. new DirectoryInfo(folder).EnumerateFiles("*", SearchOption.AllDirectories)
            .Where(file => file.Name is not ("node.lock" or "health.tmp") && !file.Name.StartsWith("auctions.alive", StringComparison.Ordinal))
            .Where(file => texts.Any(Encoding.UTF8.GetString(File.ReadAllBytes(file.FullName)).Contains))
            .Select(file => file.Name),
    ];

    private string BackUp(CentreHost host, string name)
    {
        var folder = Path.Combine(_backups.FullName, name);
        Assert.Equal(0, StorageMaintenanceCommand.Run(
            ["--backup", folder, "--with-recordings", "--data", host.Data], TextWriter.Null, TextWriter.Null, TimeProvider.System));
        return folder;
    }
}
