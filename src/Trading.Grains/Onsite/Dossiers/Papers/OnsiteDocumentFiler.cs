using System.Collections.Immutable;
using System.Text;
using System.Text.Json;
using Trading.Evaluation.Printing;
using Trading.Grains.Acts;
using Trading.Grains.Cards;
using Trading.Grains.Findings;
using Trading.Grains.Guests;
using Trading.Grains.Law;
using Trading.Grains.Origins;
using Trading.Grains.Recordings;
using Trading.Grains.Shell;
using Trading.Grains.Workstations;
using static Trading.Grains.Dossiers.DossierDocumentCollector;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Files the centre's own records of a lot: alerts, check-ins, request origins and the list of recordings.
/// </summary>
public static class OnsiteDocumentFiler
{
    /// <summary>
    /// Adds each supervision alert and its history to the lot's dossier. Records of who viewed an alert are omitted,
    /// because each view would otherwise require a supplementary volume. Committee members' confidential reports are
    /// omitted, because centre staff can read the dossier's table of contents.
    /// </summary>
    public static void AddAlerts(DossierDocumentCollector collector, IEnumerable<Card> cards)
    {
        // A warning without a lot belongs to an auction or contract that merely has the tender's number.
        bool IsOfLot(Card card) => card.Finding.Lot is { } lot ? lot == collector.Lot.Id : !card.Row.IsWarning;
        foreach (var card in cards.Where(card => !card.IsSealed && !card.Finding.IsForAuthority && IsOfLot(card)))
        {
            var kind = card.Row switch
            {
                { IsWarning: true } => "预警",
                { Kind: CardKind.Reminder } => "提醒",
                { Kind: CardKind.Hint } => "提示",
                _ => "线索",
            };
            CardEvent[] history = [.. card.History.Where(one => one is not CardLookedAt)];
            collector.AddSheet(
                DossierFolder.Cards, [kind, card.Row.Zh], card.FoundAt, DossierDocumentCollector.Centre,
                [
                    Facts(
                        null, ("编号", card.Id.ToString()), ("情形", card.Row.Zh), ("依据", card.Row.Source),
                        ("涉及", string.Join('、', card.Concerned.Select(collector.NameOf))),
                        ("事实", card.Finding.Fact.Chinese), ("发现时间", Time(card.FoundAt))),
                    new("经过", ["时间", "事项", "办理", "内容"],
                        [
                            .. history.Select(one => new[]
                            {
                                Time(one.At), AuditTrailTitles.InDossier(GrainJson.NameOf(one.GetType())),
                                RoleOf(one.By.Role), TextOf(one) ?? ""
                            })
                        ]),
                ],
                history.Select(one => JsonSerializer.Serialize(one, GrainJson.Options)));
        }
    }

    /// <summary>
    /// Adds to the dossier each check of a bid's claims against an external registry, with a copy of the registry's
    /// page.
    /// </summary>
    public static void AddComparisons(DossierDocumentCollector collector, IEnumerable<ComparisonKept> all)
    {
        foreach (var kept in all.Where(one => one.Comparison.Lot == collector.Lot.Id))
        {
            var (one, maker) = (kept.Comparison, RoleOf(kept.By.Role));
            collector.AddSheet(
                DossierFolder.Cards, ["比对记录", collector.NameOf(one.Bidder)], kept.At, maker,
                [
                    Facts(
                        null, ("时间", Time(kept.At)), ("投标人", collector.NameOf(one.Bidder)), ("投标文件所载", one.Stated),
                        (one.Registry, one.Published), ("结果", one.Differs ? "不一致" : "一致"))
                ]);
            collector.AddFile(DossierFolder.Cards, ["比对页面", collector.NameOf(one.Bidder), one.Registry], name: null, one.Page, kept.At, maker);
        }
    }

    public static void AddCheckIns(DossierDocumentCollector collector, TenderAttendance attendance)
    {
        SeatCheckIn[] checkIns = [.. attendance.CheckIns.Where(one => one.Lot == collector.Lot.Id)];
        EntryNoted[] entries = [.. attendance.Entries.Where(one => one.Lot == collector.Lot.Id)];
        collector.AddGapIfMissing(DossierGaps.CheckIns, collector.Lot.Evaluation is not null && checkIns.Length == 0);
        if (checkIns.Length + entries.Length == 0)
        {
            return;
        }

        collector.AddSheet(
        DossierFolder.Evaluation, ["签到与出入记录"],
        checkIns.Select(one => one.At).Concat(entries.Select(one => one.At)).Min(), RoleOf(Role.Attestation),
        [
            new("签到", ["人员", "工位", "签到", "签退", "通讯设备"],
            [
                .. checkIns.Select(one => new[]
                {
                    one.Party is { } party ? collector.NameOf(party) : one.Certificate.ToString(),
                    $"{one.Seat.Venue} {one.Seat.Code}", Time(one.At), Time(one.LeftAt),
                    one.KeepsDevice ? "未寄存" : one.Locker is { } locker ? $"寄存于 {locker}" : "未携带",
                }),
            ]),
            new("工位无人", ["工位", "自", "至", "见证人员查看"],
            [
                .. from one in checkIns
                   from loss in one.Losses
                   let found = loss.Look?.Finding switch { null => "", SeatFinding.There => "在座", SeatFinding.Excused => "经同意暂离", _ => "擅离职守" }
                   select new[] { one.Seat.Code, Time(loss.Since), Time(loss.BackAt), $"{found} {loss.Look?.Note}".Trim() },
            ]),
            new("其他人员进入评标区", ["时间", "人员与事由"], [.. entries.Select(one => new[] { Time(one.At), one.Entry.Note })]),
        ]);
    }

    /// <summary>
    /// Files a table of where the lot's commands came from (IP addresses and machine codes). Reports the table as
    /// missing if no command has an IP address.
    /// </summary>
    /// <param name="all">
    /// The records of where the tender's commands came from, limited to those that may be disclosed.
    /// </param>
    public static void AddOrigins(DossierDocumentCollector collector, ImmutableArray<OriginRow>? all)
    {
        OriginRow[] rows = [.. (all ?? []).Where(row => row.Lot is null || row.Lot == collector.Lot.Id)];
        collector.AddGapIfMissing(DossierGaps.Sources, rows.All(row => row.Address is null));
        if (rows.Length == 0)
        {
            return;
        }

        var table = new TextTable(null, ["时间", "事项", "办理", "网络地址", "文件标识码与机器码"],
        [
            .. rows.Select(row => new[]
            {
                Time(row.At), AuditTrailTitles.InDossier(row.Type),
                string.Join('\n', new[] { RoleOf(row.Role), row.PartyName, row.Person }.OfType<string>().Distinct()),
                row.Address ?? "",
                row.IsUnread == true ? "投标文件未能读取" : string.Join('\n', row.FileIds.Concat(row.MachineCodes)),
            }),
        ]);
        collector.AddSheet(
            DossierFolder.Sources, ["数据来源表"], rows[^1].At, DossierDocumentCollector.Centre, [table],
            rows.Select(row => JsonSerializer.Serialize(row, GrainJson.Options)));
    }

    /// <summary>
    /// Files the list of audio and video recording segments with their digests. The encrypted recordings themselves
    /// stay in their own store.
    /// </summary>
    public static void AddRecordings(DossierDocumentCollector collector, RecordingList list)
    {
        collector.AddGapIfMissing(DossierGaps.Recordings, collector.Lot.Opening is not null && list.Sum.Pieces == 0);
        collector.AddGapIfMissing(DossierGaps.RecordingGaps, list.Sum is { Pieces: > 0, SecondsMissing: > 0 });
        if (list.Sum.Pieces == 0)
        {
            return;
        }

        collector.AddSheet(
        DossierFolder.Recordings, ["录音录像清单"], list.Tracks.SelectMany(track => track.Pieces).Max(piece => piece.Until),
        DossierDocumentCollector.Centre,
        [
            Facts(
                null, ("片段数", Number(list.Sum.Pieces)), ("录制（秒）", Number(list.Sum.Seconds)),
                ("缺失（秒）", Number(list.Sum.SecondsMissing)), ("全部片段的根摘要", list.Sum.Root.ToString())),
            new("缺失的时段", ["场地或工位", "自", "至", "秒"],
                [
                    .. from track in list.Tracks
                        from gap in track.Gaps
                        select new[] { track.Source.ToString(), Time(gap.From), Time(gap.Until), Number(gap.Seconds) }
                ]),
            new("片段", ["场地或工位", "自", "至", "字节数", "密封文件的 SM3"],
                [
                    .. from track in list.Tracks
                        from piece in track.Pieces
                        select new[]
                        {
                            track.Source.ToString(), Time(piece.From), Time(piece.Until), Number(piece.Size),
                            piece.Sm3.ToString()
                        }
                ]),
        ]);
    }

    /// <summary>
    /// Files the signed records from partner centres at which committee members took part remotely. The recordings stay
    /// with those centres.
    /// </summary>
    public static void AddRemoteBookings(DossierDocumentCollector collector, IEnumerable<RemoteBooking> bookings)
    {
        foreach (var booking in bookings.Where(booking => booking.Purpose?.Lot == collector.Lot.Id))
        {
            collector.AddGapIfMissing(DossierGaps.GuestRecordings, booking is { Held: null, Arrivals.IsEmpty: false });
            foreach (var record in booking.Records)
            {
                collector.AddBytes(
                    DossierFolder.Recordings, ["异地评标", booking.Id.Number, record.Type()], "txt",
                    Encoding.UTF8.GetBytes(record.Signed.ToFile()), record.At);
            }
        }
    }

    private static string? TextOf(CardEvent alertEvent) => alertEvent switch
    {
        CardAnswered e => e.Text,
        CardCorrected e => e.Fact.Chinese,
        AuthorityResponded e => e.Text,
        CardDecided e => e.Reason,
        CardContested e => e.Reason,
        CardReviewed e => e.Reason,
        ClueReported e => e.IsUnchecked ? "未核查" : e.Text,
        ClueDoubted e => e.Reason,
        StopProposed e => e.Reason,
        _ => null,
    };
}
