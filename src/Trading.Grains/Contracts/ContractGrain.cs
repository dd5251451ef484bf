using Trading.Grains.Shell;

namespace Trading.Grains.Contracts;

/// <summary>The grain that holds one contract, keyed by <see cref="ContractId"/>.</summary>
public interface IContractGrain : IDecidingGrain<ContractCommand>
{
    /// <summary>Returns the public view; null before registration.</summary>
    [AlwaysInterleave]
    Task<PublicContract?> View();

    /// <summary>Whether the authority cancelled the contract.</summary>
    [AlwaysInterleave]
    Task<bool> IsCancelled();

    /// <summary>
    /// Returns the contract's full state, for use inside the server only. Returns null until the contract is
    /// registered.
    /// </summary>
    [AlwaysInterleave]
    Task<Contract?> Read();

    /// <summary>
    /// Returns the full view for parties, signatories, attestation staff, supervisors and auditors; otherwise null.
    /// </summary>
    [AlwaysInterleave]
    Task<ContractView?> ViewFor(Actor actor);
}

public sealed class ContractGrain(GrainServices services)
    : DecidingGrain<Contract, ContractCommand, ContractEvent, ContractRules>(services, Kind), IContractGrain
{
    public const string Kind = "contract";

    public Task<PublicContract?> View() => Task.FromResult(State.Entered is null ? null : PublicContract.Of(State));

    public Task<Contract?> Read() => Task.FromResult(State.Entered is null ? null : State);

    public Task<bool> IsCancelled() => Task.FromResult(State.IsCancelled);

    public Task<ContractView?> ViewFor(Actor actor)
    {
        var now = Services.Time.GetUtcNow();
        return Task.FromResult(!MayRead(actor) ? null : ContractView.Of(State, Law.Calendar, now) with
        {
            Outcomes = [.. Enum.GetValues<ContractOutcome>().Where(one => State.IsAuthority(actor) && DecideContract.Check(State, one) is null)],
            Tasks = [.. ContractTask.Of(State, actor, Law.Calendar, now)],
        });
    }

    private bool MayRead(Actor actor) => State.Entered is not null
        && (State.IsParty(actor)
            || (actor.Role is Role.Supervisor or Role.Auditor or Role.Attestation && actor.Serves(State.Basis.Centre))
            || State.Papers.Any(paper =>
                paper.Signers.Any(signer => signer.Certificate is not null && signer.Is(actor))));
}
