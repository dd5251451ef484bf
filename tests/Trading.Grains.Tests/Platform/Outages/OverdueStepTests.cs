using Microsoft.Extensions.Diagnostics.HealthChecks;
using Trading.Grains.Evaluations;
using Trading.Grains.Frameworks;
using Trading.Grains.House;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Selections;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Frameworks;
using Trading.Grains.Tests.Selections;
using Trading.Grains.Tests.Tenders.Support;
using Trading.Silo.Health;
using Trading.Silo.Schedules;

namespace Trading.Grains.Tests.Outages;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OverdueStepTests : IAsyncLifetime
{
    private static readonly TimeSpan Moment = TimeSpan.FromMilliseconds(1);

    private readonly FaultInjectionNode _node = new(TestTenderTerms.Deadline - Moment);

    private TimerScheduler Timers => _node.Get<TimerScheduler>();

    public async ValueTask InitializeAsync()
    {
        await _node.Start();
        await _node.Seed(TenderTimedPhases.Stream, TenderTimedPhases.TwoBids.Events, one => one.At);
        await Timers.CatchUp();
        await _node.Check();
    }

    public async ValueTask DisposeAsync() => await _node.DisposeAsync();

    [Fact]
    public async Task Bidding_closes_although_its_timer_was_lost()
    {
        await Timers.ScheduleAt(TenderGrain.Kind, TestTenderTerms.Id.Value, "deadline", null);
        _node.Clock.Advance(Moment);

        await _node.Reconcile(rounds: 1);

        await WaitFor("lot_failed");
        Assert.Empty(await _node.Reconcile(rounds: 5));
    }

    [Fact]
    public async Task Bidding_closes_although_a_bidder_used_the_command_id_of_that_step()
    {
        using (var ticket = _node.Get<ICommandSequencer>().IssueTicket(TenderTimedPhases.Stream.Value))
        {
            var bid = await _node.Get<IGrainFactory>().GetGrain<ITenderGrain>(TestTenderTerms.Id.Value).Send(
                ticket, CommandId.Create($"close-{TestTenderTerms.Lot}"), TenderStageFixture.BidderActor(2),
                TestBids.Submit(TestParticipants.Bidders[2]));
            Assert.Null(bid.Refusal);
        }

        _node.Clock.Advance(Moment);

        await WaitFor("bidding_closed");
    }

    [Fact]
    public async Task A_step_that_stays_overdue_takes_the_jobs_component_down()
    {
        await Timers.StopAsync(CancellationToken.None);
        _node.Clock.Advance(Moment);
        var check = new JobsHealthCheck(_node.Get<IFailingJobs>());
        await _node.Reconcile(rounds: 3);
        Assert.Equal(HealthStatus.Healthy, (await check.CheckHealthAsync(new())).Status);

        await _node.Reconcile(rounds: 3);

        var result = await check.CheckHealthAsync(new());
        Assert.Equal(HealthStatus.Unhealthy, result.Status);
        Assert.Contains(TenderTimedPhases.Stream.Value, result.Description, StringComparison.Ordinal);
        Assert.Equal(HealthCause.StepOverdue, Assert.Single(result.Data).Value);
    }

    [Fact]
    public async Task A_held_deadline_is_not_overdue_until_it_is_kept()
    {
        await Timers.StopAsync(CancellationToken.None);
        await _node.RunUnderFault(InjectedFaultKind.Freeze, TimeSpan.FromMinutes(2), () => Task.CompletedTask);
        await _node.Check();
        await WaitFor("outage_settled");
        Assert.Empty(await _node.Reconcile(rounds: 5));

        var tenderee = TestParticipants.Tenderee.As(Role.Tenderee);
        var kept = await _node.Send<TenderCommand>(TenderTimedPhases.Stream, tenderee, new KeepDeadline("维持"));

        Assert.Null(kept.Refusal);
        Assert.Single(await _node.Reconcile(rounds: 4));
    }

    [Fact]
    public void Decrypting_and_revealing_wait_for_the_server_only_once_everybody_has_acted()
    {
        var shut = TenderStageFixture.AfterWindowClosed();
        var one = shut.When(TenderStageFixture.CustodianActor(1), TenderStageFixture.ReleaseShares(shut, 1));
        var both = one.When(TenderStageFixture.CustodianActor(2), TenderStageFixture.ReleaseShares(one, 2));
        var scoring = CommitteeFixture.Completed.Acts.First(step => step.Act.Command is CommitSheet).Before;
        var sealedSheets = CommitteeFixture.Completed.Acts.First(step => step.Act.Command is RevealSheets).Before;

        Assert.Equal(
            [null, false, null, true, null],
            new[] { one.State, both.State, scoring, sealedSheets, CommitteeFixture.Completed.State }
                .Select(state => AutomaticTenderSteps.KeyedOf(state, shut.Now).SingleOrDefault()?.RevealsSheets));
    }

    [Fact]
    public Task A_selections_entries_are_overdue_from_their_deadline() => AssertOverdueFrom(
        AgencySelectionFixture.Deadline, StreamId.Of(SelectionGrain.Kind, "S1"),
        AgencySelectionFixture.Open(AgencySelectionFixture.TermsOf(SelectionMode.Draw)).Events, one => one.At);

    [Fact]
    public Task A_second_round_is_overdue_from_its_end() => AssertOverdueFrom(
        FrameworkAgreementFixture.RoundEnd, StreamId.Of(FrameworkGrain.Kind, FrameworkRulesTests.Round.State.Id.Value),
        FrameworkRulesTests.Round.Events, one => one.At);

    private static async Task AssertOverdueFrom<TEvent>(
        DateTimeOffset due, StreamId stream, IEnumerable<TEvent> events, Func<TEvent, DateTimeOffset> timeOf)
        where TEvent : class
    {
        await using var node = new FaultInjectionNode(due - Moment);
        await node.Start();
        await node.Get<TimerScheduler>().StopAsync(CancellationToken.None);
        await node.Seed(stream, events, timeOf);
        await node.Check();
        Assert.Empty(await node.Reconcile(rounds: 5));

        node.Clock.Advance(Moment);

        Assert.Equal([stream.Value], await node.Reconcile(rounds: 4));
    }

    private Task<RecordedEvent> WaitFor(string type) =>
        _node.Get<IJournal>().Tail(0).FirstAsync(one => one.Type == type).AsTask().WaitAsync(TimeSpan.FromMinutes(1));
}
