using System.Collections.Immutable;
using Trading.Grains.KeptPapers;
using Trading.Grains.Origins;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Client.Messages;

/// <summary>Lists where each of a tender's commands was sent from (数据来源).</summary>
/// <param name="IsSealed">
/// True until a lot has been opened or has ended. During that time the origins are confidential and <c>Rows</c> is
/// empty.
/// </param>
/// <param name="Rows">The commands, oldest first.</param>
public sealed record TenderOrigins(bool IsSealed, ImmutableArray<OriginRow> Rows);

/// <summary>Files an uploaded document that was created outside the platform.</summary>
/// <param name="Project">
/// The project's name. Optional if the tender is registered here or already has a filed document.
/// </param>
/// <param name="Centre">The centre of a tender that is not registered here; null for the caller's centre.</param>
public sealed record PaperToKeep(PaperEntry Paper, string? Project = null, CentreId? Centre = null);

/// <summary>A manually filed document, as shown to the caller.</summary>
/// <param name="File">The file's SM3 digest.</param>
/// <param name="Original">
/// Details of the document's original; null if the file itself is the original, and in the public view.
/// </param>
/// <param name="Mistake">The reason why the document was marked as filed by mistake; null if it was not.</param>
public sealed record KeptPaperView(
    int Number,
    KeptKind Kind,
    string Title,
    Digest File,
    DateOnly Dated,
    LotId? Lot,
    DateTimeOffset KeptAt,
    bool IsPublic,
    PaperOriginal? Original,
    string? Mistake)
{
    public static ImmutableArray<KeptPaperView> AllOf(PaperFolder folder, IReadOnlyCollection<Actor> actors) =>
    [
        .. folder.ShownTo(actors).Select(one => new KeptPaperView(
            one.Number, one.Paper.Kind, one.Paper.Title, one.Paper.File, one.Paper.Dated, one.Paper.Lot, one.At, one.IsPublic,
            folder.ReaderOf(one, actors) is null ? null : one.Paper.Original, one.Withdrawn?.Reason)),
    ];
}
