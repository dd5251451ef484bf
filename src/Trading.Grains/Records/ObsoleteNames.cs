using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Draws;
using Trading.Grains.Frameworks;
using Trading.Grains.Selections;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Records;

// Forwarders for programs written against release 4ea24d56. Those programs test and cast an opened archive to its
// old class name, so each of these names is an interface that the archive implements.

[Obsolete("Use ArchiveKinds.")]
public static class RecordKinds
{
    public static PublishedRecord Open(
        Stream zip, Func<Stream>? spool = null, IReadOnlyCollection<Certificate>? pinned = null) =>
        ArchiveKinds.Open(zip, spool, pinned);
}

[Obsolete("Use ArchiveVerifier.")]
public static class RecordVerifier
{
    public static IAsyncEnumerable<ArchiveCheckResult> VerifyAsync(PublishedRecord record) =>
        ArchiveVerifier.VerifyAsync(record);
}

[Obsolete("Use AuctionArchive.")]
public interface OpenedAuction
{
    Auction Auction { get; }
}

[Obsolete("Use ExpertDrawArchive.")]
public interface OpenedDraw
{
    Draw Draw { get; }

    bool IsUnsealed { get; }
}

[Obsolete("Use FrameworkArchive.")]
public interface OpenedFramework
{
    ImmutableArray<DecodedArchivedEvent<FrameworkEvent>> Acts { get; }
}

[Obsolete("Use SelectionArchive.")]
public interface OpenedSelection
{
    Selection Selection { get; }
}

#pragma warning disable CS0618 // The archives implement their obsolete names.
public sealed partial class AuctionArchive : OpenedAuction;

public sealed partial class ExpertDrawArchive : OpenedDraw;

public sealed partial class FrameworkArchive : OpenedFramework;

public sealed partial class SelectionArchive : OpenedSelection;
#pragma warning restore CS0618
