using System.Diagnostics;
using System.IO.Compression;
using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Web.Platform.Api;
using Trading.Web.Platform.OpenApi;

namespace Trading.Web.Tests.Platform.OpenApi;

/// <summary>
/// Middleware added to every web application in the test process. It captures the requests and responses of routes in
/// the OpenAPI document and passes them to <see cref="AsDescribedAttribute"/> for validation, without changing or
/// delaying responses.
/// </summary>
internal sealed class ApiCaptureMiddleware(Action<CapturedHttpExchange> onCaptured) : IStartupFilter
{
    private static readonly string[] Headers = ["Retry-After", "Upload-Offset", "ETag", "Location", "Deprecation", "Sunset"];

    /// <summary>
    /// Adds this middleware to every host built in the process, by hooking host building as
    /// <c>WebApplicationFactory</c> does. Does nothing when this assembly runs as a server, because no test could then
    /// report an OpenAPI violation.
    /// </summary>
    [ModuleInitializer]
    internal static void Install()
    {
        if (Assembly.GetEntryAssembly() != typeof(ApiCaptureMiddleware).Assembly)
        {
            Listen();
        }
    }

    internal static void Listen() => DiagnosticListener.AllListeners.Subscribe(new HostBuildObserver());

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) => app => next(app.Use(Serve));

    private async Task Serve(HttpContext http, RequestDelegate next)
    {
        var (request, response) = (http.Request, http.Response);

        // Do not copy server-sent event streams, so that they write directly to the server's buffer as in production.
        var isStream = request.Path.Value?.EndsWith("/events", StringComparison.Ordinal) == true;
        var isCopied = request.Path.StartsWithSegments("/api") && !isStream;
        await using var requestCopy = isCopied && request.HasJsonContentType() ? new CopyingStream(request.Body, () => true) : null;
        await using var responseCopy = isCopied ? new CopyingStream(response.Body, () => MediaTypeOf(response)?.EndsWith("json", StringComparison.Ordinal) == true) : null;
        if (requestCopy is not null)
        {
            request.Body = requestCopy;
        }

        if (responseCopy is not null)
        {
            response.Body = responseCopy;
        }

        await next(http);

        // Skip aborted responses. Also skip responses to the first released CLI, because they follow that release's
        // OpenAPI document instead of the current one.
        if (PathOf(http) is { } path && !LegacyCliCompatibility.IsLegacyCli(request) && (!http.RequestAborted.IsCancellationRequested || (isStream && response.HasStarted)))
        {
            onCaptured(new CapturedHttpExchange(request.Method, path, response.StatusCode, MediaTypeOf(response))
            {
                Answer = responseCopy?.Copy is { } body ? Decompress(body, response.Headers.ContentEncoding) : null,
                Headers = [.. Headers.Where(response.Headers.ContainsKey)],
                Request = response.StatusCode < 300 ? requestCopy?.Copy : null,
            });
        }
    }

    private static byte[] Decompress(byte[] body, string? encoding)
    {
        using var source = new MemoryStream(body);
        using Stream decoded = encoding switch
        {
            "br" => new BrotliStream(source, CompressionMode.Decompress),
            "gzip" => new GZipStream(source, CompressionMode.Decompress),
            "zstd" => new ZstandardStream(source, CompressionMode.Decompress),
            _ => source,
        };
        using var plain = new MemoryStream();
        decoded.CopyTo(plain);
        return plain.ToArray();
    }

    private static string? PathOf(HttpContext http) => http.GetEndpoint() is RouteEndpoint { RoutePattern.RawText: { } pattern } route
        && (route.Metadata.GetMetadata<ApiEndpoint>() is not null || ApiContract.Live.Any(live => live.Path == pattern))
            ? OpenApiOperationBuilder.PathOf(pattern) : null;

    private static string? MediaTypeOf(HttpResponse response) => response.ContentType?.Split(';')[0];

    private sealed class HostBuildObserver : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
    {
        public void OnNext(DiagnosticListener value)
        {
            if (value.Name == "Microsoft.Extensions.Hosting")
            {
                value.Subscribe(this);
            }
        }

        public void OnNext(KeyValuePair<string, object?> value)
        {
            if (value is { Key: "HostBuilding", Value: IHostBuilder host })
            {
                var middleware = new ApiCaptureMiddleware(AsDescribedAttribute.CreateListener());
                host.ConfigureServices(services => services.Insert(0, ServiceDescriptor.Singleton<IStartupFilter>(middleware)));
            }
        }

        public void OnCompleted()
        {
        }

        public void OnError(Exception error)
        {
        }
    }
}
