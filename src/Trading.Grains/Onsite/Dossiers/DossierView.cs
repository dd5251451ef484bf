using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>A tender's dossier as shown to attestation staff, supervisors and auditors.</summary>
/// <param name="KeptThrough">The last day of retention; null until every lot has ended and has a volume.</param>
/// <param name="Lots">The ended lots.</param>
public sealed record DossierView(TenderId Tender, string Name, DateOnly? KeptThrough, ImmutableArray<LotDossierView> Lots)
{
    public static DossierView Of(Dossier dossier, WorkingCalendar calendar) => new(dossier.Tender, dossier.Matter?.Name ?? "", dossier.KeptThrough(),
    [
        .. dossier.Lots.Select(lot => new LotDossierView(lot.Lot, lot.Name, lot.Ended, lot.MachineDay(), lot.Due(calendar), lot.Reminded, lot.Stock?.Missing,
        [
            .. lot.Volumes.Select(one => new VolumeView(
                one.Number, one.MadeAt, one.IsByMachine, one.Content.Sm3, one.Content.Files, one.Content.Bytes,
                one.Countersigned?.At)),
        ])),
    ]);
}

/// <summary>The dossier of one lot.</summary>
/// <param name="MachineDay">
/// The date on which the main volume is compiled automatically, unless staff compile it earlier.
/// </param>
/// <param name="Due">
/// The legal deadline for compiling the dossier; null if the working-day calendar does not reach that far.
/// </param>
/// <param name="Reminded">
/// When attestation staff were last reminded to compile the dossier, in days after the lot ended; 0 if they have not
/// been reminded.
/// </param>
/// <param name="Missing">
/// The required items that the dossier lacked at the last check; null until its first volume is compiled.
/// </param>
public sealed record LotDossierView(
    LotId Lot,
    string Name,
    DateOnly Ended,
    DateOnly MachineDay,
    DateOnly? Due,
    int Reminded,
    ImmutableArray<DossierGap>? Missing,
    ImmutableArray<VolumeView> Volumes);

/// <summary>A summary of a dossier's main volume or of a supplement.</summary>
/// <param name="Number">The volume's number: 1 for the main volume, 2 and above for supplements.</param>
/// <param name="Sm3">The SM3 digest of the volume's manifest (format dossier/1).</param>
/// <param name="CountersignedAt">When an attestation officer countersigned the volume; null until then.</param>
public sealed record VolumeView(int Number, DateTimeOffset MadeAt, bool IsByMachine, Digest Sm3, int Files, long Bytes, DateTimeOffset? CountersignedAt);

/// <summary>
/// The files of a dossier volume, numbered from 1. The same numbers identify the files in their URLs.
/// </summary>
/// <param name="Text">
/// The manifest text (format dossier/1) that an attestation officer countersigns; null when the volume is viewed under
/// an authority's access request.
/// </param>
/// <param name="Files">
/// The volume's files. Under an authority's access request, only the files that the request covers.
/// </param>
public sealed record VolumeFiles(string? Text, ImmutableArray<VolumeFile> Files)
{
    public static VolumeFiles Of(DossierRecord manifest, CaseTerms? terms = null) => new(
        terms is null ? manifest.ToText() : null,
        [
            .. manifest.Files.Select((file, index) => new VolumeFile(index + 1, file.Path, file.Size, file.Sm3))
                .Where(file => terms?.Covers(file.Path) != false)
        ]);
}

public sealed record VolumeFile(int Number, string Path, long Size, Digest Sm3);

/// <summary>An authority's request to access a dossier (an access case), with its access log.</summary>
/// <param name="Name">The tender's name.</param>
/// <param name="Dossier">The dossier; null once the case has ended.</param>
public sealed record CaseView(
    CaseId Id,
    string Name,
    CaseTerms Terms,
    DateTimeOffset OpenedAt,
    DateTimeOffset? ClosedAt,
    bool IsOpen,
    ImmutableArray<CaseLook> Looks,
    DossierView? Dossier)
{
    public static CaseView Of(AuthorityCase found, Dossier dossier, DateTimeOffset now, WorkingCalendar calendar) => new(
        found.Id, found.Opened!.Name, found.Opened.Terms, found.Opened.At, found.ClosedAt, found.IsOpenAt(now), [.. found.Looks],
        found.IsOpenAt(now) ? DossierView.Of(dossier, calendar) : null);
}

/// <summary>An entry in the list of authorities' requests to access dossiers.</summary>
/// <param name="Looks">The number of views and copies.</param>
public sealed record CaseRow(CaseId Id, string Name, CaseTerms Terms, DateTimeOffset OpenedAt, bool IsOpen, int Looks);
