using System.Collections.Immutable;
using Trading.Client.Messages;
using Trading.Grains.Dossiers;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Client;

/// <summary>
/// Client methods for tender dossiers (the archived on-site records), and for authorities' access to them.
/// </summary>
public sealed partial class CentreClient
{
    /// <summary>Returns a tender's dossier. Its list of lots is empty until the first lot has ended.</summary>
    public Task<DossierView> Dossier(TenderId tender, CancellationToken cancellation = default) =>
        Send<DossierView>(HttpMethod.Get, $"api/dossiers/{tender}", null, cancellation);

    /// <summary>Returns the outstanding items of a finished lot's dossier.</summary>
    public Task<DossierTasks> DossierTasks(TenderId tender, LotId lot, CancellationToken cancellation = default) =>
        Send<DossierTasks>(HttpMethod.Get, $"api/dossiers/{tender}/lots/{lot}/tasks", null, cancellation);

    /// <summary>
    /// Compiles a lot's dossier volume, or a supplement to it, immediately. Called by the centre's attestation officer.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> MakeVolume(TenderId tender, LotId lot, CommandId? id = null, CancellationToken cancellation = default) =>
        PostCommand($"api/dossiers/{tender}/acts/make_volume", new VolumeRequest(lot), id, cancellation);

    /// <summary>Lists the files of a volume or supplement.</summary>
    public Task<VolumeFiles> VolumeFiles(TenderId tender, LotId lot, int number, CancellationToken cancellation = default) =>
        Send<VolumeFiles>(HttpMethod.Get, $"api/dossiers/{tender}/{VolumePath(lot, number)}/files", null, cancellation);

    /// <summary>
    /// Countersigns a dossier volume or supplement as the attestation officer, after checking that its manifest is a
    /// valid <c>dossier/1</c> statement.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public async Task<ActAnswer> CountersignVolume(TenderId tender, LotId lot, int number, CancellationToken cancellation = default)
    {
        var signed = Identity.Sign(DossierRecord.Parse((await VolumeFiles(tender, lot, number, cancellation)).Text!));
        return await PostCommand(
            $"api/dossiers/{tender}/acts/countersign_volume",
            new CountersignatureRequest(lot, number, signed.Signatures[0], Identity.Certificate.ToPem()),
            null,
            cancellation);
    }

    /// <summary>Supervisor or auditor: downloads a volume or supplement as a zip file.</summary>
    public Task<Stream> Volume(TenderId tender, LotId lot, int number, CancellationToken cancellation = default) =>
        Download($"api/dossiers/{tender}/{VolumePath(lot, number)}", cancellation);

    /// <summary>
    /// Opens a case that gives an authority access to a tender's dossier. Called by the centre's attestation officer.
    /// </summary>
    /// <exception cref="CentreRefusedException">The server refused the command.</exception>
    public Task<ActAnswer> OpenCase(CaseId number, CaseTerms terms, CancellationToken cancellation = default) =>
        PostCommand($"api/cases/{number}/acts/open_case", terms, null, cancellation);

    /// <summary>
    /// Lists the access cases that the caller may read, newest first. Each case gives an authority access to a tender's
    /// dossier.
    /// </summary>
    public Task<ImmutableArray<CaseRow>> Cases(CancellationToken cancellation = default) =>
        Send<ImmutableArray<CaseRow>>(HttpMethod.Get, "api/cases", null, cancellation);

    /// <summary>Returns one case of an authority's access to a dossier, with its access history.</summary>
    public Task<CaseView> Case(CaseId number, CancellationToken cancellation = default) =>
        Send<CaseView>(HttpMethod.Get, $"api/cases/{number}", null, cancellation);

    /// <summary>
    /// Downloads a copy of a dossier volume or supplement. The download is logged in the access history of the given
    /// case.
    /// </summary>
    public Task<Stream> Copy(CaseId of, LotId lot, int number, CancellationToken cancellation = default) =>
        Download($"api/cases/{of}/{VolumePath(lot, number)}", cancellation);

    /// <summary>
    /// Returns the centre's signed receipt for a downloaded dossier copy. <c>look</c> is the download's number in the
    /// case's access history.
    /// </summary>
    public Task<string> CopyReceipt(CaseId of, int look, CancellationToken cancellation = default) =>
        GetText(FormattableString.Invariant($"api/cases/{of}/looks/{look}/receipt"), cancellation);

    private static string VolumePath(LotId lot, int number) => FormattableString.Invariant($"lots/{lot}/volumes/{number}");
}
