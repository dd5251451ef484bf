namespace Trading.Evaluation.Bills.Display;

/// <summary>The operators and functions that bills use. NaN means unknown, and null is a blank cell.</summary>
internal static class SpreadsheetFunctions
{
    private const int MaxDigits = 10;

    public static bool TakesRanges(string name) =>
        name is "SUM" or "SUBTOTAL" or "PRODUCT" or "SUMPRODUCT" or "MIN" or "MAX" or "AVERAGE";

    public static double Operate(ReadOnlySpan<char> symbol, double left, double right) => symbol switch
    {
        _ when !double.IsFinite(left) || !double.IsFinite(right) => double.NaN,
        "+" => left + right,
        "-" => left - right,
        "*" => left * right,
        "/" => left / right,
        "^" => Power(left, right),
        _ => symbol.Contains("<=>"[Math.Sign(left - right) + 1]) ? 1 : 0,
    };

    public static double Call(string name, List<double?[]> arguments)
    {
        var values = new List<double>();
        foreach (var argument in arguments)
        {
            foreach (var figure in argument)
            {
                if (figure is { } known)
                {
                    values.Add(known);
                }
            }
        }

        return (name, values) switch
        {
            ("IF", [var test, var then, var otherwise]) when !double.IsNaN(test) => test != 0 ? then : otherwise,
            _ when !values.TrueForAll(double.IsFinite) => double.NaN,
            ("IFERROR", [var value, _]) => value,
            ("SUM", _) => values.Sum(),
            ("SUBTOTAL", [9 or 109, .. var rest]) => rest.Sum(),
            ("PRODUCT", _) => values.DefaultIfEmpty().Aggregate((product, value) => product * value),
            ("SUMPRODUCT", _) when arguments is [var left, var right] && left.Length == right.Length =>
                left.Zip(right, (one, other) => (one * other) ?? 0).Sum(),
            ("MIN", [_, ..]) => values.Min(),
            ("MAX", [_, ..]) => values.Max(),
            ("AVERAGE", [_, ..]) => values.Average(),
            ("ABS", [var value]) => Math.Abs(value),
            ("INT", [var value]) => Round(value, 0, MidpointRounding.ToNegativeInfinity),
            ("ROUND", [var value, var digits]) => Round(value, digits, MidpointRounding.AwayFromZero),
            ("ROUNDDOWN" or "TRUNC", [var value, var digits]) => Round(value, digits, MidpointRounding.ToZero),
            ("ROUNDUP", [var value, var digits]) =>
                Math.Sign(value) * Round(Math.Abs(value), digits, MidpointRounding.ToPositiveInfinity),
            _ => double.NaN,
        };
    }

    // Math.Pow may differ between platforms, and a report must be reproducible.
    private static double Power(double value, double exponent)
    {
        if (!double.IsInteger(exponent) || Math.Abs(exponent) > MaxDigits)
        {
            return double.NaN;
        }

        var power = Enumerable.Repeat(value, (int)Math.Abs(exponent)).Aggregate(1d, (product, next) => product * next);
        return exponent < 0 ? 1 / power : power;
    }

    private static double Round(double value, double digits, MidpointRounding mode)
    {
        var scale = Power(10, digits);
        return Math.Abs(value * scale) < 1e25
            ? (double)decimal.Round(CellText.ToDecimal(value * scale), mode) / scale : double.NaN;
    }
}
