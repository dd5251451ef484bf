using System.Collections.Immutable;
using Trading.Evaluation.Clearing;
using Trading.Grains.Clearings;
using Trading.Grains.Evaluations;
using Trading.Grains.Journal;
using Trading.Grains.Outages;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The state of one lot, built from its events.</summary>
public sealed record Lot
{
    public required LotPlan Plan { get; init; }

    /// <summary>The lot's terms from the tender documents; null until the notice is published.</summary>
    public LotTerms? Terms { get; init; }

    /// <summary>The latest request for a draw of experts; null if there is none.</summary>
    public DrawRequest? DrawRequest { get; init; }

    public LotStage Stage { get; init; }

    /// <summary>The invitees, if bidding is restricted.</summary>
    public Invitation Invitation { get; init; } = new();

    /// <summary>The announced site visits (踏勘现场), oldest first; null if there are none.</summary>
    public ImmutableArray<SiteVisit>? SiteVisits { get; init; }

    /// <summary>The companies that attended a site visit; empty in views that may not show them.</summary>
    public ImmutableList<SiteAttendance> SiteAttendances { get; init; } = [];

    /// <summary>The last version of every bidder's bid, withdrawn ones included.</summary>
    public ImmutableDictionary<PartyId, Bid> Bids { get; init; } = ImmutableDictionary<PartyId, Bid>.Empty;

    /// <summary>
    /// For each bidder, the digest of the amended tender documents that it last acknowledged, whether or not it has
    /// submitted a bid.
    /// </summary>
    public ImmutableDictionary<PartyId, Digest> Confirmed { get; init; } = ImmutableDictionary<PartyId, Digest>.Empty;

    /// <summary>The event that closed bidding and froze the list of active bids; null until the deadline.</summary>
    public BiddingClosed? Closed { get; init; }

    public ImmutableSortedDictionary<int, LiveSetSigned> LiveSetSignatures { get; init; } =
        ImmutableSortedDictionary<int, LiveSetSigned>.Empty;

    /// <summary>The lot's failure; null unless it failed.</summary>
    public LotFailed? Failed { get; init; }

    /// <summary>The latest opening; null until one begins.</summary>
    public Opening? Opening { get; init; }

    /// <summary>The opening of the first envelopes (第一信封开标); null until a second opening begins.</summary>
    public Opening? FirstOpening { get; init; }

    /// <summary>
    /// The keys that shuffle the anonymous bids into a different order for each scoring criterion (逐项暗评). Null until
    /// the bid opening begins, or if the tender documents do not require this.
    /// </summary>
    public BlindKeys? BlindKeys { get; init; }

    /// <summary>
    /// In a two-envelope tender, the result of the first evaluation, which lists the bidders whose price envelopes are
    /// opened. Null until then, and for lots with a single opening.
    /// </summary>
    public FirstEnvelopeJudged? Admitted { get; init; }

    /// <summary>
    /// The time of the second-envelope opening or a rescheduled opening; null until the host announces it.
    /// </summary>
    public OpeningCalled? Called { get; init; }

    /// <summary>The latest bid checking reports; null if there are none or they are withheld.</summary>
    public BidsCleared? Cleared { get; init; }

    /// <summary>
    /// The changes that evaluation committees made to the column mapping of the bill of quantities, oldest first.
    /// </summary>
    public ImmutableArray<BillRemapped> Remappings { get; init; } = [];

    /// <summary>
    /// Price corrections carried over from an earlier run of bid checking, for bids whose bill of quantities could not
    /// be checked with the latest column mapping.
    /// </summary>
    public ImmutableArray<ContradictoryPrice> KeptCorrections { get; init; } = [];

    /// <summary>
    /// The bid price corrections for which an evaluation committee calculated the price itself, oldest first. A
    /// re-evaluation starts from these prices.
    /// </summary>
    public ImmutableArray<CorrectionDecided> Recalculations { get; init; } = [];

    /// <summary>
    /// The result of the purchaser's qualification check (资格审查) in government procurement. Null until the check is
    /// made, always null for works tenders, and null when the viewer may not see the result.
    /// </summary>
    public QualificationsChecked? Qualification { get; init; }

    /// <summary>
    /// The credit checks (信用查询), oldest first. Empty if no check was made or required, and in views that may not show
    /// them.
    /// </summary>
    public ImmutableArray<CreditLookedUp> Credit { get; init; } = [];

    /// <summary>The state of the lot's evaluation; null until the committee is formed.</summary>
    public Evaluations.Evaluation? Evaluation { get; init; }

    /// <summary>The evaluations superseded by a re-evaluation (重新评审), oldest first.</summary>
    public ImmutableArray<FormerEvaluation> Former { get; init; } = [];

    public Award Award { get; init; } = new();

    /// <summary>All recorded refunds, including those made before a re-evaluation.</summary>
    public ImmutableArray<RefundNoted> RefundNotes { get; init; } = [];

    /// <summary>Withdrawn results and awards, oldest first.</summary>
    public ImmutableArray<Withdrawal> Withdrawals { get; init; } = [];

    /// <summary>Every event in which a candidate was passed over, including those before a re-evaluation.</summary>
    public ImmutableArray<CandidatePassedOver> PassOvers { get; init; } = [];

    /// <summary>
    /// The events in which the winner or the top-ranked candidate was passed over. Tracked from rules revision 8 on.
    /// </summary>
    public ImmutableArray<CandidatePassedOver> LostLeaders { get; init; } = [];

    /// <summary>
    /// The times at which a candidate was passed over, or a result was withdrawn or annulled, with no evidence except
    /// the tenderee's own statement.
    /// </summary>
    public ImmutableArray<DateTimeOffset> UnprovenSteps { get; init; } = [];

    /// <summary>
    /// The hearings of allegations against bidders, oldest first; empty in views that may not show them.
    /// </summary>
    public ImmutableArray<Hearing> Hearings { get; init; } = [];

    /// <summary>The steps that were held for the supervisor, oldest first; empty in views that may not show them.</summary>
    public ImmutableArray<Hold> Holds { get; init; } = [];

    /// <summary>The time of the latest amendment that requires new bids, or null.</summary>
    public DateTimeOffset? NewBidsSince { get; init; }

    public ValidityExtensions Validity { get; init; } = new();

    /// <summary>The votes, recusals and decisions of the lot's award panels.</summary>
    public PanelHistory Panels { get; init; } = new(0, [], []);

    /// <summary>
    /// The number that distinguishes the current award's contract from the lot's earlier contracts. It normally equals
    /// the number of candidates passed over. If the contract of a withdrawn award already has that number, the next
    /// free number is used.
    /// </summary>
    public int ContractNumber => Enumerable.Range(Award.PassedOver.Length, Withdrawals.Length + 1).First(number =>
        !Withdrawals.Any(one => one is { ContractDay: not null, Cause: not WithdrawalCause.LotFailed } && one.ContractNumber == number));

    /// <summary>
    /// The decision that ended the lot. Null if the lot has not ended, and also if it failed because there were too few
    /// bids.
    /// </summary>
    public LotEnding? Ending { get; init; }

    /// <summary>
    /// All refusals to sign the contract (拒签合同), oldest first, including those before a re-evaluation.
    /// </summary>
    public ImmutableArray<ContractRefused> Refusals { get; init; } = [];

    /// <summary>The approval to use another procurement method (转为其他采购方式); null if there is none.</summary>
    public MethodChanged? Method { get; init; }

    /// <summary>The latest postponement of the opening (推迟开标), or null.</summary>
    public OpeningPostponed? Postponed { get; init; }

    /// <summary>The proposals and decisions on how to open the bids when key custodians are absent.</summary>
    public CustodyGap Gap { get; init; } = new();

    /// <summary>The outages that extend the lot's computed time limits.</summary>
    public ImmutableArray<RecordedOutage> Outages { get; init; } = [];

    /// <summary>The acts that bidders restored from their receipts, in that order.</summary>
    public ImmutableArray<RestoredAct> Restored { get; init; } = [];

    public LotId Id => Plan.Id;

    /// <summary>The lot's shortlist; null if it has none or has failed.</summary>
    public ShortlistDetermined? Shortlist => Failed is null ? Award.Shortlist : null;

    /// <summary>The active bids, ordered by the receive time of their latest version.</summary>
    public IEnumerable<Bid> LiveBids =>
        Bids.Values.Where(bid => !bid.IsWithdrawn).OrderBy(bid => bid.ReceivedAt).ThenBy(bid => bid.Bidder.Value, StringComparer.Ordinal);

    /// <summary>The bids in the current opening, each with only the parts being opened.</summary>
    public IEnumerable<Bid> BidsInOpening => BidsIn(Opening);

    /// <summary>
    /// Returns the bidder's bid, reduced to the parts that the current bid opening decrypts. Returns null if the bidder
    /// has no bid in this opening.
    /// </summary>
    public Bid? BidInOpening(PartyId bidder) => LiveBidOf(bidder) is { } bid ? AsOpened(bid, Opening) : null;

    /// <summary>The bid openings that have begun, oldest first. A two-envelope tender has up to two.</summary>
    public IEnumerable<Opening> Openings => new[] { FirstOpening, Opening }.OfType<Opening>();

    /// <summary>
    /// Whether the committee has admitted bidders and the opening of the price envelopes (第二信封) is next.
    /// </summary>
    public bool AwaitsSecondOpening => Admitted is not null && Opening is { Stage: OpeningStage.First };

    /// <summary>Returns the party's active bid, or null.</summary>
    public Bid? LiveBidOf(PartyId bidder) => Bids.TryGetValue(bidder, out var bid) && !bid.IsWithdrawn ? bid : null;

    /// <summary>
    /// Returns the bids included in an opening, in the order of <see cref="LiveBids"/>. Each bid contains only the
    /// parts decrypted at that opening.
    /// </summary>
    public IEnumerable<Bid> BidsIn(Opening? opening) => LiveBids.Select(bid => AsOpened(bid, opening)).OfType<Bid>();

    /// <summary>Whether the committee let a bid's price envelope be opened.</summary>
    public bool IsAdmitted(PartyId bidder) => Admitted?.Bidders.Contains(bidder) == true;

    /// <summary>Returns the decryption result of each part of a bidder's bid, across all openings so far.</summary>
    public IEnumerable<PartVerdict> PartsFound(PartyId bidder) =>
        from opening in Openings
        from part in opening.Verdicts?.VerdictOf(bidder)?.Parts ?? []
        select part;

    /// <summary>
    /// Returns the bids whose files go into the archive: those that were decrypted, and those that failed because their
    /// own files were defective. If the lot has two openings, a bid can appear twice, each time with only the parts
    /// that belong to that opening.
    /// </summary>
    public IEnumerable<(BidVerdict Verdict, Bid Bid)> Tried() =>
        from opening in Openings
        from bid in BidsIn(opening)
        let verdict = opening.Verdicts?.VerdictOf(bid.Bidder)
        where verdict is not null && (verdict.IsOpened || DecryptionFailureAttribution.IsCausedByFile(verdict.Cause))
        select (verdict, bid);

    public Lot Publish(TenderDocuments documents) => this with
    {
        Terms = documents.Lots.FirstOrDefault(terms => terms.Lot == Id) ?? Terms,
        Stage = Stage == LotStage.Registered ? LotStage.Bidding : Stage,
    };

    /// <summary>
    /// Returns a copy of the bid with only the parts that this opening decrypts. Returns null if this is the second
    /// opening and the bid did not qualify for it.
    /// </summary>
    private Bid? AsOpened(Bid bid, Opening? opening) => opening?.Stage switch
    {
        null or OpeningStage.Whole => bid,
        OpeningStage.Second when !IsAdmitted(bid.Bidder) => null,
        { } stage => bid with { Parts = [.. bid.Parts.Where(part => BidEnvelopeParts.IsOpenedAt(part.Part, stage))] },
    };

    /// <summary>Which opening comes next: the lot's only opening, or the first or second of two.</summary>
    internal OpeningStage NextOpening =>
        Terms?.Evaluation.HasTwoOpenings != true ? OpeningStage.Whole : Admitted is null ? OpeningStage.First : OpeningStage.Second;

    /// <summary>
    /// Applies a change to the opening and adds the event to its feed. Does nothing before the opening.
    /// </summary>
    internal Lot InOpening(LotEvent e, Func<Opening, Opening> change) =>
        Opening is null ? this : this with { Opening = OpeningFeed.Append(change(Opening), e) };

    /// <summary>Applies a change to the evaluation. Does nothing if there is none.</summary>
    internal Lot InEvaluation(LotEvent e, Func<Evaluations.Evaluation, Evaluations.Evaluation> change) =>
        Evaluation is null ? this : this with { Evaluation = Evaluation.After(e, change) };

    /// <summary>
    /// Applies a draw event to the draw in progress: the invitee draw before the notice, the tie-break draw once
    /// candidates are published, and otherwise the draw held at the bid opening.
    /// </summary>
    internal Lot InDraw(LotEvent step)
    {
        if (Stage == LotStage.Registered)
        {
            return this with { Invitation = Invitation with { Draw = InviteeDraw.Evolve(Invitation.Draw, step) } };
        }

        if (Stage == LotStage.CandidatesPublished)
        {
            return this with { Award = Award with { Draw = TieDraw.Evolve(Award.Draw, step) } };
        }

        if (BlindBidOrdering.HasOwnDraw(this))
        {
            return InOpening(step, opening => opening with { OrderDraw = OrderDraw.Evolve(opening.OrderDraw, step) });
        }

        return InOpening(step, opening => opening with { Draw = CoefficientDraw.Evolve(opening.Draw, step) });
    }

    /// <summary>
    /// Resumes the lot after a suspension that was ordered without a pause. Each period regains its remaining time.
    /// </summary>
    internal Lot Resume(TenderStop stop, DateTimeOffset lifted)
    {
        var isOpening = stop.Covers(Id, TenderPhase.Opening);
        var isEvaluation = stop.Covers(Id, TenderPhase.Evaluation);
        return this with
        {
            Opening = isOpening ? Opening?.Resume(stop.Ordered.At, lifted) : Opening,
            Evaluation = isEvaluation ? Evaluation?.Resume(stop.Ordered.At, lifted) : Evaluation,
            Award = Award with
            {
                Draw = stop.Covers(Id, TenderPhase.Award) ? Award.Draw with { Rounds = Award.Draw.Rounds.Resume(lifted) } : Award.Draw,
            },
        };
    }

    internal Lot WithNoticeEnd(ImmutableArray<MovedEnd> moved) =>
        moved.FirstOrDefault(one => one.Lot == Id && one.Clock == StoppedClock.Publicity) is { } end && Award.Published is { } published
            ? this with { Award = Award with { Published = published with { Until = end.At } } } : this;

    /// <summary>Gives the bidder's latest act the time of its receipt, if it was restored from one.</summary>
    internal Lot WithReceipt(PartyId bidder, PresentedReceipt? presented, DateTimeOffset now)
    {
        if (presented?.Read() is not { Received: var received } || !Bids.TryGetValue(bidder, out var bid))
        {
            return this;
        }

        var dated = bid.IsWithdrawn ? bid with { WithdrawnAt = received } : bid with { ReceivedAt = received };
        return WithBid(dated) with { Restored = Restored.Add(new(bidder, bid.Version, bid.IsWithdrawn, received, now)) };
    }

    internal Lot WithBid(Bid bid) => this with { Bids = Bids.SetItem(bid.Bidder, bid) };

    internal Lot Withdraw(BidWithdrawn e) =>
        Bids.TryGetValue(e.Bidder, out var bid)
            ? this with { Bids = Bids.SetItem(e.Bidder, bid with { IsWithdrawn = true, WithdrawnAt = e.At }) }
            : this;
}

/// <summary>The last version of one bidder's bid.</summary>
public sealed record Bid(
    PartyId Bidder, long Version, SignedText Statement, ImmutableArray<SealedPart> Parts, string Certificate,
    ImmutableArray<string> EncryptionCertificates, DateTimeOffset ReceivedAt, bool IsWithdrawn)
{
    /// <summary>The time of the withdrawal (撤回) before the deadline; null for an active bid.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }

    public static Bid Of(BidSubmitted e) =>
        new Bid(e.Bidder, e.Version, e.Statement, e.Parts, e.Certificate, e.EncryptionCertificates, e.At, IsWithdrawn: false).WithSharedTexts();

    public static Bid Of(BidReplaced e) =>
        new Bid(e.Bidder, e.Version, e.Statement, e.Parts, e.Certificate, e.EncryptionCertificates, e.At, IsWithdrawn: false).WithSharedTexts();

    private Bid WithSharedTexts() => this with
    {
        Statement = SharedText.Of(Statement),
        Certificate = SharedText.Of(Certificate),
        EncryptionCertificates = [.. EncryptionCertificates.Select(SharedText.Of)],
    };
}
