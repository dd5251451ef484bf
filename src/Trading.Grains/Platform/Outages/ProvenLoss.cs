using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Outages;

/// <summary>A procedure's name, and the supervisors who are responsible for it.</summary>
/// <param name="Kind">The kind of its stream.</param>
/// <param name="Authorities">The supervising authorities; null for any supervisor of the centre.</param>
public sealed record SupervisedProcedure(
    string Kind, string Id, string Name, CentreId? Centre, ImmutableArray<PartyId>? Authorities)
{
    public bool IsSupervisedBy(Actor actor) =>
        actor.Role == Role.Supervisor && actor.Serves(Centre) && Authorities?.Contains(actor.Party) != false;

    public bool Is(string kind, string id) => Kind == kind && Id == id;
}

/// <summary>An act for which the centre signed a receipt, and which the journal lacks. It names no party.</summary>
/// <param name="Type">The type of the lost event.</param>
/// <param name="Event">The digest of the lost event.</param>
public sealed record LostAct(string Type, Digest Event, DateTimeOffset ReceivedAt);

/// <summary>The acts that one procedure lost in one period, as far as receipts have proved them.</summary>
/// <param name="At">The time at which the first receipt was presented.</param>
public sealed record ProvenLoss(int Number, SupervisedProcedure Procedure, ServiceOutage Period, DateTimeOffset At)
{
    /// <summary>The most acts that are listed. Further receipts still take effect.</summary>
    public const int ActLimit = 200;

    public ImmutableArray<LostAct> Acts { get; init; } = [];

    /// <summary>The number of acts, from the first, that the supervisor has reviewed.</summary>
    public int Reviewed { get; init; }

    /// <summary>The time by which the supervisor should review the other acts; null if there are none.</summary>
    public DateTimeOffset? Due { get; init; }
}
