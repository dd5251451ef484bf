using Trading.Grains.Journal;
using Trading.Grains.Shell;

namespace Trading.Grains.Outages;

public interface IOutageGrain : IDecidingGrain<OutageCommand>
{
    const string Kind = "outages";
    const string Key = "centre";

    [AlwaysInterleave]
    Task<OutageRegister> View();
}

public sealed class OutageGrain(GrainServices services)
    : DecidingGrain<OutageRegister, OutageCommand, OutageEvent, OutageRules>(services, IOutageGrain.Kind), IOutageGrain
{
    public static readonly StreamId Stream = StreamId.Of(IOutageGrain.Kind, IOutageGrain.Key);

    public Task<OutageRegister> View() => Task.FromResult(State);
}
