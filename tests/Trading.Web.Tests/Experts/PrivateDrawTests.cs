using System.Net;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Trading.Web.Experts.Draws;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

public sealed class PrivateDrawTests
{
    [Fact]
    public async Task A_visitor_gets_the_same_answers_for_a_private_draw_and_an_unknown_id()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        await new ExpertDrawScenario(tender).Open();
        await host.WaitUntilIdle();
        using var visitor = BrowserLikeHttpClient.Of(host);
        using var expired = BrowserLikeHttpClient.Of(host);
        expired.Http.DefaultRequestHeaders.Authorization = new("Bearer", "expired");

        foreach (var id in new[] { ExpertDrawScenario.Id.Value, "UNKNOWN-1" })
        {
            Assert.Equal(HttpStatusCode.NotFound, await StatusOf(visitor, $"api/draws/{id}"));
            Assert.Equal(HttpStatusCode.NotFound, await StatusOf(visitor, $"api/draws/{id}/record"));
            Assert.Equal(HttpStatusCode.NotFound, await StatusOf(visitor, $"draws/{id}/events"));
            Assert.Equal(HttpStatusCode.Redirect, await StatusOf(visitor, $"draws/{id}"));
            Assert.Equal(HttpStatusCode.Redirect, await StatusOf(visitor, $"draws/{id}/sheet"));
            Assert.Equal(HttpStatusCode.Unauthorized, await StatusOf(expired, $"api/draws/{id}"));
            var refused = await Assert.ThrowsAsync<HubException>(() => Watch(visitor, id));
            Assert.Contains("NoSuchRoom", refused.Message, StringComparison.Ordinal);
        }

        using var supervisor = await BrowserLikeHttpClient.Of(host, tender.Supervisor);
        Assert.Equal(HttpStatusCode.OK, await StatusOf(supervisor, $"draws/{ExpertDrawScenario.Id}/events"));
        Assert.NotNull(await Watch(supervisor, ExpertDrawScenario.Id.Value));
    }

    private static async Task<HttpStatusCode> StatusOf(BrowserLikeHttpClient client, string path)
    {
        using var response = await client.Http.GetAsync(path, HttpCompletionOption.ResponseHeadersRead);
        return response.StatusCode;
    }

    private static async Task<object> Watch(BrowserLikeHttpClient client, string draw)
    {
        var address = new Uri(client.Http.BaseAddress!, DrawHub.Path);
        await using var hub = new HubConnectionBuilder()
            .WithUrl(address, options => options.Cookies.SetCookies(address, client.Cookie.Replace(';', ','))).Build();
        await hub.StartAsync();
        return await hub.StreamAsync<object>("Watch", draw).FirstAsync();
    }
}
