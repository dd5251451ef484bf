using System.Globalization;
using Xunit.Runner.InProc.SystemConsole;

namespace Trading.Silo.Tests;

/// <summary>
/// Implements the command <c>repeat COUNT WORD…</c>, which runs every test whose name contains one of the words COUNT
/// times, in parallel as in a full run. All repetitions share one process, because JIT compilation takes most of a
/// single test's time.
/// </summary>
internal static class RepeatedTestRunner
{
    public const string CommandName = "repeat";

    /// <summary>Runs the matching tests repeatedly.</summary>
    /// <returns>
    /// 0 if every test always passed, 1 if one failed or was skipped, 2 if the arguments are invalid or a word matches
    /// no test.
    /// </returns>
    public static async Task<int> Run(string[] arguments)
    {
        if (arguments is not [var count, _, ..] || !int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var rounds) || rounds == 0)
        {
            await Console.Error.WriteLineAsync($"Say how often and which tests: {CommandName} 50 LoginTests.");
            return 2;
        }

        var words = arguments[1..];
        if (words.FirstOrDefault(word => !TestNames().Any(name => name.Contains(word, StringComparison.Ordinal))) is { } unknown)
        {
            await Console.Error.WriteLineAsync($"No test has {unknown} in its name.");
            return 2;
        }

        string[] options = ["-noLogo", "-failSkips", "-maxThreads", "2x", .. words.SelectMany(word => new[] { "-method", $"*{word}*" })];
        var passed = 0;
        for (var round = 0; round < rounds; round++)
        {
            using var runner = new ConsoleRunner(options);
            passed += await runner.EntryPoint() == 0 ? 1 : 0;
        }

        Console.WriteLine($"{passed} of {rounds} rounds passed.");
        return passed == rounds ? 0 : 1;
    }

    private static IEnumerable<string> TestNames() =>
        from type in typeof(RepeatedTestRunner).Assembly.ExportedTypes
        from method in type.GetMethods()
        where method.IsDefined(typeof(FactAttribute), inherit: true)
        select $"{type.FullName}.{method.Name}";
}
