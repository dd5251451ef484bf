using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Evaluation;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Tenders;
using Trading.Grains.TimeStamps;
using Trading.Proofs.Records;
using Trading.Silo.Faults;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>
/// Kills the server during writes at each stage from submission to archive. After each restart, acknowledged commands are present
/// exactly once. The opening resumes when both key shares are supplied, and the archive verifies.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class TenderCrashRecoveryTests
{
    private readonly FlakyDisk _disk = new();
    private AutoRestartingCentre? _centre;

    [Fact]
    public async Task A_centre_killed_at_eighteen_points_of_a_tender_loses_no_acknowledged_command()
    {
        await using var host = await CentreHost.StartNew(builder => builder.Services.AddSingleton<FaultInjectionPoints>(_disk).AddSingleton<ITimestampAuthorities, DisabledTimestamping>());
        var scenario = new TenderApiScenario(host);
        await scenario.Publish();
        host.Clock.Advance(TimeSpan.FromHours(2));
        var participants = new CrashTestParticipants(
            await WithRestartTolerance(host, scenario.Organiser), await WithRestartTolerance(host, scenario.Officer), await WithRestartTolerance(host, scenario.Supervisor),
            [await WithRestartTolerance(host, scenario.Custodians[1]), await WithRestartTolerance(host, scenario.Custodians[2])]);
        var bids = new List<SealedBid>();
        for (var i = 0; i < 4; i++)
        {
            bids.Add(await scenario.Seal(await WithRestartTolerance(host, await scenario.NewBidder(i + 1)), 1, 900_000_000 + i));
        }

        var replacement = await scenario.Seal(bids[0].Bidder, 2, 800_000_000);
        var receipts = new List<Receipt>();
        var url = host.Url.ToString().TrimEnd('/');
        await host.Restart(async () =>
        {
            await using (_centre = new AutoRestartingCentre(SimulatedCrashCentre.Start, url, host.Data, host.Clock))
            {
                await Bid(bids, replacement, receipts);
                await Close(host, participants);
                await Release(participants, [replacement, .. bids.Skip(1)]);
                await Open(participants);
                Assert.Equal(15, _centre.CrashCount);
            }

            _centre = null;
        });
        await AssertNothingLost(host, scenario, bids, replacement, receipts);
        await AssertArchiveRecovers(host, scenario, bids[1].Bidder, url);
    }

    private async Task Bid(List<SealedBid> bids, SealedBid replacement, List<Receipt> receipts)
    {
        await _centre!.CrashDuring("documents.chunk-flushed", async () => receipts.Add(await bids[0].Submit()));
        await _centre.CrashDuring("journal.before-commit", async () => receipts.Add(await bids[1].Submit()));
        await _centre.CrashDuring("journal.after-commit", async () => receipts.Add(await bids[2].Submit()));
        await _centre.CrashDuring("journal.event-inserted", async () => receipts.Add(await bids[3].Submit()));

        // Crash while the replaced bid's files are being deleted.
        await _centre.CrashDuring("documents.row-deleted", async () => receipts.Add(await replacement.Submit(replaces: true)));
    }

    private async Task Close(CentreHost host, CrashTestParticipants participants)
    {
        host.Clock.MoveTo(TenderApiScenario.Deadline);
        await _centre!.CrashDuring("journal.before-commit", () => _centre.MoveClockTo(TenderApiScenario.Deadline));
        foreach (var custodian in participants.Custodians)
        {
            await Eventually.WaitFor(
                "the closing", () => custodian.Client.FindTask(TenderApiScenario.Id, TenderApiScenario.Lot, "sign_live_set"));
        }

        await _centre.CrashDuring("journal.command-inserted", () => participants.Custodians[0].Client.SignLiveSet(TenderApiScenario.Id, TenderApiScenario.Lot));
        await participants.Custodians[1].Client.SignLiveSet(TenderApiScenario.Id, TenderApiScenario.Lot);

        // Crash after the opening session is committed, which loses its in-memory key. The client's retry gets the
        // stored result. "skip: 2" lets two earlier writes pass: the login and the confirming signature.
        await _centre.CrashDuring("journal.after-commit", () => participants.Organiser.Client.BeginOpening(
            TenderApiScenario.Id, TenderApiScenario.Lot, participants.Officer.Encryption, participants.Supervisor.Encryption), skip: 2);
        await Reopen(participants);
    }

    private async Task Release(CrashTestParticipants participants, SealedBid[] bids)
    {
        // Crash after the bidder's decryption is committed but before the response is sent. "skip: 2" lets two earlier
        // writes pass: the login and the record of fetching the bid.
        await _centre!.CrashDuring("journal.after-commit", () => Release(bids[0]), skip: 2);
        await Reopen(participants);

        // Crash before the bidder's decryption is committed, which also loses the opening's session key. The bidder is
        // refused until both key-share holders restore that key.
        await _centre.CrashDuring("journal.before-commit", async () => Assert.Equal(
            "SessionClosed", (await Assert.ThrowsAsync<CentreRefusedException>(() => Release(bids[1]))).Problem.Code), skip: 2);
        await Reopen(participants);
        foreach (var bid in bids.Skip(1))
        {
            await Release(bid);
        }

        await participants.Organiser.Client.Execute(TenderApiScenario.Id, new CloseWindow(TenderApiScenario.Lot));
        await _centre.CrashDuring("journal.event-inserted", () => participants.Custodians[0].Client.SignWindowShut(TenderApiScenario.Id, TenderApiScenario.Lot));
        await participants.Custodians[1].Client.SignWindowShut(TenderApiScenario.Id, TenderApiScenario.Lot);
        await Reopen(participants);
    }

    private async Task Open(CrashTestParticipants participants)
    {
        // Crash after the custodian's key shares are committed. "skip: 1" lets one earlier write pass: the log of the
        // custodian's access to the sealed files' headers.
        await _centre!.CrashDuring("journal.after-commit", () => ReleaseShares(participants.Custodians[0]), skip: 1);
        await Reopen(participants);

        // Crash three times: while storing decrypted files, just before committing the opening's results, and just
        // after. After a crash, the opening resumes once both holders of the session key's shares have supplied them
        // again.
        await _centre.CrashDuring("documents.renamed", () => ReleaseShares(participants.Custodians[1]));
        await _centre.CrashDuring("journal.before-commit", () => Reopen(participants), skip: 4);
        await _centre.CrashDuring("journal.after-commit", () => Reopen(participants), skip: 4);
    }

    private static async Task AssertNothingLost(
        CentreHost host, TenderApiScenario scenario, List<SealedBid> bids, SealedBid replacement, List<Receipt> receipts)
    {
        var room = await scenario.Tenderee.Client.Opening(TenderApiScenario.Id, TenderApiScenario.Lot);
        Assert.Equal(OpeningPhase.PriceReading, room.Phase);
        Assert.All(room.Rows, row => Assert.Equal(RowState.Opened, row.State));
        Assert.Equal(
            [(bids[0].Bidder.Party, new Money(800_000_000)), .. bids.Skip(1).Select((b, i) => (b.Bidder.Party, new Money(900_000_001 + i)))],
            room.Rows.Select(row => (row.Bidder, row.Price!.Value)).OrderBy(row => row.Bidder.Value, StringComparer.Ordinal));

        // Each event occurs once, in an unbroken chain that matches every receipt.
        var types = new List<string>();
        var head = StreamHead.Empty;
        await foreach (var recorded in host.App.Services.GetRequiredService<IJournal>().Read(StreamId.Of("tender", TenderApiScenario.Id.Value)))
        {
            Assert.Null(EventHashChain.Check(head, recorded));
            head = EventHashChain.HeadAfter(recorded);
            types.Add(recorded.Type);
        }

        foreach (var (type, times) in new[]
        {
            ("bid_submitted", 4), ("bid_replaced", 1), ("bidding_closed", 1), ("live_set_signed", 2), ("opening_began", 1),
            ("bid_released", 4), ("window_shut_signed", 2), ("shares_released", 2), ("bids_opened", 1),
        })
        {
            Assert.True(types.Count(t => t == type) == times, $"{type}: {types.Count(t => t == type)} times");
        }

        Assert.Equal(5, receipts.Count);
        foreach (var receipt in receipts)
        {
            await Eventually.WaitFor("the receipt's proof", () => scenario.Tenderee.Client.Complete(receipt));
        }

        var store = host.App.Services.GetRequiredService<IDocumentStore>();
        foreach (var file in bids[0].Files)
        {
            await Eventually.WaitFor("the destruction", async () => await store.Describe(file.Digest) is null ? "gone" : null);
        }

        foreach (var file in replacement.Files.Concat(bids.Skip(1).SelectMany(bid => bid.Files)))
        {
            Assert.NotNull(await store.Describe(file.Digest));
        }
    }

    /// <summary>
    /// Closes the tender while disk errors prevent storing its archive. The server then crashes three times while
    /// writing the archive, and its next start must publish an archive that verifies.
    /// </summary>
    private async Task AssertArchiveRecovers(CentreHost host, TenderApiScenario scenario, TestUser confirming, string url)
    {
        // Finish the evaluation before making the document store fail, because the evaluation needs bid checking
        // reports that are written to that store.
        var award = new AwardApiScenario(scenario);
        await award.RunToResult(confirming);
        _disk.Fail("documents.piece-written", times: int.MaxValue);
        var finishing = award.RunFromResult();
        await Eventually.WaitFor("the closed record", async () =>
            (await scenario.Tenderee.Client.Tender(TenderApiScenario.Id)).Lots[0].Stage == LotStage.RecordClosed ? "closed" : null);
        var zip = new MemoryStream();
        await host.Restart(async () =>
        {
            await using (_centre = new AutoRestartingCentre(
                SimulatedCrashCentre.Start, url, host.Data, host.Clock, "documents.piece-written", "documents.renamed", "documents.kept"))
            {
                await _centre.WaitForRestart(3, "the record");
                using var anonymous = new CentreClient(new Uri(url), CentreHost.Entropy, host.Clock, new RestartTolerantHandler(() => _centre));
                await Eventually.WaitFor("the record", () => Download(anonymous, zip));
            }

            _centre = null;
        });
        zip.Position = 0;
        using var record = TenderArchive.Open(zip);
        await foreach (var check in ArchiveVerifier.VerifyAsync(record))
        {
            Assert.False(check.IsFailed, $"{check.Number} {check.Id}: {check.Detail}");
        }

        await Assert.ThrowsAnyAsync<Exception>(() => finishing);
    }

    private static async Task<string?> Download(CentreClient anonymous, MemoryStream zip)
    {
        try
        {
            await using var record = await anonymous.Record(TenderApiScenario.Id);
            await record.CopyToAsync(zip);
            return "there";
        }
        catch (CentreRefusedException e) when (e.Problem.Status == 404)
        {
            return null;
        }
    }

    private Task<TestUser> WithRestartTolerance(CentreHost host, TestUser person) => RestartTolerantHandler.Of(host, person, () => _centre);

    private static async Task Reopen(CrashTestParticipants participants)
    {
        await participants.Officer.Client.ReopenSession(TenderApiScenario.Id, TenderApiScenario.Lot, participants.Officer.EncryptionKey);
        await participants.Supervisor.Client.ReopenSession(TenderApiScenario.Id, TenderApiScenario.Lot, participants.Supervisor.EncryptionKey);
    }

    private static Task Release(SealedBid bid) =>
        bid.Bidder.Client.Release(TenderApiScenario.Id, TenderApiScenario.Lot, bid.Bidder.EncryptionKey);

    private static Task ReleaseShares(TestUser custodian) =>
        custodian.Client.ReleaseShares(TenderApiScenario.Id, TenderApiScenario.Lot, custodian.EncryptionKey);

    private sealed record CrashTestParticipants(TestUser Organiser, TestUser Officer, TestUser Supervisor, TestUser[] Custodians);
}
