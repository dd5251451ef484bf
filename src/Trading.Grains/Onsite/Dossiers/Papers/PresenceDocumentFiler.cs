using Trading.Grains.Evaluations;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Workstations;
using Trading.Proofs.Primitives;
using static Trading.Grains.Dossiers.DossierDocumentCollector;

namespace Trading.Grains.Dossiers;

/// <summary>Accounts for each member of a committee with booked seats, including one who never checked in.</summary>
internal static class PresenceDocumentFiler
{
    public static void Add(DossierDocumentCollector collector, TenderAttendance attendance)
    {
        var committees = CommitteesOf(collector.Lot).ToArray();
        foreach (var (index, evaluation) in committees.Index().Where(one => one.Item.Rules.RequiresPresence))
        {
            var (formed, next) = (evaluation.Formed.At, committees.ElementAtOrDefault(index + 1)?.Formed.At);
            var checkIns = attendance.CheckIns
                .Where(one => BeijingDay.Of(one.At) >= BeijingDay.Of(formed) && !(one.At >= next))
                .ToLookup(one => one.Certificate);
            if (checkIns.Count > 0 || SeatingRules.IsBooked(attendance.Seats, collector.Lot.Id, formed))
            {
                Add(collector, evaluation, checkIns);
            }
        }
    }

    public static IEnumerable<PartyId> PartiesOf(Lot lot) =>
        CommitteesOf(lot).SelectMany(MembersOf).Select(one => one.Party);

    private static void Add(
        DossierDocumentCollector collector, Evaluations.Evaluation evaluation, ILookup<Digest, SeatCheckIn> checkIns)
    {
        var exceptions = evaluation.Presence.Where(one => one.Reason is not null).ToLookup(one => one.Certificate);
        collector.AddGapIfMissing(
            DossierGaps.CheckIns, evaluation.Seats.Any(seat => !checkIns.Contains(seat.Member.Certificate)));
        collector.AddSheet(DossierFolder.Evaluation, ["评委在位情况"], evaluation.Formed.At, RoleOf(Role.Attestation),
        [
            new("评委", ["席位", "人员", "首次签到", "工位无画面（次）", "不在工位评标（次）", "被更换"],
            [
                .. from member in MembersOf(evaluation)
                   let own = checkIns[member.Certificate]
                   select new[]
                   {
                       Number(member.Seat), collector.NameOf(member.Party),
                       own.Any() ? Time(own.Min(one => one.At)) : "从未签到",
                       Number(own.Sum(one => one.Losses.Length)), Number(exceptions[member.Certificate].Count()),
                       Time(member.ReplacedAt),
                   },
            ]),
            new("经过", ["时间", "席位", "工位", "离开评标室", "不在工位评标的理由", "登记"],
            [
                .. evaluation.Presence.Select(one => new[]
                {
                    Time(one.At), Number(one.Member), SeatingLabels.Of(one.Seating).Chinese, Time(one.AwaySince),
                    one.Reason ?? "", collector.DescribeActor(one.By),
                }),
            ]),
        ]);
    }

    private static IEnumerable<Evaluations.Evaluation> CommitteesOf(Lot lot) =>
        lot.Former.Select(one => one.Evaluation).Append(lot.Evaluation).OfType<Evaluations.Evaluation>();

    private static IEnumerable<Member> MembersOf(Evaluations.Evaluation evaluation) => evaluation.FormerMembers
        .Select(one => new Member(one.Number, one.Party, one.Certificate, one.At))
        .Concat(evaluation.Seats.Select(one => new Member(one.Number, one.Member.Party, one.Member.Certificate, null)))
        .OrderBy(one => one.Seat);

    private sealed record Member(int Seat, PartyId Party, Digest Certificate, DateTimeOffset? ReplacedAt);
}
