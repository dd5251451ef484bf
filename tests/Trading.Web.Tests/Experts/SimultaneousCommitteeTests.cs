using Trading.Client;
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

        // Both pools are frozen before either draw has a result, as on the page for the day.
        await first.Open();
        await second.Begin();
        await first.Draw();
        var (invited, _) = await PhonesOf(first);
        await second.Draw();
        var (called, drawn) = await PhonesOf(second);

        Assert.Equal(invited, (await PhonesOf(first)).Called);
        Assert.Equal(clashes ? drawn.Except(invited) : drawn.Take(3), called);

        async Task<(string[] Called, string[] Drawn)> PhonesOf(ExpertDrawScenario draw)
        {
            await host.WaitUntilIdle();
            var calls = await notifier.Client.DrawCalls(draw.Number);
            var contacts = CentreClient.OpenContacts(calls, notifier.EncryptionKey).Contacts;
            return (
                [.. contacts.Where(one => calls.Waiting.Contains(one.Place)).Select(one => one.Phone)],
                [.. contacts.Select(one => one.Phone)]);
        }
    }
}
