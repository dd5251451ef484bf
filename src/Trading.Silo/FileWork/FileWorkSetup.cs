using Microsoft.Extensions.DependencyInjection;

namespace Trading.Silo.FileWork;

/// <summary>Registers the queue and the threads that verify, decrypt and check bids.</summary>
internal static class FileWorkSetup
{
    public static void AddFileWork(this IServiceCollection services)
    {
        services.AddSingleton(_ => new FileWorkQueue(() => MachineLimits.FileJobs));
        services.AddSingleton<FileWorkThreads>();
    }
}
