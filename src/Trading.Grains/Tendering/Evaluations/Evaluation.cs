using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The state of one lot's evaluation. No score sheet is opened until every member has submitted a sealed one, and only
/// complete sheets produce a ranking. The stage is not stored but derived from the members' progress.
/// </summary>
public sealed partial record Evaluation(CommitteeFormed Formed)
{
    /// <summary>The committee's seats, numbered from 1. Each holds a member and that member's work.</summary>
    public ImmutableArray<Seat> Seats { get; init; } =
        [.. Formed.Members.Select((member, index) => new Seat(index + 1, member, Formed.At))];

    /// <summary>The members who were replaced, oldest first.</summary>
    public ImmutableArray<ReplacedMember> FormerMembers { get; init; } = [];

    /// <summary>The history of the members' presence, oldest first.</summary>
    public ImmutableArray<PresenceEntry> Presence { get; init; } = [];

    /// <summary>The chair's seat number; null before the election and after the chair is replaced.</summary>
    public int? Leader { get; init; }

    /// <summary>
    /// The state of the election of the committee's chair (推举组长): the current round and, if the vote is being repeated,
    /// the reason.
    /// </summary>
    public Election Election { get; init; } = Election.First;

    public ImmutableArray<Clarification> Clarifications { get; init; } = [];

    /// <summary>The invited bidders' demonstrations, in the order of the invitations.</summary>
    public ImmutableArray<Demonstration> Demonstrations { get; init; } = [];

    /// <summary>The score changes made after the sheets were opened, oldest first.</summary>
    public ImmutableArray<Amendment> Amendments { get; init; } = [];

    /// <summary>The event that closed the preliminary review; null while the review is open.</summary>
    public ReviewClosed? Review { get; init; }

    /// <summary>
    /// The committee's decision on the first envelopes of a two-envelope tender (双信封). Null until the committee has
    /// decided, and always null if the lot has only one opening.
    /// </summary>
    public FirstEnvelope? First { get; init; }

    /// <summary>The negotiation or consultation (谈判, 磋商); null if the method has none.</summary>
    public Talks? Talks { get; init; }

    /// <summary>
    /// Whether the suppliers' final offers must stay hidden even though they have been decrypted. They are hidden while
    /// a replacement committee member has yet to submit scores.
    /// </summary>
    internal bool HidesLastOffers => Talks?.Opened is not null && IsMarked && IsScored && Seats.Any(seat => seat.Sheet is null);

    /// <summary>
    /// The findings produced outside the committee, such as by bid checking, in the order in which they were recorded.
    /// </summary>
    public ImmutableArray<EvaluationFinding> Recorded { get; init; } = [];

    /// <summary>
    /// The latest recorded alerts from outside the committee, such as collusion indicators. Null until alerts are first
    /// recorded, and in evaluations created by earlier software releases.
    /// </summary>
    public ImmutableArray<ExternalAlert>? External { get; init; }

    public ImmutableArray<ReportFinding> ClosedAlerts { get; init; } = [];

    /// <summary>The decisions on proposed price corrections, oldest first.</summary>
    public ImmutableArray<CorrectionDecided> Decisions { get; init; } = [];

    /// <summary>
    /// The members' votes on motions that have no majority yet. Votes on bid checking lapse when the stage changes, and
    /// all lapse when a member is replaced.
    /// </summary>
    public ImmutableArray<MotionSupported> MotionVotes { get; init; } = [];

    /// <summary>The votes that carried the latest motion on each price correction.</summary>
    internal ImmutableArray<MotionSupported> CorrectionVotes { get; init; } = [];

    /// <summary>The carried motions about members' acts, oldest first.</summary>
    internal ImmutableArray<MotionCarried> Carried { get; init; } = [];

    /// <summary>The reports from which a majority dissented, oldest first.</summary>
    internal ImmutableArray<ReportDiscarded> Discarded { get; init; } = [];

    /// <summary>Every mask that a member made or proposed, oldest first.</summary>
    internal ImmutableArray<PageCovered> Masks { get; init; } = [];

    /// <summary>The appointments of experts who were not drawn, oldest first.</summary>
    internal ImmutableArray<DirectAppointment> Appointments { get; init; } = Formed.Direct is { } direct ? [direct] : [];

    /// <summary>The replacements of members who had scored or seen the ranking, oldest first.</summary>
    internal ImmutableArray<LateReplacement> Replacements { get; init; } = [];

    /// <summary>The values that a majority of members established for the evaluation method.</summary>
    public ImmutableArray<MethodFigure> Figures { get; init; } = [];

    /// <summary>The rejections of the first closed review of the prices; null before it, or without a step method.</summary>
    public ImmutableArray<Rejection>? FirstRejections { get; init; }

    /// <summary>The last answer to each finding, by its id.</summary>
    public ImmutableSortedDictionary<string, FindingAnswered> Answers { get; init; } =
        ImmutableSortedDictionary.Create<string, FindingAnswered>(StringComparer.Ordinal);

    public ReportFiled? Report { get; init; }

    public bool IsCompleted { get; init; }

    /// <summary>The latest fee schedule (评审费发放表); null if none was entered.</summary>
    public FeesNoted? Fees { get; init; }

    /// <summary>The edition of the rules that the committee follows, which replay also uses.</summary>
    public int Edition => Formed.Edition ?? 1;

    internal CommitteeSwitches Rules => new(Edition);

    /// <summary>The version of the committee rules that applies to newly formed committees.</summary>
    public const int LatestEdition = CommitteeSwitches.CurrentEdition;

    /// <summary>When the present stage began.</summary>
    public DateTimeOffset Since { get; init; } = Formed.At;

    /// <summary>
    /// Whether members score bids without knowing the bidders. If so, the preliminary review comes after the scoring,
    /// because it needs the bidders' names.
    /// </summary>
    public bool IsBlind => Formed.Blinding is not null;

    /// <summary>
    /// Which bidder was behind each anonymous code used in blind scoring; empty until the score sheets are revealed.
    /// </summary>
    public ImmutableArray<BlindCode> Unblinded { get; init; } = [];

    /// <summary>
    /// The orders in which bids were shown when they were shuffled separately for each criterion (逐项暗评), with one entry
    /// per disclosed shuffling key. Empty until a key is disclosed, or if all criteria share one order.
    /// </summary>
    public ImmutableArray<BlindOrder> Orders { get; init; } = [];

    /// <summary>
    /// The keys from which anonymous bid codes are derived. The first was created with the committee, and one is added
    /// for each member who joined after the bidders' names were disclosed.
    /// </summary>
    public ImmutableArray<Digest> BlindKeys => Formed.Blinding is { } key ? [key, .. LaterKeys] : [];

    private ImmutableArray<Digest> LaterKeys { get; init; } = [];

    /// <summary>The pages and files masked because they identify a bidder.</summary>
    public ImmutableArray<CoveredPage> Covered { get; init; } = [];

    /// <summary>
    /// The members' requests to reopen the preliminary review because of a new ground for rejection. Holds only the
    /// requests made since the review last closed.
    /// </summary>
    public ImmutableArray<ReviewQuestioned> Questioned { get; init; } = [];

    /// <summary>The votes that committee members cast to declare a score abnormally high or low.</summary>
    public ImmutableArray<ScoreFoundAbnormal> AbnormalVotes { get; init; } = [];

    /// <summary>The messages that the supervisor sent to the committee, oldest first.</summary>
    public ImmutableArray<CommitteeAddressed> Addressed { get; init; } = [];

    /// <summary>The members' discussion, oldest first.</summary>
    public ImmutableArray<DiscussionMessage> Messages { get; init; } = [];

    /// <summary>The id of the committee's session key, to which score sheets are encrypted.</summary>
    public Digest SessionKey => SignedStatementVerifier.IdOf(Formed.Session.Certificate);

    /// <summary>Whether members score the bids; false if the ranking is by price alone.</summary>
    public bool IsMarked { get; init; } = true;

    /// <summary>
    /// Whether some criteria of a blind evaluation (暗标) are scored only after the bidders' names are revealed. These
    /// are the criteria that need the bids' commercial documents.
    /// </summary>
    public bool HasNamedItems { get; init; }

    /// <summary>Whether blind scoring is in progress, by all members or by a replacement.</summary>
    public bool MarksBlind => IsBlind && Seats.Any(seat => (HasFinalBlindSheet ? seat.Blind : seat.Sheet) is null);

    /// <summary>
    /// The committee members whose score sheets are not yet submitted, or are submitted but still sealed.
    /// </summary>
    public IEnumerable<Seat> Awaited => Seats.Where(seat => (MarksBlind && HasFinalBlindSheet ? seat.Blind : seat.Sheet) is null);

    /// <summary>
    /// Whether the member's earlier score for this bid is kept. When a rejected bid is readmitted, members score only
    /// that bid and keep their other scores.
    /// </summary>
    internal bool IsMarkedBy(Seat seat, PartyId bidder) =>
        Stage == EvaluationStage.Scoring && seat.Kept?.Contains(bidder.Value, StringComparison.Ordinal) == true;

    /// <summary>
    /// Whether scores given while the bidders are anonymous go on a separate score sheet. That sheet cannot change once
    /// the bidders' names are disclosed. True for blind evaluations under version 8 or later of the committee rules
    /// (<c>Edition</c>).
    /// </summary>
    internal bool HasFinalBlindSheet => IsBlind && Rules.HasFinalBlindSheet;

    /// <summary>Whether there is anything to rank: compliant bids with sufficient competition.</summary>
    public bool IsScored => Review is not ({ Conforming: 0 } or { Competition.IsSufficient: false }) && Talks is not { AreTooFew: true };

    public EvaluationStage Stage
    {
        get
        {
            if (IsCompleted)
            {
                return EvaluationStage.Completed;
            }

            if (Seats.Any(seat => seat.Declared is not { HasInterest: false }))
            {
                return EvaluationStage.Recusal;
            }

            if (First is { ArePricesOpen: false })
            {
                return EvaluationStage.PriceOpening;
            }

            if (Review is null && !MarksBlind)
            {
                return EvaluationStage.Review;
            }

            if (IsScored && Talks is { IsClosed: false })
            {
                return Talks.Called is null ? EvaluationStage.Talks : EvaluationStage.LastOffers;
            }

            if (MarksBlind)
            {
                return EvaluationStage.Scoring;
            }

            var awaitsScoreSheets = IsScored
                && IsMarked
                && (HasNamedItems || !HasFinalBlindSheet)
                && Seats.Any(seat => seat.Sheet is null);
            if (awaitsScoreSheets)
            {
                return EvaluationStage.Scoring;
            }

            if (Review is null)
            {
                return EvaluationStage.Review;
            }

            if (IsScored && Talks is { Opened: null })
            {
                return EvaluationStage.OfferRelease;
            }

            if (Report is null)
            {
                return EvaluationStage.Summary;
            }

            return EvaluationStage.Signing;
        }
    }

    /// <summary>The total time for which the signing period was suspended.</summary>
    public TimeSpan SigningPaused { get; init; }

    /// <summary>Resumes after a suspension, restoring the time that bidders and members had left.</summary>
    internal Evaluation Resume(DateTimeOffset suspendedAt, DateTimeOffset lifted) => this with
    {
        Clarifications =
        [
            .. Clarifications.Select(one => one.Answered is null && one.Asked.Until > suspendedAt
                ? one with { Asked = one.Asked with { Until = one.Asked.Until + (lifted - suspendedAt) } } : one),
        ],
        Talks = Talks?.Resume(suspendedAt, lifted, Stage == EvaluationStage.OfferRelease),
        SigningPaused = Report is null ? TimeSpan.Zero : SigningPaused + (lifted - suspendedAt),
    };

    /// <summary>
    /// Applies an event's change. Resets the stage's start time if the stage changed, and the signing if the report did.
    /// </summary>
    internal Evaluation After(LotEvent e, Func<Evaluation, Evaluation> change)
    {
        var after = change(this);
        if (Rules.SignaturesEndWithReport && !ReferenceEquals(after.Report, Report))
        {
            after = after with
            {
                Seats = [.. after.Seats.Select(seat => seat with { Signed = null, Silence = null })],
                SigningPaused = TimeSpan.Zero,
            };
        }

        // A member must not be able to end a vote against its own act by moving on to the next stage.
        var keepsVotes = after.Stage is not (EvaluationStage.Recusal or EvaluationStage.Completed);
        return after.Stage == Stage ? after : after with
        {
            Since = e.At, MotionVotes = after.MotionVotes.RemoveAll(one => !keepsVotes || one.Motion.Act is null),
        };
    }

    /// <summary>Whether the bidder was asked for a clarification, and has answered or let its time pass.</summary>
    internal bool HasHeard(PartyId bidder, DateTimeOffset now) =>
        Clarifications.Any(one => !one.IsVoid && one.Asked.Bidder == bidder && one.IsOver(now));
}

/// <summary>
/// The committee's decision on the first (non-price) envelopes of a two-envelope tender: its review, its report and
/// each member's signature or dissent.
/// </summary>
/// <param name="Seats">
/// The committee's seats when the first envelopes were decided, each with its member's response to the report.
/// </param>
public sealed record FirstEnvelope(ReviewClosed Review, ReportFiled Report, ImmutableArray<Seat> Seats)
{
    /// <summary>Whether the second (price) envelopes have been opened and that opening's record confirmed.</summary>
    public bool ArePricesOpen { get; init; }
}

/// <summary>A committee seat and its member's work.</summary>
/// <param name="Number">The number that identifies the member in scores, votes and reasons.</param>
/// <param name="Since">When the member was appointed.</param>
public sealed record Seat(int Number, CommitteeMember Member, DateTimeOffset Since)
{
    public InterestDeclared? Declared { get; init; }

    /// <summary>
    /// This member's latest vote in the election of the chair, given as the chosen member's seat number.
    /// </summary>
    public int? Vote { get; init; }

    /// <summary>The number of votes that this member has cast on motions.</summary>
    public int MotionVotes { get; init; }

    /// <summary>The member's latest entry for each value that the evaluation method asked for.</summary>
    public ImmutableArray<MethodFigure> Figures { get; init; } = [];

    public BidsReviewed? Reviewed { get; init; }

    /// <summary>
    /// The member's previous preliminary review, kept as a starting point after the review is reopened.
    /// </summary>
    public BidsReviewed? ReviewedBefore { get; init; }

    /// <summary>The member's sealed score sheet.</summary>
    public SheetCommitted? Committed { get; init; }

    /// <summary>
    /// The member's corrections to their submitted score sheet that are still encrypted, oldest first.
    /// </summary>
    public ImmutableArray<ScoreCorrected> SealedCorrections { get; init; } = [];

    /// <summary>The corrections that the member made before the sheets were opened.</summary>
    public ImmutableArray<ScoreSheetCorrection> Corrections { get; init; } = [];

    /// <summary>The time from the start of scoring to the sheet's submission.</summary>
    public TimeSpan? MarkedIn { get; init; }

    /// <summary>The text of the member's current score sheet (marks/1); null until all sheets are opened.</summary>
    public string? Sheet { get; init; }

    /// <summary>
    /// The scores that the member gave while the bids were anonymous (暗标), as text in the marks/1 format. Set when the
    /// bidders' names are disclosed, and never changed afterwards. Null before then, or if the member has only one
    /// sheet for all scores.
    /// </summary>
    public string? Blind { get; init; }

    /// <summary>
    /// The member's earlier, already revealed score sheet, kept here while the member scores a bid that was readmitted.
    /// Null at other times. The earlier scores stay valid, because a member's work becomes void only if that member is
    /// replaced (招标投标法实施条例 第四十八条).
    /// </summary>
    public string? Kept { get; init; }

    /// <summary>
    /// The reasons that the member gave for scores, taken from the score sheets opened so far, oldest first. Bids that
    /// are scored blind are identified by their anonymous codes.
    /// </summary>
    public ImmutableArray<ScoreReason> Reasons { get; init; } = [];

    /// <summary>The texts of the member's opened score sheets.</summary>
    public IEnumerable<string> Sheets => new[] { Blind, Sheet }.OfType<string>();

    /// <summary>The start of the member's absence; null if present.</summary>
    public DateTimeOffset? AwaySince { get; init; }

    /// <summary>Null if no seats are booked.</summary>
    public Seating? Seating { get; init; }

    public DateTimeOffset SeatingSince { get; init; }

    /// <summary>When the current exception to presence was recorded; null if there is none.</summary>
    public DateTimeOffset? ExcusedAt { get; init; }

    public ReportSigned? Signed { get; init; }

    public SilenceNoted? Silence { get; init; }

    /// <summary>
    /// The places from which the committee member has connected. An entry is added each time the place changes.
    /// </summary>
    public ImmutableArray<PlaceNoted> Places { get; init; } = [];
}

/// <summary>A change that a member made to a score sheet after all sheets were opened.</summary>
/// <param name="Before">The score sheet's text before the change, in the marks/1 format.</param>
public sealed record Amendment(SheetAmended Event, string Before);

/// <summary>
/// The committee's request that a bidder clarify its bid, with the bidder's answer if one was received.
/// </summary>
public sealed record Clarification(ClarificationAsked Asked, ClarificationAnswered? Answered)
{
    /// <summary>Whether the request was overturned.</summary>
    internal bool IsOverturned { get; init; }

    /// <summary>Whether the bidder must be asked again, because the request was overturned and never answered.</summary>
    internal bool IsVoid => IsOverturned && Answered is null;

    public bool IsOver(DateTimeOffset now) => Answered is not null || now >= Asked.Until;
}
