using System.Net.Http.Headers;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client.Messages;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Silo.Tests.Openings;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>
/// Tests a bid opening in which many bids fail to decrypt. Each failure must be attributed to the bidder or the
/// platform with its cause, and all other bids must open.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class FaultyOpeningTests
{
    private const long Price = 900_000_000;

    [Fact]
    public async Task Each_bid_that_fails_to_open_gets_a_cause_and_a_responsible_party_and_the_other_bids_still_open()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var submitter = new RawBidSubmitter(scenario);
        var participants = new FaultyOpeningParticipants();

        var good = await SubmitValid("opened");
        var retried = await SubmitValid("released at the second try");
        var damaged = await SubmitValid("damaged on the disk");
        var (first, second) = (await SubmitValid("swapped on the disk"), await SubmitValid("swapped on the disk too"));
        var silent = await SubmitValid("not released");
        await SubmitFlawed("wrong chunk", all: SealedFileFlaw.Chunk);
        await SubmitFlawed("wrong shares", all: SealedFileFlaw.EveryCustodianStanza);
        await SubmitFlawed("a stanza that nobody can read", summary: SealedFileFlaw.UnreadableStanza);
        await SubmitFlawed("price above the limit", list: RawBidSubmitter.OpeningListOf(100_000_000_001));
        await SubmitFlawed("an opening list that is none", list: "not json"u8.ToArray());

        FlipLastByte(PathOf(host, damaged.Files[1].Digest));
        Swap(PathOf(host, first.Files[1].Digest), PathOf(host, second.Files[1].Digest));
        await scenario.Close();
        await scenario.Organiser.Client.BeginOpening(
            TenderApiScenario.Id, new BeginOpeningRequest(TenderApiScenario.Lot, scenario.Officer.Encryption.ToPem(), scenario.Supervisor.Encryption.ToPem()) { AcceptDamage = true });
        foreach (var bidder in participants.Bidders.Except([retried.Bidder, silent.Bidder]))
        {
            await bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bidder.EncryptionKey);
        }

        // A bidder releases a wrong decryption secret, which is reported. The correct secret is then accepted, because
        // the decryption window is still open.
        var wrong = retried.Records.Select(r => r with { Secrets = SealSecrets.Draw(CentreHost.Entropy) }).ToArray();
        await retried.Bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, wrong);
        Assert.Equal(RowState.ReleaseBad, (await Row(scenario, retried.Bidder)).State);
        await retried.Bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, retried.Bidder.EncryptionKey);
        Assert.Equal(RowState.Released, (await Row(scenario, retried.Bidder)).State);

        // A bidder who fetches the file but does not decrypt before the window ends is at fault.
        await silent.Bidder.Client.FetchForRelease(TenderApiScenario.Id, TenderApiScenario.Lot);
        host.Clock.Advance(TimeSpan.FromMinutes(30));
        await Eventually.WaitFor("the end of the window", () => scenario.Custodians[1].Client.FindTask(TenderApiScenario.Id, TenderApiScenario.Lot, "sign_window_shut"));
        foreach (var custodian in scenario.Custodians.Skip(1))
        {
            await custodian.Client.SignWindowShut(TenderApiScenario.Id, TenderApiScenario.Lot);
        }

        // A wrong key share is detected on submission and attributed to its custodian. No bid opens until enough valid
        // shares have been submitted.
        await ReleaseShares(scenario, 1);
        await ReleaseWrongShare(scenario, 2, good.Bidder);
        Assert.All((await Room(scenario)).Rows, row => Assert.Null(row.Price));
        Assert.Equal(OpeningPhase.CustodianRelease, (await Room(scenario)).Phase);
        Assert.Contains((await Room(scenario)).Feed, entry => entry.English == "Custodian 2 decrypted");
        await ReleaseShares(scenario, 2);

        // In one file, the third custodian's key share cannot be decrypted, so the first custodian must also release
        // its shares to reach the quorum of two.
        await ReleaseShares(scenario, 0);
        var room = await Eventually.WaitFor(
            "the opening", async () => await Room(scenario) is { Phase: OpeningPhase.PriceReading } open ? open : null);

        AssertOpened(room, good, retried);
        AssertFailed(room, damaged.Bidder, DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
        AssertFailed(room, first.Bidder, DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
        AssertFailed(room, second.Bidder, DecryptionFailureAttribution.DamagedInStorage, Attribution.Platform);
        AssertFailed(room, silent.Bidder, DecryptionFailureAttribution.NotReleased, Attribution.Bidder);
        AssertFailed(room, participants["wrong chunk"], DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
        AssertFailed(room, participants["wrong shares"], DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
        AssertFailed(room, participants["a stanza that nobody can read"], DecryptionFailureAttribution.FileMalformed, Attribution.Bidder);
        AssertFailed(room, participants["price above the limit"], DecryptionFailureAttribution.OpeningListMalformed, Attribution.Bidder);
        AssertFailed(room, participants["an opening list that is none"], DecryptionFailureAttribution.OpeningListMalformed, Attribution.Bidder);

        async Task<SealedBid> SubmitValid(string name)
        {
            var bid = await scenario.Seal(participants.Add(name, await scenario.NewBidder(participants.Count + 1)), 1, Price + participants.Count);
            await bid.Submit();
            return bid;
        }

        async Task SubmitFlawed(string name, SealedFileFlaw summary = SealedFileFlaw.None, SealedFileFlaw all = SealedFileFlaw.None, byte[]? list = null)
        {
            var bidder = participants.Add(name, await scenario.NewBidder(participants.Count + 1));
            await submitter.Submit(
                bidder,
                submitter.Forge(bidder, SealPart.Summary, list ?? RawBidSubmitter.OpeningListOf(Price), summary),
                submitter.Forge(bidder, SealPart.All, new byte[50_000], all));
        }
    }

    private static void AssertOpened(OpeningView room, params SealedBid[] bids)
    {
        foreach (var bid in bids)
        {
            var row = room.Rows.Single(row => row.Bidder == bid.Bidder.Party);
            var price = Encoding.UTF8.GetString(bid.Contents[0]);
            Assert.Equal(RowState.Opened, row.State);
            Assert.Contains($"\"price_fen\":{row.Price!.Value.Fen}}}", price, StringComparison.Ordinal);
        }
    }

    private static void AssertFailed(OpeningView room, TestUser bidder, string cause, Attribution attribution)
    {
        var row = room.Rows.Single(row => row.Bidder == bidder.Party);
        Assert.Equal((cause, (Attribution?)attribution, RowState.NotOpened, (Money?)null), (row.Cause, row.Attribution, row.State, row.Price));
        Assert.Empty(row.Fields);
    }

    /// <summary>Releases a custodian's shares, with a wrong one for one bidder.</summary>
    private static async Task ReleaseWrongShare(TenderApiScenario scenario, int index, TestUser victim)
    {
        var custodian = scenario.Custodians[index];
        using var http = new HttpClient { BaseAddress = scenario.Host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer", (await custodian.Client.Login(custodian.Identity)).Token);
        http.DefaultRequestHeaders.Add("Trading-Role", nameof(Role.Custodian));
        http.DefaultRequestHeaders.Accept.ParseAdd("*/*");
        var kit = (await http.GetFromJsonAsync<CustodyKit>(
            $"api/tenders/{TenderApiScenario.Id}/lots/{TenderApiScenario.Lot}/custody-kit", GrainJson.Options))!;
        var access = (await scenario.Host.App.Services.GetRequiredService<IAccessHistory>().Newest(custodian.Party, 50))
            .OfType<AccessEvent.ContentViewed>().First();
        Assert.Equal(("custody_kit", Digest.OfUtf8(kit.WindowShut)), (access.Door, access.Content!.Value));
        var files = kit.Files
            .OrderBy(f => f.Bidder.Value, StringComparer.Ordinal).ThenBy(f => f.Part, StringComparer.Ordinal).ToArray();
        var messages = files.Select(f => Message(f, custodian, f.Bidder == victim.Party)).ToArray();
        var session = Certificate.FromPem(kit.SessionCertificate);
        var record = new ShareRecord(
            TenderApiScenario.Id.Value, TenderApiScenario.Lot.Value, index + 1, Digest.OfUtf8(kit.WindowShut), session.Id,
            [.. files.Zip(messages, (f, m) => new BidShare(f.Bidder.Value, f.Part, Digest.Of(m)))],
            [.. SessionEnvelope.Seal([.. messages.SelectMany(m => m)], session, CentreHost.Entropy)], scenario.Host.Clock.GetUtcNow());
        var request = new ActRequest<ReleaseSharesRequest>(
            custodian.Client.NewCommandId(),
            new ReleaseSharesRequest(TenderApiScenario.Lot, custodian.Identity.Sign(record), custodian.Identity.Certificate.ToPem()));
        using var response = await http.PostAsJsonAsync(
            $"api/tenders/{TenderApiScenario.Id}/acts/release_shares", request, GrainJson.Options);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
    }

    private static byte[] Message(CustodyKitFile file, TestUser custodian, bool isWrong)
    {
        Assert.True(SealedHeader.TryParse(Encoding.ASCII.GetBytes(file.Header), out var header, out _));
        var message = StanzaOpener.Open(header, StanzaRole.Custodian, custodian.EncryptionKey) ?? new byte[SealLimits.Release];
        message[^1] ^= isWrong ? (byte)1 : (byte)0;
        return message;
    }

    private static string PathOf(CentreHost host, Digest file) =>
        Directory.EnumerateFiles(Path.Combine(host.Data, "documents"), file.ToString(), SearchOption.AllDirectories).Single();

    private static void FlipLastByte(string path)
    {
        using var file = new FileStream(path, FileMode.Open);
        file.Position = file.Length - 1;
        var last = file.ReadByte();
        file.Position--;
        file.WriteByte((byte)(last ^ 1));
    }

    private static void Swap(string one, string other)
    {
        File.Move(one, one + ".kept");
        File.Move(other, one);
        File.Move(one + ".kept", other);
    }

    private static Task ReleaseShares(TenderApiScenario scenario, int custodian) => scenario.Custodians[custodian].Client
        .ReleaseShares(TenderApiScenario.Id, TenderApiScenario.Lot, scenario.Custodians[custodian].EncryptionKey);

    private static Task<OpeningView> Room(TenderApiScenario scenario) => scenario.Tenderee.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot);

    private static async Task<OpeningRow> Row(TenderApiScenario scenario, TestUser bidder) =>
        (await Room(scenario)).Rows.Single(row => row.Bidder == bidder.Party);

    private sealed class FaultyOpeningParticipants
    {
        private readonly Dictionary<string, TestUser> _bidders = [];

        public int Count => _bidders.Count;

        public IEnumerable<TestUser> Bidders => _bidders.Values;

        public TestUser this[string name] => _bidders[name];

        public TestUser Add(string name, TestUser bidder) => _bidders[name] = bidder;
    }
}
