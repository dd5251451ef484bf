using System.Globalization;
using Trading.Demo;
using Trading.Demo.Onsite;
using Trading.Grains.Dossiers;
using Trading.Grains.Law;
using Trading.Grains.Records;
using Trading.Web.Demo;

namespace Trading.Web.Tests.Demo;

/// <summary>
/// Tests <c>--demo=onsite</c>, the demo of on-site supervision: one tender with alerts, findings, evaluation seats,
/// video recordings, a suspension, blind scoring and a final dossier.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
public sealed class OnsiteScenarioTests(ITestOutputHelper testOutput) : IDisposable
{
    private static readonly DateTimeOffset Christmas = new(2026, 12, 25, 1, 0, 0, TimeSpan.Zero);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("trading-onsite-");

    [Fact]
    public async Task The_on_site_demo_completes_and_produces_a_dossier_and_a_verifiable_archive()
    {
        var (data, url) = (Path.Combine(_folder.FullName, "data"), $"http://127.0.0.1:{DemoArchivesFixture.FreePort()}");
        using var output = new StringWriter();
        var inboxes = new InboxConsistencyMonitor(InboxCheckExemptions.LeftOnSite)
        {
            ReadModels = ["cards", "dossiers", "recordings", "event-counts"],
        };

        var code = await DemoRunner.Run(DemoOptions.Read(["--demo=onsite", "--exit", "--urls", url, "--data", data]), output, new DemoClock(Christmas, TimeProvider.System), inboxes, error: output);

        testOutput.WriteLine(output.ToString());
        Assert.Equal(0, code);
        inboxes.Commands.Documents.AssertComplete();
        inboxes.Commands.AssertRetriesReturnOriginalResponses();
        inboxes.Commands.AssertNoDecisionReadsIncompleteData();
        Assert.True(inboxes.Faults.Count == 0, string.Join('\n', inboxes.Faults));
        Assert.Superset(new HashSet<string> { "answer_card", "admit_person", "allow_playback", "respond_to_card", "countersign_volume" }, inboxes.ListedCommands);
        Assert.Contains($"{url}/onsite", output.ToString(), StringComparison.Ordinal);
        await using var file = File.OpenRead(DemoDossier.PathIn(data));
        using var dossier = DossierZipReader.Open(file, () => new MemoryStream());
        Assert.Equal([DossierGaps.Plan.Code, DossierGaps.RecordingGaps.Code], dossier.Manifest.Missing.Select(gap => gap.Code));
        Assert.Superset(
            new HashSet<string> { "02", "03", "04", "05", "06", "07", "08", "10", "11", "12", "13", "14", "15" },
            dossier.Manifest.Files.Select(one => one.Path[..2]).ToHashSet());
        using var record = TenderArchive.Open(File.OpenRead(Path.Combine(data, "records", $"{DemoScenario.Tender}.zip")));
        Assert.Superset(
            new HashSet<string> { "blind-order", "stops", "contract" },
            (await DemoRunnerTests.Verify(record)).Where(check => check.Outcome == CheckOutcome.Held).Select(check => check.Id).ToHashSet());
    }

    [Theory]
    [InlineData("2026-12-25", null, "2027-01-04")]
    [InlineData("2027-03-01", null, "2027-03-01")]
    [InlineData("2026-12-25", "2027-01-01", "2027-01-01")]
    public void The_on_site_demo_starts_on_the_requested_day_or_else_on_the_later_of_today_and_4_January_2027(string today, string? from, string begins)
    {
        var options = DemoOptions.Read(from is null ? ["--demo=onsite"] : ["--demo=onsite", "--from", from]);

        var days = options.BuildSchedule(new DemoClock(BeijingDay.StartOf(DateOnly.Parse(today, CultureInfo.InvariantCulture)), TimeProvider.System));

        Assert.Equal(begins, $"{BeijingDay.Of(days.Start):O}");
    }

    [Fact]
    public void The_onsite_demo_refuses_a_start_date_before_the_onsite_regulation_takes_effect()
    {
        var refused = Assert.Throws<InvalidOperationException>(() => DemoOptions.Read(["--demo=onsite", "--from", "2026-12-31"]).BuildSchedule(TimeProvider.System));

        Assert.StartsWith("The on-site demo cannot start on 2026-12-31", refused.Message, StringComparison.Ordinal);
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
