using Trading.Grains.Frameworks;

namespace Trading.Web.Tests.Rooms;

/// <summary>A centre without framework agreements.</summary>
internal sealed class NoFrameworks : IFrameworks
{
    public IEnumerable<Framework> All => [];

    public ValueTask<FrameworkBook?> Find(FrameworkId framework, CancellationToken cancellation = default) => default;
}
