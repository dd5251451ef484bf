using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Workstations;

/// <summary>Base type of entry control commands for an evaluation area. Each is defined beside its event.</summary>
public abstract record DoorCommand
{
    private protected DoorCommand()
    {
    }

    /// <summary>
    /// The decision that accepts a command without producing events, for example when a double click sends it twice.
    /// </summary>
    private protected static Decision<DoorEvent> Nothing => ImmutableArray<DoorEvent>.Empty;

    /// <summary>
    /// Validates the command and returns its events or a refusal. The sender's role and centre have already been
    /// checked; the other checks run in the order of <see cref="EntryControlRefusal"/>.
    /// </summary>
    internal abstract Decision<DoorEvent> Decide(DoorDay door, CommandEnvelope<DoorCommand> act);

    private protected static bool IsLine(string? text, int most) =>
        text is { Length: > 0 } && text.Length <= most && text == text.Trim() && !text.Any(char.IsControl);

    /// <summary>
    /// Refuses an invalid or occupied locker. A locker holds one person's phone until that person checks out.
    /// </summary>
    private protected static Refusal? CheckLocker(DoorDay door, string? locker) =>
        !IsLine(locker, DoorDay.LockerCharacters) ? EntryControlRefusal.LockerWrong
        : door.CheckIns.Any(one => one.Locker == locker && one.LeftAt is null) ? EntryControlRefusal.LockerTaken
        : null;
}

/// <summary>
/// Base type of entry control events, which are not public. Their JSON format must never change and is checked by
/// golden-file tests.
/// </summary>
public abstract record DoorEvent : IActEvent
{
    private protected DoorEvent()
    {
    }

    /// <summary>The command's receive time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract DoorDay Evolve(DoorDay door);
}
