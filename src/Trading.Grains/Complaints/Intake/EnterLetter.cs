using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Complaints;

/// <summary>
/// 登记来函: registers a paper complaint, one case per lot. If the centre registers it, the authority's time limits
/// start now; if the authority does, they start on the date of receipt.
/// </summary>
/// <param name="Matter">The subject of the complaint, set by the server; null if the tender or lot is unknown.</param>
/// <param name="Sender">The sender, if it is a registered party.</param>
/// <param name="SenderName">An unregistered sender's name; null if anonymous.</param>
/// <param name="ReceivedOn">The date on which the centre or the authority received the letter.</param>
/// <param name="PostedOn">The postmark date; null if delivered by hand.</param>
/// <param name="Summary">A summary of the letter.</param>
/// <param name="Scan">The scanned letter. The server fills in the file's type and size.</param>
[Act("登记投诉来函", "Registers a paper complaint and refers it to the authority.")]
[By(Role.Reception, Role.Supervisor)]
public sealed record EnterLetter(
    DateOnly ReceivedOn,
    string Summary,
    AnsweredFile Scan,
    PartyId? Sender = null,
    string? SenderName = null,
    DateOnly? PostedOn = null,
    ComplaintMatter? Matter = null)
    : LetterCommand
{
    private const int MaxNameLength = 100;

    internal override Decision<ComplaintEvent> Decide(Complaint complaint, CommandEnvelope<ComplaintCommand> act)
    {
        var today = BeijingDay.Of(act.ReceivedAt);
        if (Matter is null)
        {
            return ComplaintRefusal.MatterUnknown;
        }

        if (CentreRefusal.Check(Matter.Centre, act.Actor) is { } wrongCentre)
        {
            return wrongCentre;
        }

        if (!EnquiryRules.IsValidText(Summary))
        {
            return ComplaintRefusal.CaseTextMalformed;
        }

        var isNameMalformed = SenderName is { } name
            && (string.IsNullOrWhiteSpace(name) || name.Length > MaxNameLength || name.Any(char.IsControl));
        if (isNameMalformed)
        {
            return ComplaintRefusal.CaseTextMalformed;
        }

        if (ReceivedOn > today || PostedOn > ReceivedOn)
        {
            return ComplaintRefusal.CaseDayImpossible;
        }

        if (AnswerFile.Check([new(Scan.Sm3, Scan.Name)], [new(Scan.Sm3, Scan.Size, Scan.Kind)]) is { } refusal)
        {
            return refusal;
        }

        var isAnonymous = Sender is null && SenderName is null;
        return new LetterEntered(ReceivedOn, Summary, Scan, Matter, Sender, PostedOn, isAnonymous, SenderName)
        {
            At = act.ReceivedAt, By = act.Actor,
        };
    }
}

/// <summary>A paper complaint reached the authority.</summary>
/// <param name="SenderName">
/// The name of an unregistered sender. It is stored as private data, so that it can be erased.
/// </param>
[Title("登记投诉来函", "Complaint letter recorded")]
[Visible(Visibility.Restricted)]
public sealed record LetterEntered(
    DateOnly ReceivedOn, string Summary, AnsweredFile Scan, ComplaintMatter Matter, PartyId? Sender, DateOnly? PostedOn, bool IsAnonymous,
    [property: Private] string? SenderName = null) : ComplaintEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Scan.Sm3];

    /// <summary>
    /// Opens the complaint case and sets when the authority counts as having received the letter. If the centre
    /// registered the letter, that is the time of this event. If the authority registered it, that is the stated date
    /// of receipt.
    /// </summary>
    internal override Complaint Evolve(Complaint complaint) => complaint with
    {
        Matter = Matter,
        Complainant = Sender,
        Received = By.Role == Role.Reception ? At : BeijingDay.StartOf(ReceivedOn).ToUniversalTime(),
        PostedOn = PostedOn ?? ReceivedOn,
        Letter = Scan.Sm3,
        IsAnonymous = IsAnonymous,
        Papers = [new CasePaper(CasePaperKind.Scan, By.Party, At, [.. Summary.Split('\n')], [], [Scan], null)],
    };
}
