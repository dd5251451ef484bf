using Trading.Grains.Shell;

namespace Trading.Grains.Deposits;

/// <summary>
/// Base type of an auction's deposit register events. Their visibility is restricted, because they identify the payers.
/// Their JSON format is permanent.
/// </summary>
public abstract record DepositEvent
{
    private protected DepositEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    /// <summary>
    /// True if a finance officer recorded this without a bank line. Null in the events of earlier releases, which did
    /// not tell the two apart.
    /// </summary>
    public bool? IsByHand { get; init; }

    /// <summary>The officer on whose word alone this rests, or null.</summary>
    private protected Actor? Unconfirmed => IsByHand == true ? By : null;

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract DepositRegisterState Evolve(DepositRegisterState book);
}
