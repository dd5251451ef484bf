using System.Collections.Immutable;
using Trading.Evaluation;

namespace Trading.Grains.Figures;

/// <summary>
/// Converts fen to units of 10,000 yuan (万元) with two decimals, rounding once so that a table's parts add up to its
/// total.
/// </summary>
public static class TenThousandYuanRounding
{
    /// <summary>The rounding unit in fen: 100 yuan (0.01 万元).</summary>
    private const long Unit = 10_000;

    /// <summary>Rounds a single amount half up.</summary>
    public static decimal Of(Money amount) => Rounded(amount.Fen) / 100m;

    /// <summary>Rounds the parts by the largest remainder method, so that they sum to the rounded total.</summary>
    public static ImmutableArray<decimal> RoundParts(IReadOnlyList<Money> parts)
    {
        var down = parts.Select(part => Floor(part.Fen)).ToArray();
        var missing = (int)(Rounded(parts.Sum(part => part.Fen)) - down.Sum());
        foreach (var index in Enumerable.Range(0, parts.Count)
            .OrderByDescending(index => parts[index].Fen - down[index] * Unit)
            .ThenBy(index => index)
            .Take(missing))
        {
            down[index]++;
        }

        return [.. down.Select(units => units / 100m)];
    }

    private static long Rounded(long fen) => Floor(fen + Unit / 2);

    private static long Floor(long fen) => Math.DivRem(fen, Unit) is var (units, rest) && rest < 0 ? units - 1 : units;
}
