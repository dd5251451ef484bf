using System.Net;
using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

[Trait(TestTier.Name, TestTier.Quick)]
public sealed class DemoRobotHttpHandlerTests
{
    private const int MaxRetries = DemoRobotHttpHandler.MaxRetries;

    [Theory]
    [InlineData(HttpStatusCode.TooManyRequests, MaxRetries, HttpStatusCode.OK, MaxRetries + 1)]
    [InlineData(HttpStatusCode.TooManyRequests, MaxRetries + 1, HttpStatusCode.TooManyRequests, MaxRetries + 1)]
    [InlineData(HttpStatusCode.Conflict, 1, HttpStatusCode.Conflict, 1)]
    public async Task Only_a_throttled_request_is_sent_again_and_only_up_to_the_limit(
        HttpStatusCode refusal, int refusals, HttpStatusCode expected, int requests)
    {
        var server = new RefusingServer(refusal, refusals);
        using var http = new HttpClient(new DemoRobotHttpHandler { InnerHandler = server });

        using var response = await http.PostAsync("http://127.0.0.1/", new StringContent("offer"));

        Assert.Equal(expected, response.StatusCode);
        Assert.Equal(Enumerable.Repeat("offer", requests), server.Bodies);
    }

    private sealed class RefusingServer(HttpStatusCode refusal, int refusals) : HttpMessageHandler
    {
        public List<string> Bodies { get; } = [];

        protected override async Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            Bodies.Add(await request.Content!.ReadAsStringAsync(cancellationToken));
            return Bodies.Count > refusals ? new() : new(refusal) { Headers = { RetryAfter = new(TimeSpan.Zero) } };
        }
    }
}
