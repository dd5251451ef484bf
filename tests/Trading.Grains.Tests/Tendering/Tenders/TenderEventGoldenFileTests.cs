using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Grains.Tests.Tenders.Support;

namespace Trading.Grains.Tests.Tenders;

/// <summary>
/// Stored events must stay readable permanently: add a golden file for each new type, and never edit one. Signatures
/// differ on each run, so the test round-trips the files instead of regenerating them.
/// </summary>
public sealed class TenderEventGoldenFileTests
{
    /// <summary>
    /// The golden file names: one for each event type, plus files named TYPE.VARIANT for events with properties that
    /// were added later.
    /// </summary>
    public static TheoryData<string> Types => [.. EventCodec<TenderEvent>.Instance.Types, "candidates_published.notice", "clarification_answered.files", "objection_raised.framed",
        "handed_over.in_advance", "tender_published.fair_review", "tender_published.other_method", "tender_registered.centre"];

    [Theory]
    [MemberData(nameof(Types))]
    public void Every_stored_event_round_trips_unchanged(string fileName)
    {
        var path = Path.Combine(Folder(), $"{fileName}.json");
        var type = fileName.Split('.')[0];
        if (!File.Exists(path) && GoldenTenderSamples.Events.TryGetValue(type, out var sample))
        {
            Directory.CreateDirectory(Folder());
            File.WriteAllText(path, GoldenTenderSamples.IndentJson(EventCodec<TenderEvent>.Instance.Encode(sample).Body));
            Assert.Fail($"There was no golden file of {type}; one was written. Look at it and commit it.");
        }

        var golden = File.ReadAllText(path);
        var body = Proofs.Records.CanonicalJson.Write(JsonNode.Parse(golden));
        var json = System.Text.Encoding.UTF8.GetString(body);
        var read = GoldenTenderSamples.Decode(
            EventCodec<TenderEvent>.Instance, new EncodedEvent(type, Visibility.Public, false, json, null));

        Assert.Equal(json, EventCodec<TenderEvent>.Instance.Encode(read).Body);
        Assert.Equal(type, GoldenTenderSamples.NameOf(read));
    }

    /// <summary>Detects a renamed event class, which would make events stored under the old name unreadable.</summary>
    [Fact]
    public void Golden_files_and_event_types_match() => Assert.Equal(
        EventCodec<TenderEvent>.Instance.Types,
        Directory.GetFiles(Folder(), "*.json").Select(file => Path.GetFileName(file).Split('.')[0]).Distinct().Order(StringComparer.Ordinal));

    [Fact]
    public void Every_event_type_has_a_sample() =>
        Assert.Equal(EventCodec<TenderEvent>.Instance.Types, GoldenTenderSamples.Events.Keys.Order(StringComparer.Ordinal));

    [Fact]
    public void Every_event_type_has_an_audit_trail_title() => Assert.Empty(EventCodec<TenderEvent>.Instance.Types.Except(AuditTrailTitles.Types));

    [Fact]
    public void Every_command_type_has_a_sample_and_at_least_one_permitted_role()
    {
        var types = GrainJson.MembersOf(typeof(TenderCommand)).ToArray();

        Assert.Equal(types.ToHashSet(), GoldenTenderSamples.Commands.Select(command => command.GetType()).ToHashSet());
        Assert.All(types, type => Assert.NotEmpty(TenderCommandDefinition.Of(type).By.Roles));
    }

    private static string Folder([CallerFilePath] string file = "") => Path.Combine(Path.GetDirectoryName(file)!, "Golden");
}
