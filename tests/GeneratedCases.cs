using System.Globalization;

namespace Trading.Testing;

/// <summary>Decides how many cases a test generates. The quick tier runs a tenth, and every other run all.</summary>
internal static class GeneratedCases
{
    private const int SampleDivisor = 10;

    /// <summary>A sample is too small to reach every kind of step or outcome, so a test must not demand that.</summary>
    public static bool AreSampled { get; } = Environment.GetEnvironmentVariable("TRADING_SAMPLE") == "true";

    public static int Count(int all) => AreSampled ? Math.Max(1, all / SampleDivisor) : all;

    /// <summary>As <see cref="Count(int)"/>, unless the environment variable asks for another number.</summary>
    public static int Count(int all, string variable) => Environment.GetEnvironmentVariable(variable) is { } asked
        ? int.Parse(asked, CultureInfo.InvariantCulture)
        : Count(all);
}
