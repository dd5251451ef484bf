using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>Warns the supervisor of each member who is not in the room or at a seat, and of each exception.</summary>
internal static class PresenceWarnings
{
    private const string Article = EvaluationThresholdIds.PlatformDefault;

    public static IEnumerable<EvaluationSign> Of(LotId lot, Evaluation evaluation) =>
        Absences(lot, evaluation).Concat(EmptySeats(lot, evaluation)).Concat(Exceptions(lot, evaluation));

    private static IEnumerable<EvaluationSign> Absences(LotId lot, Evaluation evaluation) =>
        from seat in evaluation.Seats
        let since = MemberPresenceRules.AwaySince(evaluation, seat)
        where since is not null
        select new EvaluationSign(lot, "member_absent_minutes", 0, since.Value, new(
            $"absent {seat.Number}", FindingWeight.Notice, seat.Number, [], "招标投标法实施条例 第四十八条",
            $"第 {seat.Number} 号评委不在评标室。", $"Member {seat.Number} is not in the evaluation room."));

    private static IEnumerable<EvaluationSign> EmptySeats(LotId lot, Evaluation evaluation)
    {
        var isWorking = MemberPresenceRules.IsNeeded(evaluation) && evaluation.Stage != EvaluationStage.Recusal;
        var empty = evaluation.Seats
            .Where(seat => isWorking && seat is { Seating: not (null or Seating.Seated), ExcusedAt: null }).ToArray();
        return from seat in empty
               let label = SeatingLabels.Of(seat.Seating)
               select new EvaluationSign(lot, "members_not_seated", empty.Length, seat.SeatingSince, new(
                   $"unseated {seat.Number}", FindingWeight.Notice, seat.Number, [], Article,
                   $"第 {seat.Number} 号评委{label.Chinese}。", $"Member {seat.Number}: {label.English}."));
    }

    private static IEnumerable<EvaluationSign> Exceptions(LotId lot, Evaluation evaluation) =>
        from one in evaluation.Presence.Where(entry => entry.Reason is not null).Index()
        let entry = one.Item
        let label = SeatingLabels.Of(entry.Seating)
        let author = AuthorOf(entry.By.Role)
        select new EvaluationSign(lot, "presence_exceptions", one.Index + 1, entry.At, new(
            $"excused {one.Index + 1}", FindingWeight.Notice, entry.Member, [], Article,
            $"第 {entry.Member} 号评委{label.Chinese}，经{author.Chinese}登记后继续评标：{entry.Reason}",
            $"Member {entry.Member}: {label.English}. {author.English} recorded an exception: {entry.Reason}"));

    private static (string Chinese, string English) AuthorOf(Role role) => role switch
    {
        Role.Supervisor => ("监督人员", "The supervisor"),
        Role.Attestation => ("见证人员", "Attestation"),
        Role.Platform => ("平台自动", "The platform"),
        _ => ("本人", "The member"),
    };
}
