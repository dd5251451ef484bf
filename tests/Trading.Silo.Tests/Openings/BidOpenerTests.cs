using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;
using Trading.Silo.Tendering.Openings;

namespace Trading.Silo.Tests.Openings;

/// <summary>Tests the opening verdict and evidence for each way in which a bid's files can fail (sealing.md B.3, steps 0 to 9).</summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class BidOpenerTests : IDisposable
{
    private readonly BidOpenerFixture _fixture = new();

    public void Dispose() => _fixture.Dispose();

    [Fact]
    public async Task With_no_flaw_selected_the_flawed_file_builder_matches_the_real_sealer_and_its_file_opens()
    {
        var (request, secrets) = (BidOpenerFixture.Request("all"), SealSecrets.Draw(RandomNumberGenerator.Fill));
        var output = new MemoryStream();
        await Sealer.SealAsync(request, secrets, new MemoryStream(BidOpenerFixture.Documents), output);
        Assert.Equal(output.ToArray(), FlawedSealedFileBuilder.Make(request, secrets, BidOpenerFixture.Documents, SealedFileFlaw.None));

        var opened = await Open();
        Assert.True(opened.Verdict.IsOpened);
        Assert.Equal(
            [Digest.Of(BidOpenerFixture.GoodList), Digest.Of(BidOpenerFixture.Documents)],
            opened.Verdict.Parts.Select(part => part.ContentSm3!.Value));
        Assert.Equal(["summary", "all"], opened.Secrets.Select(secret => secret.Part));
    }

    [Theory]
    [InlineData(SealedFileFlaw.CustodianStanza)]
    [InlineData(SealedFileFlaw.EveryCustodianStanza)]
    [InlineData(SealedFileFlaw.UnreadableStanza)]
    [InlineData(SealedFileFlaw.Mac)]
    [InlineData(SealedFileFlaw.Commitment)]
    [InlineData(SealedFileFlaw.Chunk)]
    [InlineData(SealedFileFlaw.ChunksSwapped)]
    [InlineData(SealedFileFlaw.LastChunkMissing)]
    [InlineData(SealedFileFlaw.BytesBehind)]
    [InlineData(SealedFileFlaw.PayloadMissing)]
    [InlineData(SealedFileFlaw.PlaintextDigest)]
    [InlineData(SealedFileFlaw.Padding)]
    [InlineData(SealedFileFlaw.Length)]
    public async Task A_malformed_file_is_attributed_to_the_bidder_and_its_content_is_not_stored(SealedFileFlaw flaw)
    {
        // Only the main part is malformed. The price in the valid summary part is withheld too, because a bid opens
        // completely or not at all.
        var opened = await Open(all: await _fixture.SealAndStore("all", BidOpenerFixture.Documents, flaw));
        AssertRefused(opened, DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
        Assert.Equal(DecryptionFailureAttribution.FileMalformed, opened.Verdict.Parts[1].Cause);
        Assert.Null(await _fixture.Files.Describe(Digest.Of(BidOpenerFixture.Documents)));

        // Now the summary is malformed and the main part is valid.
        opened = await Open(summary: await _fixture.SealAndStore("summary", BidOpenerFixture.GoodList, flaw));
        AssertRefused(opened, DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(5_000)]
    [InlineData(-1)]
    public async Task A_byte_changed_on_disk_is_attributed_to_the_platform(int at)
    {
        var big = await _fixture.SealAndStore("all", RandomNumberGenerator.GetBytes(200_000));
        var path = _fixture.PathOf(big.Part.File);
        var bytes = await File.ReadAllBytesAsync(path);
        bytes[at < 0 ? ^1 : at] ^= 1;
        await File.WriteAllBytesAsync(path, bytes);

        var opened = await Open(all: big);
        AssertRefused(opened, DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
        Assert.NotEqual(big.Part.File, opened.Verdict.Parts[1].StoredSm3);
        Assert.Null(opened.Verdict.OpeningList);
    }

    [Theory]
    [InlineData("shorter")]
    [InlineData("longer")]
    [InlineData("gone")]
    [InlineData("of another")]
    public async Task A_missing_resized_or_swapped_stored_file_is_attributed_to_the_platform(string damage)
    {
        var all = await _fixture.SealAndStore("all", RandomNumberGenerator.GetBytes(200_000));
        var other = await _fixture.SealAndStore("all", RandomNumberGenerator.GetBytes(200_000));
        var path = _fixture.PathOf(all.Part.File);
        switch (damage)
        {
            case "shorter":
                await using (var file = File.OpenWrite(path))
                {
                    file.SetLength(file.Length - 1);
                }

                break;
            case "longer":
                await File.AppendAllTextAsync(path, "x");
                break;
            case "gone":
                File.Delete(path);
                break;
            default:
                File.Copy(_fixture.PathOf(other.Part.File), path, overwrite: true);
                break;
        }

        AssertRefused(await Open(all: all), DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
    }

    [Fact]
    public async Task A_stored_file_damaged_while_being_opened_is_attributed_to_the_platform()
    {
        var all = await _fixture.SealAndStore("all", RandomNumberGenerator.GetBytes(200_000));
        _fixture.Store = new FailingStore(_fixture.Files, all.Part.File, reading: 2, () =>
        {
            var path = _fixture.PathOf(all.Part.File);
            var bytes = File.ReadAllBytes(path);
            bytes[^1] ^= 1;
            File.WriteAllBytes(path, bytes);
            return null;
        });
        AssertRefused(await Open(all: all), DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
    }

    [Fact]
    public async Task Opening_a_bid_reports_storage_damage_after_a_persistent_read_error_but_throws_on_other_IO_errors()
    {
        var all = await _fixture.SealAndStore("all", BidOpenerFixture.Documents);
        _fixture.Store = new FailingStore(_fixture.Files, all.Part.File, 1, () => new IOException("Input/output error", 5), keepFailing: true);
        AssertRefused(await Open(all: all), DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);

        _fixture.Store = new FailingStore(_fixture.Files, all.Part.File, 1, () => new IOException("Too many open files", 24), keepFailing: true);
        await Assert.ThrowsAsync<IOException>(() => Open(all: all));

        // Only the second read of the file fails. The file itself is intact, so opening the bid again succeeds.
        _fixture.Store = new FailingStore(_fixture.Files, all.Part.File, 2, () => new IOException("Input/output error", 5));
        await Assert.ThrowsAsync<IOException>(() => Open(all: all));
        _fixture.Store = _fixture.Files;
        Assert.True((await Open(all: all)).Verdict.IsOpened);
    }

    [Theory]
    [InlineData("documents.piece-written")]
    [InlineData("documents.chunk-flushed")]
    [InlineData("documents.renamed")]
    [InlineData("documents.kept")]
    public async Task A_full_disk_fails_the_opening_promptly_without_a_verdict(string point)
    {
        // The file is larger than the pipe buffer between the bid opener and the store, to check that a write failure
        // does not deadlock them.
        var all = await _fixture.SealAndStore("all", RandomNumberGenerator.GetBytes(2_000_000));
        var summary = await _fixture.SealAndStore("summary", BidOpenerFixture.GoodList);
        _fixture.Faults.FailAt = point;
        await Assert.ThrowsAsync<IOException>(() => _fixture.Open(all, summary).WaitAsync(TimeSpan.FromSeconds(30)));

        _fixture.Faults.FailAt = null;
        Assert.True((await _fixture.Open(summary, all)).Verdict.IsOpened);
    }

    [Fact]
    public async Task A_file_does_not_open_with_the_secrets_of_another_bidders_file()
    {
        // Decryption keys are derived from the file header, which names the bidder, so another bidder's secret gives
        // the wrong keys.
        var mine = await _fixture.SealAndStore("all", BidOpenerFixture.Documents);
        var rivals = await _fixture.SealAndStore("all", BidOpenerFixture.Documents, bidder: PartyId.Create("91320000TESTONLY2B"));
        var opened = await Open(all: (rivals.Part, mine.Release));
        AssertRefused(opened, DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
        opened = await Open(all: (mine.Part, rivals.Release));
        AssertRefused(opened, DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
    }

    [Fact]
    public async Task A_bid_summary_that_violates_the_tenders_schema_is_refused_as_the_bidders_fault()
    {
        var all = await _fixture.SealAndStore("all", BidOpenerFixture.Documents);
        foreach (var (what, list) in InvalidLists())
        {
            var opened = await _fixture.Open(await _fixture.SealAndStore("summary", list), all);
            Assert.True(opened.Verdict is { Cause: DecryptionFailureAttribution.OpeningListMalformed, Fault: not null }, what);
            AssertRefused(opened, DecryptionFailureAttribution.OpeningListMalformed, Attribution.Bidder);

            // The evidence is kept: both parts were decrypted, and the verdict records their content digests.
            Assert.Equal(Digest.Of(list), opened.Verdict.Parts[0].ContentSm3);
            Assert.Equal(Digest.Of(BidOpenerFixture.Documents), opened.Verdict.Parts[1].ContentSm3);
        }
    }

    [Fact]
    public async Task An_opening_list_at_the_size_limit_opens_and_a_longer_one_is_refused_unread()
    {
        var text = "{\"days\":300,\"price_fen\":900000000}";
        var atLimit = Encoding.UTF8.GetBytes(text.PadRight(BidOpenerFixture.ListLimit));
        var reads = new FailingStore(_fixture.Files, Digest.Of([.. atLimit, (byte)' ']), 1, () => null);
        _fixture.Store = reads;

        AssertRefused(
            await Open(summary: await _fixture.SealAndStore("summary", [.. atLimit, (byte)' '])),
            DecryptionFailureAttribution.OpeningListMalformed, Attribution.Bidder);
        Assert.Equal(0, reads.OpenCount);
        reads = new FailingStore(_fixture.Files, Digest.Of(atLimit), 1, () => null);
        _fixture.Store = reads;
        Assert.True((await Open(summary: await _fixture.SealAndStore("summary", atLimit))).Verdict.IsOpened);
        Assert.Equal(1, reads.OpenCount);
    }

    [Fact]
    public async Task Bid_content_is_stored_byte_for_byte_and_not_unpacked()
    {
        var bomb = new MemoryStream();
        using (var zip = new ZipArchive(bomb, ZipArchiveMode.Create, leaveOpen: true))
        {
            await using var entry = zip.CreateEntry("../../escape.txt", CompressionLevel.SmallestSize).Open();
            for (var i = 0; i < 100; i++)
            {
                await entry.WriteAsync(new byte[1024 * 1024]);
            }
        }

        foreach (var content in new[] { bomb.ToArray(), [], [1, 2, 3] })
        {
            var opened = await Open(all: await _fixture.SealAndStore("all", content));
            Assert.True(opened.Verdict.IsOpened);
            Assert.Equal(content.Length, (await _fixture.Files.Describe(Digest.Of(content)))!.Size);
        }
    }

    private static IEnumerable<(string What, byte[] List)> InvalidLists()
    {
        foreach (var text in new[]
        {
            "", "null", "[]", "1", "not json", "{}", "{", "{\"days\":300,\"price_fen\":900000000",
            "{\"days\":300,\"days\":300,\"price_fen\":900000000}", "{\"days\":300}",
            "{\"days\":300,\"more\":1,\"price_fen\":900000000}", "{\"days\":\"300\",\"price_fen\":900000000}",
            "{\"days\":300,\"price_fen\":0}", "{\"days\":300,\"price_fen\":-1}", "{\"days\":300,\"price_fen\":1000000001}",
            "{\"days\":300,\"price_fen\":900000000.5}", "{\"days\":300,\"price_fen\":9e8}", "{\"days\":300,\"price_fen\":\"900000000\"}",
            "{\"days\":300,\"price_fen\":99999999999999999999999}", "{\"days\":-1,\"price_fen\":900000000}",
            "{\"days\":3651,\"price_fen\":900000000}", "{\"days\":null,\"price_fen\":900000000}",
        })
        {
            yield return (text, Encoding.UTF8.GetBytes(text));
        }

        yield return ("not UTF-8", [.. "{\"days\":"u8, 0xff, 0xfe, .. "}"u8]);
        yield return ("zeros", new byte[1000]);
        yield return ("deep", Encoding.UTF8.GetBytes(new string('[', 20_000) + new string(']', 20_000)));
        yield return ("one past the limit", new byte[BidOpenerFixture.ListLimit + 1]);
        yield return ("huge", new byte[3_000_000]);
    }

    private async Task<OpenedBid> Open(
        (SealedPart Part, ReleasedFileSecrets Release)? summary = null, (SealedPart Part, ReleasedFileSecrets Release)? all = null) =>
        await _fixture.Open(
            summary ?? await _fixture.SealAndStore("summary", BidOpenerFixture.GoodList), all ?? await _fixture.SealAndStore("all", BidOpenerFixture.Documents));

    private static void AssertRefused(OpenedBid opened, string cause, Attribution attribution)
    {
        Assert.Equal((cause, attribution), (opened.Verdict.Cause!, opened.Verdict.Attribution!.Value));
        Assert.Null(opened.Verdict.OpeningList);

        // If the file itself caused the failure, both decryption secrets (the bidder's and the custodians') are
        // disclosed, so that anyone can repeat the check. Otherwise neither is disclosed.
        Assert.Equal(DecryptionFailureAttribution.IsCausedByFile(cause) ? 2 : 0, opened.Secrets.Length);
    }
}
