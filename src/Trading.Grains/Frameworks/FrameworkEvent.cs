using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>Everything that ever happened to a framework agreement, each event beside the command that makes it. The JSON is for ever: golden files pin it.</summary>
public abstract record FrameworkEvent : IActEvent, ILawNoted
{
    private protected FrameworkEvent()
    {
    }

    /// <summary>When the act was received; the same as the journal's recorded_at.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>In whose name, with which certificate and in which role it was done.</summary>
    public required Actor By { get; init; }

    /// <summary>By what this act and those after it were decided, where that changed; null else.</summary>
    public LawNote? Law { get; init; }

    /// <summary>The agreement after it. Total: it is taken in every state, and never throws.</summary>
    internal abstract Framework Evolve(Framework framework);

    /// <summary>The command that led to it, for whoever decides it again; null where it is no act's first event.</summary>
    internal abstract FrameworkCommand? Behind();
}

/// <summary>What happened to one call-off.</summary>
public abstract record CallOffEvent(int Number) : FrameworkEvent
{
    /// <summary>The call-off after it; null where there is none of this number under way.</summary>
    internal abstract CallOff? Change(CallOff? callOff);

    internal sealed override Framework Evolve(Framework framework) => Change(framework.Open.GetValueOrDefault(Number)) is not { } after ? framework : Beside(
        framework with
        {
            Open = after.Stage is CallOffStage.Bidding or CallOffStage.Awarded ? framework.Open.SetItem(Number, after) : framework.Open.Remove(Number),
            CallOffs = Math.Max(framework.CallOffs, Number),
        },
        after);

    /// <summary>What it changes beside its call-off.</summary>
    private protected virtual Framework Beside(Framework framework, CallOff callOff) => framework;
}
