using System.Net;
using System.Net.Http.Headers;
using Microsoft.Playwright;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Proofs.Records;
using Trading.Web.Tests.Onsite.Seats;
using Trading.Web.Tests.Platform.Administration;
using Trading.Web.Tests.Support;
using Trading.Web.Tests.Survey;
using Trading.Web.Tests.Tendering.Journeys;
using static Trading.Web.Tests.Onsite.Recordings.RecordingSteps;

namespace Trading.Web.Tests.Onsite.Recordings;

/// <summary>
/// Tests the video recording of an evaluation seat (workstation), with one committee member checked in at seat A-1.
/// </summary>
public sealed class SeatRecordingTests : IAsyncLifetime
{
    private const string Seat = "A-1";

    /// <summary>
    /// A script that returns the digest and first bytes of each recording segment queued in the browser's IndexedDB.
    /// </summary>
    private const string QueuedSegmentsScript = """
        async () => {
          const done = (request) => new Promise((good, bad) => { request.onsuccess = () => good(request.result); request.onerror = bad; });
          const store = await done(indexedDB.open('recordings'));
          const pieces = await done(store.transaction('pieces').objectStore('pieces').getAll());
          store.close();
          return Promise.all(pieces.map(async (one) => `${one.sm3} ${await one.file.slice(0, 12).text()}`));
        }
        """;

    private static readonly TenderId Id = TenderApiScenario.Id;

    private EvaluationSeatScenario _scenario = null!;
    private TestUser[] _members = [];

    private TenderApiScenario Tender => _scenario.Tender;

    private CentreHost Host => _scenario.Host;

    public async ValueTask InitializeAsync()
    {
        _scenario = await EvaluationSeatScenario.Start("--Recordings:PieceSeconds=2", "--Recordings:Reserve=0");
        await _scenario.Book();
        _members = await _scenario.Unseal();
        await _scenario.Admit(EvaluationSeatScenario.ArrivalOf(_members[0]));
    }

    public async ValueTask DisposeAsync() => await Host.DisposeAsync();

    [Fact]
    public async Task A_recording_segment_is_accepted_only_if_encrypted_and_sent_by_the_seats_occupant()
    {
        var (member, from) = (_members[0].Client, Host.Clock.GetUtcNow());
        var (until, video) = (from.AddSeconds(61), "测试画面"u8.ToArray());
        await AssertRefused("RecordingKeepersMissing", () => member.SendRecording(Seat, from, until, video));
        await Tender.AppointShareHolders();
        await AssertRefused("NotAtThisSeat", () => _members[1].Client.SendRecording(Seat, from, until, video));
        await AssertRefused("RecordingUnbooked", () => member.SendRecording("B-9", from, until, video));
        await AssertRefused("RecordingUnbooked", () => member.SendRecording(Seat, from.AddDays(-1), until.AddDays(-1), video));
        await AssertRefused("PieceEndsFirst", () => member.SendRecording(Seat, until, from, video));
        await AssertRefused("RecorderClockOff", () => member.SendRecording(Seat, from.AddHours(1), until.AddHours(1), video));
        var piece = await member.SendRecording(Seat, from, until, video);

        using var occupant = await BrowserLikeHttpClient.Of(Host, _members[0]);
        using var other = await BrowserLikeHttpClient.Of(Host, _members[1]);
        using var shareHolder = await BrowserLikeHttpClient.Of(Host, Tender.Officer);
        async Task<string?> Send(BrowserLikeHttpClient client, byte[] file)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, $"api/recordings/pieces?seat={Seat}&from={UtcTime.Format(from)}&until={UtcTime.Format(until)}")
            {
                Content = new ByteArrayContent(file) { Headers = { ContentType = new MediaTypeHeaderValue("application/vnd.bidseal") } }, Headers = { ExpectContinue = true },
            };
            using var answer = await client.Http.SendAsync(request);
            return await BrowserLikeHttpClient.CodeOf(answer);
        }

        var file = await shareHolder.Http.GetByteArrayAsync($"api/tenders/{Id}/recordings/pieces/{piece.Sm3}");
        Assert.Null(await Send(occupant, file));
        Assert.Equal("NotAtThisSeat", await Send(other, file));
        Assert.Equal("PieceEmpty", await Send(occupant, []));
        Assert.Equal("PieceNotSealed", await Send(occupant, new byte[PieceTerms.SeatBytes]));
        Assert.Equal("TooLarge", await Send(occupant, new byte[PieceTerms.SeatBytes + 1]));
        Assert.Equal(piece, Assert.Single(await Tender.WaitForSegments(1)));
        Assert.Equal(HttpStatusCode.Forbidden, await occupant.Get($"api/tenders/{Id}/recordings"));
        Assert.DoesNotContain(_members[0].Party.Value, await shareHolder.Http.GetStringAsync($"api/tenders/{Id}/recordings"), StringComparison.Ordinal);
    }

    [ChromiumFact]
    public async Task A_recording_survives_a_disconnection_and_a_closed_tab_and_two_key_holders_play_it()
    {
        using var playwright = await Playwright.CreateAsync();
        await using var chromium = await playwright.Chromium.LaunchAsync(new BrowserTypeLaunchOptions
        {
            ExecutablePath = ChromiumLauncher.Path,
            Args = ["--headless", "--no-sandbox", "--disable-gpu", "--disable-dev-shm-usage", "--use-fake-device-for-media-stream", "--use-fake-ui-for-media-stream"],
        });
        await using var browser = new SharedBrowserScope(chromium);
        await AppointShareHolders(browser, null);
        var queuedDigest = await Record(browser);

        // Replace the archivist, one of the three key-share holders. The other two holders then create the encrypted
        // key envelopes for the successor.
        var next = await Host.NewStaff("测试新档案员", Role.Reception);
        await AppointShareHolders(browser, next);
        var (witness, authority, archive) = (await LogIn(browser, Tender.Officer), await LogIn(browser, Tender.Supervisor), await LogIn(browser, next));
        foreach (var (userBrowser, shareHolder) in new[] { (witness, Tender.Officer), (authority, Tender.Supervisor) })
        {
            await Host.WaitForInboxTask(shareHolder.Identity, "renew_envelopes");
            await SubmitForm(userBrowser, shareHolder, "/recordings", "#renew");
        }

        await archive.GoTo($"/recordings/{Id}");
        await archive.Page.FillAsync("#request_playback-reason", "测试：核查线索");
        await archive.DoubleClick("#ask [data-do]");
        await archive.Finish(archive.Page.Locator("#ask"));
        await archive.GoTo($"/recordings/{Id}");
        Assert.Equal((1, 0), (await archive.Page.Locator("[data-alone]").CountAsync(), await archive.Page.Locator("[data-piece]").CountAsync()));
        await AssertRefused("SecondKeeperNeeded", () => next.Client.OpenRecording(Id, 1, Proofs.Primitives.Digest.Parse(queuedDigest), next.EncryptionKey));
        await SubmitForm(authority, Tender.Supervisor, $"/recordings/{Id}", "[data-join]");

        await archive.GoTo($"/recordings/{Id}");
        await archive.ChooseKeyFiles(UserBrowser.KeysOf(next));
        await archive.Page.ClickAsync($"[data-piece='{queuedDigest}']");
        await UserBrowser.WaitForSuccess(archive.Page.Locator("[data-playing]:not(:empty)"), archive.Page.Locator("#pieces [data-error]"));
        Assert.Empty(archive.Errors);
        await archive.Page.WaitForFunctionAsync("() => { const video = document.querySelector('video'); return video.videoWidth > 0 && video.currentTime > 0 && (video.pause(), true); }");
        Assert.Equal([0x1a, 0x45, 0xdf, 0xa3], (await next.Client.OpenRecording(Id, 1, Proofs.Primitives.Digest.Parse(queuedDigest), next.EncryptionKey))[..4]);
        await AssertPageQuality(archive, "playing");
        await witness.GoTo("/recordings");
        await AssertPageQuality(witness, "list");
        Assert.Empty(archive.Errors.Concat(witness.Errors).Concat(authority.Errors));
    }

    /// <summary>
    /// Records at a seat, blocks the uploads, then closes and reopens the tab. Returns the digest of a segment that
    /// stayed queued while the tab was closed.
    /// </summary>
    private async Task<string> Record(SharedBrowserScope browser)
    {
        var seat = await UserBrowser.Open(await browser.NewContextAsync(new() { Permissions = ["camera", "microphone"] }), Host.Url);
        await seat.LogInAndOpen(UserBrowser.KeysOf(_members[0]), $"/seat/{Seat}");
        await Tender.WaitForSegments(1);

        await seat.Page.RouteAsync("**/api/recordings/**", route => route.AbortAsync());
        var waiting = await Eventually.WaitFor("pieces that wait", async () => await seat.Page.EvaluateAsync<string[]>(QueuedSegmentsScript) is { Length: >= 2 } stored ? stored : null);
        Assert.All(waiting, one => Assert.EndsWith(" bidseal/1 SM", one, StringComparison.Ordinal));
        await seat.Page.Locator("[data-trouble]:has-text('录制照常进行')").WaitForAsync();

        var again = await seat.NewTab();
        await seat.Page.CloseAsync();
        Host.Clock.Advance(TimeSpan.FromMinutes(30));
        var reopenedAt = Host.Clock.GetUtcNow();
        await again.GoTo($"/seat/{Seat}");
        var track = await Eventually.WaitFor("what waited, and a new piece", async () =>
            (await Tender.Officer.Client.Recordings(Id)).Tracks.Single(one => one.Source.Seat == Seat) is var own && own.Pieces[^1].From >= reopenedAt
            && waiting.All(one => own.Pieces.Any(piece => one.StartsWith(piece.Sm3.ToString(), StringComparison.Ordinal))) ? own : null);
        await again.Page.Context.CloseAsync();

        // The blocked uploads lost no footage. The only gap in the recording is the time during which the tab was
        // closed.
        var (before, after) = (track.Pieces.Where(piece => piece.From < reopenedAt).ToArray(), track.Pieces.First(piece => piece.From >= reopenedAt));
        Assert.Equal([new RecordingGap(before.Max(piece => piece.Until), after.From)], track.Gaps.Where(gap => gap.From > before[0].From && gap.From < reopenedAt));
        Assert.Single(before.DistinctBy(piece => piece.Take));
        Assert.NotEqual(before[0].Take, after.Take);
        return waiting[0][..64];
    }

    private async Task AppointShareHolders(SharedBrowserScope browser, TestUser? archive)
    {
        var (userBrowser, keys) = (await UserBrowser.Open(browser, Host), AdministrationScenarioTests.KeysOf(Host, Role.SecurityAdministrator));
        await userBrowser.LogInAndOpen(keys, "/recordings");
        foreach (var (field, shareHolder) in new[] { ("attestation", Tender.Officer), ("authority", Tender.Supervisor), ("archive", archive ?? Tender.Reception) })
        {
            await userBrowser.Page.SelectOptionAsync($"#appoint_keepers-{field}", shareHolder.Encryption.Id.ToString());
        }

        await userBrowser.ChooseKeyFiles(keys);
        await userBrowser.DoubleClick("#appoint [data-do]");
        await userBrowser.Finish(userBrowser.Page.Locator("#appoint"));
        await userBrowser.SaveScreenshot("appoint");
        Assert.Empty(userBrowser.Errors);
    }

    private async Task<UserBrowser> LogIn(SharedBrowserScope browser, TestUser shareHolder)
    {
        var context = await browser.NewContextAsync(new() { ViewportSize = new() { Width = 1280, Height = 860 } });
        await BrowserPageChecks.Install(context);
        var userBrowser = await UserBrowser.Open(context, Host.Url);
        await userBrowser.LogInAndOpen(UserBrowser.KeysOf(shareHolder), "/recordings");
        return userBrowser;
    }

    private static async Task SubmitForm(UserBrowser userBrowser, TestUser shareHolder, string path, string formSelector)
    {
        await userBrowser.GoTo(path);
        await userBrowser.ChooseKeyFiles(UserBrowser.KeysOf(shareHolder));
        await userBrowser.DoubleClick($"{formSelector} [data-do]");
        await userBrowser.Finish(userBrowser.Page.Locator(formSelector));
    }

    private static async Task AssertPageQuality(UserBrowser userBrowser, string name)
    {
        await userBrowser.AssertNoOverflow($"{name}-1280");
        Assert.Empty(await BrowserPageChecks.CheckAccessibility(userBrowser.Page));
        await userBrowser.Page.SetViewportSizeAsync(360, 800);
        await userBrowser.GoTo(new Uri(userBrowser.Page.Url).AbsolutePath + "?lang=en");
        await userBrowser.AssertNoOverflow($"{name}-360");
        var untranslated = (await BrowserPageChecks.FindChineseText(userBrowser.Page)).Where(words => !words.StartsWith("测试", StringComparison.Ordinal));
        Assert.Empty((await BrowserPageChecks.CheckLayout(userBrowser.Page)).Concat(await BrowserPageChecks.CheckAccessibility(userBrowser.Page)).Concat(untranslated));
    }
}
