using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Trading.Grains.Recordings;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Onsite.Recordings;

/// <summary>Registers the recording store and its background services.</summary>
public static class RecordingSetup
{
    /// <param name="data">The centre's data directory.</param>
    public static IServiceCollection AddRecordings(
        this IServiceCollection services, RecordingOptions options, string data, CentreRecordingKey centre) =>
        services
            .AddSingleton(options.Validate())
            .AddSingleton(centre)
            .AddSubscriber<RecordingProjection>()
            .AddSubscriber<RecordingRootPublisher>()
            .AddSingleton(provider => new RecordingStore(
                options, data, () => provider.GetRequiredService<RecordingProjection>().Bytes, provider.GetRequiredService<ILogger<RecordingStore>>()))
            .AddSingleton<RecordingSegmentReceiver>()
            .AddSingleton<ICallRecordingService>(provider => provider.GetRequiredService<RecordingSegmentReceiver>())
            .AddSingleton<CameraFileImporter>()
            .AddSingleton<RecordingService>()
            .AddSingleton<IRecordingService>(provider => provider.GetRequiredService<RecordingService>())
            .AddSingleton<IRecordingQuery>(provider => provider.GetRequiredService<RecordingService>())
            .AddHostedService(provider => provider.GetRequiredService<RecordingService>());
}
