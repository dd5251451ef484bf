using Trading.Documents;
using Trading.Grains.Issuing;
using Trading.Grains.Shell;
using Trading.Grains.Tests.Support;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Tests.Issuing;

public sealed class IssuingRulesTests
{
    [Fact]
    public void The_first_content_seal_and_file_are_final()
    {
        var (first, second, seal) = (Digest.OfUtf8("first"), Digest.OfUtf8("second"), new StoredSeal("host", "statement", "AA==", "PEM"));
        IssuingCommand[] commands =
        [
            new ComposeDocument("A", new(first, "code")), new ComposeDocument("A", new(second, "other")),
            new SealDocument("A", seal), new SealDocument("A", seal with { Statement = "other" }),
            new IssueDocument("A", DocumentFileFormat.Pdf, first), new IssueDocument("A", DocumentFileFormat.Pdf, second),
            new SealDocument("A", seal with { Place = "witness" }), new IssueDocument("A", DocumentFileFormat.Ofd, second),
        ];

        var story = commands.Aggregate(
            Given<DocumentRegister, IssuingCommand, IssuingEvent, IssuingRules>.Nothing("tender-T"),
            (given, command) => given.Done(new Act<IssuingCommand>(new("1"), Actor.Platform, TestParty.Start, command)));

        var entry = story.State.Documents["A"];
        Assert.Equal((first, seal), (entry.Content.Json, entry.Seals.Single()));
        Assert.Equal([first, second], entry.Files.Select(one => one.File));
        GoldenFiles.Write(IIssuingGrain.Kind, story.Events);
    }

    [Fact]
    public void Recorded_events_keep_their_bytes() => GoldenFiles.Check<IssuingEvent>(IIssuingGrain.Kind);
}
