using Trading.Grains.Shell;

namespace Trading.Grains.Issuing;

/// <summary>The register of one tender's or auction's documents. Its key is the name of that stream.</summary>
public interface IIssuingGrain : IDecidingGrain<IssuingCommand>
{
    const string Kind = "issued";

    [AlwaysInterleave]
    Task<DocumentRegister> Read();
}

public sealed class IssuingGrain(GrainServices services)
    : DecidingGrain<DocumentRegister, IssuingCommand, IssuingEvent, IssuingRules>(services, IIssuingGrain.Kind), IIssuingGrain
{
    public Task<DocumentRegister> Read() => Task.FromResult(State);
}
