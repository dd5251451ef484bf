using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.TimeStamps;

namespace Trading.Grains.TimeStamps;

/// <summary>
/// Accepts only timestamps of the log's own checkpoints from an authority that the centre has configured.
/// </summary>
public sealed class TimestampRules : IDecider<StampBook, StampCommand, TimestampEvent>
{
    public static StampBook Initial(string key) => new(key);

    public static StampBook Evolve(StampBook state, TimestampEvent @event) => StampBook.Evolve(state, @event);

    public static Decision<TimestampEvent> Decide(StampBook state, CommandEnvelope<StampCommand> act) => act.Command switch
    {
        _ when act.Actor.Role != Role.Platform => TimestampRefusal.NotThisActor.With("role", act.Actor.Role),
        KeepStamp c => AddTimestamp(state, act, c),
        RenewStamp c => Renew(state, act, c),
        NoteMissed c => state.Missed is not null ? TimestampRefusal.MissedAlready : new StampsMissed(c.Cause) { At = act.ReceivedAt, By = act.Actor },
        _ => throw new ArgumentOutOfRangeException(nameof(act), act.Command, "An unknown command on time stamps."),
    };

    private static Decision<TimestampEvent> AddTimestamp(StampBook state, CommandEnvelope<StampCommand> envelope, KeepStamp c) => VerifyLatest(
        new LogStamp(c.Checkpoint, [c.Token]), c.Services, (stamp, size) => new CheckpointStamped(
            state.Stamps.Count + 1, size, c.Checkpoint, c.Token, stamp.Service, stamp.At,
            stamp.Certificate!.NotAfter) { At = envelope.ReceivedAt, By = envelope.Actor });

    private static Decision<TimestampEvent> Renew(StampBook state, CommandEnvelope<StampCommand> envelope, RenewStamp c) =>
        !state.Stamps.TryGetValue(c.Number, out var stored) ? TimestampRefusal.StampUnknown.With("number", c.Number)
        : VerifyLatest(stored.Stamp with { Tokens = stored.Stamp.Tokens.Add(c.Token) }, c.Services, (stamp, _) => new StampRenewed(
            c.Number, c.Token, stamp.Service, stamp.At, stamp.Certificate!.NotAfter) { At = envelope.ReceivedAt, By = envelope.Actor });

    /// <summary>
    /// Verifies a checkpoint's timestamps. Only the newest must come from a timestamp authority that is trusted now.
    /// Each older one was checked against the authorities trusted when it was added.
    /// </summary>
    private static Decision<TimestampEvent> VerifyLatest(LogStamp stamp, ImmutableArray<string> authorities, Func<TimeStamp, long, TimestampEvent> createEvent)
    {
        try
        {
            var (last, size) = (stamp.Stamps()[^1], stamp.Read().Size);
            var roots = authorities.SelectMany(pem => StampCertificate.ReadAll(pem)).ToArray();
            return (stamp.Fault(roots: null) ?? last.Fault((stamp with { Tokens = stamp.Tokens[..^1] }).Evidence(), roots)) is { } fault
                ? TimestampRefusal.StampRefused.With("cause", fault)
                : createEvent(last, size);
        }
        catch (FormatException e)
        {
            return TimestampRefusal.StampMalformed.With("cause", e.Message);
        }
    }
}
