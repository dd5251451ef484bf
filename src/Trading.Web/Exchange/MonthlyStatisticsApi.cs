using System.Globalization;
using Trading.Evaluation.Tables;
using Trading.Grains.Figures;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Platform.Api;

namespace Trading.Web.Exchange;

/// <summary>Endpoints for the monthly statistics, as JSON and as downloadable tables.</summary>
internal sealed class MonthlyStatisticsApi(IMonthlyStatistics monthlyFigures, TimeProvider clock) : IApiService
{
    public static readonly IReadOnlyList<(string Name, string Meaning)> QueryParameters = 
    [
        ("month", "yyyy-MM in Beijing; this month where nothing is said"), ("centre", "of several centres one, by its division; first for the first one"),
    ];

    private const string Format = "yyyy-MM";

    public Task<IResult> View(ApiRequestContext call) => Task.FromResult(ApiResults.Json(StatisticsOf(call)));

    public Task<IResult> Csv(ApiRequestContext call) =>
        Task.FromResult(
            File(call, "text/csv; charset=utf-8", "csv", StatisticsTableExport.Of(StatisticsOf(call)).ToCsv()));

    public Task<IResult> Workbook(ApiRequestContext call) =>
        Task.FromResult(
            File(call, TableFile.WorkbookMedia, "xlsx", StatisticsTableExport.Of(StatisticsOf(call)).ToWorkbook()));

    /// <summary>Parses a month in the form yyyy-MM; returns null if it is invalid.</summary>
    internal static DateOnly? MonthOf(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var month) ? month : null;

    internal static string TextOf(DateOnly month) => month.ToString(Format, CultureInfo.InvariantCulture);

    private MonthlyFigures StatisticsOf(ApiRequestContext call) => monthlyFigures.Of(call.Query("month") is { } text
        ? call.Parse(
            "query/month", text, t => MonthOf(t) ?? throw new FormatException("Expected a month such as 2026-03."))
        : BeijingDay.Of(clock.GetUtcNow()),
            CentreOf(call));

    private static string? CentreOf(ApiRequestContext call) => call.Query("centre") is not { } text ? null
        : call.Centres.TryFind(text, out var centre) ? centre.Word : throw new RefusedException(CentreRefusal.CentreUnknown.With("centre", text));

    private IResult File(ApiRequestContext call, string media, string ending, byte[] bytes) =>
        ApiResults.File(call.Http, new MemoryStream(bytes), media, $"figures-{TextOf(StatisticsOf(call).Month)}.{ending}");
}
