using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Rules for credit checks (信用查询; 招标投标领域信用管理暂行办法 第九条, 财库〔2016〕125号). The qualification
/// reviewers check every bidder after the opening, and the tenderee checks the winner on the day of the award. A barred
/// bidder is rejected, but a missing response is no ground for rejection. The rules apply by the command's date,
/// regardless of the tender's rule pack.
/// </summary>
internal static class CreditCheckRules
{
    /// <summary>
    /// The id of the ground for rejecting a bidder because of its credit record. It may be used only if a credit check
    /// shows that the bidder is barred.
    /// </summary>
    public const string Ground = "law.credit";

    /// <summary>Returns the credit check rule in force on a day; null if no check is required.</summary>
    public static BidderCreditCheckRule? RuleOn(Tender tender, DateTimeOffset at) => ProvisionOn(tender, at)?.Rule;

    /// <summary>
    /// Refuses the purchaser's qualification review if any bidder's credit has not been checked. Also refuses a review
    /// that passes a barred bidder, or that rejects a bidder on credit grounds although it is not barred.
    /// </summary>
    public static Refusal? CheckPurchaserReview(Tender tender, Lot lot, QualificationRecord record, DateTimeOffset at)
    {
        if (EnforcedProvision(tender, at) is null)
        {
            return null;
        }

        var faults = record.Faults
            .Where(fault => fault.Ground == Ground)
            .Select(fault => new PartyId(fault.Bidder))
            .ToHashSet();
        if (OpenedBidders(lot).FirstOrDefault(bidder => AnswerOf(lot, bidder, ofCommittee: false) is null)
            is { Value: not null } uncheckedBidder)
        {
            return EvaluationRefusal.CreditNotLookedUp.With("bidder", uncheckedBidder);
        }

        if (faults.FirstOrDefault(bidder => !IsBarred(tender, lot, bidder, at, ofCommittee: false))
            is { Value: not null } notBarred)
        {
            return EvaluationRefusal.CreditUnfounded.With("bidder", notBarred);
        }

        var qualified = record.Qualified.Select(one => new PartyId(one));
        if (qualified.FirstOrDefault(bidder => IsBarred(tender, lot, bidder, at, ofCommittee: false))
            is { Value: not null } barred)
        {
            return EvaluationRefusal.CreditNotApplied.With("bidder", barred);
        }

        return null;
    }

    /// <summary>Refuses to close the review if a credit check is missing or a barred bidder is not rejected.</summary>
    public static Refusal? CheckReview(Tender tender, Lot lot, ImmutableArray<Rejection> rejections, DateTimeOffset at)
    {
        if (EnforcedProvision(tender, at) is null || !IsCheckedByCommittee(tender))
        {
            return null;
        }

        return UncheckedBidders(tender, lot) is [var uncheckedBidder, ..] ? EvaluationRefusal.CreditNotLookedUp.With("bidder", uncheckedBidder)
            : EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => bid.Bidder).FirstOrDefault(bidder =>
                IsBarred(tender, lot, bidder, at) && rejections.All(one => one.Bidder != bidder)) is { Value: not null } barred
                ? EvaluationRefusal.CreditNotApplied.With("bidder", barred)
            : null;
    }

    /// <summary>
    /// Checks credit before an award (第九条, 第二十七条). The winner and all its consortium members must have had a credit
    /// check on the day of the award. The award is also refused if any of them is barred.
    /// </summary>
    public static Refusal? CheckAward(Tender tender, Lot lot, PartyId winner, CreditAnswer? answer, DateTimeOffset at)
    {
        if (EnforcedProvision(tender, at) is not { } law)
        {
            return null;
        }

        if (answer is not { Missing: null }
            || answer.Bidder != winner
            || BeijingDay.Of(answer.At) != BeijingDay.Of(at)
            || answer.At > at)
        {
            return EvaluationRefusal.WinnerNotLookedUp.With("bidder", winner);
        }

        var uncheckedPartners = (AnswerOf(lot, winner, ofCommittee: true)?.Partners ?? [])
            .Except(answer.Partners ?? []);
        if (uncheckedPartners.FirstOrDefault() is { Value: not null } partner)
        {
            return EvaluationRefusal.WinnerNotLookedUp.With("bidder", partner);
        }

        if (law.BarsAward && answer.BarredAt(law.Transaction, at) is { } entry)
        {
            return EvaluationRefusal.WinnerBarred.With("bidder", winner).With("entry", entry.Reference);
        }

        return null;
    }

    /// <summary>Returns the bidders whose credit records the committee has not checked yet.</summary>
    public static ImmutableArray<PartyId> UncheckedBidders(Tender tender, Lot lot) =>
        [.. EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => bid.Bidder).Where(bidder => AnswerOf(lot, bidder, ofCommittee: true) is null)];

    /// <summary>
    /// Whether the latest credit check shows that the bidder is barred. Uses the committee's checks, or the tenderee's
    /// if <c>ofCommittee</c> is false.
    /// </summary>
    public static bool IsBarred(Tender tender, Lot lot, PartyId bidder, DateTimeOffset at, bool ofCommittee = true) =>
        AnswerOf(lot, bidder, ofCommittee)?.BarredAt(TenderTimeLimitCalculator.FindRulePack(tender).Kind, at) is not null;

    /// <summary>
    /// Whether the evaluation committee checks the bidders' credit. In government procurement, the purchaser does so
    /// instead, as part of its qualification check.
    /// </summary>
    public static bool IsCheckedByCommittee(Tender tender) => !QualificationRules.IsCheckedByPurchaser(tender);

    /// <summary>
    /// Returns a bidder's latest credit check by the committee or, if <c>ofCommittee</c> is false, by the tenderee.
    /// Checks made before the current bid opening are ignored, so a two-envelope tender needs a new check after its
    /// second opening.
    /// </summary>
    public static CreditAnswer? AnswerOf(Lot lot, PartyId bidder, bool ofCommittee) => lot.Credit
        .Where(one => one.Member is not null == ofCommittee && one.At >= lot.Opening!.Begun.At)
        .SelectMany(one => one.AnswersOf(bidder)).LastOrDefault();

    /// <summary>
    /// Whether the tenderee or agency must still run a credit check. All bidders must be checked before the
    /// qualification check or the award, and the first-ranked candidate also on the day of the award.
    /// </summary>
    public static bool IsDueFromTenderee(Tender tender, Lot lot, DateTimeOffset now) => RuleOn(tender, now) is not null
        && (QualificationRules.IsAwaited(tender, lot) || lot.Stage == LotStage.CandidatesPublished)
        && (OpenedBidders(lot).Any(bidder => AnswerOf(lot, bidder, ofCommittee: false) is null)
            || lot.Stage == LotStage.CandidatesPublished && TieRules.Order(lot) is [var first, ..] && AnswerOf(lot, first, ofCommittee: false) is var answer
                && (answer is not { Missing: null } || BeijingDay.Of(answer.At) != BeijingDay.Of(now)));

    /// <summary>Returns the current credit checks, for the report.</summary>
    public static ImmutableArray<ReportedCredit>? Reported(Lot lot) => lot.Credit.IsEmpty ? null :
    [
        .. from lookup in lot.Credit
           from answer in lookup.Answers
           where answer == AnswerOf(lot, answer.Bidder, lookup.Member is not null)
           select new ReportedCredit(lookup.Member, answer),
    ];

    /// <summary>
    /// Returns the credit checks that the caller may view or make. Empty before the bid opening, and for anyone other
    /// than the tenderee, its agency and the committee.
    /// </summary>
    public static IEnumerable<CreditLookUpView> ViewsFor(Tender tender, Actor actor, DateTimeOffset now) =>
        from lot in tender.LotsInOrder
        where lot.Stage is LotStage.Opened or LotStage.Evaluating or LotStage.Evaluated or LotStage.CandidatesPublished && lot.Opening!.Verdicts is not null
        let rule = RuleOn(tender, now)
        where rule is not null
        let seat = lot.Stage == LotStage.Evaluating ? MemberCommandContext.SeatOf(lot, actor) : null
        let isOfCommittee = seat is not null && IsCheckedByCommittee(tender)
        where isOfCommittee
            ? lot.Evaluation!.Stage == EvaluationStage.Review && seat!.Declared is { HasInterest: false }
            : IsTendereeOrAgency(tender, actor)
                && (lot.Stage == LotStage.CandidatesPublished
                    || ProcurementMethodDefinition.Of(tender).HasPublicOpening
                    || (lot.Stage == LotStage.Evaluating && QualificationRules.IsCheckedByPurchaser(tender)))
        let bidders = isOfCommittee ? EvaluatedBidSelector.BeforeCommittee(tender, lot).Select(bid => bid.Bidder) : OpenedBidders(lot)
        select new CreditLookUpView(
            lot.Id, rule.Source, isOfCommittee ? !UncheckedBidders(tender, lot).IsEmpty : IsDueFromTenderee(tender, lot, now),
            [
                .. bidders.Select(bidder => new CreditOfBidder(bidder, AnswerOf(lot, bidder, isOfCommittee))
                {
                    Partners = PartnersOf(lot, bidder, isOfCommittee),
                    Agreed = ConsortiumMembership.PartnersOf(lot, bidder)
                })
            ]);

    /// <summary>
    /// Returns the bidder's consortium partners, as entered in the committee's or the tenderee's latest credit check.
    /// If candidates are published and the tenderee has entered none, returns the committee's list.
    /// </summary>
    private static ImmutableArray<PartyId> PartnersOf(Lot lot, PartyId bidder, bool ofCommittee) => AnswerOf(lot, bidder, ofCommittee)?.Partners
        ?? (lot.Stage == LotStage.CandidatesPublished ? AnswerOf(lot, bidder, ofCommittee: true)?.Partners : null) ?? [];

    private static CreditCheckProvision? ProvisionOn(Tender tender, DateTimeOffset at) =>
        CreditRulePack.Current.FindCheckRule(TenderTimeLimitCalculator.FindRulePack(tender).Kind) is { } law
        && BeijingDay.Of(at) >= law.Rule.EffectiveFrom
            ? law
            : null;

    /// <summary>
    /// Returns the credit check rule to enforce on a command. Returns null if the command's rules revision predates
    /// that rule, so that earlier decisions stay valid.
    /// </summary>
    private static CreditCheckProvision? EnforcedProvision(Tender tender, DateTimeOffset at) =>
        ProvisionOn(tender, at) is { } law && tender.Rules.Includes(law.Rules) ? law : null;

    private static bool IsTendereeOrAgency(Tender tender, Actor actor) => actor.Role switch
    {
        Role.Tenderee => actor.Party == tender.Registration!.Tenderee,
        Role.Agency => actor.Party == tender.Registration!.Agency,
        _ => false,
    };

    /// <summary>
    /// Returns the bidders whose bids were opened. If the published result names only the winner, returns just the
    /// winner.
    /// </summary>
    private static IEnumerable<PartyId> OpenedBidders(Lot lot) =>
        lot.Award is { Determined: not null, Published.Candidates: var published }
            ? published
            : lot.LiveBids.Select(bid => bid.Bidder).Where(bidder => IsOpened(lot, bidder));

    public static bool IsOpened(Lot lot, PartyId bidder) =>
        lot.Openings.Any(opening => opening.Verdicts?.VerdictOf(bidder)?.IsOpened == true);
}
