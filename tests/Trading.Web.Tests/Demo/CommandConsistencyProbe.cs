using System.Collections.Concurrent;
using System.Net;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Shell;
using Trading.Silo.Faults;
using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// Intercepts every command of a demo run to check consistency and idempotency. Each command is first sent as if all
/// read models were rebuilding. It must either return 503 or be decided without reading them, so that a paused or empty
/// model cannot change the decision. An accepted command is then sent again and must get the same response.
/// </summary>
internal sealed partial class CommandConsistencyProbe : FaultInjectionPoints, IDemoObserver
{
    private const string RebuildHeader = "Test-Rebuilding";

    private static readonly HttpContextAccessor Current = new();

    private static readonly string[] AlwaysAvailable =
    [
        "submit_bid", "withdraw_bid", "begin_opening", "fetch_for_release", "release_bid", "sign_window_shut", "release_shares",
        "make_offer", "seal_final_offer",
    ];

    private readonly ConcurrentQueue<string> _retryFaults = [], _rebuildFaults = [], _retried = [], _unavailable = [];

    private IServiceProvider? _centre;

    public DemoDocumentTexts Documents { get; } = new();

    public void Configure(IServiceCollection services)
    {
        var barrier = services.Last(one => one.ServiceType == typeof(IReadModelBarrier)).ImplementationType!;
        services.AddSingleton<FaultInjectionPoints>(this).AddSingleton<IReadModelBarrier>(
            provider => new AfterDecision((IReadModelBarrier)ActivatorUtilities.CreateInstance(provider, barrier)));
    }

    public HttpMessageHandler CreateHttpHandler(IServiceProvider centre)
    {
        _centre = centre;
        return new Handler(this);
    }

    public Task OnEnded() => Documents.Read(_centre!);

    public void AssertRetriesReturnOriginalResponses()
    {
        Assert.True(_retryFaults.IsEmpty, string.Join('\n', _retryFaults));
        Assert.Contains("register_party", _retried);
    }

    public void AssertNoDecisionReadsIncompleteData()
    {
        Assert.True(_rebuildFaults.IsEmpty, string.Join('\n', _rebuildFaults.Distinct()));
        Assert.Contains("register_tender", _unavailable);
        Assert.Empty(_unavailable.Intersect(AlwaysAvailable));
        Assert.Empty(AlwaysAvailable.Except(ApiEndpointCatalog.All.Select(endpoint => endpoint.Name)));
    }

    public override void At(string point)
    {
    }

    public override void BeforeWait(string subscription)
    {
        if (ProbedCommand() is not null)
        {
            throw new ReadModelBehindException(subscription);
        }
    }

    public override void BeforeRead(string subscription)
    {
        if (ProbedCommand() is { } command)
        {
            _rebuildFaults.Enqueue($"{command} read {subscription} without waiting for it.");
        }
    }

    private static string? ProbedCommand() => Current.HttpContext?.Request.Headers[RebuildHeader];

    [GeneratedRegex("\"command_id\" *:")]
    private static partial Regex CommandId();

    /// <summary>
    /// Wraps the wait for read models to catch up after a command commits. The probe pretends that all read models are
    /// rebuilding. This class turns that off first, because the wait must read their job queues.
    /// </summary>
    private sealed class AfterDecision(IReadModelBarrier barrier) : IReadModelBarrier
    {
        public Task Wait(CancellationToken cancellation)
        {
            Current.HttpContext?.Request.Headers.Remove(RebuildHeader);
            return barrier.Wait(cancellation);
        }
    }

    private sealed class Handler(CommandConsistencyProbe probe) : DelegatingHandler(new SocketsHttpHandler())
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Content is not { Headers.ContentType.MediaType: "application/json" } content
                || !CommandId().IsMatch(await content.ReadAsStringAsync(cancellationToken)))
            {
                return await base.SendAsync(request, cancellationToken);
            }

            var name = request.RequestUri!.Segments[^1];
            var response = await SendDuringRebuild(name, request, cancellationToken) ?? await base.SendAsync(request, cancellationToken);
            if (response.IsSuccessStatusCode)
            {
                var original = await response.Content.ReadAsStringAsync(cancellationToken);
                using var retry = await base.SendAsync(request, cancellationToken);
                var repeated = await retry.Content.ReadAsStringAsync(cancellationToken);
                probe._retried.Enqueue(name);
                if (retry.StatusCode != response.StatusCode || repeated != original)
                {
                    probe._retryFaults.Enqueue($"The retry of {name} returned {(int)retry.StatusCode} {repeated} instead of {original}");
                }
            }

            return response;
        }

        /// <summary>
        /// Sends a request as if all read models were rebuilding. Returns null if the response is 503.
        /// </summary>
        private async Task<HttpResponseMessage?> SendDuringRebuild(string name, HttpRequestMessage request, CancellationToken cancellation)
        {
            request.Headers.Add(RebuildHeader, name);
            var response = await base.SendAsync(request, cancellation);
            request.Headers.Remove(RebuildHeader);
            if (response.StatusCode != HttpStatusCode.ServiceUnavailable)
            {
                return response;
            }

            probe._unavailable.Enqueue(name);
            if (response.Headers.RetryAfter is null)
            {
                probe._rebuildFaults.Enqueue($"{name} returned 503 without Retry-After.");
            }

            response.Dispose();
            return null;
        }
    }
}
