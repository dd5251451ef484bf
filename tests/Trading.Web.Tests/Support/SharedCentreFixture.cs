using Trading.Grains.Shell;

namespace Trading.Web.Tests.Support;

/// <summary>One centre shared by the sequential tests of a class. They must create their own parties and must not move the clock.</summary>
public sealed class SharedCentreFixture : IAsyncLifetime
{
    private int _lastNumber = 200;

    internal CentreHost Host { get; private set; } = null!;

    /// <summary>One user for each role, registered on first use.</summary>
    internal Task<Dictionary<Role, TestUser>> UsersByRole => field ??= TestUsersByRole.Of(Host);

    /// <summary>Returns a number for a party or another resource, which no other test of the class has.</summary>
    internal int NextNumber() => ++_lastNumber;

    public async ValueTask InitializeAsync() => Host = await CentreHost.StartNew();

    public async ValueTask DisposeAsync() => await Host.DisposeAsync();
}
