using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Dossiers;

/// <summary>
/// Registers an authority's request to access a dossier (登记调阅). The caller sends the terms; the server adds the tender,
/// scan and reader details.
/// </summary>
/// <param name="Name">The tender's name.</param>
/// <param name="Centre">The tender's centre.</param>
/// <param name="Scan">The scan of the authority's written request; null if the caller has not uploaded it.</param>
/// <param name="Reader">
/// The party kind of the authority named in <c>Terms.Reader</c>; null if that party is not registered.
/// </param>
[Act("登记调阅", "Opens an access case for an authority with a written request to view a tender's dossier.", IsFinal = true)]
[By(Role.Attestation)]
public sealed record OpenCase(CaseTerms Terms, string Name, CentreId? Centre, AnswerFile? Scan, PartyKind? Reader = null) : CaseCommand
{
    private static readonly ImmutableArray<string> ScanKinds = ["pdf", "ofd", "png", "jpg"];

    internal override Decision<CaseEvent> Decide(AuthorityCase state, CommandEnvelope<CaseCommand> act)
    {
        var refusal = CheckRequest(state, act);
        var terms = Terms with
        {
            Folders = Terms.Folders is { IsDefaultOrEmpty: false } some ? [.. some.Distinct().Order()] : null,
        };
        if (refusal is not null)
        {
            return refusal;
        }

        return new CaseOpened(terms, Name, Centre, Scan!.Kind) { At = act.ReceivedAt, By = act.Actor };
    }

    private Refusal? CheckRequest(AuthorityCase state, CommandEnvelope<CaseCommand> act)
    {
        var today = BeijingDay.Of(act.ReceivedAt);
        if (act.Actor.Role != Role.Attestation)
        {
            return DossierRefusal.DossierRoleOther;
        }

        if (CentreRefusal.Check(Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (state.Opened is not null)
        {
            return DossierRefusal.CaseNumberTaken;
        }

        if (!DossierSchedule.Clock.IsInForceOn(today))
        {
            return DossierRefusal.CaseBeforeLaw;
        }

        var hasScannedDocument = IsLine(Terms.Paper)
            && Scan is { Size: > 0 and <= AnswerFile.MaximumBytes }
            && ScanKinds.Contains(Scan.Kind);
        if (!hasScannedDocument)
        {
            return DossierRefusal.CaseWithoutPaper;
        }

        if (!IsLine(Terms.Authority) || !IsLine(Terms.Purpose, AuthorityCase.PurposeCharacters))
        {
            return DossierRefusal.CaseUnexplained;
        }

        var namesTwoOfficers = IsLine(Terms.Officer)
            && IsLine(Terms.SecondOfficer)
            && Terms.Officer != Terms.SecondOfficer;
        if (!namesTwoOfficers)
        {
            return DossierRefusal.CaseOfficersWrong;
        }

        if (Terms.Until < today || Terms.Until > today.AddDays(AuthorityCase.LongestDays))
        {
            return DossierRefusal.CaseEndWrong;
        }

        if (Terms.Reader is not null && Reader is not (PartyKind.Supervisor or PartyKind.Auditor))
        {
            return DossierRefusal.CaseReaderWrong;
        }

        return null;
    }

    /// <summary>
    /// Whether the text is short enough and has a valid format for use as one line of a signed receipt.
    /// </summary>
    private static bool IsLine(string? text, int maxLength = AuthorityCase.NameCharacters) => text?.Length <= maxLength && RecordForm.IsParagraph(text);
}

/// <summary>An authority's request to access a dossier was registered.</summary>
/// <param name="Name">The tender's name.</param>
/// <param name="ScanKind">The file type of the scanned request, such as <c>pdf</c> or <c>png</c>.</param>
[Title("登记调阅", "Authority's access case opened")]
[Visible(Visibility.Restricted)]
public sealed record CaseOpened(CaseTerms Terms, string Name, CentreId? Centre, string ScanKind) : CaseEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => Terms.Scan is { } file ? [file] : [];

    internal override AuthorityCase Evolve(AuthorityCase state) => state with { Opened = this };
}
