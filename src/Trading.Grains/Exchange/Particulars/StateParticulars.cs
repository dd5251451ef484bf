using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Particulars;

/// <summary>Base type of the commands with which staff enter a project's details for national reporting.</summary>
public abstract record ParticularsCommand
{
    private protected ParticularsCommand()
    {
    }

    internal abstract Decision<ParticularsEvent> Decide(ProjectParticularsState book, CommandEnvelope<ParticularsCommand> act);
}

/// <summary>
/// Base type of events that record a project's reporting details. The events are public. Their JSON format is permanent
/// and is checked against golden files.
/// </summary>
public abstract record ParticularsEvent : IActEvent
{
    private protected ParticularsEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract ProjectParticularsState Evolve(ProjectParticularsState book);
}

/// <summary>填报项目信息: staff enter or correct a project's reporting details.</summary>
[Act("填报项目报送信息", "States what the national data standard asks of a project beyond its tender.")]
[By(Role.Reception, Role.Organisation)]
public sealed record StateParticulars(ProjectParticulars Particulars) : ParticularsCommand
{
    internal override Decision<ParticularsEvent> Decide(
        ProjectParticularsState book, CommandEnvelope<ParticularsCommand> act)
    {
        if (AuctionParticularsKey.Of(book.Key) is not null)
        {
            return ParticularsRefusal.ParticularsMalformed.With("field", "particulars");
        }

        if (Particulars.FindInvalidField() is { } fault)
        {
            return ParticularsRefusal.ParticularsMalformed.With("field", fault.Field).With("limit", fault.Limit);
        }

        if (Particulars == book.Stated)
        {
            return ParticularsRefusal.ParticularsSame;
        }

        return new ParticularsStated(Particulars) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>Staff entered or corrected a project's reporting details (填报项目信息).</summary>
[Title("填报项目报送信息", "Project reporting details entered")]
public sealed record ParticularsStated(ProjectParticulars Particulars) : ParticularsEvent
{
    internal override ProjectParticularsState Evolve(ProjectParticularsState book) => book with { Stated = Particulars };
}
