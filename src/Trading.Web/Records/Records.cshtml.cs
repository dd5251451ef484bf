using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Grains.Auctions;
using Trading.Grains.Log;
using Trading.Grains.Records;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Log;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;

namespace Trading.Web.Records;

/// <summary>Lists the closed archives with their digests, and looks up a digest that the visitor enters.</summary>
internal sealed class ArchivesModel(
    INoticeIndex notices,
    IAuctionIndex auctions,
    ITenderArchives archives,
    IDrawArchives draws,
    ISelectionArchives selections,
    IPublicLog log) : PageModel
{
    /// <summary>The number of recently ended auctions listed beside the tenders.</summary>
    private const int AuctionsShown = 20;

    public PortalFilter Filter { get; private set; } = null!;

    public ClosedTenderPage Closed { get; private set; } = null!;

    public ImmutableArray<(ClosedTender Tender, StoredTenderArchive? Record)> Rows { get; private set; } = [];

    /// <summary>Finished auctions, each with its own archive, newest first.</summary>
    public ImmutableArray<AuctionRoom> Auctions { get; private set; } = [];

    /// <summary>The digest as entered; null before a search.</summary>
    public string? Typed { get; private set; }

    public Digest? Asked { get; private set; }

    /// <summary>
    /// The tender whose archive matches the digest that the visitor entered; null if there is none at this centre.
    /// </summary>
    public TenderId? Owner { get; private set; }

    /// <summary>
    /// A link to the expert draw or agency selection whose archive matches the digest that the visitor entered, if any.
    /// </summary>
    public (string Address, string Name)? Other { get; private set; }

    public Checkpoint Checkpoint { get; private set; } = null!;

    /// <summary>The number of checks that the verifier runs on an archive.</summary>
    public static int Checks => ArchiveVerifier.Checks.Length;

    public async Task OnGetAsync(CancellationToken cancellation)
    {
        Filter = PortalFilter.Read(Request.Query);
        Checkpoint = Checkpoint.Parse((await log.Checkpoint(cancellation)).Text);
        Closed = notices.FindClosed(Filter.Page);
        var rows = ImmutableArray.CreateBuilder<(ClosedTender, StoredTenderArchive?)>();
        foreach (var tender in Closed.Rows)
        {
            rows.Add((tender, await archives.Find(tender.Tender, restricted: false, cancellation)));
        }

        Rows = rows.ToImmutable();
        Auctions = [.. auctions.All.Where(room => room.Outcome is not null).OrderByDescending(room => room.Outcome!.At).Take(AuctionsShown)];
        Typed = Request.Query["digest"] is [{ Length: > 0 } text] ? text.Trim() : null;
        Asked = Typed is not null && Digest.TryParse(Typed.ToLowerInvariant(), out var digest) ? digest : null;
        Owner = Asked is { } asked ? await archives.OwnerOf(asked, cancellation) : null;
        Other = Asked is { } record && Owner is null ? await FindOtherOwner(record, cancellation) : null;
    }

    private async Task<(string Address, string Name)?> FindOtherOwner(Digest record, CancellationToken cancellation)
    {
        if (await draws.OwnerOf(record, cancellation) is { } draw)
        {
            return ($"/draws/{draw}", draw.Value);
        }

        if (await selections.OwnerOf(record, cancellation) is { } selection)
        {
            return ($"/selections/{selection}", selection.Value);
        }

        return null;
    }
}
