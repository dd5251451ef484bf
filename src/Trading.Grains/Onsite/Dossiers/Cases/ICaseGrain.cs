using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Dossiers;

/// <summary>
/// The grain for one case in which an authority, such as the police or an auditor, accesses a tender's dossier. Its key
/// is the case number.
/// </summary>
public interface ICaseGrain : IDecidingGrain<CaseCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "case";

    /// <summary>Returns the full state. Callers must check <see cref="AuthorityCase.IsKnownTo"/>.</summary>
    [AlwaysInterleave]
    Task<AuthorityCase> Whole();
}

public sealed class CaseGrain(GrainServices services)
    : DecidingGrain<AuthorityCase, CaseCommand, CaseEvent, AuthorityCaseRules>(services, ICaseGrain.Kind), ICaseGrain
{
    public Task<AuthorityCase> Whole() => Task.FromResult(State);
}

public sealed class AuthorityCaseRules : IDecider<AuthorityCase, CaseCommand, CaseEvent>
{
    public static AuthorityCase Initial(string key) => new(CaseId.Create(key));

    public static AuthorityCase Evolve(AuthorityCase state, CaseEvent @event) => @event.Evolve(state);

    public static Decision<CaseEvent> Decide(AuthorityCase state, CommandEnvelope<CaseCommand> act) => act.Command.Decide(state, act);
}

/// <summary>Base type of access case commands. Each is defined beside its event.</summary>
public abstract record CaseCommand
{
    private protected CaseCommand()
    {
    }

    /// <summary>Accepts a command that changes nothing.</summary>
    private protected static Decision<CaseEvent> Nothing => ImmutableArray<CaseEvent>.Empty;

    /// <summary>Decides the command. Refusals follow the order of <see cref="DossierRefusal"/>.</summary>
    internal abstract Decision<CaseEvent> Decide(AuthorityCase state, CommandEnvelope<CaseCommand> act);
}

/// <summary>
/// Base type for the events of an authority's request to access a dossier. They have restricted visibility and appear
/// in no archive or dossier. Their JSON format must never change, which golden-file tests check.
/// </summary>
public abstract record CaseEvent : IActEvent
{
    private protected CaseEvent()
    {
    }

    /// <summary>The command's receive time.</summary>
    public required DateTimeOffset At { get; init; }

    /// <summary>The acting party, certificate and role.</summary>
    public required Actor By { get; init; }

    /// <summary>Applies the event. Accepts any state and never throws.</summary>
    internal abstract AuthorityCase Evolve(AuthorityCase state);
}
