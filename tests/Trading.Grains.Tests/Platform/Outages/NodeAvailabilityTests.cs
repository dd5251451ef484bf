using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Silo.Clocks;

namespace Trading.Grains.Tests.Outages;

[Trait(TestTier.Name, TestTier.Standard)]
public sealed class NodeAvailabilityTests : IAsyncLifetime
{
    private static readonly DateTimeOffset Start = TestTenderTerms.Deadline.AddMinutes(-10);

    private readonly FaultInjectionNode _node = new(Start);

    private bool IsTrusted => ((JumpGuardedClock)_node.Get<TimeProvider>()).IsTrusted;

    public async ValueTask InitializeAsync()
    {
        await _node.Start();
        await _node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await _node.Check();
    }

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Theory]
    [InlineData(4_999, 0)]
    [InlineData(5_000, 1)]
    public async Task A_five_second_gap_between_availability_checks_is_recorded_as_an_outage(int milliseconds, int outages)
    {
        _node.Clock.Advance(TimeSpan.FromMilliseconds(milliseconds));
        Assert.Equal(outages, (await _node.Check()).Register.Recent.Length);
    }

    [Fact]
    public async Task A_bid_received_during_an_outage_keeps_its_receive_time_and_the_outage_event_does_not_reveal_that_time()
    {
        IReceiveTimeTicket ticket = null!;
        await _node.RunUnderFault(InjectedFaultKind.Database, TimeSpan.FromMinutes(1), () =>
        {
            ticket = _node.Get<ICommandSequencer>().IssueTicket(TenderTimedPhases.Stream.Value);
            _node.Clock.Advance(TimeSpan.FromHours(1));
            return _node.Check();
        });
        await _node.Check();
        using (ticket)
        {
            await _node.Get<IGrainFactory>().GetGrain<ITenderGrain>(TestTenderTerms.Id.Value)
                .Send(ticket, CommandId.Create("bid"), TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2]));
        }

        var events = await WaitForOutageSettled();
        Assert.Equal(Start.AddMinutes(1), Assert.IsType<BidSubmitted>(events[^2]).At);
        Assert.Equal(_node.Clock.Now, Assert.IsType<TenderInterrupted>(events[^1]).At);
    }

    [Fact]
    public async Task A_signing_key_outage_ended_by_a_restart_is_recorded_with_its_original_start_time()
    {
        await _node.RunUnderFault(InjectedFaultKind.SigningKey, TimeSpan.FromMinutes(5), async () =>
        {
            await _node.Check();
            Assert.True(_node.Get<IPlatformAvailability>().HasOngoingOutage);
            await _node.Stop();
        });
        await _node.Start();

        Assert.Equal(Start, Assert.Single((await _node.Check()).Register.Recent).Outage.Since);
        Assert.False(_node.Get<IPlatformAvailability>().HasOngoingOutage);
    }

    [Fact]
    public async Task A_confirmed_outage_report_puts_the_deadline_of_an_idle_tender_on_hold()
    {
        await _node.Send<OutageCommand>(OutageGrain.Stream, TenderStageFixture.Host, new ReportOutage(Start, Start.AddHours(1), "光缆中断"));
        Assert.Empty((await _node.Check()).Register.Recent);
        await _node.Send<OutageCommand>(OutageGrain.Stream, TestParticipants.Supervisor.As(Role.Supervisor), new DecideOutage(1, true));

        Assert.True(Assert.IsType<TenderInterrupted>((await WaitForOutageSettled())[^1]).HoldsDeadline);
    }

    [Theory]
    [InlineData(60, true)]
    [InlineData(61, false)]
    [InlineData(-60, true)]
    [InlineData(-61, false)]
    public void A_clock_jump_of_more_than_a_minute_is_ignored(int seconds, bool isTrusted)
    {
        _node.Clock.SetError(TimeSpan.FromSeconds(seconds));
        Assert.Equal((isTrusted, Start.AddSeconds(isTrusted ? seconds : 0)), (IsTrusted, _node.Get<TimeProvider>().GetUtcNow()));
    }

    [Theory]
    [InlineData(9, true, true)]
    [InlineData(30, true, true)]
    [InlineData(31, false, true)]
    [InlineData(-365, false, false)]
    public async Task An_implausible_clock_at_startup_needs_operator_confirmation_and_must_not_predate_the_journal(
        int days, bool isPlausible, bool isConfirmable)
    {
        await _node.Stop();
        _node.Clock.SetError(TimeSpan.FromDays(days));
        await _node.Start();

        await Confirm(_node.Clock.GetUtcNow().AddMinutes(6));
        Assert.Equal(isPlausible, IsTrusted);
        await Confirm(_node.Clock.GetUtcNow());
        Assert.Equal(isConfirmable, IsTrusted);

        async Task Confirm(DateTimeOffset time)
        {
            await File.WriteAllTextAsync(Path.Combine(_node.Data, "stated"), $"{time:O}\n");
            File.Move(Path.Combine(_node.Data, "stated"), Path.Combine(_node.Data, ClockJumpConfirmation.FileName), overwrite: true);
            await _node.Check();
        }
    }

    [Fact]
    public async Task A_node_restarted_after_700_days_without_its_subscriptions_database_trusts_its_clock_without_confirmation()
    {
        await _node.Stop();
        Array.ForEach(Directory.GetFiles(_node.Data, "subscriptions.db*"), File.Delete);
        _node.Clock.Advance(TimeSpan.FromDays(700));
        await _node.Start();

        Assert.True(IsTrusted);
        Assert.True(Assert.IsType<TenderInterrupted>((await WaitForOutageSettled())[^1]).HoldsDeadline);
    }

    [Fact]
    public async Task A_two_second_stall_that_ends_before_the_bid_deadline_does_not_put_the_deadline_on_hold()
    {
        await using var node = new FaultInjectionNode(TestTenderTerms.Deadline.AddSeconds(-4));
        await node.Start();
        await node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await node.RunUnderFault(InjectedFaultKind.Freeze, TimeSpan.FromSeconds(2), () => Task.CompletedTask);
        while (node.Clock.Now < TestTenderTerms.Deadline)
        {
            await node.Check();
            node.Clock.Advance(TimeSpan.FromMilliseconds(499));
        }

        var late = await node.Send<TenderCommand>(TenderTimedPhases.Stream, TenderStageFixture.BidderActor(2), TestBids.Submit(TestParticipants.Bidders[2]));
        Assert.NotNull(late.Refusal);
        Assert.Empty((await node.Events<TenderEvent>(TenderTimedPhases.Stream)).OfType<TenderInterrupted>());
    }

    private async Task<ImmutableArray<TenderEvent>> WaitForOutageSettled()
    {
        await _node.Get<IJournal>().Tail(0).FirstAsync(one => one.Type == "outage_settled").AsTask().WaitAsync(TimeSpan.FromMinutes(1));
        return await _node.Events<TenderEvent>(TenderTimedPhases.Stream);
    }
}
