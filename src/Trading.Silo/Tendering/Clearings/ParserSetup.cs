using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Trading.Parsing;
using Trading.Silo.FileWork;

namespace Trading.Silo.Tendering.Clearings;

/// <summary>Applies the settings of the parser workers before any background service starts.</summary>
public static class ParserSetup
{
    public static IServiceCollection AddParsers(this IServiceCollection services)
    {
        services.AddValidatedOptions<ParserOptions>(ParserOptions.Section, options => options.Errors());
        services.Insert(0, ServiceDescriptor.Singleton<IHostedService, PoolStarter>());
        return services;
    }

    private sealed class PoolStarter(IServiceProvider services, IConfiguration configuration) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            var options = services.GetRequiredService<ParserOptions>();
            var isSet = configuration[$"{ParserOptions.Section}:{nameof(ParserOptions.Workers)}"] is not null;
            ParserPool.Configure(isSet ? options : options with { Workers = MachineLimits.ParserWorkers });
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
