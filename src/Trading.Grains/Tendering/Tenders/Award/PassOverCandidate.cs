using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Passes over a candidate in favour of the next (依次递补) because it withdrew, cannot perform, provided no bond or broke
/// the law, before or after its award (实施条例 第五十五条, 政府采购法实施条例 第四十九条).
/// </summary>
[Act("依次递补", "Moves to the next candidate when one cannot win or does not sign the contract.", IsFinal = true)]
[Within(TenderPhase.Award)]
[By(Role.Tenderee), During(LotStage.CandidatesPublished, LotStage.Awarded)]
public sealed record PassOverCandidate(LotId Lot, PartyId Candidate, string Reason) : LotCommand(Lot)
{
    /// <summary>The article cited when the lot fails because no candidate is left.</summary>
    private const string NoCandidateArticle = "招标投标法实施条例 第五十五条";

    private const string NoCandidateProcurementArticle = "政府采购法实施条例 第四十九条";

    private const string TooFewQualifiedArticle = "政府采购质疑和投诉办法 第十六条、第三十二条";

    /// <summary>
    /// Keywords of the legal grounds for skipping a candidate in favour of the next. Older clients send only a
    /// free-text reason, which is refused unless it contains one of these keywords. A match does not prove that the
    /// ground applies.
    /// </summary>
    private static readonly string[] _legalTerms =
    [
        "不可抗力", "异议成立", "质疑成立", "投诉成立", "违法", "弄虚作假", "虚假", "串通", "行贿", "失信", "不符合中标条件", "取消中标资格",
        "取消成交资格", "履约保证金", "履约担保", "履约保函", "放弃", "弃标", "拒签", "拒绝签订", "不签订", "拒绝订立",
    ];

    /// <summary>
    /// The legal ground for passing over the candidate. If null, it is derived from the lot's recorded events where
    /// possible. It is never inferred from the free-text reason.
    /// </summary>
    public PassOverGround? Ground { get; init; }

    /// <summary>
    /// Skips the candidate and moves to the next one. The order comes from the ranking, a draw or the award decision.
    /// Before the award, any candidate can be passed over. After the award, only the winner can. If no candidate
    /// remains, the lot fails and is tendered again.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var refusal = !IsContender(act.Lot, Candidate) ? TenderRefusal.NotCandidate
            : !EnquiryRules.IsValidText(Reason) ? TenderRefusal.ReasonMissing
            : AwardLifecycle.Check(act, AwardStep.PassOver, Candidate) ?? CandidateListRules.CheckPassOver(act, Ground);
        if (refusal is not null || !act.Tender.Rules.HasStrictAwardSteps)
        {
            return refusal is not null ? refusal : Events(act, null, null);
        }

        var (ground, proof) = PassOverGrounds.Of(act.Tender, act.Lot, Candidate, Ground, BeijingDay.Of(act.At));
        // Older clients send only a free-text reason and no legal ground. The candidate is then passed over with no
        // ground recorded.
        var isUnstated = Ground is null && proof is not null && !HearingRules.IsRequired(act.Tender, act.Lot, Candidate)
            && _legalTerms.Any(term => Reason.Contains(term, StringComparison.Ordinal))
            && BidValidity.Binds(act.Tender, act.Lot, Candidate, BeijingDay.Of(act.At));
        refusal = (ground, Ground) is (null, PassOverGround.ValidityEnded) && PassOverGrounds.CheckRecord(act.Lot, Ground) is { } signed ? signed
            : ground is null && !isUnstated ? TenderRefusal.PassOverBaseless with { Article = PassOverGrounds.Article(act.Tender) }
            : PassOverGrounds.Check(act, Candidate, ground, proof);
        return refusal is not null ? refusal : Events(act, ground, proof);
    }

    /// <summary>Whether the bidder is the winner or, while there is none, a remaining candidate.</summary>
    internal static bool IsContender(Lot lot, PartyId bidder) => lot.Award.Published is not null && (lot.Award.Awarded is { } award
        ? award.Winner == bidder : TieRules.Order(lot).Contains(bidder) && (lot.Award.Determined?.Candidates[0] ?? bidder) == bidder);

    /// <summary>
    /// Returns the event that passes over the candidate, followed by a <c>LotFailed</c> event if no other candidate may
    /// win.
    /// </summary>
    internal ImmutableArray<TenderEvent> Events(LotCommandContext act, PassOverGround? ground, GroundProof? proof)
    {
        var passed = new CandidatePassedOver(act.Id, Candidate, Reason)
        {
            Ground = ground, Proof = proof, At = act.At, By = act.Actor,
        };
        var failure = FailureArticle(act, ground, proof);
        return failure is null ? [passed] : [passed, new LotFailed(act.Id, failure) { At = act.At, By = act.Actor }];
    }

    /// <summary>Returns the article under which the lot fails without this candidate; null if it continues.</summary>
    private string? FailureArticle(LotCommandContext act, PassOverGround? ground, GroundProof? proof)
    {
        var others = TieRules.Order(act.Lot).Remove(Candidate);
        if (others.IsEmpty)
        {
            return TenderTimeLimitCalculator.FindRulePack(act.Tender)
                .Article(NoCandidateArticle, NoCandidateProcurementArticle);
        }

        if (!act.Tender.Rules.HasStrictAwardSteps)
        {
            return null;
        }

        var isVoid = ground == PassOverGround.Upheld || act.Lot.Award.ContractEnd?.IsCancelled == true
            || (ground == PassOverGround.Disqualified && proof is not null);
        if (isVoid && LeavesTooFew(act.Tender, act.Lot, Candidate))
        {
            return TooFewQualifiedArticle;
        }

        var haveAllLapsed = others.All(
            other => BidValidity.HasLapsed(act.Tender, act.Lot, other, BeijingDay.Of(act.At)));
        return haveAllLapsed ? BidValidity.Article(act.Tender) : null;
    }

    /// <summary>
    /// Whether removing these bidders leaves too few qualified suppliers. In government procurement, the next supplier
    /// may replace an invalid winner only if the statutory minimum number of suppliers still qualify.
    /// </summary>
    internal static bool LeavesTooFew(Tender tender, Lot lot, params PartyId[] removed) =>
        TenderTimeLimitCalculator.FindRulePack(tender).IsProcurement && ProcurementMethodDefinition.Of(tender) is { Shortlists: null } plan
        && (lot.Award.Completed?.Result ?? (plan.HasPublicOpening ? lot.Award.Published?.Result : null))?.Ranking
            .Select(one => new PartyId(one.Bid.Bidder))
            .Count(bidder => !removed.Contains(bidder) && !PassOverGrounds.IsDisqualified(lot, bidder))
        < (plan.HasTalks ? MinimumSupplierRules.FewestOffers(tender, lot) : MinimumSupplierRules.FewestResponses(tender, lot));
}

/// <summary>A candidate was passed over, and the next one takes its place (实施条例 第五十五条).</summary>
[Title("依次递补", "Candidate passed over")]
[ReplayCheck("award-signed")]
public sealed record CandidatePassedOver(LotId Lot, PartyId Candidate, string Reason) : LotEvent(Lot)
{
    /// <summary>The legal ground; null if none was stated or proven.</summary>
    public PassOverGround? Ground { get; init; }

    /// <summary>
    /// How the ground for passing over the candidate was proved. Null in events recorded before rules revision 8.
    /// </summary>
    public GroundProof? Proof { get; init; }

    internal override Lot Evolve(Lot lot) => lot with
    {
        PassOvers = lot.PassOvers.Add(this),
        LostLeaders = Proof is not null && AwardLifecycle.LeadingCandidate(lot) == Candidate ? lot.LostLeaders.Add(this) : lot.LostLeaders,
        UnprovenSteps = Proof == GroundProof.None ? lot.UnprovenSteps.Add(At) : lot.UnprovenSteps,
        Withdrawals = lot.Award.Awarded is null ? lot.Withdrawals : Withdrawal.Append(lot, At, WithdrawalCause.PassedOver, Reason, Ground),
        // If the next candidate is not public yet, the result must be published again.
        Stage = lot.Award.Determined is null ? LotStage.CandidatesPublished : LotStage.Evaluated,
        Award = lot.Award with
        {
            PassedOver = lot.Award.PassedOver.Add(this),
            Decided = lot.Award.Decided?.Winner == Candidate ? null : lot.Award.Decided,
            Panel = lot.Award.Panel?.Candidates.Contains(Candidate) == true ? null : lot.Award.Panel,
            HasLostWinner = lot.Award.HasLostWinner || lot.Award.Awarded is not null,
            Awarded = null, Contract = null, ContractEnd = null, Kept = null, Signing = null, Filing = null, Report = null,
        },
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new PassOverCandidate(Lot, Candidate, Reason) { Ground = Ground };
}
