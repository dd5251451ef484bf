using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Trading.Grains.Credit;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Settings;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Silo;
using Trading.Silo.Backups;
using Trading.Web.Platform.Administration;

namespace Trading.Web.Tests.Released;

public sealed class FirstReleaseTests(FirstReleaseCentre centre) : ReleaseCompatibilityTests(centre), IClassFixture<FirstReleaseCentre>;

[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class SecondReleaseTests(SecondReleaseCentre centre) : ReleaseCompatibilityTests(centre), IClassFixture<SecondReleaseCentre>;

[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class ThirdReleaseTests(ThirdReleaseCentre centre) : ReleaseCompatibilityTests(centre), IClassFixture<ThirdReleaseCentre>;

[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class FourthReleaseTests(FourthReleaseCentre centre) : ReleaseCompatibilityTests(centre), IClassFixture<FourthReleaseCentre>;

[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class FifthReleaseTests(FifthReleaseCentre centre)
    : ReleaseCompatibilityTests(centre), IClassFixture<FifthReleaseCentre>
{
    [Theory]
    [InlineData("Trading.Client/1.4.0", false)]
    [InlineData("Trading.Client/1.5.0", true)]
    [InlineData("curl/8.5.0", true)]
    public async Task Only_clients_that_know_them_get_the_printer_role_and_a_step_method(string agent, bool knows)
    {
        using var http = new HttpClient { BaseAddress = Centre.Host.Url };
        var expected = new[] { ("/api/tenders/TEST-STEPS", "\"kind\":\"steps\""), ("/registration", "\"printer\"") };
        foreach (var (path, value) in expected)
        {
            var request = Centre.Requests.Last(one => one.Path.EndsWith(path, StringComparison.Ordinal));

            using var response = await Centre.Send(http, request with { UserAgent = agent });

            var json = await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync();
            Assert.Equal(knows, json.Contains(value, StringComparison.Ordinal));
        }
    }
}

/// <summary>
/// Checks that an earlier release's data directory, recorded requests and settings still work with the current code.
/// </summary>
public abstract class ReleaseCompatibilityTests(ReleasedCentre centre)
{
    protected ReleasedCentre Centre => centre;

    [Fact]
    public async Task Released_clients_get_compatible_responses()
    {
        using var http = new HttpClient { BaseAddress = centre.Host.Url };
        var differences = new List<string>();
        foreach (var request in centre.Requests)
        {
            using var answer = await centre.Send(http, request);
            var content = await answer.Content.ReadAsStringAsync();
            if (request.Code is not null && await RecordedEvents(request) is { } original)
            {
                // This request is an identical retry of an accepted command. The earlier release wrongly refused it,
                // because the facts that the server looked up for the command had changed. The current code must return
                // the stored result.
                Assert.True(JsonNode.DeepEquals(original, JsonNode.Parse(content)!["events"]), $"{request.Path}: {content}");
            }
            else if ((int)answer.StatusCode != request.Status || answer.Content.Headers.ContentType?.MediaType != request.Type)
            {
                differences.Add($"{request.Method} {request.Path}: {request.Status} {request.Type} became {(int)answer.StatusCode} {answer.Content.Headers.ContentType}: {content[..Math.Min(300, content.Length)]}");
            }
            else if (request.Form.Length > 0)
            {
                using var json = JsonDocument.Parse(content);
                var form = JsonPathLister.Of(json.RootElement);
                differences.AddRange(request.Form.Split('\n').Where(line => !form.Contains(line)).Select(line => $"{request.Method} {request.Path}: no{line}"));
                if (request.Code is { } code && json.RootElement.GetProperty("code").GetString() is var found && found != code)
                {
                    differences.Add($"{request.Method} {request.Path}: {code} became {found}");
                }
            }
        }

        Assert.True(differences.Count == 0, string.Join('\n', differences));
    }

    [Fact]
    public void Settings_of_earlier_releases_still_apply_and_keep_their_defaults()
    {
        var rows = centre.Host.App.Services.GetRequiredService<EffectiveSettings>().Rows.ToDictionary(row => row.Name);
        Assert.All(ReleasedCentre.Settings, setting => Assert.Equal(
            (setting[1], setting[2]), (rows[setting[0]].ByItself, rows[setting[0]].Value)));
        var defaults = Directory.GetFiles(
            Path.Combine(AppContext.BaseDirectory, "vectors/released"), "defaults.txt", SearchOption.AllDirectories);
        Assert.NotEmpty(defaults);
        Assert.All(
            defaults.SelectMany(File.ReadLines).Select(line => line.Split(' ', 2)),
            setting => Assert.Equal(setting[1], rows[setting[0]].ByItself ?? ""));
    }

    [Fact]
    public void Tenders_from_an_earlier_release_belong_to_the_installations_default_centre()
    {
        var notices = centre.Host.App.Services.GetRequiredService<INoticeIndex>();
        var all = notices.FindLots(new LotQuery(centre.Host.Clock.GetUtcNow()));

        Assert.NotEmpty(all.Rows);
        Assert.All(all.Rows, row => Assert.Null(row.Centre));
        Assert.Equal(all.Total, notices.FindLots(new LotQuery(centre.Host.Clock.GetUtcNow(), Centre: InstalledCentre.FirstWord)).Total);
    }

    [Fact]
    public void A_backup_finds_no_damage_in_the_data_of_an_earlier_release()
    {
        var folder = Directory.CreateTempSubdirectory("trading-backup-");
        var note = CentreBackup.Make(new SiloOptions { Data = centre.Host.Data }, folder.FullName, TimeProvider.System);
        folder.Delete(recursive: true);

        Assert.Empty(note.KnownDamage().Lines);
    }

    [Fact]
    public async Task Archives_written_by_an_earlier_release_still_verify()
    {
        var records = Directory.GetFiles(Path.Combine(centre.Host.Data, "records"), "*.zip", SearchOption.AllDirectories);
        Assert.NotEmpty(records);
        foreach (var path in records)
        {
            using var record = ArchiveKinds.Open(File.OpenRead(path));
            var results = await ArchiveVerifier.VerifyAsync(record).ToListAsync();
            Assert.Empty(results.Where(result => result.IsFailed).Select(result => $"{path} {result.Number} {result.Id}: {result.Detail}"));
        }
    }

    /// <summary>
    /// Returns the events that the earlier software release recorded for a request; null if that release never accepted
    /// the request.
    /// </summary>
    private async Task<JsonNode?> RecordedEvents(ReleasedRequest request)
    {
        if (request.Path.Replace("/api/credit/", $"/api/{ICreditBookGrain.Kind}/{ICreditBookGrain.Key}/", StringComparison.Ordinal).Split('/')
            is not [_, "api", var resources, var key, "acts", _] || request.Body is null)
        {
            return null;
        }

        var stored = await centre.Host.App.Services.GetRequiredService<IJournal>().FindCommand(
            StreamId.Of(resources.TrimEnd('s'), key), CommandId.Create((string)JsonNode.Parse(request.Body)!["command_id"]!));
        return stored is not null && JsonNode.Parse(stored.Answer) is { } result && result["is_of_request"] is null ? result["events"] : null;
    }
}
