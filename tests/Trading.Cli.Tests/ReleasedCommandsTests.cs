using System.Text.RegularExpressions;

namespace Trading.Cli.Tests;

/// <summary>Scripts written for an earlier release keep working: no option is removed and no new option is required.</summary>
public sealed partial class ReleasedCommandsTests : IDisposable
{
    private readonly CliFixture _cli = new();

    [Theory]
    [InlineData("released/commands.txt")]
    [InlineData("released/e66d356/commands.txt")]
    [InlineData("released/8d31a34b/commands.txt")]
    [InlineData("released/45856621/commands.txt")]
    public async Task Released_commands_keep_their_options(string list)
    {
        var faults = new List<string>();
        foreach (var line in await File.ReadAllLinesAsync(CliFixture.Vector(list)))
        {
            var (command, options) = (line.Split(": ")[0], line.Split(": ")[1].Split(' '));
            await _cli.SucceedsAsync([.. command.Split(' '), "--help"]);
            var now = OptionLine().Matches(_cli.Out).ToDictionary(one => one.Groups["names"].Value.Split(", ")[^1], one => one);
            foreach (var names in options.Select(option => option.TrimEnd('!').Split('|')))
            {
                if (!now.TryGetValue(names[^1], out var found) || names.Except(found.Groups["names"].Value.Split(", ")).Any())
                {
                    faults.Add($"{command} has no {string.Join(", ", names)}");
                }
            }

            faults.AddRange(now.Where(one => one.Value.Groups["must"].Success && !options.Any(option => option.EndsWith($"{one.Key}!", StringComparison.Ordinal)))
                .Select(one => $"{command} needs {one.Key}"));
        }

        Assert.Empty(faults);
    }

    public void Dispose() => _cli.Dispose();

    [GeneratedRegex(@"^  (?<names>-[\w?-]+(, -[\w?-]+)*)( <[^>]*>)?(?<must> \(REQUIRED\))?", RegexOptions.Multiline)]
    private static partial Regex OptionLine();
}
