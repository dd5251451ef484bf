using System.Collections.Immutable;
using System.Data.Common;
using System.Text.Json;
using Trading.Evaluation;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Tendering.Tenders;

/// <summary>Reads the list of notices from its tables.</summary>
public sealed class SqlNoticeIndex(ProjectionRunner views) : INoticeIndex, ISubscribedReadModel
{
    /// <summary>The limit on openings listed per day.</summary>
    private const int MaximumOpenings = 200;

    Subscription ISubscribedReadModel.Source => views;

    public LotPage FindLots(LotQuery query)
    {
        var builder = LotSearchSqlBuilder.Of(query, query.Notice is null ? "l.published" : "n.at");
        if (builder.MatchesNothing)
        {
            return new LotPage([], 0, 1, 1);
        }

        var (from, order, announced) = query.Notice is null
            ? ("notice_lot l", "l.published desc, l.tender, l.lot", "null")
            : ("notice n join notice_lot l on l.id = n.lot", "n.at desc, n.number desc", "n.at");
        builder.Add("n.kind = $notice", "$notice", query.Notice is { } notice ? (int)notice : null);
        return views.Read(connection =>
        {
            var total = connection.ReadNumber($"select count(*) from {from} {builder.Where}", builder.Parameters);
            var (page, pages, count, skip) = Paging.Of(total, query.Page, query.Count, NoticeQuery.MaximumCount);
            var rows = connection.ReadRows(
                $"""
                 select l.tender, l.tender_name, l.lot, l.name, l.tenderee, l.kind, l.ceiling, l.published, l.deadline,
                   {LotSearchSqlBuilder.State}, l.winner, l.price, {announced}, l.centre
                 from {from} {builder.Where} order by {order} limit $count offset $skip
                 """,
                LotOf,
                [.. builder.Parameters, ("$count", count), ("$skip", skip)]);
            return new LotPage([.. rows], total, page, pages);
        });
    }

    public ImmutableArray<LotRow> LotsOf(IEnumerable<TenderId> tenders, DateTimeOffset now) => views.Read(connection =>
        connection.ReadRows(
            $"""
             select l.tender, l.tender_name, l.lot, l.name, l.tenderee, l.kind, l.ceiling, l.published, l.deadline,
               {LotSearchSqlBuilder.State}, l.winner, l.price, null, l.centre
             from json_each($tenders) t cross join notice_lot l on l.tender = t.value
             where l.published is not null order by l.published desc, l.tender, l.lot
             """,
            LotOf,
            ("$now", now.ToUnixTimeMilliseconds()),
            ("$tenders", JsonSerializer.Serialize(tenders.Select(id => id.Value).Distinct()))).ToImmutableArray());

    public NoticePage Find(NoticeQuery query)
    {
        var builder = LotSearchSqlBuilder.Of((query.Lots ?? new LotQuery(DateTimeOffset.UnixEpoch)) with { Notice = null }, "n.at");
        if (query.Words is not null)
        {
            builder.FilterByText(query.Words);
        }

        if (builder.MatchesNothing)
        {
            return new NoticePage([], 0);
        }

        builder.Add("n.kind = $kind", "$kind", query.Kind is { } kind ? (int)kind : null);
        builder.Add("l.stage = $stage", "$stage", query.Stage is { } stage ? (int)stage : null);
        builder.Add(
            "l.tender in (select value from json_each($tenders))",
            "$tenders",
            query.Tenders is { } some ? JsonSerializer.Serialize(some.Select(id => id.Value)) : null);
        const string From = "from notice n join notice_lot l on l.id = n.lot";
        return views.Read(connection => new NoticePage(
            [
                .. connection.ReadRows(
                    $"""
                     select n.number, n.kind, l.tender, l.lot, l.tender_name, l.name, l.tenderee, n.at, n.until, l.deadline, l.opening,
                       l.stage
                     {From} {builder.Where} and ($before is null or n.number < $before) order by n.number desc limit $count
                     """,
                    Row,
                    [
                        .. builder.Parameters,
                        ("$before", query.Before),
                        ("$count", Math.Clamp(query.Count, 1, NoticeQuery.MaximumCount)),
                    ]),
            ],
            connection.ReadNumber($"select count(*) {From} {builder.Where}", builder.Parameters)));
    }

    public ImmutableArray<ScheduledOpening> Openings(DateTimeOffset from, DateTimeOffset until) => views.Read(connection =>
        connection.ReadRows(
            """
            select tender, tender_name, lot, name, deadline, opening, stage from notice_lot
            where published is not null and opening >= $from and opening < $until order by opening, tender, lot limit $count
            """,
            row => new ScheduledOpening(
                new TenderId(row.GetString(0)), row.GetString(1), new LotId(row.GetString(2)), row.GetString(3),
                Time(row.GetInt64(4)), Time(row.GetInt64(5)), (LotStage)row.GetInt32(6)),
            ("$from", from.ToUnixTimeMilliseconds()),
            ("$until", until.ToUnixTimeMilliseconds()),
            ("$count", MaximumOpenings)).ToImmutableArray());

    public ImmutableArray<LotLink> RetendersOf(TenderId tender, LotId lot) => views.Read(connection => connection.ReadRows(
        "select tender, lot from notice_lot where follows = $follows order by id",
        row => new LotLink(new TenderId(row.GetString(0)), new LotId(row.GetString(1))),
        ("$follows", NoticeRowWriter.KeyOf(tender.Value, lot))).ToImmutableArray());

    public ClosedTenderPage FindClosed(int page, int count = 20) => views.Read(connection =>
    {
        // Select the tenders whose lots are all closed, because the archive is written when the last lot closes.
        const string From =
            """
            from notice_lot l where l.closed is not null
              and not exists (select 1 from notice_lot o where o.tender = l.tender and o.closed is null)
            """;
        var total = connection.ReadNumber($"select count(distinct l.tender) {From}");
        var (pageNumber, pages, rows, skip) = Paging.Of(total, page, count, NoticeQuery.MaximumCount);
        return new ClosedTenderPage(
            [
                .. connection.ReadRows(
                    $"""
                     select l.tender, max(l.tender_name), max(l.tenderee), max(l.closed) as at {From}
                     group by l.tender order by at desc, l.tender limit $count offset $skip
                     """,
                    row => new ClosedTender(
                        new TenderId(row.GetString(0)), row.GetString(1), new PartyId(row.GetString(2)), Time(row.GetInt64(3))),
                    ("$count", rows),
                    ("$skip", skip)),
            ],
            total, pageNumber, pages);
    });

    private static LotRow LotOf(DbDataReader row) => new(
        new TenderId(row.GetString(0)),
        row.GetString(1),
        new LotId(row.GetString(2)),
        row.GetString(3),
        new PartyId(row.GetString(4)),
        row.GetString(5),
        new Money(row.GetInt64(6)),
        Time(row.GetInt64(7)),
        Time(row.GetInt64(8)),
        (NoticeState)row.GetInt32(9),
        row.IsDBNull(10) ? null : new PartyId(row.GetString(10)),
        row.IsDBNull(11) ? null : new Money(row.GetInt64(11)),
        row.IsDBNull(12) ? null : Time(row.GetInt64(12)))
    {
        Centre = row.GetString(13) is not InstalledCentre.FirstWord and var centre ? new CentreId(centre) : null,
    };

    private static NoticeRow Row(DbDataReader row) => new(
        row.GetInt64(0),
        (NoticeKind)row.GetInt32(1),
        new TenderId(row.GetString(2)),
        new LotId(row.GetString(3)),
        row.GetString(4),
        row.GetString(5),
        new PartyId(row.GetString(6)),
        Time(row.GetInt64(7)),
        row.IsDBNull(8) ? null : Time(row.GetInt64(8)),
        Time(row.GetInt64(9)),
        Time(row.GetInt64(10)),
        (LotStage)row.GetInt32(11));

    private static DateTimeOffset Time(long milliseconds) => DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);
}
