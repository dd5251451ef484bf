using System.Net;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Silo.Outages;

namespace Trading.Silo.Tests.Outages;

public sealed class OriginProbeTests
{
    [Theory]
    [InlineData(200, """{"parts":{}}""", true)]
    [InlineData(503, """{"parts":{}}""", true)]
    [InlineData(429, "", true)]
    [InlineData(502, "Bad Gateway", false)]
    [InlineData(200, "Under maintenance", false)]
    public async Task A_started_centre_must_answer_at_its_public_address(int status, string body, bool isReached)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings());
        builder.Services.AddOriginProbe("http://127.0.0.1").AddHttpClient(OriginProbe.Client)
            .ConfigurePrimaryHttpMessageHandler(() => new FixedResponse((HttpStatusCode)status, body));
        using var host = builder.Build();
        var probe = host.Services.GetRequiredService<OriginProbe>();

        await probe.Run();
        await host.StartAsync();

        Assert.Equal(isReached ? null : typeof(IOException), (await Record.ExceptionAsync(probe.Run))?.GetType());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("/api/health")]
    public void The_probe_needs_a_web_address(string? origin) =>
        Assert.Throws<InvalidDataException>(() => new ServiceCollection().AddOriginProbe(origin));

    private sealed class FixedResponse(HttpStatusCode status, string body) : HttpMessageHandler
    {
        protected override Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken token) =>
            Task.FromResult(new HttpResponseMessage(status) { Content = new StringContent(body) });
    }
}
