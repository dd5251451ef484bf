using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;
using Trading.Silo.Documents;
using Trading.Web.Platform.Api;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Faults;

/// <summary>
/// Tests that malicious uploads and bid submissions are refused with an error stating the cause and any limit exceeded,
/// and that they leave no data behind.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class HostileUploadTests
{
    private const int UploadCount = 1_000;

    [Fact]
    public async Task A_bid_with_a_malformed_file_header_is_refused_with_the_cause_and_its_upload_is_later_deleted()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        var submitter = new RawBidSubmitter(scenario);
        var good = submitter.Forge(bidder, SealPart.Summary, RawBidSubmitter.OpeningListOf(1_000));
        var all = submitter.Forge(bidder, SealPart.All, [1, 2, 3]);
        Assert.True(SealedHeader.TryParse(good, out var header, out _));
        var payload = good[header.Length..];
        var journal = host.App.Services.GetRequiredService<IJournal>();
        var before = await journal.Head(StreamId.Of("tender", TenderApiScenario.Id.Value));

        var files = new List<Digest> { Digest.Of(all) };
        var causes = new List<HeaderCause>();
        foreach (var (cause, text) in MalformedHeaders.Of(Encoding.ASCII.GetString(header.Bytes)))
        {
            byte[] file = cause == HeaderCause.Truncated ? Encoding.ASCII.GetBytes(text) : [.. Encoding.ASCII.GetBytes(text), .. payload];
            var problem = (await Assert.ThrowsAsync<CentreRefusedException>(() => submitter.Submit(bidder, file, all))).Problem;
            Assert.True((problem.Status, problem.Code) == (422, "HeaderMalformed"), $"{cause}: {problem.Status} {problem.Code}");
            Assert.Equal("summary", problem.Facts["part"]);
            Assert.StartsWith($"{cause} in line ", problem.Facts["cause"], StringComparison.Ordinal);
            Assert.Equal(
                cause is HeaderCause.HeaderTooLong or HeaderCause.LineTooLong or HeaderCause.BadTender or HeaderCause.BadLot
                    or HeaderCause.BadVersion or HeaderCause.BadThreshold or HeaderCause.TooManyBidders,
                problem.Facts.Keys.Any(fact => fact.StartsWith("limit", StringComparison.Ordinal)));
            files.Add(Digest.Of(file));
            causes.Add(cause);
        }

        Assert.Equal(Enum.GetValues<HeaderCause>(), causes.Order());

        // No event or bid is recorded, and the files are deleted when they expire.
        Assert.Equal(before, await journal.Head(StreamId.Of("tender", TenderApiScenario.Id.Value)));
        Assert.Empty((await bidder.Client.Mine(TenderApiScenario.Id))!.OwnBids);
        var store = host.App.Services.GetRequiredService<FileDocumentStore>();
        host.Clock.Advance(TimeSpan.FromHours(24));
        await DocumentExpiryCheck.Run(host.App.Services);
        foreach (var file in files)
        {
            Assert.Null(await store.Describe(file));
        }

        // The deadline is checked before the file header, so a late bid is refused as late even if its header is
        // malformed.
        host.Clock.MoveTo(TenderApiScenario.Deadline);
        var late = await Assert.ThrowsAsync<CentreRefusedException>(() => submitter.Submit(bidder, payload, all));
        Assert.Equal("DeadlinePassed", late.Problem.Code);
    }

    [Fact]
    public async Task Files_of_an_accepted_bid_are_kept_even_if_a_refused_command_also_references_them()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var (bidder, refused) = (await scenario.NewBidder(1), await scenario.NewBidder(2));
        var (bid, other) = (await scenario.Seal(bidder, 1, 1_000), await scenario.Seal(refused, 1, 1_000));
        await bid.Submit();
        Assert.Equal("StatementDiffers", (await Assert.ThrowsAsync<CentreRefusedException>(() => bid.Submit())).Problem.Code);

        // Knowing its digest does not let a bidder use another bidder's file.
        var stolen = other with { Files = bid.Files };
        await Assert.ThrowsAsync<CentreRefusedException>(() => stolen.Submit());
        Assert.Equal(
            "StatementDiffers", (await Assert.ThrowsAsync<CentreRefusedException>(() => other.Submit(replaces: true))).Problem.Code);

        var store = host.App.Services.GetRequiredService<FileDocumentStore>();
        await host.Restart();
        store = host.App.Services.GetRequiredService<FileDocumentStore>();
        host.Clock.Advance(TimeSpan.FromHours(25));
        await DocumentExpiryCheck.Run(host.App.Services);
        foreach (var file in bid.Files)
        {
            Assert.NotNull(await store.Describe(file.Digest));
        }

        foreach (var file in other.Files)
        {
            Assert.Null(await store.Describe(file.Digest));
        }
    }

    [Fact]
    public async Task Uploads_beyond_the_limit_are_refused_with_TooManyUploads()
    {
        await using var host = await CentreHost.StartNew();
        using var http = await CreateBidderClient(host);
        var (begun, refused) = (0, 0);
        await Parallel.ForEachAsync(Enumerable.Range(0, UploadCount), new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (i, _) =>
        {
            using var response = await Begin(http, Digest.OfUtf8($"{i}"), 1_000_000);
            if (response.StatusCode == HttpStatusCode.OK)
            {
                Interlocked.Increment(ref begun);
                return;
            }

            var problem = await ProblemOf(response);
            Assert.Equal((429, "TooManyUploads", "64"), (problem.Status, problem.Code, problem.Facts["limit"]));
            Interlocked.Increment(ref refused);
        });
        Assert.Equal((64, UploadCount - 64), (begun, refused));
        Assert.Equal(64, Directory.EnumerateFiles(Path.Combine(host.Data, "uploads")).Count());
    }

    [Fact]
    public async Task Misplaced_oversized_and_empty_chunks_change_nothing()
    {
        await using var host = await CentreHost.StartNew();
        using var http = await CreateBidderClient(host);
        foreach (var size in new[] { 0L, -1L, long.MinValue })
        {
            using var response = await Begin(http, Digest.OfUtf8("x"), size);
            Assert.Equal((400, "Malformed"), await CodeOf(response));
        }

        using var begun = await Begin(http, Digest.OfUtf8("x"), 1_000);
        var id = (await begun.Content.ReadFromJsonAsync<UploadState>(GrainJson.Options))!.Id;
        Assert.Equal((413, "BeyondSize"), await Send(http, id, "0", new byte[1_001]));
        Assert.Equal((409, "ChunkOutOfPlace"), await Send(http, id, "1", new byte[1]));
        Assert.Equal((409, "ChunkOutOfPlace"), await Send(http, id, "9223372036854775807", new byte[1]));
        Assert.Equal((400, "Malformed"), await Send(http, id, "9223372036854775808", new byte[1]));
        Assert.Equal((400, "Malformed"), await Send(http, id, "-1", new byte[1]));
        Assert.Equal((400, "Malformed"), await Send(http, id, "", new byte[1]));
        Assert.Equal((404, "NotFound"), await Send(http, new string('0', 32), "0", new byte[1]));
        Assert.Equal((200, null), await Send(http, id, "0", []));
        Assert.Equal((200, null), await Send(http, id, "0", new byte[999]));
        Assert.Equal((413, "BeyondSize"), await Send(http, id, "999", new byte[2]));
        var state = await http.GetFromJsonAsync<UploadState>($"api/uploads/{id}", GrainJson.Options);
        Assert.Equal((999, false), (state!.Received, state.IsWhole));
    }

    private static async Task<HttpClient> CreateBidderClient(CentreHost host)
    {
        var owner = await host.NewParty("测试投标人一公司", CentreHost.Code(1), PartyKind.Bidder);
        var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer", (await owner.Client.Login(owner.Identity)).Token);
        return http;
    }

    private static Task<HttpResponseMessage> Begin(HttpClient http, Digest digest, long size) =>
        http.PostAsJsonAsync("api/uploads", new BeginUpload(digest, size, DocumentClass.Sealed), GrainJson.Options);

    private static async Task<(int, string?)> Send(HttpClient http, string id, string offset, byte[] chunk)
    {
        using var request = new HttpRequestMessage(HttpMethod.Patch, $"api/uploads/{id}") { Content = new ByteArrayContent(chunk) };
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/octet-stream");
        request.Headers.Add(UploadApi.OffsetHeader, offset);
        using var response = await http.SendAsync(request);
        return await CodeOf(response);
    }

    private static async Task<(int, string?)> CodeOf(HttpResponseMessage response)
    {
        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return ((int)response.StatusCode, body.RootElement.TryGetProperty("code", out var code) ? code.GetString() : null);
    }

    private static async Task<Problem> ProblemOf(HttpResponseMessage response) =>
        (await response.Content.ReadFromJsonAsync<Problem>(GrainJson.Options))!;
}
