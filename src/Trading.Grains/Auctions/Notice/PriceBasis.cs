using Trading.Evaluation;

namespace Trading.Grains.Auctions;

/// <summary>The unit of an area.</summary>
public enum AreaUnit
{
    /// <summary>Square metres (平方米).</summary>
    SquareMetre,

    /// <summary>The Chinese land unit mu (亩), about 666.7 square metres.</summary>
    Mu,
}

/// <summary>The period for which a rent is offered.</summary>
public enum RentPeriod
{
    /// <summary>Annual rent (年租金).</summary>
    Year,

    /// <summary>Monthly rent (月租金).</summary>
    Month,
}

/// <summary>A rent that rises during the lease (租金递增). Each rise applies to the rent before it.</summary>
/// <param name="Percent">The rise: above 0, up to 100, with at most two decimals.</param>
/// <param name="EveryMonths">The months between rises, 12 to 240.</param>
/// <param name="AfterMonths">The months before the first rise, 1 to 240; null for <paramref name="EveryMonths"/>.</param>
public sealed record RentRise(Rational Percent, int EveryMonths = 12, int? AfterMonths = null)
{
    internal bool IsValid() => Percent > 0 && Percent <= 100 && (Percent * 100).Denominator.IsOne
        && EveryMonths is >= 12 and <= PriceBasis.LongestLease && AfterMonths is null or >= 1 and <= PriceBasis.LongestLease;
}

/// <summary>The rent for a part of a lease in which it does not rise.</summary>
/// <param name="FirstMonth">The first month of that part, from 1.</param>
public sealed record RentStep(int FirstMonth, int LastMonth, Money Amount);

/// <summary>The pricing basis (计价方式): prices per unit of the asset, per period of a lease, or both.</summary>
/// <param name="Area">
/// The asset's area, or its quantity in <see cref="Measure"/>: from 1 to 10^9 with at most four decimals. Null unless
/// prices are per unit.
/// </param>
/// <param name="LeaseMonths">The term of a lease, at most 20 years (民法典 第七百零五条); null for a sale.</param>
/// <param name="Period">The period that an offered rent covers; null unless prices are per period.</param>
public sealed record PriceBasis(Rational? Area = null, AreaUnit? AreaUnit = null, int? LeaseMonths = null, RentPeriod? Period = null)
{
    internal const int LongestLease = 240;

    /// <summary>Any unit instead of <see cref="AreaUnit"/>, such as 立方米 or 吨: 1 to 20 characters; or null.</summary>
    public string? Measure { get; init; }

    /// <summary>How the rent rises; null if it does not. Offers are then for the rent before the first rise.</summary>
    public RentRise? Rise { get; init; }

    /// <summary>Returns the unit of a price, such as yuan per square metre per year (元/平方米/年).</summary>
    public string Unit(bool isEnglish) => (isEnglish ? "yuan" : "元")
        + (Area is null ? "" : $"/{AreaName(isEnglish)}")
        + PeriodSuffix(isEnglish);

    /// <summary>Returns the name of the unit in which the asset is measured.</summary>
    public string AreaName(bool isEnglish) => Measure ?? (AreaUnit == Auctions.AreaUnit.Mu, isEnglish) switch
    {
        (true, true) => "mu",
        (true, false) => "亩",
        (false, true) => "m²",
        (false, false) => "平方米",
    };

    private string PeriodSuffix(bool isEnglish) => Period switch
    {
        null => "",
        RentPeriod.Year => isEnglish ? "/year" : "/年",
        _ => isEnglish ? "/month" : "/月",
    };

    /// <summary>Returns the rent between rises, each amount rounded half up to the fen; empty if it does not rise.</summary>
    public IEnumerable<RentStep> RentSteps(Money price) =>
        Rise is null ? [] : Parts().Select(part => new RentStep(part.From + 1, part.To, AmountOf(part.Factor, price)));

    /// <summary>Converts a unit price to the total price: the sum of the rent's steps, or one rounded amount.</summary>
    internal Money TotalOf(Money price) => Money.Sum(Parts().Select(part => AmountOf(part.Factor, price)));

    internal bool IsWithinLimit(Money price) =>
        Parts().Aggregate(Rational.Zero, (sum, part) => sum + part.Factor) * price.Fen is var total
        && total >= 1 && total <= PriceLadder.Highest.Fen;

    internal bool IsValid()
    {
        var units = (AreaUnit is null ? 0 : 1) + (Measure is null ? 0 : 1);
        var isQuantityValid = Area is { } area
            ? units == 1 && area >= 1 && area <= 1_000_000_000 && (area * 10_000).Denominator.IsOne
            : units == 0;
        var isTermValid = LeaseMonths is >= 1 and <= LongestLease || (LeaseMonths is null && Period is null);
        return isQuantityValid && isTermValid && (Measure is null || PriceLadder.IsUnit(Measure))
            && (Rise is null || (Period is not null && Rise.IsValid()));
    }

    private static Money AmountOf(Rational factor, Money price) => new((long)(factor * price.Fen).HalfUp(0).Floor());

    /// <summary>Splits the term at each rise. A part's factor converts an offered price to that part's amount.</summary>
    private IEnumerable<(int From, int To, Rational Factor)> Parts()
    {
        var (factor, months) = (Area ?? 1, LeaseMonths ?? 0);
        if (Period is null)
        {
            yield return (0, months, factor);
            yield break;
        }

        var (from, to) = (0, Rise?.AfterMonths ?? Rise?.EveryMonths ?? months);
        while (from < months)
        {
            to = Math.Min(to, months);
            yield return (from, to, factor * new Rational(to - from, Period == RentPeriod.Year ? 12 : 1));
            (from, to, factor) = (to, to + (Rise?.EveryMonths ?? 0), factor * (100 + (Rise?.Percent ?? 0)) / 100);
        }
    }
}
