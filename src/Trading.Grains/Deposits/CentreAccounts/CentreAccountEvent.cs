using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

public abstract record CentreAccountEvent
{
    private protected CentreAccountEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    internal abstract CentreAccount Evolve(CentreAccount state);
}
