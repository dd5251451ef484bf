using System.Globalization;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Bills.Display;

namespace Trading.Evaluation.Tests.Bills;

public sealed class SpreadsheetNumberTests
{
    [Theory]
    [InlineData(50_000.1, "50000.1")]
    [InlineData(-1_999.3, "-1999.3")]
    [InlineData(0.1 + 0.2, "0.3")]
    [InlineData(9_999_999_999_999.99, "9999999999999.99")]
    [InlineData(1e20, "100000000000000000000")]
    [InlineData(1e-7, "0.0000001")]
    [InlineData(1e-40, "0")]
    public void A_floating_point_number_keeps_fifteen_digits(double number, string expected) =>
        Assert.Equal(expected, CellText.ToDecimal(number).ToString(CultureInfo.InvariantCulture));

    [Theory]
    [InlineData("ROUND", 1.005, 1.01)]
    [InlineData("ROUND", -1.005, -1.01)]
    [InlineData("ROUNDDOWN", 4.35, 4.35)]
    [InlineData("ROUNDUP", 1.1, 1.1)]
    public void A_formula_rounds_the_number_as_it_was_typed(string function, double value, double expected) =>
        Assert.Equal(expected, SpreadsheetFunctions.Call(function, [[value], [2]]));
}
