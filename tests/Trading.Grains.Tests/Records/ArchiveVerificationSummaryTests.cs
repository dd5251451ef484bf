using System.IO.Compression;
using Trading.Grains.Auctions;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Records;
using static Trading.Grains.Tests.Auctions.AuctionFixture;

namespace Trading.Grains.Tests.Records;

public sealed class ArchiveVerificationSummaryTests
{
    /// <summary>
    /// Simulates a dishonest centre that removes the last offer, sells to the runner-up and signs the archive again
    /// with its own keys. The forged archive carries only an earlier timestamp, which does not cover the sale.
    /// </summary>
    [Fact]
    public async Task A_forged_sale_to_the_runner_up_passes_the_checks_but_is_reported_as_unproven_because_no_timestamp_covers_it()
    {
        var (genuine, _) = await Verify(BuildSaleArchive(offers: 3, unstamped: 0, Moments.End));
        var (forged, checks) = await Verify(BuildSaleArchive(offers: 2, unstamped: 1, Moments.Listing.AddHours(1)));

        Assert.True(genuine.IsProven);
        Assert.StartsWith($"Winner: {Bidder(3).Sign.CreditCode}", genuine.Outcome[1].English, StringComparison.Ordinal);
        Assert.StartsWith($"Winner: {Bidder(2).Sign.CreditCode}", forged.Outcome[1].English, StringComparison.Ordinal);
        Assert.Empty(forged.Failures);
        Assert.False(forged.IsProven);
        Assert.Matches("^Asset sold .*no timestamp", forged.CentresWord[0].English);
        Assert.Matches("^竞价成交.*没有时间戳", forged.CentresWord[0].Chinese);
        Assert.Contains("no bidder countersigned", forged.CentresWord[1].English, StringComparison.Ordinal);
        Assert.DoesNotContain("first timestamped", checks.Single(check => check.Id == "times").Detail, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Archive_verification_reports_a_sale_that_was_not_timestamped_until_three_days_later() => Assert.Matches(
        "^Asset sold .* 3 days later", (await Verify(BuildSaleArchive(3, 0, Moments.End.AddDays(3)))).Verdict.CentresWord[0].English);

    [Fact]
    public async Task A_changed_file_is_reported_as_a_failed_check()
    {
        using var changed = new MemoryStream();
        changed.Write(BuildSaleArchive(offers: 3, unstamped: 0, Moments.End));
        using (var zip = new ZipArchive(changed, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var file = zip.GetEntry(ArchivePaths.PrivateParts)!.Open();
            file.Seek(0, SeekOrigin.End);
            file.WriteByte((byte)' ');
        }

        var (verdict, _) = await Verify(changed.ToArray());

        Assert.False(verdict.IsProven);
        Assert.Matches(@"^Check \d+ failed: ", verdict.Failures[0].English);
    }

    internal static async Task<(ArchiveVerificationSummary Verdict, List<ArchiveCheckResult> Checks)> Verify(byte[] zip)
    {
        using var archive = ArchiveKinds.Open(new MemoryStream(zip), pinned: [.. TestParticipants.Issuers]);
        archive.StampServices = [ArchiveTimestampTests.Service.Certificate];
        var checks = await ArchiveVerifier.VerifyAsync(archive).ToListAsync();
        return (ArchiveVerificationSummary.Of(archive, checks), checks);
    }

    private static byte[] BuildSaleArchive(int offers, int unstamped, DateTimeOffset stampedAt) => TestArchiveWriter.Write(
        new RecordHead(RecordSubject.Auction, Id), StreamId.Of(AuctionGrain.Kind, Id),
        Listed(offers: offers).When(BySystem(new CloseAuction(), Moments.End)).Events, restricted: false,
        [TestParticipants.Host, TestParticipants.Reception, TestParticipants.Tenderee, TestParticipants.Supervisor, Bidder(1), Bidder(2), Bidder(3)],
        events => [(ArchivePaths.PrivateParts, PrivateEventDataFile.Write(events))],
        timestamps: tree => [ArchiveTimestampTests.Stamped(tree, stampedAt, unstamped)]);
}
