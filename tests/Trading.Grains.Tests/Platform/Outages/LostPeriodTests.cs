using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Outages;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class LostPeriodTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Start = TestTenderTerms.Deadline.AddMinutes(-30);
    private static readonly TimeSpan Downtime = TimeSpan.FromMinutes(3);

    private readonly FaultInjectionNode _node = new(Start.AddSeconds(58));

    public async ValueTask InitializeAsync()
    {
        await _node.Start();
        await _node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await _node.Check();
    }

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_lost_period_covers_a_bid_in_flight_at_the_snapshot_and_is_recorded_once(bool isPromotion)
    {
        var ticket = IssueTicket();
        _node.Clock.Advance(TimeSpan.FromSeconds(3));
        await _node.LoseHistory(isPromotion, async () => Assert.Null((await Bid(ticket)).Refusal), Downtime);
        var expected = new ServiceOutage(OutageCause.Down, Start, _node.Clock.Now) { IsRestore = true };

        Assert.Equal(expected, Assert.Single((await _node.Check()).Register.Recent).Outage);
        Assert.Equal(2, (await _node.Events<TenderEvent>(TenderTimedPhases.Stream)).OfType<BidSubmitted>().Count());
        await _node.RunUnderFault(InjectedFaultKind.Kill, Downtime, () => Task.CompletedTask);
        Assert.Equal([null, true], (await _node.Check()).Register.Recent.Select(one => one.Outage.IsRestore));
    }

    [Fact]
    public async Task No_command_precedes_the_lost_period_even_if_the_first_start_fails_to_record_it()
    {
        _node.BeforeSigning = () => throw new IOException("The key is unavailable.");
        await _node.LoseHistory(isPromotion: false, () => Task.CompletedTask, Downtime);
        await Assert.ThrowsAsync<RetryCommandException>(() => Bid(IssueTicket()));
        await _node.RunUnderFault(InjectedFaultKind.Kill, Downtime, () => Task.CompletedTask);

        var ticket = IssueTicket();
        _node.Clock.Advance(TimeSpan.FromSeconds(1));
        _node.BeforeSigning = null;
        await Bid(ticket);

        var first = (await _node.Events<TenderEvent>(TenderTimedPhases.Stream))
            .Skip(TenderTimedPhases.TwoBids.Events.Count()).First();
        Assert.Equal(
            new ServiceOutage(OutageCause.Down, Start, _node.Clock.Now) { IsRestore = true },
            Assert.IsAssignableFrom<IInterruptionEvent>(first).Period());
    }

    private IReceiveTimeTicket IssueTicket() =>
        _node.Get<ICommandSequencer>().IssueTicket(TenderTimedPhases.Stream.Value);

    private async Task<CommandOutcome> Bid(IReceiveTimeTicket ticket)
    {
        using (ticket)
        {
            return await _node.Get<IGrainFactory>().GetGrain<ITenderGrain>(TestTenderTerms.Id.Value).Send(
                ticket, CommandId.Create("bid"), TenderStageFixture.BidderActor(2),
                TestBids.Submit(TestParticipants.Bidders[2]));
        }
    }
}
