using System.Reflection;
using System.Security.Cryptography;
using System.Text;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;
using Trading.Grains.House;
using Trading.Silo.Hosting;

namespace Trading.Web.Platform.Telemetry;

/// <summary>Sets up OpenTelemetry metrics and traces, only if an OTLP endpoint or a metrics token is configured.</summary>
internal static class TelemetrySetup
{
    private const string EndpointSetting = "OTEL_EXPORTER_OTLP_ENDPOINT";

    public static void AddTradingTelemetry(this WebApplicationBuilder builder, TelemetryOptions options)
    {
        var exportsOtlp = !string.IsNullOrEmpty(builder.Configuration[EndpointSetting]);
        if (!exportsOtlp && options.MetricsToken.Length == 0)
        {
            return;
        }

        var telemetry = builder.Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService(
                "trading", serviceVersion: typeof(TelemetrySetup).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()?.InformationalVersion))
            .WithMetrics(metrics =>
            {
                metrics.AddMeter(SharedTelemetry.Name);
                _ = exportsOtlp ? metrics.AddOtlpExporter() : metrics;
                _ = options.MetricsToken.Length > 0 ? metrics.AddPrometheusExporter() : metrics;
            });
        if (exportsOtlp)
        {
            telemetry.WithTracing(tracing => tracing.AddSource(SharedTelemetry.Name).AddOtlpExporter());
        }
    }

    /// <summary>Adds the Prometheus endpoint. Call it before the authentication middleware.</summary>
    public static void UseTradingTelemetry(this WebApplication app, TelemetryOptions options)
    {
        if (app.Services.GetService<MeterProvider>() is null)
        {
            return;
        }

        // The gauges need the stores, and opening those takes the lease, which a standby may still lose to another.
        app.Lifetime.ApplicationStarted.Register(() => app.Services.GetRequiredService<NodeTelemetry>());
        if (options.MetricsToken.Length > 0)
        {
            var expected = Encoding.UTF8.GetBytes($"Bearer {options.MetricsToken}");
            app.UseOpenTelemetryPrometheusScrapingEndpoint(http =>
                http.Request.Path == "/metrics"
                && CryptographicOperations.FixedTimeEquals(Encoding.UTF8.GetBytes(http.Request.Headers.Authorization.ToString()), expected));
        }
    }
}
