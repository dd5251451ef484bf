using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Venues;

/// <summary>
/// Base type of the commands that manage a centre's rooms and seats. Each command is defined in the same file as its
/// event.
/// </summary>
public abstract record VenueCommand
{
    private protected VenueCommand()
    {
    }

    /// <summary>Succeeds without events because the requested state already exists, as after a double click.</summary>
    private protected static Decision<VenueEvent> Nothing => ImmutableArray<VenueEvent>.Empty;

    /// <summary>
    /// Decides the command after the role and centre checks. Refusals follow the order of <see cref="VenueRefusal"/>.
    /// </summary>
    internal abstract Decision<VenueEvent> Decide(VenueState book, CommandEnvelope<VenueCommand> act);

    private protected static bool IsTimeToBook(DateTimeOffset from, DateTimeOffset until, DateTimeOffset now) =>
        from < until
        && until > now
        && from <= now.AddDays(VenueState.MaxDaysAhead)
        && until - from <= TimeSpan.FromDays(1)
        && BeijingDay.Of(until.AddTicks(-1)) == BeijingDay.Of(from);

    private protected static bool IsLine(string? text, int most) =>
        text is { Length: > 0 } && text.Length <= most && text == text.Trim() && !text.Any(char.IsControl);
}

/// <summary>
/// Base type of the events of a centre's rooms and seats. These events have restricted visibility and appear in no
/// archive. Their JSON format must never change, which golden-file tests enforce.
/// </summary>
public abstract record VenueEvent : IActEvent
{
    private protected VenueEvent()
    {
    }

    /// <summary>The command's receive time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts every state and never throws.</summary>
    internal abstract VenueState Evolve(VenueState book);
}
