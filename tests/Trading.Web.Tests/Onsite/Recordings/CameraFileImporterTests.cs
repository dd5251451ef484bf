using System.Net;
using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Law;
using Trading.Grains.Parties;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Venues;
using Trading.Proofs.Primitives;
using Trading.Silo.Onsite.Recordings;
using Trading.Web.Tests.Support;
using static Trading.Web.Tests.Onsite.Recordings.RecordingSteps;

namespace Trading.Web.Tests.Onsite.Recordings;

/// <summary>
/// Tests importing video files from the centre's own cameras, for a room that is booked from 10:00 to 11:00.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class CameraFileImporterTests : IDisposable
{
    private const string Room = "第一开标室 <b>";

    private static readonly DateTimeOffset BookingStart = new(2026, 3, 4, 2, 0, 0, TimeSpan.Zero);
    private static readonly TenderId Id = TenderApiScenario.Id;

    private readonly string _disk = Directory.CreateTempSubdirectory("trading-cameras-").FullName;
    private TenderApiScenario _scenario = null!;

    private string Inbox => Path.Combine(_disk, "inbox");

    private string Store => Path.Combine(_disk, "store");

    private IRecordingService RecordingService => _scenario.Host.App.Services.GetRequiredService<IRecordingService>();

    [Fact]
    public async Task Footage_within_a_booking_is_stored_encrypted_and_other_files_stay_in_the_inbox_with_a_reason()
    {
        Directory.CreateDirectory(Inbox);
        _scenario = await TenderApiScenario.Start(
            $"--Recordings:Inbox={Inbox}", $"--Recordings:Folder={Store}", "--Recordings:Interval=00:00:00.05", "--Recordings:Settled=00:00:00", "--Recordings:Reserve=0",
            "--Recordings:Capacity=100000000");
        await using var host = _scenario.Host;
        await _scenario.Organiser.Client.Execute(new AddVenue(Room));
        await _scenario.Organiser.Client.Execute(new BookVenue(Room, BookingStart, BookingStart.AddHours(1), VenueUse.Opening, Id));
        host.Clock.MoveTo(BookingStart.AddMinutes(30));

        var video = await AssertImportNeedsShareHoldersAndStorage();
        await Bad_files_stay();
        var piece = (await _scenario.WaitForSegments(3)).Single(one => one.Original == Digest.Of(video));
        await AssertNewShareHolderCanPlayBack(piece, video);
        await AssertUnbookedFootageIsDeleted();
        await AssertMerkleRootIsPublished();
        await AssertFullStoreOnlyBlocksImports();
        await AssertRecentFileIsNotImported();
        await AssertKeyExpiryWarning();
    }

    [Fact]
    public async Task A_file_that_is_completed_just_after_it_was_read_is_read_again()
    {
        _scenario = await TenderApiScenario.Start();
        await using var host = _scenario.Host;
        await _scenario.Organiser.Client.Execute(new AddVenue(Room));
        host.Clock.MoveTo(BookingStart.AddMinutes(30));
        var importer = ActivatorUtilities.CreateInstance<CameraFileImporter>(
            host.App.Services, new RecordingOptions { Inbox = Inbox, Settled = TimeSpan.Zero });
        var video = BuildMp4(300);
        CurrentReads.Require();

        Assert.Equal("CameraFileUnreadable", await RefusalOf(video[..^10]));
        Assert.Equal("RecordingUnbooked", await RefusalOf(video));

        async Task<string> RefusalOf(byte[] content)
        {
            WriteToInbox($"{Room}/20260304-100000.mp4", content);
            await importer.Scan(CancellationToken.None); // finds the change
            await importer.Scan(CancellationToken.None); // reads the settled file
            return Assert.Single(importer.Waiting).Why.Code;
        }
    }

    public void Dispose() => Directory.Delete(_disk, recursive: true);

    private async Task<byte[]> AssertImportNeedsShareHoldersAndStorage()
    {
        using var security = await _scenario.Host.Administrator(Role.SecurityAdministrator);
        using var system = await _scenario.Host.Administrator(Role.SystemAdministrator);
        var (name, video) = ($"{Room}/20260304-100000.mp4", BuildMp4(300, 900_000));
        WriteToInbox(name, video[..^10]);
        await WaitForUnimported(name, "CameraFileUnreadable");
        WriteToInbox(name, video);
        await WaitForUnimported(name, "RecordingKeepersMissing");
        await _scenario.Host.WaitForInboxTask(security.Identity, "appoint_keepers");
        await AssertRefused("RecordingKeeperUnfit", () => _scenario.AppointShareHolders(_scenario.Organiser));
        await AssertRefused("RecordingKeeperUnfit", () => security.NameRecordingKeepers(_scenario.Host.Keys.Centre.Encryption, _scenario.Supervisor.Encryption, _scenario.Reception.Encryption));
        await _scenario.AppointShareHolders();
        await _scenario.Host.WaitForInboxTask(security.Identity, "appoint_keepers", isThere: false);

        await WaitForUnimported(name, "RecordingStoreAway");
        await _scenario.Host.WaitForInboxTask(system.Identity, "look_at_recording_store");
        Directory.CreateDirectory(Store);
        await WaitUntilRemoved(name);
        await _scenario.Host.WaitForInboxTask(system.Identity, "look_at_recording_store", isThere: false);
        var piece = Assert.Single(await _scenario.WaitForSegments(1));
        Assert.Equal((BookingStart, BookingStart.AddMinutes(5)), (piece.From, piece.Until));
        var stored = await File.ReadAllBytesAsync(Assert.Single(Directory.GetFiles(Store, "*", SearchOption.AllDirectories)));
        Assert.Equal((piece.Sm3, -1), (Digest.Of(stored), stored.AsSpan().IndexOf(video.AsSpan(100, 32))));

        // Put the imported file back, as if the importer had crashed after recording its event but before deleting the
        // file.
        WriteToInbox(name, video);
        await WaitUntilRemoved(name);
        Assert.Single(await _scenario.WaitForSegments(1));
        return video;
    }

    private async Task Bad_files_stay()
    {
        (string Name, byte[] Bytes, string Why)[] bad =
        [
            ($"{Room}/20260304-100200.mp4", BuildMp4(300), "CamerasShareName"),
            ($"{Room}/20260304-080000.mp4", BuildMp4(300), "RecordingUnbooked"),
            ($"{Room}/20260304-112500.mp4", BuildMp4(300), "RecorderClockOff"),
            ($"{Room}/20260304-101000.mp4", [], "PieceEmpty"),
            ($"{Room}/侧/20260304-060000.mp4", BuildMp4(250 * 60), "PieceBeyondBooking"),
            ($"{Room}/film.mp4", BuildMp4(300), "CameraFileMisnamed"),
            ("第九开标室/20260304-100000.mp4", BuildMp4(300), "CameraRoomUnknown"),
        ];
        foreach (var (name, bytes, _) in bad)
        {
            WriteToInbox(name, bytes);
        }

        WriteToInbox($"{Room}/20260304-101500.mp4", [], length: 5_000_000_000);
        WriteToInbox($"{Room}/20260304-102000.mp4", BuildMp4(300));
        WriteToInbox($"{Room}/后/20260304-100000.mp4", BuildMp4(300));
        await WaitForUnimported($"{Room}/20260304-101500.mp4", "CameraFileTooLarge");
        foreach (var (name, bytes, why) in bad)
        {
            await WaitForUnimported(name, why);
            Assert.Equal(bytes, await File.ReadAllBytesAsync(Path.Combine(Inbox, name)));
        }

        await _scenario.WaitForSegments(3);
        await _scenario.Host.WaitForInboxTask(_scenario.Officer.Identity, "look_at_camera_files");
        using var clerk = await BrowserLikeHttpClient.Of(_scenario.Host, _scenario.Organiser);
        Assert.Contains($"{Room}/20260304-100200.mp4", (await clerk.Read("recordings")).QuerySelector("[data-why=CamerasShareName]")!.TextContent, StringComparison.Ordinal);
        var page = await clerk.Read($"recordings/{Id}");
        Assert.Equal(["10:05:00–10:20:00 · 900 秒", "10:05:00–10:20:00 · 900 秒"], page.QuerySelectorAll("[data-gap]").Select(gap => gap.TextContent));
        Assert.Empty(page.QuerySelectorAll("[data-command]"));
    }

    private async Task AssertNewShareHolderCanPlayBack(RecordedPiece piece, byte[] video)
    {
        var (host, witness, authority, formerHolder) = (_scenario.Host, _scenario.Officer, _scenario.Supervisor, _scenario.Reception);
        using var security = await host.Administrator(Role.SecurityAdministrator);
        var next = await host.NewStaff("测试新档案员", Role.Reception);
        await AssertRefused("NotRecordingKeeper", () => next.Client.AskToLook(Id, "测试"));
        await security.Execute(formerHolder.Party, new RevokeRole(formerHolder.Identity.Certificate.Id, Role.Reception));
        await host.WaitForInboxTask(security.Identity, "appoint_keepers");
        await _scenario.AppointShareHolders(next);

        await host.WaitForInboxTask(witness.Identity, "offer_shares");
        Assert.False(await next.Client.RenewRecordings(Id, next.EncryptionKey));
        Assert.True(await witness.Client.RenewRecordings(Id, witness.EncryptionKey));
        await host.WaitForInboxTask(witness.Identity, "offer_shares", isThere: false);
        await host.Restart();
        await host.WaitForInboxTask(authority.Identity, "renew_envelopes");
        Assert.True(await authority.Client.RenewRecordings(Id, authority.EncryptionKey));
        await host.WaitForInboxTask(authority.Identity, "renew_envelopes", isThere: false);

        var number = await next.Client.AskToLook(Id, "测试：核查线索");
        await AssertRefused("SecondKeeperNeeded", () => next.Client.OpenRecording(Id, number, piece.Sm3, next.EncryptionKey));
        await host.WaitForInboxTask(authority.Identity, "allow_playback");
        await witness.Client.AgreeToLook(Id, number, witness.EncryptionKey);
        await host.WaitForInboxTask(authority.Identity, "allow_playback", isThere: false);
        Assert.Equal(video, await next.Client.OpenRecording(Id, number, piece.Sm3, next.EncryptionKey));
        using var reader = await BrowserLikeHttpClient.Of(host, authority);
        Assert.Contains("测试见证员 会同，开启 1 次", (await reader.Read($"recordings/{Id}")).QuerySelector("#looks")!.TextContent, StringComparison.Ordinal);
    }

    private async Task AssertUnbookedFootageIsDeleted()
    {
        var name = $"{Room}/20260304-080000.mp4";
        var deleted = (await WaitForUnimported(name, "RecordingUnbooked")).Deleted!.Value;
        Assert.Equal(BeijingDay.StartOf(new DateOnly(2026, 3, 8)), deleted);
        _scenario.Host.Clock.MoveTo(deleted);
        await WaitUntilRemoved(name);
        var noted = await Eventually.WaitFor("the note", () => Task.FromResult(RecordingService.Book.Discards.FirstOrDefault()));
        Assert.Equal((Room, BookingStart.AddHours(-2), 1), (noted.Room, noted.From, noted.Files));
        Assert.Equal(7, Directory.GetFiles(Inbox, "*", SearchOption.AllDirectories).Length);
    }

    private async Task AssertMerkleRootIsPublished()
    {
        using var visitor = BrowserLikeHttpClient.Of(_scenario.Host);
        Assert.Equal(HttpStatusCode.NotFound, await visitor.Get($"api/tenders/{Id}/recordings/root"));
        Assert.Null((await visitor.Read($"tenders/{Id}")).QuerySelector("#recorded"));

        // Nobody has bid, so the lot fails at its deadline.
        _scenario.Host.Clock.MoveTo(TenderApiScenario.Deadline);
        await Eventually.WaitFor("the root", () => Task.FromResult(RecordingService.Find(Id)?.Published));
        using var client = _scenario.Host.Client();
        var sum = new RecordingSum(RecordingSum.RootOf((await _scenario.WaitForSegments(3)).Select(piece => piece.Sm3)), 3, 900, 3000 + 3300);
        Assert.Equal(sum, (await client.RecordingRoot(Id)).Sum);
        var shown = (await visitor.Read($"tenders/{Id}")).QuerySelector("#recorded")!;
        Assert.Equal(("6300 秒", null), (shown.QuerySelector("[data-missing]")!.TextContent, shown.QuerySelector("a[href^='/recordings']")));
        Assert.DoesNotContain("开标室", shown.TextContent, StringComparison.Ordinal);
    }

    private async Task AssertFullStoreOnlyBlocksImports()
    {
        await _scenario.Host.Restart(null, "--Recordings:Capacity=10000000");
        WriteToInbox($"{Room}/20260304-103000.mp4", BuildMp4(300, 7_500_000));
        var late = await Eventually.WaitFor("the root over a late piece", () => Task.FromResult(RecordingService.Find(Id)?.Published is { Sum.Pieces: 4 } root ? root : null));
        Assert.Equal(6000, late.Sum.SecondsMissing);
        await Eventually.WaitFor("the warning", () => Task.FromResult(RecordingService.Store is { Room: StorageSpaceLevel.Low, Percent: 86 } state ? state : null));

        WriteToInbox($"{Room}/20260304-103500.mp4", BuildMp4(300, 2_000_000));
        await WaitForUnimported($"{Room}/20260304-103500.mp4", "RecordingStoreFull");
        await _scenario.Organiser.Client.Execute(new AddVenue("第二开标室"));
        using var visitor = BrowserLikeHttpClient.Of(_scenario.Host);
        Assert.Equal(HttpStatusCode.OK, await visitor.Get("api/health"));
    }

    private async Task AssertRecentFileIsNotImported()
    {
        await _scenario.Host.Restart(null, "--Recordings:Capacity=100000000", "--Recordings:Settled=01:00:00");

        // Wait for four polls of the importer. Each poll also checks the storage folder, so the test detects a poll by
        // moving that folder away or back and waiting for its status to change.
        for (var round = 0; round < 4; round++)
        {
            var isAway = round % 2 == 0;
            Directory.Move(isAway ? Store : $"{Store}.away", isAway ? $"{Store}.away" : Store);
            await Eventually.WaitFor("a round", () => Task.FromResult(RecordingService.Store.Room == StorageSpaceLevel.Away == isAway ? RecordingService : null));
        }

        Assert.True(File.Exists(Path.Combine(Inbox, Room, "20260304-103500.mp4")));
        Assert.Empty(RecordingService.Waiting);
    }

    private async Task AssertKeyExpiryWarning()
    {
        using var security = await _scenario.Host.Administrator(Role.SecurityAdministrator);
        await _scenario.Host.WaitForInboxTask(security.Identity, "appoint_keepers", isThere: false);
        _scenario.Host.Clock.MoveTo(_scenario.Officer.Encryption.NotAfter - PartyView.HolderWarning);
        await _scenario.Host.WaitForInboxTask(security.Identity, "appoint_keepers");
    }

    /// <summary>A minimal MP4 with only a duration. The header is at the end, as recorders write it.</summary>
    private static byte[] BuildMp4(int seconds, int bytes = 1000)
    {
        static byte[] Word(int value) => BitConverter.GetBytes(IPAddress.HostToNetworkOrder(value));
        return [.. Word(8 + bytes), .. "mdat"u8, .. RandomNumberGenerator.GetBytes(bytes), .. Word(36), .. "moov"u8, .. Word(28), .. "mvhd"u8, .. new byte[12], .. Word(1), .. Word(seconds)];
    }

    /// <summary>Writes the file atomically, as a copying tool does.</summary>
    private void WriteToInbox(string name, byte[] bytes, long? length = null)
    {
        var (path, part) = (Path.Combine(Inbox, name), Path.Combine(Inbox, ".part"));
        Directory.CreateDirectory(Path.GetDirectoryName(path)!);
        using (var file = File.Create(part))
        {
            file.Write(bytes);
            file.SetLength(length ?? bytes.Length);
        }

        File.Move(part, path, overwrite: true);
    }

    private Task<UnimportedCameraFile> WaitForUnimported(string name, string why) =>
        Eventually.WaitFor($"{name} waits: {why}", () => Task.FromResult(RecordingService.Waiting.FirstOrDefault(file => file.Path == name && file.Why.Code == why)));

    private Task<string> WaitUntilRemoved(string name) => Eventually.WaitFor($"{name} is gone", () => Task.FromResult(File.Exists(Path.Combine(Inbox, name)) ? null : name));
}
