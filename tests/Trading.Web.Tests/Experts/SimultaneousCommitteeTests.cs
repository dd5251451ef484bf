using Trading.Client;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Web.Tests.Support;

namespace Trading.Web.Tests.Experts;

/// <summary>Two tenders draw three experts and three reserves from the same pool of six.</summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class SimultaneousCommitteeTests
{
    [Theory]
    [InlineData(0, true)]
    [InlineData(239, true)]
    [InlineData(240, false)]
    public async Task An_expert_is_not_called_for_two_committees_that_sit_at_the_same_time(int minutesApart, bool clashes)
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;
        var (first, second) = await BeginBoth(tender, minutesApart);
        await first.Draw();
        var (invited, _) = await PhonesOf(host, first);
        await second.Draw();
        var (called, drawn) = await PhonesOf(host, second);

        Assert.Equal(invited, (await PhonesOf(host, first)).Called);
        Assert.Equal(clashes ? drawn.Except(invited) : drawn.Take(3), called);
    }

    [Fact]
    public async Task Experts_whom_two_committees_share_after_a_restart_are_replaced_when_the_lists_are_unsealed()
    {
        var tender = await TenderApiScenario.Start();
        await using var host = tender.Host;

        // In 19 runs of 20, the second list begins with an expert whom the first has invited.
        var (first, second) = await BeginBoth(tender, minutesApart: 0);
        await first.Draw();
        var (invited, _) = await PhonesOf(host, first);
        var root = (await second.Room).Pool!.Root;
        await host.Restart();
        await second.WaitForNewPool(root);
        await second.Draw();

        host.Clock.MoveTo(ExpertDrawScenario.Meeting);
        foreach (var draw in new[] { first, second })
        {
            await draw.Release(1);
            await draw.Release(3);
            await draw.WaitForStage(DrawStage.Unsealed);
        }

        var (called, drawn) = await PhonesOf(host, second);
        Assert.Equal(invited, (await PhonesOf(host, first)).Called);
        Assert.Equal(drawn.Except(invited), called);
    }

    /// <summary>Freezes both pools before either draw has a result, as on the page for the day.</summary>
    private static async Task<(ExpertDrawScenario First, ExpertDrawScenario Second)> BeginBoth(
        TenderApiScenario tender, int minutesApart)
    {
        var host = tender.Host;
        var other = new TenderApiScenario(host) { Tender = TenderId.Create("SZ2026-002") };
        await other.Publish(tender);
        var notifier = await host.NewStaff("测试通知员", Role.Notifier);
        var conditions = new ExpertDrawScenario(tender).Conditions with { Reserve = 3 };
        var first = new ExpertDrawScenario(tender)
        {
            Notifier = notifier, PoolExperts = ExpertDrawScenario.ExpertsOf(6), Conditions = conditions,
        };
        var second = new ExpertDrawScenario(other)
        {
            Notifier = notifier, Number = DrawId.Create("SZ2026-002-E1"),
            Conditions = conditions with { Tender = other.Tender, Meeting = conditions.Meeting.AddMinutes(minutesApart) },
        };

        await first.Open();
        await second.Begin();
        return (first, second);
    }

    private static async Task<(string[] Called, string[] Drawn)> PhonesOf(CentreHost host, ExpertDrawScenario draw)
    {
        await host.WaitUntilIdle();
        var calls = await draw.Notifier!.Client.DrawCalls(draw.Number);
        var contacts = CentreClient.OpenContacts(calls, draw.Notifier.EncryptionKey).Contacts;
        return (
            [.. contacts.Where(one => calls.Waiting.Contains(one.Place)).Select(one => one.Phone)],
            [.. contacts.Select(one => one.Phone)]);
    }
}
