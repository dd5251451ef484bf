using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Silo.Clocks;

namespace Trading.Silo.Outages;

/// <summary>
/// Tells a procedure, such as a tender or auction, about recent service outages before it handles its next command. An
/// outage can extend deadlines, and the command must be checked against the extended ones. There is one exception: a
/// command received during the outage, before any deadline passed, is handled first and keeps its receive time.
/// A restore has no such exception, because the procedure may lack commands that were acknowledged.
/// </summary>
internal sealed partial class OutageGate(
    AvailabilityMonitor monitor, BriefOutageTracker brief, GrainOutageNotifier notifier, ICommandSequencer sequencer,
    IJournal journal, TimeProvider time, ILogger<OutageGate> log)
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// Remembers, for each pending outage, which event streams have already been notified of it. This cache only avoids
    /// repeated grain calls.
    /// </summary>
    private readonly ConditionalWeakTable<OutageRecorded, ConcurrentDictionary<string, bool>> _appliedStreams = [];

    public void RequireTrustedClock(string stream)
    {
        if (time is JumpGuardedClock { IsTrusted: false } && notifier.Find(stream) is not null)
        {
            throw new RetryCommandException("The system clock is not trusted, so no receive time can be assigned.") { IsOutage = true };
        }
    }

    /// <summary>
    /// Before a command is processed, tells its grain about any service outages that it has not yet recorded, because
    /// they may extend its deadlines.
    /// </summary>
    /// <exception cref="RetryCommandException">A deadline has passed during an outage that has not ended.</exception>
    public Task Admit(string stream, DateTimeOffset receivedAt) =>
        (monitor.Current is { Register.Pending.IsEmpty: true } current && current.IsFresh(receivedAt)
            && brief.Observe().IsEmpty)
        || notifier.Find(stream) is not { } grain
            ? Task.CompletedTask
            : Admit(stream, grain, receivedAt);

    /// <summary>
    /// Notifies the stream's grain of pending service outages, in order, so that it can extend its deadlines. Only
    /// outages that must take effect before a command with the given receive time are applied.
    /// </summary>
    public async Task Apply(string stream, ImmutableArray<OutageRecorded> pending, DateTimeOffset receivedAt)
    {
        var grain = notifier.Find(stream)!;
        foreach (var recorded in pending.Where(one => !_appliedStreams.GetOrCreateValue(one).ContainsKey(stream)))
        {
            var at = receivedAt < recorded.At ? receivedAt : recorded.At;
            var mayGoFirst = at < recorded.At && recorded.Outage.IsRestore is not true;
            if (mayGoFirst && !await grain.HasDeadlineBetween(recorded.Outage.Since, at))
            {
                continue;
            }

            await Interrupt(stream, grain, recorded, at);
        }
    }

    private async Task Admit(string stream, ITimedGrain grain, DateTimeOffset receivedAt)
    {
        // If the last availability check does not cover the time at which the command was received, wait for a new
        // check. If the platform is running with a known failure, or the check is only a little late, wait only if a
        // deadline has passed since it was last verified as available.
        var current = monitor.Current;
        var isUnknown = !current.Covers(receivedAt) && current.Failure is null or OutageCause.Down;
        if (isUnknown || (!current.IsFresh(receivedAt) && await IsBlocked()))
        {
            await monitor.Check().WaitAsync(Timeout);
            current = monitor.Current;
        }

        if (current.LostSince is not null)
        {
            throw new RetryCommandException("The period that a restore lost is not recorded yet.") { IsOutage = true };
        }

        await Apply(stream, current.Register.Pending, receivedAt);
        if (current.Failure is not null && await IsBlocked())
        {
            throw new RetryCommandException("A deadline passed during an outage that has not ended.") { IsOutage = true };
        }

        await ApplyBrief(stream, grain, current.Register, receivedAt);

        Task<bool> IsBlocked() => grain.HasDeadlineBetween(current.VerifiedAt, receivedAt);
    }

    private async Task ApplyBrief(string stream, ITimedGrain grain, OutageRegister register, DateTimeOffset receivedAt)
    {
        foreach (var one in brief.Observe().Where(one => !_appliedStreams.GetOrCreateValue(one).ContainsKey(stream)))
        {
            var end = one.At + BriefOutageTracker.RetryTime;
            if (!register.Recent.Any(known => known.Outage.Since <= one.Outage.Since && one.At <= known.Outage.Until)
                && await grain.HasDeadlineBetween(one.Outage.Since, receivedAt < end ? receivedAt : end))
            {
                BriefOutageApplied(log, one.Outage.Cause, one.Outage.Since, one.Outage.Until, stream);
                await Interrupt(stream, grain, one, receivedAt);
            }
            else if (receivedAt >= end)
            {
                _appliedStreams.GetOrCreateValue(one)[stream] = true;
            }
        }
    }

    private async Task Interrupt(string stream, ITimedGrain grain, OutageRecorded recorded, DateTimeOffset at)
    {
        await sequencer.WaitForOutstanding(stream, at).WaitAsync(Timeout);
        if ((await journal.Head(new StreamId(stream))).Version > 0)
        {
            await notifier.Interrupt(grain, recorded, at);
            _appliedStreams.GetOrCreateValue(recorded)[stream] = true;
        }
    }

    [LoggerMessage(Level = LogLevel.Warning,
        Message = "A brief outage ({Cause}) from {Since:O} to {Until:O} touched a deadline of {Stream}.")]
    private static partial void BriefOutageApplied(
        ILogger log, OutageCause cause, DateTimeOffset since, DateTimeOffset until, string stream);
}
