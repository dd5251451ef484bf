using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.KeptPapers;

/// <summary>
/// Files a document created outside the platform: a scan (纸质资料), a tendering plan (招标计划) or tender documents published
/// in advance (提前公示的招标文件).
/// </summary>
/// <param name="Project">
/// The project's name; optional if the tender is registered here or already has a document.
/// </param>
/// <param name="Extension">The detected file type; <c>bin</c> if unknown.</param>
/// <param name="Centre">The tender's centre.</param>
/// <param name="Lots">The tender's lots; null if it is not registered here.</param>
[Act("保存招标投标资料", "Files a scanned document, or publishes a tender plan or advance tender documents.")]
[By(Role.Reception, Role.Organisation, Role.Attestation)]
public sealed record KeepPaper(PaperEntry Paper, string? Project, string Extension, CentreId? Centre, ImmutableArray<PaperLot>? Lots) : KeptPaperCommand
{
    internal override Decision<DocumentFilingEvent> Decide(PaperFolder folder, CommandEnvelope<KeptPaperCommand> act)
    {
        var centre = Lots is null && folder.Project is not null ? folder.Centre : Centre;
        var project = Project ?? folder.Project;
        if (!DocumentFilingRules.MayAccess(act.Actor.Role, Paper.Kind))
        {
            return DocumentFilingRefusal.KeptPaperRoleOther;
        }

        if (CentreRefusal.Check(centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (FindInvalidField(project) is { } field)
        {
            return DocumentFilingRefusal.KeptPaperTextWrong.With("field", field);
        }

        if (Paper.Dated > BeijingDay.Of(act.ReceivedAt))
        {
            return DocumentFilingRefusal.KeptPaperDayAhead;
        }

        if (Extension == "bin")
        {
            return DocumentFilingRefusal.KeptPaperFileUnknown;
        }

        if (Paper.Lot is { } lot && Lots?.All(one => one.Id != lot) == true)
        {
            return DocumentFilingRefusal.KeptPaperLotUnknown.With("lot", lot);
        }

        if (RevealsBiddersEarly(folder))
        {
            return DocumentFilingRefusal.KeptPaperBeforeOpening;
        }

        if (folder.Papers.FirstOrDefault(one =>
            one.Withdrawn is null && (one.Paper.File, one.Paper.Lot) == (Paper.File, Paper.Lot)) is { } same)
        {
            return DocumentFilingRefusal.KeptPaperTwice.With("number", same.Number);
        }

        if (folder.Papers.Length >= PaperFolder.MostPapers)
        {
            return DocumentFilingRefusal.TooManyKeptPapers;
        }

        return new PaperKept(
            folder.Papers.Length + 1, Paper, Extension, project!, centre) { At = act.ReceivedAt, By = act.Actor };
    }

    private string? FindInvalidField(string? project)
    {
        if (!PaperFolder.IsLine(project))
        {
            return "project";
        }

        if (!PaperFolder.IsLine(Paper.Title))
        {
            return "title";
        }

        if (Paper.Original is not { } original)
        {
            return null;
        }

        if (!PaperFolder.IsLine(original.ComparedBy))
        {
            return "compared_by";
        }

        if (!PaperFolder.IsLine(original.Place))
        {
            return "place";
        }

        return null;
    }

    /// <summary>
    /// Whether filing this document would reveal bidders before the bid opening. If the tender was run outside the
    /// platform, its bids count as opened once an opening record has been filed.
    /// </summary>
    private bool RevealsBiddersEarly(PaperFolder folder) =>
        Paper.Kind is KeptKind.Opening or KeptKind.Bid or KeptKind.Evaluation or KeptKind.Guarantee && (Lots is { } lots
            ? !lots.Where(lot => Paper.Lot is null || lot.Id == Paper.Lot).All(lot => lot.IsOpened)
            : Paper.Kind != KeptKind.Opening
                && !folder.Papers.Any(one =>
                    one is { Withdrawn: null, Paper.Kind: KeptKind.Opening }
                    && (one.Paper.Lot is null || one.Paper.Lot == Paper.Lot)));
}

/// <summary>A lot of a tender registered on this platform, and whether its bids have been opened.</summary>
public sealed record PaperLot(LotId Id, bool IsOpened);

[Title("保存招标投标资料", "Tender material stored")]
[Visible(Visibility.Restricted)]
public sealed record PaperKept(int Number, PaperEntry Paper, string Extension, string Project, CentreId? Centre) : DocumentFilingEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Paper.File];

    internal override PaperFolder Evolve(PaperFolder folder) =>
        folder with { Project = Project, Centre = Centre, Papers = folder.Papers.Add(new KeptPaper(Number, Paper, Extension, At, By)) };
}
