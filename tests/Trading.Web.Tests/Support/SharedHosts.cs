using System.Runtime.CompilerServices;

namespace Trading.Web.Tests.Support;

/// <summary>A class fixture that keeps a host for the later tests of its class, which run one after another.</summary>
public sealed class SharedHosts : IAsyncDisposable
{
    private readonly Dictionary<string, IAsyncDisposable> _hosts = [];

    /// <summary>Returns the host of the calling method, such as a theory or a helper, and starts it on first use.</summary>
    internal async Task<THost> Get<THost>(Func<Task<THost>> start, [CallerMemberName] string caller = "")
        where THost : IAsyncDisposable
    {
        if (!_hosts.TryGetValue(caller, out var host))
        {
            _hosts[caller] = host = await start();
        }

        return (THost)host;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var host in _hosts.Values)
        {
            await host.DisposeAsync();
        }
    }
}
