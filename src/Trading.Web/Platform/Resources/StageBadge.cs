using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Platform.Resources;

/// <summary>A lot's stage as pages show it. A suspension replaces the stage whose work it halts.</summary>
/// <param name="Label">A Chinese resource key.</param>
/// <param name="Class">The badge's CSS class.</param>
internal sealed record StageBadge(string Label, string Class)
{
    public static readonly StageBadge Suspended = new("已暂停", "bad");

    public static StageBadge Of(TenderView tender, LotId lot, LotStage stage) =>
        Of(stage, PhaseOf(stage) is { } phase && tender.Stops.Any(stop => stop.Holds(lot, phase)));

    public static StageBadge Of(LotStage stage, bool isSuspended) =>
        isSuspended ? Suspended : new(DomainLabels.Of(stage), DomainLabels.ClassOf(stage));

    public static bool IsSuspended(Tender tender, LotId lot, LotStage stage) =>
        PhaseOf(stage) is { } phase && tender.Stops.Any(stop => stop.Lifted is null && stop.Covers(lot, phase));

    /// <summary>Returns null for a stage that states a result, which a suspension does not change.</summary>
    private static TenderPhase? PhaseOf(LotStage stage) => stage switch
    {
        LotStage.Bidding => TenderPhase.Bidding,
        >= LotStage.Closed and <= LotStage.Opened => TenderPhase.Opening,
        LotStage.Evaluating => TenderPhase.Evaluation,
        LotStage.Evaluated or LotStage.CandidatesPublished => TenderPhase.Award,
        _ => null,
    };
}
