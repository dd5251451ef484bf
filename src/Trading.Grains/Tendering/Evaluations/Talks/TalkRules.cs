using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>What acts of the talks ask in common: who remains, how long they have, and which price counts.</summary>
internal static class TalkRules
{
    /// <summary>The talks of a lot, also while it waits for the group that evaluates it again; null where there are none.</summary>
    public static Talks? Of(Lot lot) => (lot.Evaluation ?? lot.Former.LastOrDefault()?.Evaluation)?.Talks;

    /// <summary>Who is still in, in the order of the responses.</summary>
    public static ImmutableArray<PartyId> Remaining(Tender tender, Lot lot) => [.. RankedBids.Of(tender, lot).Select(bid => bid.Bidder)];

    /// <summary>Whether so few end the procurement; those of one brand count as one.</summary>
    public static bool AreTooFew(LotAct act, IEnumerable<PartyId> suppliers) =>
        Brands.Count(act.Lot, suppliers) < SupplierGates.FewestOffers(act.Tender, act.Lot);

    public static TalkStanding StandingOf(Lot lot, PartyId supplier) => Of(lot) is not { } talks ? TalkStanding.In
        : RankedBids.IsRejected(lot, supplier) ? TalkStanding.Rejected
        : talks.Out(supplier) ?? (talks.OfferOf(supplier) > BudgetRules.PurchaseCeilingOf(lot) ? TalkStanding.AboveBudget : TalkStanding.In);

    /// <summary>Whether a supplier made no last offer, so that nothing binds it and its bond goes back.</summary>
    public static bool HasLeft(Lot lot, PartyId supplier) => Of(lot)?.Out(supplier) is TalkStanding.Left or TalkStanding.NoOffer;

    /// <summary>Until when suppliers release their last offers: they have the time that the documents gave for their first responses.</summary>
    public static DateTimeOffset? ReleaseEnds(Tender tender, Lot lot) => lot.Evaluation is { Stage: EvaluationStage.OfferRelease, Talks: { } talks } evaluation
        ? TenderOutages.Extend(
            lot, evaluation.Since, evaluation.Since.AddMinutes(tender.Notice!.Schedule.ReleaseWindowMinutes) + talks.ReleasePaused)
        : null;

    /// <summary>Whose secrets are awaited.</summary>
    public static IEnumerable<PartyId> Unreleased(Tender tender, Lot lot) =>
        Remaining(tender, lot).Where(supplier => lot.Evaluation!.Talks!.Released.All(one => one.Bidder != supplier));

    /// <summary>The leader's act at a stage of the talks.</summary>
    public static Refusal? CheckLeader(LotAct act, Refusal? malformed, EvaluationStage stage) => MemberAct.Of(act, malformed, stage) is var member
        && (member.Refusal ?? MemberAct.CheckLeader(act.Lot.Evaluation!, member.Seat)) is { } refusal ? Cite(act.Tender, refusal) : null;

    /// <summary>Nothing new begins while a supplier has time to respond, or a change waits for the purchaser.</summary>
    public static Refusal? CheckQuiet(LotAct act) => act.Lot.Evaluation!.Talks! switch
    {
        var talks when talks.IsRunning(act.At) => EvaluationRefusal.RoundRunning.With("until", UtcText.Of(talks.Rounds[^1].Opened.Until)),
        { Proposed: not null } => EvaluationRefusal.ChangeUndecided,
        _ => null,
    };

    /// <summary>Suppliers have as long as for any answer in writing.</summary>
    public static Refusal? CheckTime(LotAct act, DateTimeOffset until) =>
        CommitteeRules.Pack(act.Tender, act.Lot).Check(EvaluationLaw.ClarificationMinutes, new((until - act.At).Ticks, TimeSpan.TicksPerMinute)).IsKept
            ? null : EvaluationRefusal.TalkTime;

    /// <summary>A supplier's act: there are talks, and it has not fallen out of them.</summary>
    public static Refusal? CheckSupplier(LotAct act) =>
        act.Lot.LiveBidOf(act.Actor.Party) is null ? TenderRefusal.NoLiveBid
        : act.Lot.Evaluation?.Talks is not { } talks ? EvaluationRefusal.TalksNotOpen
        : talks.Out(act.Actor.Party) == TalkStanding.Left ? EvaluationRefusal.SupplierLeft
        : null;

    /// <summary>Whether a supplier may leave now: the group has let it in, and it has made no last offer.</summary>
    public static bool MayLeave(Tender tender, Lot lot, PartyId supplier) =>
        lot is { Stage: LotStage.Evaluating, Evaluation: { Talks: { IsClosed: false, AreTooFew: false } talks } evaluation }
        && evaluation.IsScored && (evaluation.Review is not null || !talks.Rounds.IsEmpty)
        && talks.Sealed.All(one => one.Bidder != supplier) && Remaining(tender, lot).Contains(supplier);

    /// <summary>Refusals name the articles of negotiations; a method that has its own cites those.</summary>
    public static Refusal Cite(Tender tender, Refusal refusal) => refusal.Article is { } article ? refusal with { Article = MethodPlan.Of(tender).Cite(article) } : refusal;
}
