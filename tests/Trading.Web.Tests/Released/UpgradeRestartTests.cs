using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Silo.Subscriptions;

namespace Trading.Web.Tests.Released;

[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class UpgradeRestartTests(FirstReleaseCentre centre) : IClassFixture<FirstReleaseCentre>
{
    [Fact]
    public async Task A_restart_after_an_upgrade_keeps_the_indexes_and_activates_no_grain_of_a_finished_procedure()
    {
        await WaitForSubscribers();
        var (lists, closed) = (SerializeIndexes(), await ClosedKeys());

        await centre.Host.Restart();
        await WaitForSubscribers();

        var active = await Get<IGrainFactory>().GetGrain<IManagementGrain>(0).GetDetailedGrainStatistics();
        Assert.Empty(active.Where(grain => closed.Contains(grain.GrainId.Key.ToString())).Select(grain => grain.GrainId.ToString()).ToList());
        Assert.Equal(lists, SerializeIndexes());
    }

    private T Get<T>() where T : notnull => centre.Host.App.Services.GetRequiredService<T>();

    private async Task WaitForSubscribers()
    {
        await centre.Host.WaitUntilIdle();
        Assert.DoesNotContain(Get<SubscriptionRuntime>().States, state => state.Failures > 0);
    }

    private string SerializeIndexes()
    {
        object[][] lists =
        [
            [.. Get<IExpertDrawIndex>().Page(0, 100)], [.. Get<ISelectionIndex>().All], [.. Get<IAuctionIndex>().All.Select(room => room with { At = default })],
        ];
        Assert.All(lists, Assert.NotEmpty);
        return JsonSerializer.Serialize(lists, GrainJson.Options);
    }

    private async Task<HashSet<string>> ClosedKeys()
    {
        var tenders = await Get<IJournal>().ReadAll().Where(recorded => recorded.Type == "record_closed")
            .Select(recorded => recorded.Stream.KeyOf("tender")!).ToListAsync();
        Assert.NotEmpty(tenders);
        return
        [
            .. tenders,
            .. tenders.SelectMany(tender => Get<IExpertDrawIndex>().OfTender(TenderId.Create(tender))).Select(room => room.Id.Value),
            .. Get<ISelectionIndex>().All.Where(room => room.IsOver).Select(room => room.Id.Value),
            .. Get<IAuctionIndex>().All.Where(room => room.Outcome is not null).Select(room => room.Id.Value),
        ];
    }
}
