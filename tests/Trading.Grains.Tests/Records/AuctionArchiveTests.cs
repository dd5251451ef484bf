using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using Trading.Grains.Auctions;
using Trading.Grains.Records;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Tests.Demo;

namespace Trading.Grains.Tests.Records;

/// <summary>
/// Tests that a genuine auction archive passes verification. Each verifier check is also tested with a forged archive,
/// signed with the centre's own keys, and must be the first check to fail.
/// </summary>
[Trait(TestTier.Name, TestTier.Standard)]
public sealed class AuctionArchiveTests
{
    private static readonly AuctionArchiveFixture Sold = AuctionArchiveFixture.Sold;

    private static readonly (int Number, string Fault, AuctionArchiveFixture Scene, Action<ForgedArchiveBuilder> Apply)[] Cases =
    [
        (1, "is not listed in the manifest", Sold, f => f.OnListed = () => f.Files["issuers/more.pem"] = [1]),
        (2, "SM3", Sold, f => f.OnManifest = m => m with { Files = m.Files.SetItem(0, m.Files[0] with { Sm3 = Digest.OfUtf8("other") }) }),
        (3, "UnknownSigner", Sold, f => f.Signer = TestParticipants.Host.SignKey),
        (4, "is missing from the archive", Sold, f => f.Files.Remove(ArchivePaths.Certificate(TestParticipants.Supervisor.Sign.Id))),
        (5, "version", Sold, f => f.Events[^1].Line["version"] = f.Events.Count + 1L),
        (6, "previous", Sold, f =>
            f.OnLine = e => e.Line["previous"] = e == f.Events[^1] ? Digest.OfUtf8("other").ToString() : e.Line["previous"]!.DeepClone()),
        (7, "content does not match the hash in its header",
            Sold, f => f.OnLine = e => e.BodySalt = e == f.Events[^1] ? Digest.OfUtf8("other") : e.BodySalt),
        (8, "is withheld, but it must be public", Sold, f => f.First("bidder_went_on").Withhold()),
        (9, "last event", Sold, f => f.OnManifest = m => m with { LastEvent = Digest.OfUtf8("other") }),
        (10, "fails to prove that this event is entry", Sold,
            f => f.OnLogged = () => f.Events[^1].LeafSalt = Digest.OfUtf8("other")),
        (11, "centre owns the key that signs", Sold, f => f.LogKey = TestParticipants.Stranger.SignKey),
        (12, "is dated earlier", Sold, f => f.First("bidder_went_on").MoveTo("2026-03-02T05:00:00.000Z")),
        (13, "AuctionClockShort", Sold, f => f.First("auction_announced")["terms"]["listing_end"] = "2026-03-09T04:00:00.000Z"),
        (14, "DepositMissing", Sold, f => f.First("bidder_admitted")["deposit"]["amount"] = 1),
        (15, "digest of its private data", Sold, f => Replace(f, "seen 3", "seen 2")),
        (15, "missing", Sold, f => f.Files[ArchivePaths.PrivateParts] = []),
        (16, "SignatureInvalid", Sold, f => UpdatePrivateDigests(Replace(f, "seen 3", "seen 2"))),
        (16, "a different offer_accepted; first differing field: until", Sold, f => f.All("offer_accepted").Last().Body!["until"] = "2026-03-18T05:00:00.000Z"),

        // Remove an offer that later bidders, in their own signed offers, confirmed having seen.
        (16, "OfferSawMore", Sold, f => Drop(f, f.All("offer_accepted").ElementAt(1))),
        (13, "SignatureInvalid", Sold, f => ForgedEvent.Flip(f.First("terms_signed")["signed"]["statement"]!["signatures"]![0]!)),
        (17, "a different auction_resumed; first differing field: moments", Sold, f => f.First("auction_resumed")["moments"]["end"] = "2026-03-18T06:00:00.000Z"),
        (17, "AuctionStopNumberNeeded", AuctionArchiveFixture.Suspended, f => f.First("auction_stopped").Body!["notice"] = ""),
        (17, "a different auction_resumed; first differing field: moments", AuctionArchiveFixture.Suspended, f => f.First("auction_resumed")["moments"]["asking"] = "2026-03-18T04:00:00.000Z"),
        (16, "AuctionIsStopped", AuctionArchiveFixture.Suspended, f =>
        {
            Drop(f, f.First("auction_resumed"));
            Drop(f, f.First("auction_stop_lifted"));
        }),
        (18, "a different lot_drawn; first differing field: number", AuctionArchiveFixture.Lottery, f =>
            f.First("lot_drawn").Body!["number"] = 1 + f.First("lot_drawn")["number"].GetValue<int>() % 3),
        (19, "a different asset_sold; first differing field: buyer", Sold, f => f.First("asset_sold").Body!["buyer"] = TestParticipants.Stranger.Party.Value),
        (20, "SignatureInvalid", Sold, f => f.First("letter_signed").FlipStatement()),
        (20, "DefaultOther", AuctionArchiveFixture.Late, f => f.First("default_recorded").Body!["party"] = TestParticipants.Stranger.Party.Value),
        (20, "LetterNotDue", AuctionArchiveFixture.Late, f => f.First("default_recorded").MoveTo("2026-03-25T15:59:59.999Z")),
        (21, "the auction has not ended", AuctionArchiveFixture.Open, _ => { }),
        (22, "is an unexpected file", Sold, f => f.Files["documents/more"] = [1]),
        (23, "a different prices_opened; first differing field: prices", AuctionArchiveFixture.Reserved, f => f.First("prices_opened")["prices"]![0]!["price"] = 1),
        (24, "SM3", AuctionArchiveFixture.Reserved, f => f.Files[ArchivePaths.Price(0)][^1] ^= 1),
        (24, "does not decrypt to the price recorded", AuctionArchiveFixture.FalselyUnreadable, _ => { }),
        (25, "2027-10-01 is a statutory holiday", AuctionArchiveFixture.WithCalendars, f => f.Files[ArchivePaths.Calendar("2027@1")] = Encoding.UTF8.GetBytes(
            Encoding.UTF8.GetString(f.Files[ArchivePaths.Calendar("2027@1")]).Replace("2027-10-01", "2027-10-04", StringComparison.Ordinal))),

        // Remove the winning offer. No later offer refers to it, so the forgery is detected through a bidder's signed
        // confirmation of how the bidding ended.
        (26, "EndOther", Sold, DropWinner),

        // Remove the second-to-last offer. The last offer does not refer to it, because that offer's bidder had not yet
        // seen it.
        (26, "EndOther", AuctionArchiveFixture.Crossed, f => Drop(f, f.All("offer_accepted").Reverse().ElementAt(1))),
        (13, "the archive lacks the working-day calendar 2027@1", AuctionArchiveFixture.WithCalendars,
            f => f.Files.Remove(ArchivePaths.Calendar("2027@1"))),
    ];

    public static TheoryData<int> CaseIndexes => [.. Enumerable.Range(0, Cases.Length)];

    [Theory]
    [MemberData(nameof(CaseIndexes))]
    public async Task A_forged_archive_fails_first_at_the_expected_check(int index)
    {
        var (number, fault, fixture, apply) = Cases[index];
        var forged = new ForgedArchiveBuilder(fixture.Make(), restricted: false);
        apply(forged);

        var failed = (await Verify(forged.Seal())).First(result => result.IsFailed);

        Assert.True(number == failed.Number, $"expected {number}, failed {failed.Number} {failed.Id}: {failed.Detail}");
        Assert.Contains(fault, failed.Detail, StringComparison.Ordinal);
    }

    [Fact]
    public void Every_archive_check_has_a_test_case_with_a_forged_archive() =>
        Assert.Equal(AuctionArchiveVerifier.Checks.Select(check => check.Number), Cases.Select(one => one.Number).Distinct());

    [Fact]
    public async Task A_genuine_archive_verifies_and_replays_to_the_same_winner()
    {
        foreach (var fixture in new[] { Sold, AuctionArchiveFixture.Late, AuctionArchiveFixture.Lottery, AuctionArchiveFixture.Reserved, AuctionArchiveFixture.Met, AuctionArchiveFixture.Unmet, AuctionArchiveFixture.WithCalendars, AuctionArchiveFixture.Suspended })
        {
            var zip = fixture.Make().Public;
            Assert.DoesNotContain(await Verify(zip), result => result.IsFailed);
            using var record = Assert.IsType<AuctionArchive>(ArchiveKinds.Open(new MemoryStream(zip)));
            Assert.Equal(fixture.Story.State.Result, record.Redecision.End.Result);
        }
    }

    /// <summary>
    /// The seller may put the asset up for sale again, so an unmet reserve price stays secret. Only the seller and the
    /// supervisors know it, and the restricted archive still verifies in full.
    /// </summary>
    [Fact]
    public async Task An_unmet_reserve_price_is_absent_from_the_public_archive()
    {
        var (open, closed) = (AuctionArchiveFixture.Unmet.Write(restricted: false), AuctionArchiveFixture.Unmet.Write(restricted: true));
        Assert.DoesNotContain("765432100", ReadAllText(open), StringComparison.Ordinal);
        Assert.Contains("765432100", ReadAllText(closed), StringComparison.Ordinal);
        Assert.DoesNotContain(await Verify(closed), result => result.IsFailed);

        // The public archive must omit the two key shares too, because they would decrypt the sealed reserve price that
        // it contains.
        var halves = AuctionArchiveFixture.Unmet.Story.Events.OfType<ReserveReleased>().Select(released => released.Half).ToList();
        Assert.Equal(2, halves.Count);
        Assert.All(halves, half => Assert.DoesNotContain(half, ReadAllText(open), StringComparison.Ordinal));

        var forged = new ForgedArchiveBuilder(AuctionArchiveFixture.Met.Make(), restricted: false);
        forged.First("prices_opened").Body!["prices"]![0]!["fault"] = "withheld";
        Assert.Contains(await Verify(forged.Seal()), result => result.IsFailed);
    }

    private static string ReadAllText(byte[] zip)
    {
        using var archive = new ZipArchive(new MemoryStream(zip));
        return string.Concat(archive.Entries.Where(entry => !entry.FullName.StartsWith("sealed/", StringComparison.Ordinal)).Select(entry =>
        {
            using var reader = new StreamReader(entry.Open());
            return reader.ReadToEnd();
        }));
    }

    /// <summary>
    /// The centre forges the archive by removing the winning offer. The archive alone cannot reveal this without a
    /// bidder's countersignature on the end of bidding. Here that signature was either never given or is removed too.
    /// The verifier reports this limitation, and the bidders' receipts still expose the forgery.
    /// </summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_bidders_receipt_reveals_that_the_winning_offer_was_removed_from_a_forged_archive(bool isCountersigned)
    {
        var archives = (isCountersigned ? Sold : AuctionArchiveFixture.NotCountersigned).Make();
        using var honest = (AuctionArchive)ArchiveKinds.Open(new MemoryStream(archives.Public));
        var offerReceipts = honest.Acts.Where(act => act.Event is OfferAccepted).Select(act => OfferReceipt.Sign(
            [new OfferReceiptRecord("A1", "c1", ((OfferAccepted)act.Event!).Statement!.Sm3(), act.Event.At, OfferReceiptRecord.Accepted, act.Shown.Digest)], archives.Centre)[0]).ToList();
        var seen = honest.Acts.Where(act => act.Event is EndCountersigned).Select(act => ActReceipt.Sign(
            new ActReceiptRecord(RecordSubject.Auction, "A1", "end_countersigned", act.Shown.Digest, act.Shown.LeafSalt, act.Event!.At), archives.Centre)).ToList();
        Assert.All(offerReceipts, receipt => Assert.Null(ArchiveReceiptMatcher.FindMismatch(honest, receipt)));
        Assert.All(seen, receipt => Assert.Null(ArchiveReceiptMatcher.FindMismatch(honest, receipt)));

        var forged = new ForgedArchiveBuilder(archives, restricted: false);
        foreach (var countersigned in forged.All("end_countersigned").ToList())
        {
            Drop(forged, countersigned);
        }

        DropWinner(forged);
        var zip = forged.Seal();

        var results = await Verify(zip);
        Assert.DoesNotContain(results, result => result.IsFailed);
        var endCheck = results.Single(result => result.Id == "end-countersigned");
        Assert.Equal(CheckOutcome.NotApplicable, endCheck.Outcome);
        Assert.Contains("no bidder countersigned", endCheck.Detail, StringComparison.Ordinal);
        using var record = ArchiveKinds.Open(new MemoryStream(zip));
        Assert.Contains("is missing from the archive", ArchiveReceiptMatcher.FindMismatch(record, offerReceipts[^1]), StringComparison.Ordinal);
        Assert.All(seen, receipt => Assert.Contains("is missing from the archive", ArchiveReceiptMatcher.FindMismatch(record, receipt), StringComparison.Ordinal));
    }

    private static async Task<List<ArchiveCheckResult>> Verify(byte[] zip)
    {
        using var record = ArchiveKinds.Open(new MemoryStream(zip), pinned: [TestParticipants.Issuers[0]]);
        return await ArchiveVerifier.VerifyAsync(record).ToListAsync();
    }

    private static ForgedArchiveBuilder Replace(ForgedArchiveBuilder forged, string old, string other)
    {
        forged.Files[ArchivePaths.PrivateParts] =
            Encoding.UTF8.GetBytes(Encoding.UTF8.GetString(forged.Files[ArchivePaths.PrivateParts]).Replace(old, other, StringComparison.Ordinal));
        return forged;
    }

    /// <summary>
    /// Recomputes each event's <c>private_sm3</c> digest after the test has tampered with the event's private data.
    /// </summary>
    private static void UpdatePrivateDigests(ForgedArchiveBuilder forged)
    {
        foreach (var line in Lines(forged))
        {
            forged.Events.Single(e => e.Line["version"]!.GetValue<long>() == line["version"]!.GetValue<long>()).Line["private_sm3"] =
                Digest.Of(CanonicalJson.Write(line["part"]!)).ToString();
        }
    }

    /// <summary>Removes an event and its signature, and renumbers the rest.</summary>
    private static void Drop(ForgedArchiveBuilder forged, ForgedEvent removed)
    {
        var parts = Lines(forged).ToDictionary(line => forged.Events.Single(one => Version(one.Line) == Version(line)));
        forged.Events.Remove(removed);
        forged.Renumber();
        forged.Files[ArchivePaths.PrivateParts] =
        [
            .. parts.Where(part => part.Key != removed).SelectMany(part =>
            {
                part.Value["version"] = Version(part.Key.Line);
                return CanonicalJson.Write(part.Value).Append((byte)'\n');
            }),
        ];
    }

    private static long Version(JsonNode line) => line["version"]!.GetValue<long>();

    /// <summary>
    /// Forges a sale to the runner-up by removing the winning offer and the real buyer's confirmation.
    /// </summary>
    private static void DropWinner(ForgedArchiveBuilder forged)
    {
        Drop(forged, forged.All("offer_accepted").Last());
        var (leader, sold) = (forged.All("offer_accepted").Last(), forged.First("asset_sold"));
        (sold.Body!["number"], sold.Body["price"]) = (leader["number"].DeepClone(), leader["price"].DeepClone());
        sold.Body["buyer"] = TestParticipants.Bidders[leader["number"].GetValue<int>() - 1].Party.Value;
        forged.Events.RemoveAll(one => one.Type == "letter_signed");
    }

    private static IEnumerable<JsonNode> Lines(ForgedArchiveBuilder forged) =>
        Encoding.UTF8.GetString(forged.Files[ArchivePaths.PrivateParts]).TrimEnd('\n').Split('\n').Select(text => JsonNode.Parse(text)!);
}
