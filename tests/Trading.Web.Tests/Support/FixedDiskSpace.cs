using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.House;

namespace Trading.Web.Tests.Support;

/// <summary>Reports plenty of disk space. The real figure changes with other tests, and would change the node's health.</summary>
internal sealed class FixedDiskSpace(INodeStatusProvider node) : INodeStatusProvider
{
    public static void AddTo(WebApplicationBuilder builder)
    {
        var real = builder.Services.LastOrDefault(service => service.ServiceType == typeof(INodeStatusProvider));
        if (real?.ImplementationType is not { } type)
        {
            return;
        }

        builder.Services.AddSingleton<INodeStatusProvider>(services =>
            new FixedDiskSpace((INodeStatusProvider)ActivatorUtilities.CreateInstance(services, type)));
    }

    public NodeStatus GetStatus() => node.GetStatus() with { Room = DiskRoom.Plenty };
}
