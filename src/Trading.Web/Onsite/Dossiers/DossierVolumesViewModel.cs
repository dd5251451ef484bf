using System.Collections.Immutable;
using Trading.Grains.Dossiers;
using Trading.Web.Platform.Components;

namespace Trading.Web.Onsite.Dossiers;

/// <summary>
/// The view model of a lot's dossier: its main volume and supplementary volumes, with one page of the selected volume's
/// files.
/// </summary>
/// <param name="Shown">The selected volume or supplement; null if none exists yet.</param>
/// <param name="Address">Returns the page URL for a volume number.</param>
/// <param name="Source">The base API path of the lot's volumes; null if the viewer may not download files.</param>
/// <param name="MayCopy">Whether the viewer may download whole volumes.</param>
internal sealed record DossierVolumesViewModel(
    LotDossierView Lot, VolumeView? Shown, ImmutableArray<VolumeFile> Files, PaginationLinks Pages, Func<int, string> Address, string? Source, bool MayCopy)
{
    public const int FilesOfPage = 200;

    /// <param name="terms">
    /// The terms of the case under which an authority is viewing the dossier. They limit which files it may see. Null
    /// if the dossier is not viewed through such a case.
    /// </param>
    /// <param name="part">The volume number; null for the latest.</param>
    /// <param name="address">The URL of the lot's page.</param>
    public static async Task<DossierVolumesViewModel> Of(
        IDossierService dossiers,
        LotDossier lot,
        LotDossierView view,
        CaseTerms? terms,
        int? part,
        int page,
        string address,
        string? source,
        CancellationToken cancellation)
    {
        var volume = lot.Volume(part ?? 0) ?? lot.Volumes.LastOrDefault();
        var files = volume is null ? [] : VolumeFiles.Of((await dossiers.Open(volume, cancellation)).Manifest, terms).Files;
        var pages = Math.Max(1, (files.Length + FilesOfPage - 1) / FilesOfPage);
        page = Math.Clamp(page, 1, pages);
        return new DossierVolumesViewModel(
            view, volume is null ? null : view.Volumes[volume.Number - 1], [.. files.Skip((page - 1) * FilesOfPage).Take(FilesOfPage)],
            new PaginationLinks(other => FormattableString.Invariant($"{address}&part={volume?.Number}&at={other}"), page, pages),
            other => FormattableString.Invariant($"{address}&part={other}"), source, source is not null && terms?.Covers(path: null) != false);
    }
}
