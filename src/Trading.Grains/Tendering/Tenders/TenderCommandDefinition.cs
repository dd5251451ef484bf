using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Reflection;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Declares the lot stages in which a command is allowed.</summary>
public sealed class DuringAttribute(params LotStage[] stages) : StagesAttribute<LotStage>(stages);

/// <summary>
/// Marks a bidding command. After the deadline it is always refused as late, so that the refusal does not reveal the
/// lot's stage.
/// </summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class UntilDeadlineAttribute : Attribute;

/// <summary>A tender command's metadata, including the lot stages in which it is allowed.</summary>
public sealed record TenderCommandDefinition(Type Command) : CommandDefinition(Command)
{
    private static readonly FrozenDictionary<Type, TenderCommandDefinition> ByType =
        GrainJson.MembersOf(typeof(TenderCommand)).ToFrozenDictionary(command => command, command => new TenderCommandDefinition(command));

    private static readonly FrozenDictionary<string, TenderCommandDefinition> ByName =
        ByType.Values.ToFrozenDictionary(act => act.Name, StringComparer.Ordinal);

    private readonly ImmutableArray<TenderPhase> _phases = Command.GetCustomAttribute<WithinAttribute>()?.Phases ?? [];

    /// <summary>All commands: tender-wide ones first, then lot commands in stage order.</summary>
    public static ImmutableArray<TenderCommandDefinition> All { get; } =
        [.. ByType.Values.OrderBy(act => act.First).ThenBy(act => act.Name, StringComparer.Ordinal)];

    /// <summary>
    /// The lot stages in which the command is allowed. Empty if the command applies to the whole tender, or is limited
    /// by the bid deadline instead of by stage.
    /// </summary>
    public ImmutableArray<LotStage> Stages => During is DuringAttribute during ? during.Stages : [];

    /// <summary>
    /// The authority that an agency's mandate must grant for the agency to send this command; null if none is needed.
    /// </summary>
    public MandatePower? Power { get; } = Command.GetCustomAttribute<MandatedAttribute>()?.Power;

    public bool IsUntilDeadline { get; } = Command.IsDefined(typeof(UntilDeadlineAttribute), inherit: false);

    /// <summary>
    /// Returns the tender phase that the command belongs to when the lot is at this stage. Suspending that phase blocks
    /// the command. Returns null if the command belongs to no phase.
    /// </summary>
    public TenderPhase? PhaseAt(LotStage stage) => _phases switch
    {
        [] => null,
        [var early, var late] when stage >= LotStage.CandidatesPublished || early == late => late,
        [var phase, ..] => phase,
    };

    /// <summary>
    /// The first lot stage in which the command is allowed; null for a command that applies to the whole tender.
    /// </summary>
    public LotStage? First => IsUntilDeadline ? LotStage.Bidding : Stages.IsEmpty ? null : Stages[0];

    public static new TenderCommandDefinition Of(Type command) => ByType[command];

    /// <summary>Finds a command by name; returns null if there is none.</summary>
    public static TenderCommandDefinition? Find(string name) => ByName.GetValueOrDefault(name);
}
