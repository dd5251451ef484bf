using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Silo.Schedules;

namespace Trading.Grains.Tests.Outages;

public enum LongInterruption
{
    Overnight,
    Restore,
    Promotion,
    Suspension,
}

internal interface ITimedPhase
{
    /// <summary>Runs the phase with a fault injected across its deadline.</summary>
    /// <param name="left">The time from the start of the fault to the deadline.</param>
    /// <param name="beyond">The time from the deadline to the end of the fault.</param>
    Task Run(InjectedFaultKind fault, TimeSpan left, TimeSpan beyond);

    /// <summary>Runs the phase with an interruption that begins shortly before its deadline and ends at 02:00.</summary>
    /// <param name="fault">The cause of an overnight outage.</param>
    Task Run(LongInterruption kind, InjectedFaultKind fault, TimeSpan left);

    /// <summary>Lets the deadline pass while no timer fires.</summary>
    Task RunWithoutTimers();
}

/// <summary>
/// A fault injection test case: one phase of a tender, draw or auction whose outcome depends on a participant acting
/// just before the phase's deadline.
/// </summary>
/// <param name="Before">The events that lead into the phase.</param>
/// <param name="Closing">
/// The command, with its sender, that ends the phase after the deadline and so shuts out a participant who has not
/// acted.
/// </param>
/// <param name="Attempt">
/// Builds the command that the participant tries to send, given the current state and time.
/// </param>
/// <param name="Outcome">
/// Runs the rest of the procedure from the given state by calling the business rules directly, and returns the result
/// as text for comparison.
/// </param>
internal sealed record TimedPhase<TState, TCommand, TEvent, TRules>(
    StreamId Stream, ImmutableArray<TEvent> Before, Func<TEvent, DateTimeOffset> TimeOf, DateTimeOffset Deadline,
    (Actor By, TCommand Command) Closing, Func<TState, DateTimeOffset, (Actor By, TCommand Command)> Attempt,
    Func<TState, DateTimeOffset, string> Outcome) : ITimedPhase
    where TCommand : class
    where TEvent : class
    where TRules : IDecider<TState, TCommand, TEvent>
{
    public Func<FaultInjectionNode, Task> Prepare { get; init; } = _ => Task.CompletedTask;

    /// <summary>
    /// A step that another party must take after the fault before the participant can retry, such as setting a new bid
    /// deadline. Does nothing by default.
    /// </summary>
    public Func<FaultInjectionNode, Task> Remedy { get; init; } = _ => Task.CompletedTask;

    /// <summary>The authority's order, and the command that lifts it.</summary>
    public (Actor By, TCommand Order, TCommand Lift) Suspension { get; init; }

    /// <summary>Returns the next command that somebody's task asks for after an interruption, or null.</summary>
    public Func<TState, DateTimeOffset, (Actor By, TCommand Command)?> Duty { get; init; } = (_, _) => null;

    /// <summary>Returns when the participant acts, going only by the messages that the new events cause.</summary>
    public Func<TState, IEnumerable<TEvent>, DateTimeOffset> Told { get; init; } = (_, _) => default;

    /// <summary>Adds the receipt from the given time to a command that was lost, if the phase restores it from one.</summary>
    public Func<TCommand, DateTimeOffset, TCommand> WithReceipt { get; init; } = (command, _) => command;

    public async Task Run(LongInterruption kind, InjectedFaultKind fault, TimeSpan left)
    {
        var (start, night, morning) = (Deadline - left, OfficeDay.NightAfter(Deadline), OfficeDay.MorningAfter(Deadline));
        var undisturbed = Outcome(Fold(Before.AddRange(Decide(Attempt(Fold(Before), start), start))), start);
        var events = Before;
        if (kind == LongInterruption.Suspension)
        {
            Assert.Null(Send((Suspension.By, Suspension.Order), start));
            Assert.Null(Send((Suspension.By, Suspension.Lift), night));
        }
        else
        {
            events = await Interrupt(kind, fault, start, night);
        }

        // To the node, skipped hours are another outage, so the next day is played through the rules.
        Assert.NotNull(Send(Closing, morning));
        for (var steps = 0; steps < 3 && Duty(Fold(events), morning) is { } duty; steps++)
        {
            Assert.Null(Send(duty, morning));
        }

        var at = Told(Fold(events), events[Before.Length..]);
        OfficeDay.AssertIncludes(at);
        Assert.InRange(at, morning.AddMinutes(30), morning.AddDays(7));
        Assert.NotNull(Send(Closing, at));
        var (by, command) = Attempt(Fold(events), at);
        Assert.Null(Send((by, kind is LongInterruption.Restore or LongInterruption.Promotion ? WithReceipt(command, start) : command), at));
        Assert.Equal(undisturbed, Outcome(Fold(events), at));

        Refusal? Send((Actor By, TCommand Command) step, DateTimeOffset now)
        {
            var decision = TRules.Decide(Fold(events), new(CommandId.Create("c"), step.By, now, step.Command) { Law = LawInForce.OfRelease });
            events = events.AddRange((decision as Decision<TEvent>.Accepted)?.Events ?? []);
            return (decision as Decision<TEvent>.Refused)?.Refusal;
        }
    }

    public async Task Run(InjectedFaultKind fault, TimeSpan left, TimeSpan beyond)
    {
        var start = Deadline - left;
        var undisturbed = Outcome(Fold(Before.AddRange(Decide(Attempt(Fold(Before), start), start))), start);

        // Confirms that the closing command succeeds after the deadline when there is no outage, so its refusal below
        // must be caused by the outage.
        Assert.NotEmpty(Decide(Closing, Deadline.AddHours(2)));

        await using var node = new FaultInjectionNode(start);
        await node.Start();
        await Prepare(node);
        await node.Seed(Stream, Before, TimeOf);
        await node.RunUnderFault(fault, left + beyond, async () =>
        {
            await Assert.ThrowsAsync<RetryCommandException>(Close);
            await Assert.ThrowsAsync<RetryCommandException>(Retry);
        });

        Assert.NotNull((await Close()).Refusal);
        await Remedy(node);
        Assert.Null((await Retry()).Refusal);
        var events = await node.Events<TEvent>(Stream);
        var outage = Assert.Single(events.OfType<IInterruptionEvent>()).Period();
        Assert.Equal((start, node.Clock.Now), (outage.Since, outage.Until));
        Assert.Equal(undisturbed, Outcome(Fold(events), node.Clock.Now));

        Task<CommandOutcome> Close() => node.Send(Stream, Closing.By, Closing.Command);

        async Task<CommandOutcome> Retry()
        {
            var (by, command) = Attempt(Fold(await node.Events<TEvent>(Stream)), node.Clock.Now);
            return await node.Send(Stream, by, command);
        }
    }

    public async Task RunWithoutTimers()
    {
        await using var node = new FaultInjectionNode(Deadline.AddMilliseconds(-1));
        await node.Start();
        await node.Get<TimerScheduler>().StopAsync(CancellationToken.None);
        await Prepare(node);
        await node.Seed(Stream, Before, TimeOf);
        await node.Check();
        Assert.Empty(await node.Reconcile(rounds: 5));

        node.Clock.Advance(TimeSpan.FromMilliseconds(1));

        Assert.Equal([Stream.Value], await node.Reconcile(rounds: 4));
    }

    private async Task<ImmutableArray<TEvent>> Interrupt(LongInterruption kind, InjectedFaultKind fault, DateTimeOffset start, DateTimeOffset end)
    {
        await using var node = new FaultInjectionNode(start);
        await node.Start();
        await Prepare(node);
        await node.Seed(Stream, Before, TimeOf);
        var (by, command) = Attempt(Fold(Before), start);
        await (kind == LongInterruption.Overnight
            ? node.RunUnderFault(fault, end - start, () => Task.CompletedTask)
            : node.LoseHistory(kind == LongInterruption.Promotion, async () => Assert.Null((await node.Send(Stream, by, command)).Refusal), end - start));
        Assert.NotNull((await node.Send(Stream, Closing.By, Closing.Command)).Refusal);
        return await node.Events<TEvent>(Stream);
    }

    private TState Fold(IEnumerable<TEvent> events) => events.Aggregate(TRules.Initial(Stream.Value.Split('-', 2)[1]), TRules.Evolve);

    private ImmutableArray<TEvent> Decide((Actor By, TCommand Command) step, DateTimeOffset at)
    {
        var decision = TRules.Decide(Fold(Before), new CommandEnvelope<TCommand>(CommandId.Create("c"), step.By, at, step.Command));
        Assert.Null((decision as Decision<TEvent>.Refused)?.Refusal);
        return ((Decision<TEvent>.Accepted)decision).Events;
    }
}
