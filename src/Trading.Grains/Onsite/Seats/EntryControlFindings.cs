using System.Globalization;
using Trading.Grains.Cards;
using Trading.Grains.Draws;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Workstations;

/// <summary>
/// Derives alerts from the entry log of the evaluation area (发改委令第43号 第三十条, 第三十四条). Every alert rests on a recorded
/// time or a staff observation. Losing a seat's video does not by itself raise an alert.
/// </summary>
public static class EntryControlFindings
{
    /// <summary>
    /// Returns the day's findings about members of this centre's evaluation committees, and about agency staff who
    /// entered without permission. Experts who sit here for another centre's committee are skipped, because that centre
    /// assesses them.
    /// </summary>
    /// <param name="tenderees">
    /// The tenderee of each tender. It is used to recognise the tenderee's representatives, whom a finding identifies
    /// by certificate.
    /// </param>
    public static IEnumerable<EntryControlFinding> Of(DoorDay day, IReadOnlyDictionary<TenderId, PartyId> tenderees)
    {
        var id = new DoorId(day.Centre, day.Day);
        foreach (var one in day.CheckIns)
        {
            if (one is not { Tender: { } tender, Party: { } party })
            {
                continue;
            }

            CardFinding CreateFinding(string row, DateTimeOffset at, Wording fact) =>
                new(row, tender, one.Lot, [party], row, 1, null, HashInputs(id, one.Number, at.ToUnixTimeMilliseconds()), fact, at)
                {
                    Person = tenderees.GetValueOrDefault(tender) == party ? one.Certificate : null,
                };

            if (one.KeepsDevice)
            {
                yield return new EntryControlFinding(
                    CreateFinding(
                        "device_kept",
                        one.At,
                        new(
                            $"{FormatTime(one.At)} 签到时未交通讯设备。",
                            $"The telephone was not handed in at the check-in at {FormatTime(one.At)}.")),
                    one.HandedInAt is { } at ? new($"{FormatTime(at)} 已寄存通讯设备。", $"It was handed in at {FormatTime(at)}.") : null);
            }

            foreach (var losses in one.Losses.Where(loss => loss.Look?.Finding == SeatFinding.Left).GroupBy(loss => loss.Look!))
            {
                var (inspection, since) = (losses.Key, FormatTime(losses.Last().Since));
                yield return new EntryControlFinding(
                    CreateFinding("left_seat", inspection.At, new(
                        $"工位 {one.Seat.Code} 自 {since} 起没有画面，见证人员于 {FormatTime(inspection.At)} 查看：{inspection.Note}",
                        $"Seat {one.Seat.Code} showed nobody from {since} on; attestation looked at {FormatTime(inspection.At)}: {inspection.Note}")),
                    losses.Last().BackAt is { } back ? new($"{FormatTime(back)} 工位恢复画面。", $"The seat's picture was back at {FormatTime(back)}.") : null);
            }
        }

        foreach (var (number, one) in day.Entries.Index().Where(one => one.Item is { IsAgency: true, Entry.IsPermitted: not true }))
        {
            var fact = new Wording(
                $"代理机构人员于 {FormatTime(one.At)} 未经许可进入评标区：{one.Entry.Note}",
                $"Somebody of the agency entered the evaluation area without leave at {FormatTime(one.At)}: {one.Entry.Note}");
            yield return new EntryControlFinding(
                new CardFinding(
                    "agency_entered", one.Tender!.Value, one.Lot, [], "agency_entered", 1, null, HashInputs(id, number),
                    fact, one.At),
                null);
        }
    }

    /// <summary>
    /// Returns a finding if a drawn expert who agreed to attend had not checked in by the meeting time. Returns null if
    /// the expert was on time, or could not check in because the list of drawn experts was still sealed.
    /// </summary>
    /// <param name="checkedInAt">The expert's first check-in, if any.</param>
    public static EntryControlFinding? FindLateArrival(Draw draw, int place, PartyId expert, DateTimeOffset? checkedInAt, DateTimeOffset now)
    {
        if (draw is not
        {
            Stage: DrawStage.Unsealed, Holds.IsEmpty: true, NeedsMeeting: false, Terms: { Meeting: var meeting } terms
        }
            || now < meeting
            || checkedInAt <= meeting
            || draw.Unsealed!.At >= meeting || draw.Answers.GetValueOrDefault(place) is not { Answer: SeatAnswer.Accepts } answer || answer.At >= meeting)
        {
            return null;
        }

        var fact = new Wording(
            $"已确认参加，评标定于 {FormatTime(meeting)} 开始，届时尚未签到。",
            $"The expert had accepted, and had not checked in when the evaluation was to begin at {FormatTime(meeting)}.");
        return new EntryControlFinding(
            new CardFinding(
                "expert_late", terms.Tender, terms.Lot, [expert], "expert_late", 1, null,
                HashInputs(draw.Id, place, meeting.ToUnixTimeMilliseconds()), fact, meeting),
            checkedInAt is { } at ? new($"已于 {FormatTime(at)} 签到。", $"The expert checked in at {FormatTime(at)}.") : null);
    }

    private static Digest HashInputs(params object[] parts) =>
        Digest.OfUtf8(string.Join('\n', parts.Select(part => Convert.ToString(part, CultureInfo.InvariantCulture))));

    private static string FormatTime(DateTimeOffset at) => at.ToOffset(BeijingDay.Offset).ToString("HH:mm", CultureInfo.InvariantCulture);
}

/// <summary>A problem found in the entry log of the evaluation area, with any later correction.</summary>
/// <param name="Correction">
/// How the problem was later put right, for example by handing in a mobile phone; null if it was not.
/// </param>
public sealed record EntryControlFinding(CardFinding Card, Wording? Correction);
