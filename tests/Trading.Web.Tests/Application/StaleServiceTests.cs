using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Cards;
using Trading.Grains.Compliance;
using Trading.Grains.Dossiers;
using Trading.Grains.Ledgers;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Application;

public sealed class StaleServiceTests
{
    [Fact]
    public async Task Every_read_model_refuses_a_consistent_query_until_it_has_caught_up()
    {
        await using var host = await UseCaseHost.Start();
        var queries = typeof(IReadModel).Assembly.GetTypes()
            .Where(type => type is { IsInterface: true, IsGenericType: false } && type.GetInterfaces().Contains(typeof(IReadModel)))
            .Select(type => typeof(IConsistentQuery<>).MakeGenericType(type)).ToList();
        Task Read(Type query) => (Task)query.GetMethod("Read")!.Invoke(host.Services.GetRequiredService(query), [CancellationToken.None])!;
        Assert.Contains(typeof(IConsistentQuery<IPartyIndex>), queries);

        await host.WhileReadModelsLag(() => Task.WhenAll(queries.Select(query => Assert.ThrowsAsync<ReadModelBehindException>(() => Read(query)))));

        await Task.WhenAll(queries.Select(Read));
    }

    [Fact]
    public async Task Services_refuse_instead_of_hanging_while_subscriptions_are_paused()
    {
        await using var host = await UseCaseHost.Start();
        var services = host.Services;
        var alerts = services.GetRequiredService<IAlertService>();
        Func<Task>[] queries =
        [
            () => alerts.Of(TenderApiScenario.Id, default),
            () => alerts.All(default),
            () => services.GetRequiredService<IRetentionPeriodQuery>().Of(TenderApiScenario.Id).AsTask(),
            () => services.GetRequiredService<IDepositAccountService>().Settle("account", default),
            () => services.GetRequiredService<IEventCountQuery>().Read(default),
            () => DocumentExpiryCheck.Run(services),
        ];

        await host.WhileReadModelsLag(async () =>
        {
            await Task.WhenAll(queries.Select(Assert.ThrowsAsync<ReadModelBehindException>)).WaitAsync(TimeSpan.FromMinutes(1));

            // The list of active alerts, which inboxes show, stays available while the subscriptions are paused.
            Assert.Empty(await alerts.Active(default));
        });

        await Task.WhenAll(queries.Select(query => query()));
    }
}
