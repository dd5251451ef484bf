using System.Collections.Immutable;
using Microsoft.Extensions.Logging;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Shell;

/// <summary>
/// Base class of the event-sourced grains. It turns a command into events, applies them to a provisional state and
/// appends them to the journal. Responses use only committed state. Commands are handled in arrival order, and the next
/// one is processed while the previous one is still being committed. If a write fails, the grain deactivates and
/// discards the provisional state, and callers retry the same command.
/// </summary>
/// <typeparam name="TState">Immutable state of the grain.</typeparam>
/// <typeparam name="TCommand">The base type of the grain's commands.</typeparam>
/// <typeparam name="TEvent">The base type of the grain's events.</typeparam>
/// <typeparam name="TDecider">The type that decides the grain's commands and applies its events.</typeparam>
public abstract class DecidingGrain<TState, TCommand, TEvent, TDecider>(GrainServices services, string kind)
    : Grain, IDecidingGrain<TCommand>, IIncomingGrainCallFilter
    where TState : class
    where TCommand : class
    where TEvent : class
    where TDecider : IDecider<TState, TCommand, TEvent>
{
    /// <summary>The maximum number of commands in flight per grain; further callers must retry.</summary>
    public const int InFlightLimit = 1024;

    /// <summary>
    /// The number of events from which a grain looks for a snapshot on activation. Shorter streams fit in one page of a
    /// journal read and are simply replayed.
    /// </summary>
    private const int SnapshotThreshold = 256;

    private static readonly EventCodec<TEvent> Codec = EventCodec<TEvent>.Instance;

    private readonly ILogger _log = services.Loggers.CreateLogger($"Trading.Grains.{kind}");
    private readonly Dictionary<CommandId, InFlightCommand> _inFlight = [];

    /// <summary>The ids of commands that are stored or being written. Only these need a journal lookup.</summary>
    private readonly HashSet<CommandId> _knownCommandIds = [];

    /// <summary>
    /// The digests of events that were sent to the journal but are not yet confirmed as durable, keyed by stream
    /// version.
    /// </summary>
    private readonly Dictionary<long, Digest> _pendingHeads = [];

    private StreamId _stream;
    private SnapshotWriter<TState> _snapshotWriter = null!;
    private VersionedState _durable = null!;
    private VersionedState _speculative = null!;
    private Task<bool> _lastAppend = Task.FromResult(true);
    private bool _isAbandoned;

    /// <summary>The durable state, which is the only source for views and results.</summary>
    protected TState State => _durable.State;

    /// <summary>The version of <see cref="State"/>; it changes with every event and is never exposed.</summary>
    protected long Version => _durable.Head.Version;

    /// <summary>The law currently in force, for views that show due dates.</summary>
    protected LawInForce Law => services.Law?.InForce ?? LawInForce.OfRelease;

    /// <inheritdoc cref="JournalEntry.IsBulk"/>
    protected virtual bool WritesBulkEntries => false;

    /// <summary>The shared dependencies injected into the grain.</summary>
    protected GrainServices Services => services;

    /// <summary>
    /// Reads the grain's events from the journal, for data that a state restored from a snapshot no longer holds.
    /// </summary>
    protected IAsyncEnumerable<TEvent> ReadEvents() => services.Journal.Read(_stream).Select(recorded => Codec.Decode(recorded));

    public override async Task OnActivateAsync(CancellationToken cancellationToken)
    {
        var key = this.GetPrimaryKeyString();
        _stream = StreamId.Of(kind, key);
        _snapshotWriter = new SnapshotWriter<TState>(services.Snapshots, _log);
        var current = (await Replay(new VersionedState(TDecider.Initial(key), StreamHead.Empty, default), SnapshotThreshold, cancellationToken))!;
        if (current.Head.Version == SnapshotThreshold)
        {
            current = await RestoreFromSnapshot(cancellationToken) ?? (await Replay(current, long.MaxValue, cancellationToken))!;
            _snapshotWriter.WriteIfDue(_stream, current.State, current.Head);
        }

        await foreach (var command in services.Journal.Commands(_stream, cancellationToken))
        {
            _knownCommandIds.Add(command);
        }

        _durable = current;
        _speculative = current;
    }

    public override async Task OnDeactivateAsync(DeactivationReason reason, CancellationToken cancellationToken)
    {
        await services.RefusedActs.Flush(_stream, cancellationToken);
        await _snapshotWriter.WriteOnDeactivation(_stream, _durable.State, _durable.Head);
    }

    public async Task<CommandOutcome> Execute(CommandEnvelope<TCommand> act)
    {
        ThrowIfAbandoned();
        act = act with { ReceivedAt = Floor(act.ReceivedAt), Law = services.Law?.InForce };
        var content = CommandContentDigests.Of(act);
        if (_inFlight.TryGetValue(act.Id, out var duplicate))
        {
            return duplicate.Content.Digest == content.Digest
                ? await duplicate.Answer
                : CommandOutcome.Of(CommonGrainRefusals.CommandIdReused.With("differs", content.DifferenceTo(duplicate.Content)));
        }

        if (_inFlight.Count >= InFlightLimit)
        {
            throw new GrainBusyException($"{_stream} has {InFlightLimit} commands under way. Send the command again.");
        }

        var outcome = ExecuteOnce(act, content);
        _inFlight.Add(act.Id, new InFlightCommand(content, outcome));
        try
        {
            return await outcome;
        }
        finally
        {
            _inFlight.Remove(act.Id);
        }
    }

    /// <summary>Delays a query that requires <see cref="CurrentReads"/> until the pending writes are applied.</summary>
    Task IIncomingGrainCallFilter.Invoke(IIncomingGrainCallContext context)
    {
        // A command never waits here, because commands are decided in arrival order.
        var mustWait = _pendingHeads.Count > 0 && CurrentReads.AreRequired && context.MethodName != nameof(Execute);
        return mustWait ? InvokeAfterPendingWrites(context) : context.Invoke();
    }

    /// <summary>
    /// Returns the earliest time of the given automatic steps. A step whose time has passed counts only if the rules
    /// accept it now.
    /// </summary>
    private protected DateTimeOffset? EarliestDue(IEnumerable<(DateTimeOffset Due, TCommand Command)> steps)
    {
        var now = Floor(services.Time.GetUtcNow());
        return steps.Where(step => step.Due > now || IsAccepted(step.Command)).Min(step => (DateTimeOffset?)step.Due);

        bool IsAccepted(TCommand command) => TDecider.Decide(
            State, new(CommandId.Create("due"), Actor.Platform, now, command) { Law = services.Law?.InForce })
            is Decision<TEvent>.Accepted;
    }

    private async Task InvokeAfterPendingWrites(IIncomingGrainCallContext context)
    {
        var (append, after) = (_lastAppend, _speculative);
        await ((Task)append).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);

        // A write that reported an error may still have committed, so the state may lack the caller's event.
        if (append is not { IsCompletedSuccessfully: true, Result: true })
        {
            throw CreateRetryException(append.Exception?.InnerException);
        }

        Advance(after);
        await context.Invoke();
    }

    /// <summary>Loads the latest snapshot and replays the later events; returns null if no snapshot matches.</summary>
    private async Task<VersionedState?> RestoreFromSnapshot(CancellationToken cancellation)
    {
        if (await _snapshotWriter.Find(_stream, cancellation) is not (var state, var head)
            || await Replay(new VersionedState(state, head, default), long.MaxValue, cancellation) is not { } current)
        {
            return null;
        }

        _snapshotWriter.OnActivated(head.Version);
        return current;
    }

    /// <summary>Replays events from a state up to a version or to the end of the stream.</summary>
    /// <returns>
    /// The resulting state, or null if the starting version and digest do not match this stream, which means that the
    /// snapshot came from a different event history.
    /// </returns>
    private async Task<VersionedState?> Replay(VersionedState from, long until, CancellationToken cancellation)
    {
        var current = from.Head.Version == 0 ? from : null;
        await foreach (var recorded in services.Journal.Read(_stream, Math.Max(from.Head.Version, 1), cancellation))
        {
            if (current is null)
            {
                if (EventHashChain.HeadAfter(recorded) != from.Head)
                {
                    return null;
                }

                current = new VersionedState(from.State, from.Head, recorded.RecordedAt);
                continue;
            }

            if (EventHashChain.CheckLink(current.Head, recorded) is { } fault)
            {
                throw new InvalidDataException(fault);
            }

            current = new VersionedState(TDecider.Evolve(current.State, Codec.Decode(recorded)), EventHashChain.HeadAfter(recorded), recorded.RecordedAt);
            if (current.Head.Version == until)
            {
                break;
            }
        }

        return current;
    }

    private async Task<CommandOutcome> ExecuteOnce(CommandEnvelope<TCommand> envelope, CommandContentDigests content)
    {
        if (_knownCommandIds.Contains(envelope.Id))
        {
            return await AwaitJournal(services.Journal.FindCommand(_stream, envelope.Id).AsTask()) is { } stored
                ? StoredCommandOutcome.Replay(stored, content)
                : throw AbandonActivation(null);
        }

        // Nothing is awaited before this, so that commands are decided in arrival order.
        var written = DecideAndWrite(envelope, content);

        // Wait for the append first, so that AwaitJournal below completes synchronously and allocates no task.
        await ((Task)written.Append).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        if (!await AwaitJournal(written.Append))
        {
            throw AbandonActivation(null);
        }

        if (written.Refusal is not null)
        {
            return await Refuse(envelope, written.Refusal);
        }

        Advance(written.After);
        return written.Answer;
    }

    /// <summary>
    /// Runs the business rules on a command synchronously. If they accept it, applies its events to the in-memory state
    /// that runs ahead of the journal (<c>_speculative</c>). It then starts the journal append and returns without
    /// waiting for it.
    /// </summary>
    private PendingDecision DecideAndWrite(CommandEnvelope<TCommand> envelope, CommandContentDigests content)
    {
        // Recorded times must never decrease, so a command received before the previous event's time takes that time
        // instead. This cannot make the command late: the step that closes a deadline waits for both this command and
        // the one behind that event.
        envelope = envelope.ReceivedAt < _speculative.At ? envelope with { ReceivedAt = _speculative.At } : envelope;
        switch (TDecider.Decide(_speculative.State, envelope))
        {
            case Decision<TEvent>.Refused refused:
                // The refusal may rest on state that is not yet durable, so it waits for the previous append.
                return new PendingDecision(_lastAppend, _speculative, CommandOutcome.Of(refused.Refusal), refused.Refusal);

            case Decision<TEvent>.Accepted accepted:
                var encoded = ImmutableArray.CreateRange(accepted.Events, Codec.Encode);
                if (CheckPublicText(envelope, accepted.Events, encoded) is { } exposed)
                {
                    return new PendingDecision(_lastAppend, _speculative, CommandOutcome.Of(exposed), exposed);
                }

                var from = _speculative;
                var (events, receipts, after) = Evolve(from, envelope.ReceivedAt, encoded);
                var outcome = new CommandOutcome(null, receipts);
                var entry = new JournalEntry(_stream, from.Head.Version, events, StoredCommandOutcome.ToStoredCommand(envelope, content, outcome))
                {
                    After = after.Head, IsBulk = WritesBulkEntries,
                };
                for (var i = 0; i < events.Length; i++)
                {
                    _pendingHeads[events[i].Version] = receipts[i].Digest;
                }

                _speculative = after;
                _knownCommandIds.Add(envelope.Id);
                _lastAppend = services.Journal.Append(entry).AsTask();
                return new PendingDecision(_lastAppend, after, outcome, null);

            case var other:
                throw new InvalidOperationException($"{typeof(TDecider).Name} decided {other}.");
        }
    }

    private Refusal? CheckPublicText(CommandEnvelope<TCommand> envelope, ImmutableArray<TEvent> events, ImmutableArray<EncodedEvent> encoded) =>
        events.Zip(encoded, (happened, one) => PublicTextRules.Check(envelope, happened, one, _stream.KeyOf(kind)!))
            .FirstOrDefault(refusal => refusal is not null);

    private (ImmutableArray<RecordedEvent> Events, ImmutableArray<RecordedAct> Receipts, VersionedState After) Evolve(
        VersionedState from, DateTimeOffset at, ImmutableArray<EncodedEvent> events)
    {
        var sealedEvents = ImmutableArray.CreateBuilder<RecordedEvent>(events.Length);
        var receipts = ImmutableArray.CreateBuilder<RecordedAct>(events.Length);
        foreach (var e in events)
        {
            var recorded = EventHashChain.Seal(_stream, from.Head, at, e, services.Entropy);
            var (digest, leafSalt) = EventHashChain.DigestAndLeafSalt(recorded);

            // Evolve from the serialised event, not the original object, so that a replay gives the same state.
            from = new VersionedState(TDecider.Evolve(from.State, Codec.Decode(recorded)), new StreamHead(recorded.Version, digest), at);
            sealedEvents.Add(recorded);
            receipts.Add(new RecordedAct(recorded.Type, digest, leafSalt, recorded.RecordedAt));
        }

        return (sealedEvents.MoveToImmutable(), receipts.MoveToImmutable(), from);
    }

    /// <summary>
    /// Records and returns a refusal. If another activation has written to the stream, this one's state is stale, so it
    /// throws instead.
    /// </summary>
    private async Task<CommandOutcome> Refuse(CommandEnvelope<TCommand> envelope, Refusal refusal)
    {
        var head = await AwaitJournal(services.Journal.Head(_stream).AsTask());
        var isOurs = head.Version <= _durable.Head.Version
            || (_pendingHeads.TryGetValue(head.Version, out var digest) && digest == head.Digest);
        if (!isOurs)
        {
            throw AbandonActivation(null);
        }

        var type = GrainJson.NameOf(envelope.Command.GetType());
        try
        {
            await services.RefusedActs.Record(
                new RefusedCommand(_stream, envelope.Id, envelope.Actor, envelope.ReceivedAt, type, refusal.Code));
        }
        catch (IOException failure)
        {
            throw CreateRetryException(failure);
        }

        return CommandOutcome.Of(refusal);
    }

    private void Advance(VersionedState after)
    {
        // The append tasks of a batch may complete in any order, but the journal commits in order. If a later version
        // is already durable, this one is too, so there is nothing to do.
        if (after.Head.Version <= _durable.Head.Version)
        {
            return;
        }

        for (var version = _durable.Head.Version + 1; version <= after.Head.Version; version++)
        {
            _pendingHeads.Remove(version);
        }

        _durable = after;
        _snapshotWriter.WriteIfDue(_stream, after.State, after.Head);
    }

    /// <summary>Awaits a journal operation, and deactivates the grain if it fails.</summary>
    private async Task<T> AwaitJournal<T>(Task<T> operation)
    {
        try
        {
            return await operation;
        }
        catch (Exception failure) when (failure is not ArgumentException)
        {
            throw AbandonActivation(failure);
        }
        catch (ArgumentException)
        {
            // The store rejected the entry as invalid. A retry would not help, so the caller gets the original
            // exception.
            _ = AbandonActivation(null);
            throw;
        }
    }

    private RetryCommandException AbandonActivation(Exception? failure)
    {
        if (!_isAbandoned)
        {
            _isAbandoned = true;
            GrainLogMessages.ActivationDropped(_log, PersonalStreams.Redact(_stream), failure);
            DeactivateOnIdle();
        }

        return CreateRetryException(failure);
    }

    private RetryCommandException CreateRetryException(Exception? failure) => new(
        failure is null
            ? $"Another activation of {_stream} wrote first. Send the same command again."
            : $"The journal failed for {_stream}. Send the same command again.",
        failure);

    private void ThrowIfAbandoned()
    {
        if (_isAbandoned)
        {
            throw CreateRetryException(null);
        }
    }

    /// <summary>
    /// Rounds the receive time down to whole UTC milliseconds, so that a command received less than a millisecond
    /// before a deadline is still on time (decision 0002).
    /// </summary>
    private static DateTimeOffset Floor(DateTimeOffset at)
    {
        var ticks = at.UtcTicks;
        return new DateTimeOffset(ticks - (ticks % TimeSpan.TicksPerMillisecond), TimeSpan.Zero);
    }

    /// <summary>A state with its stream head and the time of its last event.</summary>
    private sealed record VersionedState(TState State, StreamHead Head, DateTimeOffset At);

    private sealed record InFlightCommand(CommandContentDigests Content, Task<CommandOutcome> Answer);

    /// <summary>A decision, and the append that must be durable before its result is returned.</summary>
    private sealed record PendingDecision(Task<bool> Append, VersionedState After, CommandOutcome Answer, Refusal? Refusal);
}
