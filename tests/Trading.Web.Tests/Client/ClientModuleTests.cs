using System.Globalization;
using System.Text.RegularExpressions;

namespace Trading.Web.Tests.Client;

/// <summary>
/// Runs the unit tests of the browser's TypeScript modules in Node.js. They cover shared test vectors, signed records,
/// the public log, bid sealing and page logic.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed partial class ClientModuleTests(ITestOutputHelper output)
{
    [NodeFact]
    public async Task The_TypeScript_tests_pass()
    {
        var (code, text) = await NodeJsProcess.RunAsync("run.mjs");
        output.WriteLine(text);
        Assert.True(code == 0, string.Join('\n', text.Split('\n').Where(l => l.Contains("not ok") || l.Contains("error"))));
        Assert.True(int.Parse(Passed().Match(text).Groups[1].Value, CultureInfo.InvariantCulture) > 100);
    }

    [GeneratedRegex("^# pass ([0-9]+)", RegexOptions.Multiline)]
    private static partial Regex Passed();
}
