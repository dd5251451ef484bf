using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Codes;
using Trading.Grains.Settings;
using Trading.Grains.Shell;

namespace Trading.Grains.Figures;

/// <summary>
/// 交易统计月报: monthly statistics derived from the journal. Past months never change: a cancelled deal is a
/// correction in the month of cancellation.
/// </summary>
public interface IMonthlyStatistics : IReadModel
{
    /// <summary>Returns the deal statistics of one month.</summary>
    /// <param name="centre">The centre's identifier (<see cref="InstalledCentre.Word"/>); null for all centres.</param>
    MonthlyFigures Of(DateOnly month, string? centre = null);

    /// <summary>Returns the months with deals, newest first.</summary>
    ImmutableArray<DateOnly> Months();
}

/// <summary>The deal statistics of one month.</summary>
/// <param name="Month">The first day of the month.</param>
/// <param name="Deals">Deals of the month by kind and level.</param>
/// <param name="Corrections">Deals that fell through in this month.</param>
/// <param name="LastYear">The totals for the same month of the previous year, including corrections.</param>
public sealed record MonthlyFigures(
    DateOnly Month, ImmutableArray<FigureLine> Deals, ImmutableArray<CorrectionLine> Corrections, FigureSum LastYear)
{
    /// <summary>The month's net total: deals less corrections.</summary>
    [JsonIgnore]
    public FigureSum Total => FigureSum.Of([.. Deals.Select(line => line.Sum), .. Corrections.Select(line => line.Sum)]);

    /// <summary>The month's totals for each kind of deal, before subtracting cancelled deals.</summary>
    [JsonIgnore]
    public ImmutableArray<(DealKind Kind, FigureSum Sum)> ByKind =>
        [.. Deals.GroupBy(line => line.Kind).OrderBy(of => of.Key).Select(of => (of.Key, FigureSum.Of([.. of.Select(line => line.Sum)])))];

    /// <summary>
    /// The month's totals by administrative level. They do not include the corrections for cancelled deals.
    /// </summary>
    [JsonIgnore]
    public ImmutableArray<(DivisionLevel Level, FigureSum Sum)> ByLevel =>
        [.. Deals.GroupBy(line => line.Level).OrderBy(of => of.Key).Select(of => (of.Key, FigureSum.Of([.. of.Select(line => line.Sum)])))];
}

/// <summary>A count of deals and their totals.</summary>
/// <param name="Price">The total price of the deals (成交金额).</param>
/// <param name="Basis">The purchase ceilings or budgets against which savings are measured.</param>
/// <param name="Saved">节约资金: ceilings or budgets less prices.</param>
/// <param name="Gained">增值: sale prices less starting prices.</param>
public sealed record FigureSum(long Count, Money Price, Money Basis, Money Saved, Money Gained)
{
    public static FigureSum Of(IReadOnlyCollection<FigureSum> parts) => new(
        parts.Sum(part => part.Count), Money.Sum(parts.Select(part => part.Price)),
        Money.Sum(parts.Select(part => part.Basis)), Money.Sum(parts.Select(part => part.Saved)),
        Money.Sum(parts.Select(part => part.Gained)));

    /// <summary>The savings as a percentage of the ceilings or budgets (节资率); null if nothing was bought.</summary>
    [JsonIgnore]
    public decimal? SavedPercent => Basis.Fen == 0 ? null : Math.Round(100m * Saved.Fen / Basis.Fen, 2, MidpointRounding.AwayFromZero);
}

public sealed record FigureLine(DealKind Kind, DivisionLevel Level, FigureSum Sum);

/// <summary>A correction for a deal that was counted and later cancelled.</summary>
/// <param name="Subject">The lot or auction.</param>
/// <param name="Name">The name of the lot or auction.</param>
/// <param name="Counted">The month in which the deal was originally counted.</param>
/// <param name="Sum">The negative adjustment.</param>
public sealed record CorrectionLine(DealSubject Subject, string Name, DealKind Kind, DateOnly Counted, FigureSum Sum);
