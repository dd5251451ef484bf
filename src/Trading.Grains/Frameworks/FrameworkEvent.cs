using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Frameworks;

/// <summary>
/// Base type of framework agreement events, each defined beside its command. Their JSON format must never change, which
/// golden-file tests check.
/// </summary>
public abstract record FrameworkEvent : IActEvent, ILawNoted
{
    private protected FrameworkEvent()
    {
    }

    /// <summary>The command's receive time, equal to the journal's recorded_at.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    /// <summary>
    /// The versions of the legal rules and working-day calendar that apply from this event on; null if unchanged.
    /// </summary>
    public LawNote? Law { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract Framework Evolve(Framework framework);

    /// <summary>
    /// Reconstructs the command that produced this event, for replay. Returns null unless this is the command's first
    /// event.
    /// </summary>
    internal abstract FrameworkCommand? ToCommand();
}

/// <summary>Base type of call-off events.</summary>
public abstract record CallOffEvent(int Number) : FrameworkEvent
{
    /// <summary>
    /// Applies this event to an order under the agreement (call-off) and returns the result. Returns null if no active
    /// order has the event's number.
    /// </summary>
    internal abstract CallOff? Change(CallOff? callOff);

    internal override Framework Evolve(Framework framework) => Change(framework.Open.GetValueOrDefault(Number)) is not { } after ? framework : Beside(
        framework with
        {
            Open = after.Stage is CallOffStage.Bidding or CallOffStage.Awarded ? framework.Open.SetItem(Number, after) : framework.Open.Remove(Number),
            CallOffs = Math.Max(framework.CallOffs, Number),
        },
        after);

    /// <summary>
    /// Applies any changes that the event makes to the framework agreement outside the call-off itself. By default
    /// there are none.
    /// </summary>
    private protected virtual Framework Beside(Framework framework, CallOff callOff) => framework;
}
