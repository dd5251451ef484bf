using System.Collections.Immutable;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Grains.Tests.AwardModel;
using Trading.Grains.Tests.Records;
using Trading.Proofs.Records;

namespace Trading.Grains.Tests.SingleParticipant;

/// <summary>Writes the public and restricted archives of a stream, and runs the product's verifier on both.</summary>
internal sealed class ArchiveCheck(RecordHead head, string kind, IEnumerable<Participant> people)
{
    /// <summary>Returns an archive's files, given its events and whether it is the restricted one.</summary>
    public Func<ImmutableArray<RecordedEvent>, bool, IEnumerable<(string, byte[])>> Files { get; init; } = (_, _) => [];

    /// <summary>The key of the stream, if it is not the project's id.</summary>
    public string? Stream { get; init; }

    public IEnumerable<string> Failures<TEvent>(ImmutableArray<TEvent> events)
        where TEvent : class =>
            events.IsEmpty ? [] : Failures(events, restricted: false).Concat(Failures(events, restricted: true));

    private IEnumerable<string> Failures<TEvent>(ImmutableArray<TEvent> events, bool restricted)
        where TEvent : class
    {
        var signers = people.Concat(Participant.StandIns).Select(one => one.Person);
        var zip = TestArchiveWriter.Write(
            head, StreamId.Of(kind, Stream ?? head.Project), events, restricted, signers, recorded =>
                Files(recorded, restricted));
        using var archive = ArchiveKinds.Open(new MemoryStream(zip));
        foreach (var check in ArchiveVerifier.VerifyAsync(archive).ToBlockingEnumerable())
        {
            if (check.IsFailed && !SimulationArchiveVerifier.NeedBidFiles.Contains(check.Id))
            {
                yield return $"the {(restricted ? "restricted" : "public")} {kind} archive fails {check.Id}: {check.Detail}";
            }
        }
    }
}
