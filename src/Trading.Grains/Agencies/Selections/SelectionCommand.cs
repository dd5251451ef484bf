using System.Collections.Immutable;
using Trading.Grains.Agencies;
using Trading.Grains.Draws;
using Trading.Grains.Outages;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Selections;

/// <summary>Base type of selection commands.</summary>
public abstract record SelectionCommand
{
    private SelectionCommand()
    {
    }

    /// <summary>The project owner publishes a request for an agency's service (发布需求).</summary>
    /// <param name="Centre">The responsible centre; null for the installation's first centre.</param>
    public sealed record PublishSelection(SelectionTerms Terms, CentreId? Centre = null) : SelectionCommand;

    /// <summary>
    /// The centre or the supervisor approves the selection's terms (审核、会签). If agencies submit encrypted quotes, the
    /// approver will hold one share of the key that decrypts them.
    /// </summary>
    /// <param name="Terms">Digest of the approved terms.</param>
    /// <param name="Certificate">
    /// The approver's encryption certificate, in PEM; null if the selection takes no quotes.
    /// </param>
    public sealed record ApproveSelection(Digest Terms, string? Certificate = null, SignedTerms? Signed = null) : SelectionCommand;

    /// <summary>
    /// Rejects the terms (退回), or lets the authority end a stalled selection. The reason is one line of 1 to 500
    /// characters.
    /// </summary>
    public sealed record ReturnSelection(string Reason) : SelectionCommand;

    /// <summary>An agency applies for the selection (报名), or replaces its earlier quote.</summary>
    /// <param name="Certificate">The quote's signing certificate, PEM, or null.</param>
    /// <param name="Standing">Set by the server: the agency's current status.</param>
    /// <param name="Quote">The sealed quote, if quotes are required.</param>
    public sealed record EnterSelection(string? Certificate, AgencyStanding? Standing, SealedQuote? Quote) : SelectionCommand;

    /// <summary>An agency withdraws its application before the deadline (撤回报名).</summary>
    public sealed record LeaveSelection : SelectionCommand;

    /// <summary>The system closes applications and records each applicant's status.</summary>
    public sealed record CloseEntries(ImmutableArray<AgencyStanding> Standings) : SelectionCommand;

    /// <summary>Submits one party's step in the three-round random draw of agencies.</summary>
    public sealed record TakeRound(DrawCommand Step) : SelectionCommand;

    /// <summary>
    /// One of the two key holders submits its key share for each sealed quote, so that the quotes can be decrypted
    /// (启封报价). The shares are ordered by the agencies' codes.
    /// </summary>
    public sealed record ReleaseQuotes(ImmutableArray<string> Halves) : SelectionCommand;

    /// <summary>The system records the quotes decrypted with both key shares.</summary>
    public sealed record OpenQuotes(ImmutableArray<OpenedQuote> Quotes) : SelectionCommand;

    /// <summary>The owner chooses an agency from the short list on merit (择优), and gives a reason.</summary>
    public sealed record ChooseAgency(PartyId Party, string Reason) : SelectionCommand;

    /// <summary>The selected agency accepts (确认中选) within the period that the notice states.</summary>
    public sealed record AcceptSelection : SelectionCommand;

    /// <summary>The centre or the supervisor approves the next sealed printout (密封打印) of the result.</summary>
    /// <param name="Printer">The encryption certificate, in PEM, of the computer that prints the result.</param>
    /// <param name="Reason">
    /// The reason for a reprint, required to start one. It is public, and must be one line of up to 500 characters.
    /// </param>
    public sealed record PrintSelectionLetter(string Printer, string? Reason = null) : SelectionCommand;

    /// <summary>
    /// Records the status of one copy of the sealed letter that contains the result: printing, printed or failed.
    /// </summary>
    /// <param name="Text">The cause of a failure: one public line of up to 500 characters.</param>
    public sealed record NoteSelectionLetter(int Number, LetterStep Step, string? Text = null) : SelectionCommand;

    /// <summary>Records the recipient of a sealed printout (交出密封函).</summary>
    /// <param name="To">The recipient: one line of up to 500 characters, which is public.</param>
    public sealed record HandOverSelectionLetter(int Number, string To) : SelectionCommand;

    /// <summary>The owner records the contract at the selected price (登记合同).</summary>
    public sealed record RecordContract(Digest Document) : SelectionCommand;

    /// <summary>The selected agency confirms the recorded contract (确认合同).</summary>
    public sealed record ConfirmContract(Digest Document) : SelectionCommand;

    /// <summary>
    /// The selected agency declines (放弃中选). It loses credit points and is replaced by the next candidate.
    /// </summary>
    public sealed record DeclineSelection(string Reason) : SelectionCommand;

    /// <summary>
    /// The owner treats the agency as having declined (视为放弃中选), because it did not respond or confirm the contract in
    /// time.
    /// </summary>
    /// <param name="Reason">The reason for replacing the agency: one line of 1 to 500 characters.</param>
    public sealed record PassOverAgency(string Reason) : SelectionCommand;

    /// <summary>The agency, or else the owner, reports that the service is complete (报告服务完成).</summary>
    public sealed record ReportService(string? Words = null) : SelectionCommand;

    /// <summary>
    /// Rates the agency's service (服务评价). Sent by the project owner or, after the rating deadline, by the system with a
    /// default rating.
    /// </summary>
    public sealed record RateService(AgencyRating Rating) : SelectionCommand;

    /// <summary>Suspends the selection (暂停), because the authority suspended the related tender.</summary>
    /// <param name="Stop">The suspension's number in the tender.</param>
    /// <param name="Notice">The document number of the written suspension notice.</param>
    public sealed record HoldSelection(int Stop, string Notice) : SelectionCommand;

    /// <summary>Resumes the selection (恢复) after the tender's suspension has ended.</summary>
    public sealed record ResumeSelection(int Stop) : SelectionCommand;

    /// <summary>
    /// Extends the deadline for applications or for the current draw round, to make up for a service outage.
    /// </summary>
    public sealed record InterruptSelection(ServiceOutage Outage) : SelectionCommand;

    /// <summary>Announces when the time limits that an outage stopped start again.</summary>
    /// <param name="From">A time in working hours; null for the earliest allowed.</param>
    public sealed record AnnounceSelectionResumption(DateTimeOffset? From = null) : SelectionCommand;

    /// <summary>An applicant files a complaint (投诉) about the selection.</summary>
    public sealed record MakeComplaint(string Text) : SelectionCommand;

    /// <summary>
    /// The supervisor decides a complaint. A complaint upheld before the contract is confirmed voids the selection's
    /// result.
    /// </summary>
    public sealed record DecideComplaint(int Number, bool IsUpheld, string Reason) : SelectionCommand;
}

/// <summary>A stored sealed quote.</summary>
/// <param name="File">The SM3 digest of the sealed file.</param>
/// <param name="Header">The sealed file's header, in the bidseal/1 format.</param>
public sealed record SealedQuote(Digest File, string Header);

/// <summary>A decrypted quote.</summary>
/// <param name="Statement">
/// The signed quote in the quote/1 format; null if it could not be decrypted or is malformed.
/// </param>
/// <param name="Fault">The decryption error, or null.</param>
public sealed record OpenedQuote(PartyId Party, SignedText? Statement, string? Fault = null);
