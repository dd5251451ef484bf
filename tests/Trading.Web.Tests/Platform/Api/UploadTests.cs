using System.Net;
using System.Net.Http.Headers;
using System.Security.Cryptography;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Trading.Application.Platform;
using Trading.Client;
using Trading.Client.Messages;
using Trading.Grains.Documents;
using Trading.Grains.Papers;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Silo.Documents;
using Trading.Web.Platform.Api;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Api;

public sealed class UploadTests(SharedCentreFixture centre) : IClassFixture<SharedCentreFixture>
{
    private readonly byte[] _file = RandomNumberGenerator.GetBytes(100_000);

    [Fact]
    public async Task An_interrupted_upload_resumes_at_its_offset()
    {
        var host = centre.Host;
        var (owner, http) = await NewOwner(host);
        var upload = await Begin(http, Digest.Of(_file), _file.Length);
        Assert.Equal(60_000, (await Append(http, upload.Id, 0, _file[..60_000])).Received);

        // Beginning the same upload again returns the number of bytes already received. A chunk sent at any other
        // offset is refused and changes nothing.
        var again = await Begin(http, Digest.Of(_file), _file.Length);
        Assert.Equal((upload.Id, 60_000L), (again.Id, again.Received));
        Assert.Equal("ChunkOutOfPlace", await GetAppendRefusal(http, upload.Id, 0, _file[..10]));
        using var head = await http.SendAsync(new HttpRequestMessage(HttpMethod.Head, $"api/uploads/{upload.Id}"));
        Assert.Equal("60000", head.Headers.GetValues(UploadApi.OffsetHeader).Single());

        Assert.True((await Append(http, upload.Id, 60_000, _file[60_000..])).IsWhole);
        using var done = await http.PostAsync($"api/uploads/{upload.Id}/complete", null);
        Assert.Equal(HttpStatusCode.OK, done.StatusCode);
        Assert.Equal(_file, await http.GetByteArrayAsync($"api/documents/{Digest.Of(_file)}"));
        Assert.Equal(Digest.Of(_file), await owner.Client.Upload(new MemoryStream(_file), DocumentClass.Public));
    }

    [Theory]
    [InlineData(1_000)]
    [InlineData(3_000_000)]
    public async Task A_restricted_file_that_is_uploaded_again_as_public_is_published_by_its_event_alone(int size)
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var (client, file) = (scenario.Tenderee.Client, RandomNumberGenerator.GetBytes(size));
        var digest = await client.Upload(new MemoryStream(file), DocumentClass.Restricted);
        var visit = new AnnounceSiteVisit(TenderApiScenario.Lot, TenderApiScenario.Published.AddDays(10), "测试路 1 号", "踏勘现场", new("路线.pdf", digest));
        using var anybody = new HttpClient { BaseAddress = host.Url };

        await Assert.ThrowsAsync<CentreRefusedException>(() => client.Execute(TenderApiScenario.Id, visit));
        await client.Upload(new MemoryStream(file), DocumentClass.Public);
        await Assert.ThrowsAsync<CentreRefusedException>(() => client.Execute(TenderApiScenario.Id, visit with { Place = "" }));
        await host.WaitUntilIdle();
        using var hidden = await anybody.GetAsync($"api/documents/{digest}");
        Assert.False(hidden.IsSuccessStatusCode);

        await client.Execute(TenderApiScenario.Id, visit);
        await host.WaitUntilIdle();
        Assert.Equal(file, await anybody.GetByteArrayAsync($"api/documents/{digest}"));
    }

    [Fact]
    public async Task Only_an_upload_that_matches_the_digest_makes_another_partys_file_ones_own()
    {
        var host = centre.Host;
        var ((first, _), (second, http)) = (await NewOwner(host), await NewOwner(host));
        var digest = await first.Client.Upload(new MemoryStream(_file), DocumentClass.Restricted);
        var paper = new EnterPaper(PaperKind.Qualification, digest, new PaperWords("测试资质"));

        Assert.True((await Append(http, (await Begin(http, digest, _file.Length)).Id, 0, new byte[_file.Length])).IsWhole);
        var refused = await Assert.ThrowsAsync<CentreRefusedException>(() => second.Client.Execute(second.Party, paper));
        Assert.Equal(nameof(ApiRefusals.NotFound), refused.Problem.Code);

        await second.Client.Upload(new MemoryStream(_file), DocumentClass.Restricted);
        await second.Client.Execute(second.Party, paper);
    }

    [Fact]
    public async Task Files_of_a_notice_are_kept_when_unreferenced_uploads_expire()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        var published = (await scenario.Tenderee.Client.Tender(TenderApiScenario.Id)).Documents!.Files.Single().Digest;
        var unreferenced = await scenario.Tenderee.Client.Upload(new MemoryStream(_file), DocumentClass.Public);

        // Submit and withdraw a bid as a marker. The retention service handles events in journal order, so once it has
        // deleted that bid's files, it has also processed the earlier notice's files.
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bidder = await scenario.NewBidder(1);
        var sealedFile = (await (await scenario.Seal(bidder, 1, 900_000_000)).Submit()).Record.Parts[0].FileSm3;
        await bidder.Client.Withdraw(TenderApiScenario.Id, TenderApiScenario.Lot, 1);
        var store = host.App.Services.GetRequiredService<FileDocumentStore>();
        await host.WaitUntilIdle();
        Assert.Null(await store.Describe(sealedFile));

        host.Clock.Advance(TimeSpan.FromDays(2));
        await store.Expire();
        Assert.Null(await store.Describe(unreferenced));
        Assert.NotNull(await store.Describe(published));
    }

    [Fact]
    public async Task A_sealed_file_that_changed_on_disk_is_reported_and_not_submitted()
    {
        var scenario = await TenderApiScenario.Start();
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var bid = await scenario.Seal(await scenario.NewBidder(1), 1, 900_000_000);
        var content = bid.Files[1].Content;
        FlipBit();
        Assert.Contains("part all changed", (await Assert.ThrowsAsync<IOException>(() => bid.Submit())).Message, StringComparison.Ordinal);
        Assert.Null(await host.App.Services.GetRequiredService<FileDocumentStore>().Describe(bid.Files[1].Digest));

        FlipBit();
        Assert.Equal(bid.Files[1].Digest, (await bid.Submit()).Record.Parts[1].FileSm3);

        void FlipBit()
        {
            content.Position = 100_000;
            var one = content.ReadByte();
            content.Position = 100_000;
            content.WriteByte((byte)(one ^ 1));
        }
    }

    [Fact]
    public async Task A_wrong_digest_a_wrong_size_and_a_missing_byte_have_distinct_refusals()
    {
        var host = centre.Host;
        var (_, http) = await NewOwner(host);
        var wrong = await Begin(http, Digest.OfUtf8("other"), _file.Length);
        await Append(http, wrong.Id, 0, _file);
        Assert.Equal("DigestDiffers", await Complete(http, wrong.Id));

        var longer = await Begin(http, Digest.Of(_file), _file.Length - 1);
        Assert.Equal("BeyondSize", await GetAppendRefusal(http, longer.Id, 0, _file));
        var shorter = await Begin(http, Digest.Of(_file), _file.Length + 1);
        await Append(http, shorter.Id, 0, _file);
        Assert.Equal("BytesMissing", await Complete(http, shorter.Id));
    }

    [Fact]
    public async Task A_file_and_a_chunk_one_byte_over_their_limits_are_refused()
    {
        var host = centre.Host;
        var (_, http) = await NewOwner(host);
        const long Limit = 4L * 1024 * 1024 * 1024;
        using var over = await http.PostAsJsonAsync(
            "api/uploads", new BeginUpload(Digest.Of(_file), Limit + 1, DocumentClass.Sealed), GrainJson.Options);
        Assert.Equal(HttpStatusCode.RequestEntityTooLarge, over.StatusCode);

        var size = ApiLimits.ChunkBytes + 1;
        var upload = await Begin(http, Digest.OfUtf8("big"), size);
        Assert.Equal("TooLarge", await GetAppendRefusal(http, upload.Id, 0, new byte[size]));
        Assert.Equal(ApiLimits.ChunkBytes, (await Append(http, upload.Id, 0, new byte[ApiLimits.ChunkBytes])).Received);
    }

    [Fact]
    public async Task Another_users_upload_and_document_are_not_found()
    {
        var host = centre.Host;
        var (owner, http) = await NewOwner(host);
        var (_, thief) = await NewOwner(host);
        var upload = await Begin(http, Digest.Of(_file), _file.Length);
        Assert.Equal("NotFound", await GetAppendRefusal(thief, upload.Id, 0, _file));
        Assert.Equal("NotFound", await Complete(thief, upload.Id));

        var secret = await owner.Client.Upload(new MemoryStream(_file), DocumentClass.Sealed);
        var unknown = await thief.GetAsync($"api/documents/{Digest.OfUtf8("nothing")}");
        var foreign = await thief.GetAsync($"api/documents/{secret}");
        Assert.Equal(HttpStatusCode.NotFound, foreign.StatusCode);

        // The response for another user's document must be identical to the response for a document that does not
        // exist.
        Assert.Equal(await unknown.Content.ReadAsStringAsync(), await foreign.Content.ReadAsStringAsync());
        using var anonymous = new HttpClient { BaseAddress = host.Url };
        Assert.Equal(HttpStatusCode.NotFound, (await anonymous.GetAsync($"api/documents/{secret}")).StatusCode);
    }

    [Fact]
    public async Task The_client_resumes_automatically_when_chunks_are_lost()
    {
        var host = centre.Host;
        var (owner, _) = await NewOwner(host);
        using var client = host.Client(new ChunkDroppingHandler());
        await client.Login(owner.Identity);
        var big = new byte[CentreClient.ChunkBytes * 2 + 5];
        CentreHost.Entropy(big);
        var progress = new UploadProgressRecorder();
        Assert.Equal(Digest.Of(big), await client.Upload(new MemoryStream(big), DocumentClass.Sealed, progress));
        Assert.Equal(big.Length, progress.Last);
    }

    [Fact]
    public async Task A_small_file_is_sent_in_one_request_or_in_chunks_to_an_older_server()
    {
        var host = centre.Host;
        var (owner, http) = await NewOwner(host);
        var largest = new byte[CentreClient.WholeBytes];
        Assert.Null(await UploadWhole(largest, Digest.Of(largest), "restricted"));
        Assert.Equal("TooLarge", await UploadWhole([.. largest, 0], Digest.Of([.. largest, 0]), "sealed"));
        Assert.Equal("DigestDiffers", await UploadWhole(_file, Digest.OfUtf8("other"), "sealed"));
        Assert.Equal("Malformed", await UploadWhole(_file, Digest.Of(_file), "secret"));
        Assert.Equal("Malformed", await UploadWhole([], Digest.Of([]), "sealed"));

        using var client = host.Client(new OlderCentre());
        await client.Login(owner.Identity);
        Assert.Equal(_file, await http.GetByteArrayAsync($"api/documents/{await client.Upload(new MemoryStream(_file), DocumentClass.Public)}"));

        async Task<string?> UploadWhole(byte[] bytes, Digest digest, string kind)
        {
            using var answer = await http.PostAsync(
                $"api/uploads/{digest}/whole?class={kind}", new ByteArrayContent(bytes) { Headers = { ContentType = new MediaTypeHeaderValue("application/octet-stream") } });
            return answer.IsSuccessStatusCode ? null : (await answer.Content.ReadFromJsonAsync<Problem>(GrainJson.Options))!.Code;
        }
    }

    [Fact]
    public async Task A_restricted_document_is_served_in_ranges()
    {
        var host = centre.Host;
        var (owner, http) = await NewOwner(host);
        byte[] bytes = [.. Enumerable.Range(0, 200_000).Select(i => (byte)(i % 251))];
        var digest = await owner.Client.Upload(new MemoryStream(bytes), DocumentClass.Restricted);

        http.DefaultRequestHeaders.Range = new RangeHeaderValue(65_000, 139_999);
        using var answer = await http.GetAsync($"api/documents/{digest}");
        Assert.Equal(HttpStatusCode.PartialContent, answer.StatusCode);
        Assert.Equal(bytes[65_000..140_000], await answer.Content.ReadAsByteArrayAsync());

        http.DefaultRequestHeaders.Range = new RangeHeaderValue(bytes.Length, null);
        using var beyond = await http.GetAsync($"api/documents/{digest}");
        Assert.Equal(HttpStatusCode.RequestedRangeNotSatisfiable, beyond.StatusCode);
    }

    private sealed class OlderCentre() : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken) =>
            request.RequestUri!.AbsolutePath.EndsWith("/whole", StringComparison.Ordinal)
                ? Task.FromResult(new HttpResponseMessage(HttpStatusCode.NotFound))
                : base.SendAsync(request, cancellationToken);
    }

    private async Task<(TestUser Owner, HttpClient Http)> NewOwner(CentreHost host)
    {
        var number = centre.NextNumber();
        var owner = await host.NewParty($"测试投标人{number}公司", CentreHost.Code(number), PartyKind.Bidder);
        var http = new HttpClient { BaseAddress = host.Url };
        http.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer", (await owner.Client.Login(owner.Identity)).Token);
        return (owner, http);
    }

    private static async Task<UploadState> Begin(HttpClient http, Digest digest, long size)
    {
        using var response = await http.PostAsJsonAsync(
            "api/uploads", new BeginUpload(digest, size, DocumentClass.Public), GrainJson.Options);
        return (await response.Content.ReadFromJsonAsync<UploadState>(GrainJson.Options))!;
    }

    private static async Task<UploadState> Append(HttpClient http, string id, long offset, byte[] chunk)
    {
        using var response = await http.SendAsync(Patch(id, offset, chunk));
        return (await response.Content.ReadFromJsonAsync<UploadState>(GrainJson.Options))!;
    }

    private static async Task<string?> GetAppendRefusal(HttpClient http, string id, long offset, byte[] chunk)
    {
        using var response = await http.SendAsync(Patch(id, offset, chunk));
        return await CodeOf(response);
    }

    private static async Task<string?> Complete(HttpClient http, string id)
    {
        using var response = await http.PostAsync($"api/uploads/{id}/complete", null);
        return await CodeOf(response);
    }

    private static HttpRequestMessage Patch(string id, long offset, byte[] chunk)
    {
        var request = new HttpRequestMessage(HttpMethod.Patch, $"api/uploads/{id}") { Content = new ByteArrayContent(chunk) };

        // Lets the server refuse an oversized body before it is sent.
        request.Headers.ExpectContinue = true;
        request.Content.Headers.ContentType = new MediaTypeHeaderValue("application/octet-stream");
        request.Headers.Add(UploadApi.OffsetHeader, offset.ToString(System.Globalization.CultureInfo.InvariantCulture));
        return request;
    }

    private static async Task<string?> CodeOf(HttpResponseMessage response)
    {
        using var body = JsonDocument.Parse(await response.Content.ReadAsStringAsync());
        return body.RootElement.TryGetProperty("code", out var code) ? code.GetString() : null;
    }

    /// <summary>
    /// Simulates a broken connection twice: drops the first chunk request before it is sent, and drops the response to
    /// the third.
    /// </summary>
    private sealed class ChunkDroppingHandler() : DelegatingHandler(new HttpClientHandler())
    {
        private int _chunks;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var number = request.Method == HttpMethod.Patch ? ++_chunks : 0;
            if (number == 1)
            {
                throw new HttpRequestException("The connection broke before the chunk.");
            }

            var response = await base.SendAsync(request, cancellationToken);
            return number == 3 ? throw new HttpRequestException("The connection broke after the chunk.") : response;
        }
    }

    private sealed class UploadProgressRecorder : IProgress<long>
    {
        public long Last { get; private set; }

        public void Report(long value) => Last = value >= Last ? value : throw new InvalidOperationException("Progress went back.");
    }
}
