using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>The appointment of experts who were not drawn (直接确定, 招标投标法实施条例 第四十六条、第四十七条).</summary>
/// <param name="Seats">The experts' seat numbers.</param>
/// <param name="Ground">
/// The id of the statutory ground. With one, the experts start only after the supervisor's approval. Null if a client
/// gave none, which raises an alert instead.
/// </param>
public sealed record DirectAppointment(ImmutableArray<int> Seats, string Reason, string? Ground, DateTimeOffset At)
{
    /// <summary>Returns the report's notices of all experts who were not drawn.</summary>
    internal static IEnumerable<EvaluationFinding> Findings(Tender tender, Lot lot)
    {
        var evaluation = lot.Evaluation!;
        var agreed = (evaluation.Formed.Draws ?? []).Where(one => one.State == CommitteeDrawState.Appointed).Sum(one => one.Seats);
        if (evaluation.Rules.ReportsAppointments && agreed > 0)
        {
            yield return new(
                "appointed in draw", FindingWeight.Notice, null, [], EvaluationThresholdIds.PlatformDefault,
                $"经监督人员同意，{agreed} 个专家席位由随机抽取改为直接确定。",
                $"With the supervisor's consent, {agreed} seats were filled by appointment instead of a draw.");
        }

        foreach (var (before, one) in evaluation.Appointments.Index())
        {
            yield return one.Describe(tender, before);
        }
    }

    internal static IEnumerable<EvaluationSign> Warnings(Lot lot) => lot.Evaluation!.Appointments.Where(one => one.Ground is null)
        .Select((one, before) => new EvaluationSign(lot.Id, "appointments_unapproved", before + 1, one.At, one.DescribeUnapproved(before)));

    /// <summary>Refuses an unknown ground, and the omission of one after the supervisor was asked in vain.</summary>
    internal Refusal? Check(LotCommandContext act)
    {
        if (Ground is not null)
        {
            return PackOf(act.Tender).Find(Ground) is null ? TenderRefusal.AppointmentGroundUnknown : null;
        }

        var isUnapproved = act.Lot.Holds.Any(one => one.Held.Members is not null && one.Answer is not { IsApproved: true });
        return isUnapproved ? TenderRefusal.CommitteeNotDrawn : null;
    }

    /// <summary>Returns the hold that asks the supervisor; none without a ground.</summary>
    internal IEnumerable<TenderEvent> Hold(LotCommandContext act, ImmutableArray<CommitteeMember> members)
    {
        if (Ground is not null)
        {
            var appointed = Seats.Select(number => members[number - 1]).ToImmutableArray();
            var text = WithEarlierObjection(Describe(act.Tender, 0), act.Lot, appointed);
            yield return new StepHeld(act.Id, act.Lot.Holds.Length + 1, [new(HeldActKind.Appointment, text.Id, null, text.Chinese, text.English)])
            {
                Members = appointed, At = act.At, By = act.Actor,
            };
        }
    }

    private static EvaluationFinding WithEarlierObjection(EvaluationFinding text, Lot lot, ImmutableArray<CommitteeMember> appointed)
    {
        var objection = lot.Holds.LastOrDefault(one => one is { Answer.IsApproved: false, Held.Members: { } refused }
            && refused.IntersectBy(appointed.Select(member => member.Party), member => member.Party).Any());
        return objection is not { Answer.Reason: var reason } ? text : text with
        {
            Chinese = $"{text.Chinese}（其中有监督人员此前不予认可的专家：{reason}）",
            English = $"{text.English} (The supervisor has objected to some of these experts before: {reason})",
        };
    }

    private static ExpertAppointmentRulePack PackOf(Tender tender) =>
        ExpertAppointmentRulePack.For(TenderTimeLimitCalculator.FindRulePack(tender).Kind);

    private EvaluationFinding Describe(Tender tender, int before) => Ground is not null && PackOf(tender).Find(Ground) is { } ground
        ? new(
            $"appointed {before + 1}", FindingWeight.Notice, null, [], ground.Source,
            $"第 {string.Join('、', Seats)} 号评委为直接确定，经监督人员同意方可评审。法定情形：{ground.Zh}。说明：{Reason}",
            $"Members {string.Join(", ", Seats)} were appointed directly, subject to the supervisor's approval. {ground.En}: {Reason}")
        : DescribeUnapproved(before);

    private EvaluationFinding DescribeUnapproved(int before) => new(
        $"appointed {before + 1}", FindingWeight.Notice, null, [], EvaluationThresholdIds.PlatformDefault,
        $"第 {string.Join('、', Seats)} 号评委不是在本平台抽取的，没有写明法定情形，也未经监督人员同意。说明：{Reason}",
        $"Members {string.Join(", ", Seats)} were appointed without a draw, a statutory ground or the supervisor's approval: {Reason}");
}
