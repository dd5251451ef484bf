using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>
/// The public view of a tender. It omits the journal position and stream version, which would reveal submissions.
/// </summary>
/// <param name="Changes">Number of visible changes; the version of this view.</param>
public sealed record TenderView(
    TenderId Id,
    string Name,
    PartyId Tenderee,
    PartyId? Agency,
    string RulePack,
    Role Desk,
    TenderDocuments? Documents,
    Digest? DocumentsSm3,
    string? Policy,
    Digest? PolicySm3,
    ScheduleView? Schedule,
    ImmutableArray<ComputedDeadline> Deadlines,
    ImmutableArray<LotView> Lots,
    long Changes)
{
    /// <summary>The legal rules for this tender, in the revision that applied when the tender was published.</summary>
    [JsonIgnore]
    public Law.RulePack Rules => Law.RulePacks.Of(RulePack, Deadlines.Select(one => one.Pack));

    /// <summary>
    /// Returns a copy of this public view that also includes the non-public bid openings that the caller may see.
    /// </summary>
    public TenderView With(IReadOnlyCollection<OwnOpening> openings) => openings.Count == 0 ? this : this with
    {
        // A user with several roles gets the most complete view.
        Lots = [
            .. Lots.Select(lot =>
                openings.Where(one => one.Lot == lot.Id).MaxBy(one =>
                    (one.Opening.Rows.Length, one.Opening.Rows.Count(row => row.Price is not null))) is not { } own
                    ? lot : lot with { Opening = own.Opening, Stage = TenderViews.PublicStage(own.Stage) })],
    };

    /// <summary>
    /// The key custodians named in the tender's opening policy, and whether each has proved possession of its private
    /// key.
    /// </summary>
    public ImmutableArray<CustodianView> Custodians { get; init; } = [];

    /// <summary>True if the organisation department can sign its handover in advance now; otherwise null.</summary>
    public bool? AcceptsAdvanceHandOver { get; init; }

    /// <summary>
    /// The <see cref="Deadlines"/> that were extended because public holidays were announced later, with their new
    /// times; null if there are none.
    /// </summary>
    public ImmutableArray<ComputedDeadline>? Lengthened { get; init; }

    /// <summary>The tender's suspensions (暂停), newest first.</summary>
    public ImmutableArray<StopView> Stops { get; init; } = [];

    /// <summary>
    /// Whether the deadline falls within a suspension, so that bids are accepted until a newly published deadline.
    /// </summary>
    public bool IsDeadlineSuspended { get; init; }

    /// <summary>The service outages that affected the tender, oldest first; null if there were none.</summary>
    public ImmutableArray<ServiceOutage>? Outages { get; init; }

    /// <summary>
    /// True if the bid opening is on hold because an outage may have kept bidders from meeting the deadline. The hold
    /// lasts until the tenderee extends the deadline or decides to keep it.
    /// </summary>
    public bool? IsDeadlineHeld { get; init; }

    /// <summary>
    /// Returns the last moment at which an extension to this deadline can be announced after an outage. A later
    /// announcement would leave bidders less than the minimum extra time.
    /// </summary>
    public static DateTimeOffset LatestExtensionTo(DateTimeOffset deadline) => deadline - TenderOutages.MinExtension;

    /// <summary>The tenderee's reason for keeping the bid deadline after an outage; null if it gave none.</summary>
    public string? DeadlineKeptReason { get; init; }

    /// <summary>The pauses that somebody has yet to end, except those within the evaluation; null if there are none.</summary>
    public ImmutableArray<ProcedurePause>? Pauses { get; init; }

    /// <inheritdoc cref="Tender.ResumesAt"/>
    public DateTimeOffset? ResumesAt { get; init; }

    /// <summary>The periods of bidding that database restores lost; null if there are none.</summary>
    public ImmutableArray<LostPeriod>? LostPeriods { get; init; }

    /// <summary>The centre's legal settings at publication, such as <c>question_days=5</c>; null for the defaults.</summary>
    public string? LawParameters { get; init; }

    /// <summary>The agency's mandate; null if none is in force.</summary>
    public Mandate? Mandate { get; init; }

    /// <summary>Whether the tenderee has delegated this power to its agency.</summary>
    public bool Delegates(MandatePower power) => Mandate?.Powers.Contains(power) == true;

    /// <summary>The trading centre that owns the tender; null for the installation's first centre.</summary>
    public CentreId? Centre { get; init; }

    /// <summary>Questions and written objections, as far as they are public.</summary>
    public EnquiriesView Enquiries { get; init; } = new(null, null, [], []);
}

/// <summary>A tender's suspension.</summary>
/// <param name="Notice">The reference number of the written notice that ordered the suspension.</param>
/// <param name="Lots">The suspended lots.</param>
/// <param name="Ends">
/// The time at which the suspension expires automatically; null if only the authority can lift it.
/// </param>
/// <param name="LiftedAt">The time at which the suspension ended; null while it is active.</param>
/// <param name="LiftedBy">
/// The reference number of the written notice that lifted the suspension; null if the suspension expired or is still
/// active.
/// </param>
public sealed record StopView(
    int Number, PartyId Authority, string Notice, string Reason, ImmutableArray<LotId> Lots, ImmutableArray<TenderPhase> Phases, DateTimeOffset OrderedAt,
    DateOnly? Until, DateTimeOffset? Ends, DateTimeOffset? LiftedAt, string? LiftedBy, ImmutableArray<MovedEnd> Moved)
{
    /// <summary>
    /// The SM3 digest of the file with the written suspension notice; null if none is attached. The notice's addressees
    /// can read the file.
    /// </summary>
    public Digest? File { get; init; }

    /// <summary>
    /// Whether this suspension is still in force and covers the given phase and lot. If the lot is null, only the phase
    /// must match.
    /// </summary>
    public bool Holds(LotId? lot, TenderPhase phase) => LiftedAt is null && Phases.Contains(phase) && (lot is not { } one || Lots.Contains(one));
}

/// <summary>The public view of a key custodian.</summary>
/// <param name="Test">
/// The latest encrypted challenge with which the custodian can prove possession of its key; null if none was requested.
/// </param>
/// <param name="AcceptedAt">
/// The time at which the custodian proved possession of its key; null if it has not done so.
/// </param>
public sealed record CustodianView(
    int Number, string Role, PartyId Party, string Name, CustodyTestSealed? Test, DateTimeOffset? AcceptedAt)
{
    /// <summary>
    /// The custodian's new signing key, if it has replaced the key named in the opening policy; otherwise null.
    /// </summary>
    public Digest? Key { get; init; }
}

/// <summary>The tender's current times, from the latest signed schedule (schedule/1).</summary>
public sealed record ScheduleView(
    int Number, Digest Sm3, DateTimeOffset Issued, DateTimeOffset SaleFrom, DateTimeOffset SaleTo, DateTimeOffset Deadline,
    DateTimeOffset Opening, int ReleaseWindowMinutes, string Place);

/// <summary>The public view of a lot. <see cref="Opening"/> is null until the lot's bid opening begins.</summary>
public sealed record LotView(
    LotId Id, string Name, Money Estimate, LotStage Stage, OpeningView? Opening, ResultView? Result)
{
    /// <summary>The opening of the first envelopes (第一信封开标); null until a second opening begins.</summary>
    public OpeningView? FirstOpening { get; init; }

    /// <summary>The bidders whose price envelopes are opened; null until decided, or with a single opening.</summary>
    public ImmutableArray<PartyId>? Admitted { get; init; }

    /// <summary>
    /// The deadline for objecting to the lot's failure or to a prequalification result; null until there is such an
    /// outcome, or if no deadline applies.
    /// </summary>
    public LegalTime? FailureObjectionsUntil { get; init; }

    /// <summary>The scheduled time of the second opening; null until announced.</summary>
    public DateTimeOffset? SecondOpening { get; init; }

    /// <summary>The new opening time after a suspension or postponement; null unless announced.</summary>
    public DateTimeOffset? NewOpening { get; init; }

    /// <summary>True if a suspension outlasted the opening time and the host has yet to announce a new one; otherwise null.</summary>
    public bool? AwaitsOpeningTime { get; init; }

    /// <summary>The reason for postponing the opening (推迟开标), or null.</summary>
    public string? Postponed { get; init; }

    /// <summary>The details of the lot's failure (流标); null unless it failed.</summary>
    public FailureView? Failure { get; init; }

    /// <summary>The preceding lot, such as the failed lot of a re-tender (重新招标); null for a first tender.</summary>
    public FollowedLot? Follows { get; init; }

    /// <summary>The details of the invitation to bid; null if any bidder may take part.</summary>
    public InvitationView? Invitation { get; init; }

    /// <summary>The announced site visits (踏勘现场) with their minutes, oldest first; null if there are none.</summary>
    public ImmutableArray<SiteVisit>? SiteVisits { get; init; }

    /// <summary>The shortlist; null unless the lot ended with one.</summary>
    public ShortlistView? Shortlist { get; init; }

    /// <summary>
    /// The waiting period for key custodians who are absent from the opening; null if nobody is being waited for.
    /// </summary>
    public CustodyWait? CustodyWait { get; init; }

    /// <summary>
    /// The upheld objections (异议成立) that the tenderee must still act on. Complaints are published separately, with
    /// their decisions.
    /// </summary>
    public ImmutableArray<UpheldMatter> Upheld { get; init; } = [];

    /// <summary>The recorded refusals to sign the contract (拒签合同).</summary>
    public ImmutableArray<ContractRefused> Refusals { get; init; } = [];

    /// <summary>Withdrawn results and awards, oldest first.</summary>
    public ImmutableArray<WithdrawalView> Withdrawals { get; init; } = [];

    /// <summary>The bid validity period (投标有效期); null before the notice.</summary>
    public ValidityView? Validity { get; init; }

    /// <summary>
    /// The award panel's decision reports (定标报告), oldest first, if evaluation and award are separate (评定分离); null
    /// before the first.
    /// </summary>
    public ImmutableArray<AwardDecided>? Decisions { get; init; }
}

/// <summary>Candidates, ranking and award, as far as they are public.</summary>
public sealed record ResultView(
    EvaluationResult? Evaluation, ImmutableArray<PartyId> Candidates, DateTimeOffset? PublishedAt, DateTimeOffset? Until, PartyId? Winner,
    Money? Price, DateTimeOffset? AwardedAt)
{
    /// <summary>
    /// The deadline for objecting to the result. Null until the result is published. Also null if the deadline cannot
    /// be computed, in which case objections are still accepted.
    /// </summary>
    public LegalTime? ObjectionsUntil { get; init; }

    /// <summary>The remaining candidates, best first. A draw may still reorder ties.</summary>
    public ImmutableArray<PartyId> Order { get; init; } = [];

    /// <summary>The candidates that are consortia.</summary>
    public ImmutableArray<OpenedConsortium> Consortia { get; init; } = [];

    /// <summary>The candidates that were passed over for the award, with the reasons.</summary>
    public ImmutableArray<PassedOverCandidate> PassedOver { get; init; } = [];

    /// <summary>The tie-break; null if no candidates are tied.</summary>
    public TiesView? Ties { get; init; }

    /// <summary>The details of the first-ranked candidate that the result notice publishes, or null.</summary>
    public ResultNotice? Notice { get; init; }

    /// <summary>
    /// The details about the candidates that were published in addition to the values read out at the opening; null if
    /// there are none.
    /// </summary>
    public ImmutableArray<CandidateDetails>? Details { get; init; }

    /// <summary>All suppliers that enter a framework agreement, in ranking order; null for other methods.</summary>
    public ImmutableArray<Shortlisted>? Entrants { get; init; }

    /// <summary>
    /// A comparison of the winning bid's terms with the contract's terms (合同与中标结果对照). Empty before the award. The
    /// contract's values appear once it is drafted.
    /// </summary>
    public ImmutableArray<ContractRow> ContractRows { get; init; } = [];

    /// <summary>The contract (合同), with its signatures and publication; null until it is drafted.</summary>
    public SigningView? Contract { get; init; }

    /// <summary>The date on which the contract was signed, online or on paper; null until it is signed.</summary>
    public DateOnly? ContractDay { get; init; }

    /// <summary>Distinguishes this award's contract from the lot's earlier contracts.</summary>
    public int ContractNumber { get; init; }

    /// <summary>The cancellation or termination of the contract, or null.</summary>
    public ContractEndNoted? ContractEnd { get; init; }

    /// <summary>The authority's decision that the signed contract remains in force, or null.</summary>
    public ContractKept? ContractKept { get; init; }

    /// <summary>
    /// The winner chosen by the award panel, if evaluation and award are separate (评定分离). Until the panel has chosen,
    /// the candidates are unranked.
    /// </summary>
    public PartyId? Chosen { get; init; }

    /// <summary>
    /// The ranked bidders that were skipped because they had reached their limit on lots (兼投不兼中); null if none had.
    /// </summary>
    public ImmutableArray<PartyId>? Skipped { get; init; }

    /// <summary>
    /// The time at which the result was announced again because the next candidate replaced the winner, or null.
    /// </summary>
    public DateTimeOffset? RenewedAt { get; init; }

    /// <summary>
    /// True if this lot's award candidates must be published again, because the result of another lot has changed them;
    /// otherwise null.
    /// </summary>
    public bool? IsOutdated { get; init; }

    /// <summary>The names of the committee's members (评审专家名单); null unless they have been published.</summary>
    public ImmutableArray<PublishedMember>? Committee { get; init; }
}

/// <summary>A contract's signatures and publication. The terms are in <see cref="ResultView.ContractRows"/>.</summary>
/// <param name="Number">The draft number.</param>
/// <param name="Price">The contract price (合同价).</param>
/// <param name="Signed">The parties that have signed the contract online.</param>
/// <param name="Day">The signing date; null until both parties have signed.</param>
/// <param name="TermsSm3">The signed SM3 of the terms' canonical JSON.</param>
/// <param name="Files">
/// The files with the contract's full text, which only the contracting parties and the supervisor may read.
/// </param>
/// <param name="Published">The public files; null until published.</param>
/// <param name="Withheld">The description of what was omitted from the published contract and why, or null.</param>
public sealed record SigningView(
    int Number, DateTimeOffset DraftedAt, Money Price, ImmutableArray<PartyId> Signed, DateOnly? Day, Digest TermsSm3,
    ImmutableArray<PublishedFile> Files, ImmutableArray<PublishedFile>? Published, string? Withheld, DateTimeOffset? PublishedAt);

public sealed record PassedOverCandidate(PartyId Party, string Reason, DateTimeOffset At)
{
    /// <inheritdoc cref="CandidatePassedOver.Proof"/>
    public GroundProof? Proof { get; init; }

    /// <summary>The legal ground for passing over the candidate; null in older events.</summary>
    public PassOverGround? Ground { get; init; }
}

/// <summary>The candidates that are tied (并列) after the evaluation, and how the tie is resolved.</summary>
/// <param name="Tied">The tied candidates.</param>
/// <param name="Order">All candidates in order, including those passed over; null while a draw is pending.</param>
/// <param name="Reason">The reason for the order; null if a draw decides.</param>
/// <param name="Draw">The draw, with the data to reproduce it, or null.</param>
public sealed record TiesView(
    ImmutableArray<PartyId> Tied, ImmutableArray<PartyId>? Order, string? Reason, DrawView? Draw)
{
    /// <summary>True if the tie was broken by the evaluation committee's vote; otherwise null.</summary>
    public bool? IsVoted { get; init; }
}
