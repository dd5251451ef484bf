using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Trading.Proofs.Records;

namespace Trading.Web.Tests.Faults.Seeded;

/// <summary>
/// Repeats each request on the nodes in turn until one answers it, so that no outcome stays unknown, and keeps every
/// receipt that a client gets.
/// </summary>
internal sealed class PatientBalancer(Uri[] nodes, CancellationToken stop)
    : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
{
    private static readonly TimeSpan RequestTimeout = TimeSpan.FromSeconds(15);

    private int _node;

    /// <summary>The receipts of accepted commands, in the order of their arrival.</summary>
    public ConcurrentQueue<IReceipt> Acknowledged { get; } = [];

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        await (request.Content?.LoadIntoBufferAsync(stop) ?? Task.CompletedTask);
        while (true)
        {
            var node = _node;
            request.RequestUri = new Uri(nodes[node], request.RequestUri!.PathAndQuery);
            if (await TrySend(request) is { } response)
            {
                await KeepReceipts(request, response);
                return response;
            }

            _node = (node + 1) % nodes.Length;
            await Task.Delay(300, stop);
        }
    }

    private async Task<HttpResponseMessage?> TrySend(HttpRequestMessage request)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(stop);
        timeout.CancelAfter(RequestTimeout);
        try
        {
            var response = await base.SendAsync(request, timeout.Token);
            await response.Content.LoadIntoBufferAsync(timeout.Token);
            if (response.StatusCode is not (HttpStatusCode.ServiceUnavailable or HttpStatusCode.BadGateway))
            {
                return response;
            }

            response.Dispose();
            return null;
        }
        catch (Exception e) when (e is HttpRequestException or IOException or OperationCanceledException
            or System.Net.Sockets.SocketException)
        {
            return null;
        }
    }

    private async Task KeepReceipts(HttpRequestMessage request, HttpResponseMessage response)
    {
        if (response.IsSuccessStatusCode && request.RequestUri!.AbsolutePath.Contains("/acts/", StringComparison.Ordinal))
        {
            var texts = JsonNode.Parse(await response.Content.ReadAsByteArrayAsync(stop))!["receipts"]!.AsArray();
            foreach (var receipt in texts.SelectMany(text => Receipts.Parse((string)text!)))
            {
                Acknowledged.Enqueue(receipt);
            }
        }
    }
}
