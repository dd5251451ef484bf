using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using Trading.Client;
using Trading.Grains.Auctions;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Api;

/// <summary>A line that breaks while an answer comes is a line that broke, to whoever calls the client: no fault of a file, and no refusal.</summary>
public sealed class BrokenAnswerTests
{
    [Theory]
    [InlineData(HttpStatusCode.OK, "application/json", true)]
    [InlineData(HttpStatusCode.OK, "application/json", false)]
    [InlineData(HttpStatusCode.Conflict, "application/problem+json", true)]
    [InlineData(HttpStatusCode.Conflict, "application/problem+json", false)]
    public async Task An_answer_or_a_refusal_that_is_reset_or_closed_is_told_in_one_way(HttpStatusCode status, string type, bool isReset)
    {
        var cause = isReset ? new IOException("reset", new SocketException((int)SocketError.ConnectionReset)) : new HttpIOException(HttpRequestError.ResponseEnded);
        using var line = new BreakingLine(status, type, cause);
        using var client = new CentreClient(new Uri("http://127.0.0.1"), CentreHost.Entropy, TimeProvider.System, line);

        var broken = await Assert.ThrowsAsync<HttpRequestException>(() => client.Auction(AuctionId.Create("A1")));

        Assert.Same(cause, broken.InnerException);
        Assert.Equal(HttpRequestError.ResponseEnded, broken.HttpRequestError);
        Assert.Null(broken.StatusCode);
    }

    [Fact]
    public async Task An_act_whose_connection_is_reset_as_soon_as_it_is_made_is_sent_again()
    {
        using var line = new ResetLine();
        using var client = new CentreClient(new Uri("http://127.0.0.1"), CentreHost.Entropy, TimeProvider.System, line);

        var broken = await Assert.ThrowsAsync<HttpRequestException>(() => client.Execute(AuctionId.Create("A1"), new ResumeAuction()));

        Assert.Equal(HttpRequestError.ConnectionError, broken.HttpRequestError);
        Assert.True(line.Attempts > 1);
    }

    private sealed class ResetLine : HttpMessageHandler
    {
        public int Attempts { get; private set; }

        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Attempts++;
            throw new SocketException((int)SocketError.NotConnected);
        }
    }

    private sealed class BreakingLine(HttpStatusCode status, string type, IOException cause) : HttpMessageHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var body = new Pipe();
            await body.Writer.WriteAsync("{"u8.ToArray(), cancellationToken);
            await body.Writer.CompleteAsync(cause);
            return new HttpResponseMessage(status) { Content = new StreamContent(body.Reader.AsStream()) { Headers = { ContentType = new(type) } } };
        }
    }
}
