using Trading.Grains.Frameworks;
using Trading.Grains.Journal;
using Trading.Grains.Records;
using Trading.Proofs.Certificates;
using Trading.Proofs.Records;

namespace Trading.Silo.Records;

/// <summary>Archives of framework agreements, scheduled by <see cref="FrameworkArchiveSchedule"/>.</summary>
public sealed class FrameworkArchives(IJournal journal, ArchiveAssembler assembler, ArchiveOptions options)
    : StreamArchives(FrameworkGrain.Kind, "frameworks", assembler, options), IFrameworkArchives
{
    private static readonly EventCodec<FrameworkEvent> Codec = EventCodec<FrameworkEvent>.Instance;

    public Stream? Open(FrameworkId framework) => OpenNewest(framework.Value);

    public ValueTask<Stream?> OpenRestricted(FrameworkId framework, CancellationToken cancellation = default) => BuildRestricted(framework.Value, cancellation);

    internal override bool IsDueAfter(RecordedEvent recorded, ref ArchiveProgress progress)
    {
        progress = new(Plan: (progress.Plan ?? new FrameworkArchiveSchedule()).Evolve(Codec.Decode(recorded)));
        return progress.Plan!.IsDue;
    }

    protected override async Task<ArchiveContents> CollectContents(string key, long last, bool restricted, CancellationToken cancellation)
    {
        var events = await journal.Read(StreamId.Of(FrameworkGrain.Kind, key), cancellation: cancellation)
            .Where(recorded => recorded.Version <= last).ToListAsync(cancellation);
        var decoded = events.ConvertAll(Codec.Decode);

        // Decide how many events to include. A rebuilt archive ends at the given version; a new archive (last is
        // long.MaxValue) ends where FrameworkArchiveSchedule says.
        var shown = last == long.MaxValue ? decoded.Aggregate(new FrameworkArchiveSchedule(), (plan, e) => plan.Evolve(e)).Shown : decoded.Count;
        var text = ((FrameworkBegun)decoded[0]).Terms.Document;
        return new ArchiveContents(
            new RecordHead(RecordSubject.Framework, key), events[..shown], decoded[..shown].Select(e => e.By),
            decoded[..shown].OfType<EntrantAdmitted>().Select(e => Certificate.FromPem(e.Asked.Signed.Certificate)),
            [new ArchiveContentFile(ArchivePaths.Document(text), text)]);
    }
}
