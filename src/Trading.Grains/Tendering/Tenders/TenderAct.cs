using System.Collections.Frozen;
using System.Collections.Immutable;
using System.Reflection;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>At which stages of its lot an act is possible.</summary>
public sealed class DuringAttribute(params LotStage[] stages) : StagesAttribute<LotStage>(stages);

/// <summary>An act of bidding: refused as late or not at all, so that no stage after the deadline is told apart.</summary>
[AttributeUsage(AttributeTargets.Class)]
public sealed class UntilDeadlineAttribute : Attribute;

/// <summary>What a command of a tender says about itself, and at which stages of its lot it is possible.</summary>
public sealed record TenderAct(Type Command) : ActDefinition(Command)
{
    private static readonly FrozenDictionary<Type, TenderAct> Known =
        GrainJson.MembersOf(typeof(TenderCommand)).ToFrozenDictionary(command => command, command => new TenderAct(command));

    private static readonly FrozenDictionary<string, TenderAct> ByName = Known.Values.ToFrozenDictionary(act => act.Name, StringComparer.Ordinal);

    private readonly ImmutableArray<TenderPhase> _phases = Command.GetCustomAttribute<WithinAttribute>()?.Phases ?? [];

    /// <summary>All of them: those of the whole tender, then those of a lot in the order of its stages.</summary>
    public static ImmutableArray<TenderAct> All { get; } =
        [.. Known.Values.OrderBy(act => act.First).ThenBy(act => act.Name, StringComparer.Ordinal)];

    /// <summary>Of its lot; empty for acts of the whole tender, and for those until the deadline.</summary>
    public ImmutableArray<LotStage> Stages => During is DuringAttribute during ? during.Stages : [];

    /// <summary>The power that an agency needs to send it; null if it needs none.</summary>
    public MandatePower? Power { get; } = Command.GetCustomAttribute<MandatedAttribute>()?.Power;

    public bool IsUntilDeadline { get; } = Command.IsDefined(typeof(UntilDeadlineAttribute), inherit: false);

    /// <summary>The phase whose stop holds it at a stage of its lot; null where it goes on.</summary>
    public TenderPhase? PhaseAt(LotStage stage) => _phases switch
    {
        [] => null,
        [var early, var late] when stage >= LotStage.CandidatesPublished || early == late => late,
        [var phase, ..] => phase,
    };

    /// <summary>The stage from which on it is possible; null for an act of the whole tender.</summary>
    public LotStage? First => IsUntilDeadline ? LotStage.Bidding : Stages.IsEmpty ? null : Stages[0];

    public static new TenderAct Of(Type command) => Known[command];

    /// <summary>By its name; null where there is none.</summary>
    public static TenderAct? Find(string name) => ByName.GetValueOrDefault(name);
}
