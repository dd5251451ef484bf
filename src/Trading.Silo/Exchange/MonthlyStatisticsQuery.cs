using System.Collections.Immutable;
using System.Data.Common;
using System.Globalization;
using Microsoft.Data.Sqlite;
using Trading.Evaluation;
using Trading.Grains.Codes;
using Trading.Grains.Figures;
using Trading.Grains.Shell;
using Trading.Silo.Projections;
using Trading.Silo.Storage;
using Trading.Silo.Subscriptions;

namespace Trading.Silo.Exchange;

/// <summary>Computes the monthly figures from the table of deals.</summary>
internal sealed class MonthlyStatisticsQuery(ProjectionRunner views) : IMonthlyStatistics, ISubscribedReadModel
{
    private const string MonthFormat = "yyyy-MM";

    private const string Sums = "count(*), coalesce(sum(d.price), 0), coalesce(sum(d.basis), 0), coalesce(sum(d.saved), 0), coalesce(sum(d.gained), 0)";

    Subscription ISubscribedReadModel.Source => views;

    public MonthlyFigures Of(DateOnly month, string? centre) => views.Read(connection => new MonthlyFigures(
        new DateOnly(month.Year, month.Month, 1),
        [
            .. connection.ReadRows(
                $"""
                 select k.kind, k.level, {Sums} from deal d join dealt k on k.subject = d.subject
                 where d.month = $month and d.corrects is null and ($centre is null or k.centre = $centre) group by k.kind, k.level order by k.kind, k.level
                 """,
                row => new FigureLine(
                    (DealKind)row.GetInt32(0), (DivisionLevel)row.GetInt32(1), SumOf(row, 2, row.GetInt64(2))),
                ("$month", FormatMonth(month)),
                ("$centre", centre)),
        ],
        [
            .. connection.ReadRows(
                """
                select k.tender, k.lot, k.auction, k.name, k.kind, d.corrects, -1, d.price, d.basis, d.saved, d.gained from deal d join dealt k on k.subject = d.subject
                where d.month = $month and d.corrects is not null and ($centre is null or k.centre = $centre) order by d.number
                """,
                row => new CorrectionLine(
                    row.IsDBNull(2)
                        ? DealSubject.Of(new TenderId(row.GetString(0)), new LotId(row.GetString(1)))
                        : DealSubject.Of(new(row.GetString(2))),
                    row.GetString(3),
                    (DealKind)row.GetInt32(4), Parse(row.GetString(5)), SumOf(row, 6, -1)),
                ("$month", FormatMonth(month)), ("$centre", centre)),
        ],
        LastYear(connection, month.AddYears(-1), centre)));

    public ImmutableArray<DateOnly> Months() => views.Read(connection =>
        connection.ReadRows("select distinct month from deal order by month desc", row => Parse(row.GetString(0))).ToImmutableArray());

    internal static string FormatMonth(DateOnly month) => month.ToString(MonthFormat, CultureInfo.InvariantCulture);

    private static DateOnly Parse(string month) => DateOnly.ParseExact(month, MonthFormat, CultureInfo.InvariantCulture);

    private static FigureSum LastYear(SqliteConnection connection, DateOnly month, string? centre) => connection.ReadRow(
        $"select coalesce(sum(case when d.corrects is null then 1 else -1 end), 0), {Sums} from deal d join dealt k on k.subject = d.subject where d.month = $month and ($centre is null or k.centre = $centre)",
        row => SumOf(row, 1, row.GetInt64(0)), ("$month", FormatMonth(month)), ("$centre", centre))!;

    private static FigureSum SumOf(DbDataReader row, int first, long count) =>
        new(
            count, new Money(row.GetInt64(first + 1)), new Money(row.GetInt64(first + 2)),
            new Money(row.GetInt64(first + 3)), new Money(row.GetInt64(first + 4)));
}
