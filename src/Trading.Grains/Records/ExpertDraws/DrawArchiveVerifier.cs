using System.Collections.Immutable;
using static Trading.Grains.Records.CommonArchiveChecks;

namespace Trading.Grains.Records;

/// <summary>
/// The checks of a draw's archive. The first twelve are the same as for a tender (<see cref="ArchiveVerifier"/>). Check
/// numbers are permanent.
/// </summary>
public static class DrawArchiveVerifier
{
    /// <summary>All checks of an expert draw's archive, in numerical order.</summary>
    public static ImmutableArray<ArchiveCheck<ExpertDrawArchive>> Checks { get; } =
    [
        .. Of<ExpertDrawArchive>(),
        CreateExtendedReplayCheck<ExpertDrawArchive>(
            13, "conditions", "抽取条件由中心录入，在冻结备选名单之前经监督部门会签",
            "the centre recorded the draw's conditions, and the supervisor countersigned them before the expert pool was frozen",
            ExpertDrawPositionChecks.ConditionsMatchTender),
        CreateReplayCheck<ExpertDrawArchive>(
            14,
            "pool-frozen",
            "备选名单在任何一方承诺之前冻结",
            "the expert pool was frozen before any party submitted its hash commitment for the draw"),
        new(
            15, "pool-size", "备选人数足够，不足的作废",
            "the expert pool had enough candidates, or else the draw was declared void",
            ExpertDrawPositionChecks.PoolIsLargeEnough) { Types = ["draw_ended"] },
        CreateReplayCheck<ExpertDrawArchive>(
            16,
            "commitments",
            "三方各自签署承诺，且互不相同",
            "each of the three parties to the draw signed a different hash commitment to a secret random value"),
        CreateReplayCheck<ExpertDrawArchive>(
            17,
            "envelopes",
            "承诺齐备后才递交信封，且即所承诺的信封",
            "the draw's encrypted secrets were submitted after all hash commitments were recorded, and match those commitments"),
        CreateReplayCheck<ExpertDrawArchive>(
            18,
            "reveals",
            "信封齐备后才揭示，且即所承诺的随机数",
            "the draw's secrets were revealed only after all had been submitted in encrypted form, and match their hash commitments"),
        new(
            19, "seed", "种子可由各方随机数重算",
            "the draw's random seed can be recomputed from the secret random values that the parties revealed",
            ExpertDrawPositionChecks.VerifySeed),
        CreateExtendedReplayCheck<ExpertDrawArchive>(
            20, "drawn-places", "抽中序号与候补序号可由种子重算",
            "the pool positions of the drawn experts and reserve experts can be recomputed from the random seed",
            ExpertDrawPositionChecks.VerifyPositions),
        CreateExtendedReplayCheck<ExpertDrawArchive>(
            21, "sealed-list", "名单密封给中心与监督部门，缺一不能开启",
            "the list of drawn experts is encrypted, and decrypting it requires the keys of both the centre and the supervisor",
            SealedExpertListChecks.VerifySealedList),
        new(
            22, "halves", "双方在规定时间之后各启封自己的一半",
            "neither key holder released its key share for the expert list before the permitted time",
            SealedExpertListChecks.KeySharesMatchHolders) { Types = ["half_released"] },
        new(
            23, "names", "名单即抽中序号上的人，均在冻结的备选名单中",
            "the named experts are those at the drawn positions in the frozen expert pool",
            SealedExpertListChecks.NamesAreInPool) { Types = ["names_unsealed"] },
        new(24, "distinct", "无人被抽中两次", "nobody was drawn twice", SealedExpertListChecks.NamesAreDistinct),
        new(
            25, "excluded", "未列入备选的人员均有理由，且无一被抽中",
            "a reason is recorded for each expert's exclusion, and no excluded expert was drawn",
            SealedExpertListChecks.NoneIsExcluded),
        new(
            26, "opened-again", "密封名单重新开启，与启封的名单一致",
            "decrypting the sealed list of experts gives the names recorded when it was unsealed",
            SealedExpertListChecks.ListDecryptsAsRecorded),
        new(
            27, "replay", "重放事件得到已密封、已启封或者作废的抽取",
            "the recorded events show that the draw produced a list of experts or was declared void",
            ExpertDrawPositionChecks.ReplayEnds),
        new(28, "places", "档案中没有来历不明的文件", "the archive contains no unexpected files", SealedExpertListChecks.HasNoUnexpectedFiles),
        CreateReplayCheck<ExpertDrawArchive>(29, "calls", "不能参加的，严格按抽取顺序递补", "absent experts were replaced strictly in the order drawn"),
        CreateReplayCheck<ExpertDrawArchive>(
            30,
            "sheets",
            "密封打印一份，加印有理由并经双方",
            "the draw's result sheet was printed once; each reprint has a recorded reason and the approval of both key holders"),
        new(
            31, "employers", "要求同一工作单位只取一人的，先抽中的留下",
            "where only one expert per employer is allowed, the first expert drawn from each employer was kept",
            SealedExpertListChecks.OneExpertPerEmployer) { Types = ["places_passed_over"] },
        new(
            32, "widening", "放宽到上一级专业的，有理由，且本专业备选确实不足",
            "the draw was widened to a broader specialty only if there were too few candidates and a reason was recorded",
            SealedExpertListChecks.WideningWasNeeded),
        CreateReplayCheck<ExpertDrawArchive>(
            33,
            "given-up",
            "直接确定专家或者取消评审的，属于法定情形，并经两个部门",
            "two departments approved any direct appointment of experts (on a statutory ground) or cancellation (before the names were unsealed)"),
        CreateReplayCheck<ExpertDrawArchive>(
            34,
            "letter",
            "密封函封给中心与监督部门，逐份打印，有编号和理由",
            "the draw's result letter was encrypted for the centre and the supervisor, and each numbered copy was printed once, for a recorded reason"),
        CreateReplayCheck<ExpertDrawArchive>(35, "stops", "招标项目暂停期间，抽取没有继续", "no step of the expert draw was taken during a suspension of its tender"),
    ];
}
