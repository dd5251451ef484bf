using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Submits a member's signed preliminary review of all bids, in format <c>review/2</c> (or <c>review/1</c> if the lot's
/// terms allow it). Until the review is closed, a new submission replaces the member's earlier one.
/// </summary>
[Act("初步评审", "Submits a member's signed review of form, qualification and responsiveness.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record ReviewBids(LotId Lot, SignedText Statement, string Certificate) : CommitteeCommand(Lot)
{
    /// <summary>
    /// The bidders flagged by the deposit ledger or by collusion indicators; null if there are none. Set by the server.
    /// </summary>
    public ExternalFlags? Flags { get; init; }

    /// <summary>The lot's current collusion indicators and advisory hints. Set by the server.</summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    /// <summary>
    /// Whether the signed review is in table format, with a verdict for each bid on each requirement. <c>Flags</c>
    /// applies only to that format.
    /// </summary>
    public bool HasMatrix() => Statement?.Text is not null && ReviewMatrixRules.HasShape(MatrixReviewRecord.Layout, Statement);

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of<LineRecord>(
            act, Statement, Certificate, text => HasMatrix() ? MatrixReviewRecord.Parse(text) : ReviewRecord.Parse(text),
            EvaluationStage.Review);
        var refusal = member.Refusal ?? (member.Record is MatrixReviewRecord { Verdicts: var verdicts }
            ? Check(act, member.Seat, verdicts) : ReviewMatrixRules.CheckOmission(act.Lot) ?? Check(act, member.Seat, ((ReviewRecord)member.Record).Faults));
        return refusal is not null ? refusal
            : new BidsReviewed(act.Id, member.Seat.Number, Statement, Certificate)
            {
                At = act.At, By = act.Actor, Flags = Flags, Alerts = ExternalAlerts.IfChanged(act.Lot, Alerts),
            };
    }

    private Refusal? Check(LotCommandContext act, Seat seat, MatrixVerdicts verdicts)
    {
        var matrix = ReviewMatrixRules.OfCommittee(act.Tender, act.Lot);
        return ReviewMatrixRules.Check(Flags?.AddTo(matrix) ?? matrix, verdicts)
            ?? Check(act, seat, ReviewMatrixRules.FaultsOf(matrix.Rows, verdicts));
    }

    private static Refusal? Check(LotCommandContext act, Seat seat, ImmutableArray<ReviewFault> faults)
    {
        var bidders = EvaluatedBidSelector.BeforeCommittee(act.Tender, act.Lot).Select(bid => bid.Bidder.Value).ToHashSet();
        var grounds = PreliminaryReviewRules.ChoicesOf(act.Tender, act.Lot).Select(ground => ground.Id).ToHashSet();
        return (faults.FirstOrDefault(fault => !bidders.Contains(fault.Bidder)) is { } unknownBid
                ? EvaluationRefusal.BidUnknown.With("bidder", unknownBid.Bidder) : null)
            ?? (faults.FirstOrDefault(fault => !grounds.Contains(fault.Ground)) is { } unknownGround
                ? EvaluationRefusal.GroundUnknown.With("ground", unknownGround.Ground) : null)
            ?? PartialReevaluation.CheckReview(act, seat, faults)
            ?? PriceDeductionDeclarations.Check(act.Lot, faults)
            ?? (faults.FirstOrDefault(fault =>
                fault.Ground == CreditCheckRules.Ground
                && !CreditCheckRules.IsBarred(act.Tender, act.Lot, new PartyId(fault.Bidder), act.At)) is { } clean
                ? EvaluationRefusal.CreditUnfounded.With("bidder", clean.Bidder) : null);
    }
}

[Title("初步评审", "Preliminary review submitted")]
[ReplayCheck("review")]
public sealed record BidsReviewed(LotId Lot, int Member, SignedText Statement, string Certificate) : CommitteeEvent(Lot), IQuotedInPublic
{
    /// <inheritdoc cref="ReviewBids.Flags"/>
    public ExternalFlags? Flags { get; init; }

    /// <summary>
    /// The lot's collusion indicators and advisory hints; null if unchanged since they were last recorded.
    /// </summary>
    public ImmutableArray<ExternalAlert>? Alerts { get; init; }

    internal override Evaluation Evolve(Evaluation evaluation) =>
        evaluation.With(Alerts).UpdateSeat(Member, seat => seat with { Reviewed = this });

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new ReviewBids(Lot, Statement, Certificate) { Flags = Flags, Alerts = Alerts };
}
