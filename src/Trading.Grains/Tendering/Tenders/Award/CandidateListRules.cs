using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Checks whether a lot's published candidate list is still current. A bidder may be left off the list for reaching the
/// limit on lots per bidder. If it later drops below the limit, the list must be published again before the award.
/// </summary>
internal static class CandidateListRules
{
    /// <summary>
    /// Whether the lot's candidates depend on who wins other lots, because a bidder may win only a limited number of
    /// lots. Always false before rules revision 8, when a published candidate list did not change with other lots'
    /// results.
    /// </summary>
    public static bool FollowsOtherLots(Tender tender, Lot lot) =>
        tender.Rules.FollowsOtherLots && LotAwardLimitRules.Of(tender, lot) is not null && lot.Terms!.Decision is null;

    /// <summary>
    /// Returns the lot if its award candidates are due to be published, otherwise null. If the published list is out of
    /// date, returns a copy of the lot that is reopened for a new publication.
    /// </summary>
    public static Lot? ToPublish(Tender tender, Lot lot) =>
        lot.Stage == LotStage.Evaluated ? lot : IsOutdated(tender, lot) ? Reopened(lot) : null;

    /// <summary>
    /// Whether the published candidate list omits a bidder that has since dropped below the maximum number of lots that
    /// one bidder may win. False while an earlier lot is undecided, because the bidder may still win that lot and reach
    /// the maximum again.
    /// </summary>
    public static bool IsOutdated(Tender tender, Lot lot) => OmitsCandidate(tender, lot) && CheckOrder(tender, lot) is null;

    /// <summary>Refuses to decide a lot while a lot that comes earlier in the award order is still undecided.</summary>
    public static Refusal? CheckOrder(Tender tender, Lot lot) =>
        (LotAwardLimitRules.Of(tender, lot)?.Order ?? []).TakeWhile(id => id != lot.Id).Select(id => tender.Lots[id])
            .FirstOrDefault(other => IsUndecided(tender, other)) is { } open ? TermsRefusal.EarlierLotFirst.With("lot", open.Id) : null;

    /// <summary>
    /// Refuses to proceed if the lot's published candidate list is outdated or may still change. It may change while a
    /// lot that must be awarded first is undecided, because a bidder may win only a limited number of lots.
    /// </summary>
    public static Refusal? CheckCurrent(Tender tender, Lot lot) => !FollowsOtherLots(tender, lot) ? null
        : CheckOrder(tender, lot) ?? (OmitsCandidate(tender, lot) ? TermsRefusal.CandidatesOutdated : null);

    /// <summary>
    /// Refuses to pass over the last remaining candidate while the candidate list is outdated. Doing so would fail the
    /// lot, when it should get a revised list. The exception is an upheld objection or complaint, because no revised
    /// list can be published until that is resolved.
    /// </summary>
    public static Refusal? CheckPassOver(LotCommandContext act, PassOverGround? ground) =>
        ground != PassOverGround.Upheld && IsOutdated(act.Tender, act.Lot) && TieRules.Order(act.Lot).Length == 1
        && UpheldChallengeRules.Check(act.Tender, act.Lot) is null ? TermsRefusal.CandidatesOutdated : null;

    /// <summary>
    /// Returns the bidders that can be candidates again. They were passed over for reaching the maximum number of lots
    /// that one bidder may win, but are now below that maximum.
    /// </summary>
    public static ImmutableArray<PartyId> Reinstated(Tender tender, Lot lot) => !FollowsOtherLots(tender, lot) ? []
        : [.. LotAwardLimitRules.PassedOverByLimit(lot).Where(bidder => !LotAwardLimitRules.Skips(tender, lot, bidder))];

    /// <summary>
    /// Returns the award candidates to publish next. Bidders that were passed over are left out, unless they have since
    /// been reinstated.
    /// </summary>
    public static ImmutableArray<PartyId> Next(Tender tender, Lot lot, EvaluationResult result, TieChoice? ties = null) =>
        TieRules.CandidatesOf(tender, lot, result, ties)
            .RemoveRange(lot.Award.PassedOver.Select(one => one.Candidate).Except(Reinstated(tender, lot)));

    /// <summary>
    /// Returns the candidates that the committee recommends. If bidders may win only a limited number of lots, this is
    /// the ranking of all valid bids, because the committee cannot know who will win the other lots.
    /// </summary>
    public static ImmutableArray<PartyId> Recommended(Tender tender, Lot lot, EvaluationResult result, TieChoice? vote = null) =>
        FollowsOtherLots(tender, lot)
            ? [.. result.Ranking.Select(one => (one.Rank, Party: new PartyId(one.Bid.Bidder)))
                .OrderBy(one => (one.Rank, vote?.Order.IndexOf(one.Party))).Select(one => one.Party)]
            : TieRules.CandidatesOf(tender, lot, result, vote);

    private static bool OmitsCandidate(Tender tender, Lot lot) =>
        lot.Stage == LotStage.CandidatesPublished && FollowsOtherLots(tender, lot)
        && LotAwardLimitRules.LeftOut(lot).ToList() is [_, ..] excluded
        && Next(tender, Reopened(lot), lot.Award.Completed?.Result ?? lot.Award.Published!.Result).Intersect(excluded).Any();

    private static bool IsUndecided(Tender tender, Lot lot) => lot.Failed is null
        && (AwardLifecycle.LeadingCandidate(lot) is not { } leader || TieRules.NeedsDraw(tender, lot)
            || (FollowsOtherLots(tender, lot)
                && (lot.Stage == LotStage.Evaluated || LotAwardLimitRules.IsReached(tender, lot, leader) || OmitsCandidate(tender, lot))));

    private static Lot Reopened(Lot lot) => lot with { Stage = LotStage.Evaluated };
}
