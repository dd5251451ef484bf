using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Web.Platform.Api;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Platform.Api;

public sealed class WriteConcurrencyLimiterTests
{
    private static readonly PartyId One = new("one"), Two = new("two"), Three = new("three");

    [Fact]
    public void A_party_at_the_write_limit_blocks_only_itself_until_a_second_party_also_writes_which_blocks_a_third()
    {
        var limiter = new WriteConcurrencyLimiter(limit: 2);
        using var first = limiter.Enter(One);
        Assert.False(limiter.IsFullFor(One));
        using var second = limiter.Enter(One);
        Assert.Equal((true, false), (limiter.IsFullFor(One), limiter.IsFullFor(Two)));

        var slow = limiter.Enter(Two);
        Assert.True(limiter.IsFullFor(Three));
        slow.Dispose();
        slow.Dispose();
        Assert.False(limiter.IsFullFor(Three));
        slow.Acquire();
        Assert.True(limiter.IsFullFor(Three));
    }

    [Fact]
    public async Task A_busy_centre_defers_new_uploads_but_accepts_bids_whose_files_are_uploaded()
    {
        var limiter = new WriteConcurrencyLimiter(limit: 2);
        var scenario = await TenderApiScenario.Start(builder => builder.Services.AddSingleton(limiter));
        await using var host = scenario.Host;
        host.Clock.Advance(TimeSpan.FromHours(2));
        var (bidder, handler) = (await scenario.NewBidder(1), new RetryAfterRecordingHandler());
        using var client = host.Client(handler);
        await client.Login(bidder.Identity);
        var bid = await scenario.Seal(bidder, 1, 900_000_000);
        await Task.WhenAll(bid.Files.Select(file => bidder.Client.Upload(file)));

        Task<Digest> pendingUpload;
        using (limiter.Enter(One))
        using (limiter.Enter(Two))
        {
            pendingUpload = client.Upload(new MemoryStream([1, 2, 3]), DocumentClass.Restricted);
            Assert.Equal(TimeSpan.FromSeconds(1), await handler.RetryAfter.Task.WaitAsync(TimeSpan.FromMinutes(1)));
            var statement = new SubmitRecord(
                false, TenderApiScenario.Id.Value, TenderApiScenario.Lot.Value, bidder.Party.Value, 1, bid.Files[0].Header.Meta.Opening,
                (await client.Tender(TenderApiScenario.Id)).DocumentsSm3!.Value,
                [.. bid.Files.Select(file => new SubmittedPart(file.Part, file.Digest, file.Content.Length, file.Header.HeaderDigest))],
                [bidder.Encryption.Id], TenderApiScenario.Deadline);
            Assert.Equal(1, (await bidder.Client.Submit(TenderApiScenario.Id, TenderApiScenario.Lot, bidder.Identity.Sign(statement), [bidder.Encryption])).Record.Version);
            Assert.False(pendingUpload.IsCompleted);
        }

        Assert.Equal(Digest.Of([1, 2, 3]), await pendingUpload);
    }

    private sealed class RetryAfterRecordingHandler() : DelegatingHandler(new SocketsHttpHandler())
    {
        public TaskCompletionSource<TimeSpan?> RetryAfter { get; } = new(TaskCreationOptions.RunContinuationsAsynchronously);

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            if (answer.StatusCode == HttpStatusCode.ServiceUnavailable)
            {
                RetryAfter.TrySetResult(answer.Headers.RetryAfter?.Delta);
            }

            return answer;
        }
    }
}
