using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

public abstract record CentreAccountCommand
{
    private protected CentreAccountCommand()
    {
    }

    internal abstract Decision<CentreAccountEvent> Decide(
        CentreAccount state, CommandEnvelope<CentreAccountCommand> act);
}
