using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OversightScenarioTests : IDisposable
{
    private readonly DirectoryInfo _data = Directory.CreateTempSubdirectory("trading-oversight-");

    [Fact]
    public async Task The_oversight_demo_flags_two_bidders_corrects_the_centres_score_and_verifies_an_auction()
    {
        using var output = new StringWriter();
        var url = $"http://127.0.0.1:{DemoArchivesFixture.FreePort()}";
        var options = DemoOptions.Read(["--demo=oversight", "--from", "2027-01-04", "--exit", "--urls", url, "--data", _data.FullName]);

        var commands = new CommandConsistencyProbe();
        Assert.True(await DemoRunner.Run(options, output, TimeProvider.System, commands, error: output) == 0, output.ToString());
        commands.Documents.AssertComplete();
        commands.AssertRetriesReturnOriginalResponses();
        commands.AssertNoDecisionReadsIncompleteData();
        Assert.Matches(
            "(?s)bidders 2 and 3 are flagged.*centre scores 98.00.*score to 99.00.*refused as a bidder.*checks passed", output.ToString());
    }

    public void Dispose() => _data.Delete(recursive: true);
}
