using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.CentreAccounts;

/// <summary>One centre's deposit account. The key is the centre's <see cref="InstalledCentre.Word"/>.</summary>
public interface ICentreAccountGrain : IDecidingGrain<CentreAccountCommand>
{
    const string Kind = "centreaccount";

    [AlwaysInterleave]
    Task<CentreAccount> Read();
}

public sealed class CentreAccountGrain(GrainServices services)
    : DecidingGrain<CentreAccount, CentreAccountCommand, CentreAccountEvent, CentreAccountRules>(
        services, ICentreAccountGrain.Kind), ICentreAccountGrain
{
    public Task<CentreAccount> Read() => Task.FromResult(State);
}
