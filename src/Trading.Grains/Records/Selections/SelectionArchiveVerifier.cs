using System.Collections.Immutable;
using static Trading.Grains.Records.CommonArchiveChecks;

namespace Trading.Grains.Records;

/// <summary>
/// The checks of a selection's archive. The first twelve are the same as for a tender (<see cref="ArchiveVerifier"/>).
/// Check numbers are permanent.
/// </summary>
public static class SelectionArchiveVerifier
{
    /// <summary>All checks of an agency selection's archive, in numerical order.</summary>
    public static ImmutableArray<ArchiveCheck<SelectionArchive>> Checks { get; } =
    [
        .. Of<SelectionArchive>(),
        CreateExtendedReplayCheck<SelectionArchive>(
            13, "terms", "选取公告依规则发布，报名前经审核、会签",
            "the selection's terms follow the rules and were approved before any agency applied",
            ConsentChecks.OfSelection),
        CreateReplayCheck<SelectionArchive>(14, "entries", "报名在截止前，报价已密封", "tendering agencies applied before the deadline, and their quotes were sealed"),
        CreateExtendedReplayCheck<SelectionArchive>(
            15, "entrants", "符合条件的机构在结果产生前确定，不符合的写明原因",
            "the list of eligible agencies was finalised before the selection, and a reason is recorded for each exclusion",
            SelectionArchiveChecks.DescribeEntrants),
        CreateReplayCheck<SelectionArchive>(
            16,
            "rounds",
            "三方承诺、递交信封、揭示依规则",
            "the three parties to the draw committed to, submitted and revealed their secret random values in accordance with the rules"),
        CreateExtendedReplayCheck<SelectionArchive>(
            17, "drawn", "抽中的机构可由各方随机数重算",
            "the draw of agencies can be recomputed from the secret random values that the parties revealed",
            SelectionArchiveChecks.VerifyDraw),
        CreateReplayCheck<SelectionArchive>(18, "released", "双方在截止后各启封自己的一半", "both key holders released their key shares after the deadline for quotes"),
        new(19, "quotes-opened-again", "密封报价重新开启，与公布的一致", "the sealed quotes decrypt to the published quotes", SelectionArchiveChecks.QuotesDecryptAsRecorded),
        CreateReplayCheck<SelectionArchive>(20, "ranking", "报价有效与否、名次可重算", "the agencies' quotes were validated and ranked in accordance with the rules"),
        CreateExtendedReplayCheck<SelectionArchive>(
            21, "selected", "中选机构与成交价依规则产生",
            "the agency was selected and its price was set in accordance with the rules",
            SelectionArchiveChecks.VerifyPrice),
        CreateReplayCheck<SelectionArchive>(
            22,
            "contract",
            "合同、服务与评价依规则",
            "the agency's contract, service and performance rating were recorded in accordance with the rules"),
        CreateReplayCheck<SelectionArchive>(23, "complaints", "投诉均由监督部门处理", "complaints were decided by the supervisor"),
        CreateReplayCheck<SelectionArchive>(24, "failed", "未成交的有规定的原因", "if the agency selection failed, the recorded reason is one that the rules allow"),
        new(
            25, "replay", "重放事件得到中选或者未成交",
            "the recorded events show that an agency was selected or that the selection failed",
            SelectionArchiveChecks.ReplayEnds),
        new(26, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files", SelectionArchiveChecks.HasNoUnexpectedFiles),
        new(27, "calendars", CalendarChecks.Chinese, CalendarChecks.English, CalendarChecks.CompareWithBuiltIn),
        CreateReplayCheck<SelectionArchive>(28, "stops", "招标项目暂停期间，选取没有继续", "no agency was selected while the tender was suspended"),
        CreateReplayCheck<SelectionArchive>(29, "letter", "密封函经中心与监督部门确认，逐份打印，有编号和理由",
            "the centre and the supervisor approved each numbered copy of the sealed result letter"),
    ];
}
