using System.Net;
using Microsoft.Extensions.Hosting;

namespace Trading.Silo.Outages;

/// <summary>Tests that a request to the centre's public address reaches the centre through its proxy.</summary>
internal sealed class OriginProbe(Uri origin, IHttpClientFactory clients, IHostApplicationLifetime application)
{
    public const string Client = "origin-probe";

    public async Task Run()
    {
        // The server listens only once it has started, and its start may wait for an availability check.
        var isListening = application.ApplicationStarted.IsCancellationRequested
            && !application.ApplicationStopping.IsCancellationRequested;
        if (!isListening)
        {
            return;
        }

        // An open connection would hide a proxy that accepts no new ones, or whose certificate has expired.
        using var request = new HttpRequestMessage(HttpMethod.Get, new Uri(origin, "/api/health"));
        request.Headers.ConnectionClose = true;
        using var http = clients.CreateClient(Client);
        using var response = await http.SendAsync(request);

        // Throttling is no outage, or someone who shares the server's address could move deadlines with many requests.
        var isThrottled = response.StatusCode == HttpStatusCode.TooManyRequests;
        var isFromCentre = (await response.Content.ReadAsStringAsync()).Contains("\"parts\"", StringComparison.Ordinal);
        if (!isFromCentre && !isThrottled)
        {
            throw new IOException($"{request.RequestUri} answers {(int)response.StatusCode} without a health report.");
        }
    }
}
