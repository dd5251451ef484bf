using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>Tells the report and the supervisor what single members did, and what the majority did about it.</summary>
internal static class MotionFindings
{
    public static IEnumerable<EvaluationFinding> Of(Tender tender, Lot lot) =>
    [
        .. MemberActs.Adverse(tender, lot).Select(act => BlindMasks.Disclose(lot, act).ToFinding()),
        .. lot.Evaluation!.Carried.Select(Describe),
        .. lot.Evaluation.Discarded.Select(Describe),
    ];

    public static IEnumerable<EvaluationSign> Warnings(LotId lot, Evaluation evaluation) =>
        evaluation.Discarded.Select((one, before) => new EvaluationSign(lot, "reports_discarded", before + 1, one.At, Describe(one, before)));

    private static EvaluationFinding Describe(MotionCarried motion, int before)
    {
        var (chinese, english) = motion switch
        {
            { Act.Kind: MemberActKind.MaskProposal } => ("过半数评委同意", "A majority agreed"),
            { By.Role: Role.Supervisor } => ("监督人员予以撤销", "The supervisor overturned this"),
            _ => ("过半数评委予以撤销", "A majority overturned this"),
        };
        return motion.Act.ToFinding() with
        {
            Id = $"motion {before + 1}",
            Chinese = $"{motion.Act.Chinese}{chinese}：{Chinese(motion.Opinions) ?? motion.Reason}",
            English = $"{motion.Act.English} {english}: {English(motion.Opinions) ?? motion.Reason}",
        };
    }

    private static EvaluationFinding Describe(ReportDiscarded report, int before) => new(
        $"discarded {before + 1}", FindingWeight.Notice, null, [], EvaluationThresholdIds.PlatformDefault,
        $"第 {string.Join('、', report.Members)} 号评委不同意此前的评标报告，该报告不生效：{Chinese(report.Opinions) ?? report.Reason}",
        $"Members {string.Join(", ", report.Members)} dissented from an earlier report, which therefore has no effect: "
        + (English(report.Opinions) ?? report.Reason));

    private static string? Chinese(ImmutableArray<MemberOpinion>? opinions) =>
        opinions is { } all ? string.Concat(all.Select(one => $"{one.Text}（第 {one.Member} 号评委）")) : null;

    private static string? English(ImmutableArray<MemberOpinion>? opinions) =>
        opinions is { } all ? string.Join(' ', all.Select(one => $"{one.Text} (member {one.Member})")) : null;
}
