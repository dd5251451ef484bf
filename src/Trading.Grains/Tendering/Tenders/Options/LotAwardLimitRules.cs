using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Applies a tender's <see cref="LotLimit"/> to the candidates of its lots.</summary>
internal static class LotAwardLimitRules
{
    public static LotLimit? Of(Tender tender, Lot lot) =>
        tender.Notice?.Documents.LotLimit is { } limit && limit.Order.Contains(lot.Id) ? limit : null;

    /// <summary>
    /// Whether the bidder, or a member of its consortium, has already won or is set to win the maximum number of lots
    /// allowed per company. Only lots that take precedence over this lot are counted.
    /// </summary>
    public static bool IsReached(Tender tender, Lot lot, PartyId bidder) => IsReached(tender, lot, bidder, byOrder: false);

    /// <summary>
    /// Whether a candidate list published now would omit the bidder for having reached the limit on lots per bidder.
    /// The tender documents also say how that limit works when a candidate drops out. That rule is used only once a
    /// candidate for this lot has actually dropped out.
    /// </summary>
    public static bool Skips(Tender tender, Lot lot, PartyId bidder) => !CandidateListRules.FollowsOtherLots(tender, lot)
        ? IsReached(tender, lot, bidder)
        : IsReached(tender, lot, bidder, byOrder: !lot.Award.PassedOver.Any(IsDropOut)) || RemainsExcluded(tender, lot, bidder);

    /// <summary>Returns the candidates that were passed over because they may win no more lots.</summary>
    public static IEnumerable<PartyId> PassedOverByLimit(Lot lot) => lot.Award.PassedOver.Where(one => !IsDropOut(one)).Select(one => one.Candidate);

    /// <summary>
    /// Returns the bidders excluded from this lot because they reached the limit on lots per bidder. This covers those
    /// left off the published candidate list and those passed over later.
    /// </summary>
    public static IEnumerable<PartyId> LeftOut(Lot lot) => SkippedAtPublication(lot).Union(PassedOverByLimit(lot));

    /// <summary>
    /// Returns the ranked bidders that cannot be candidates because they may win no more lots. Uses the published list
    /// if there is one, and otherwise computes the list.
    /// </summary>
    public static ImmutableArray<PartyId> Skipped(Tender tender, Lot lot, EvaluationResult result) =>
        Of(tender, lot) is null || lot.Terms!.Decision is not null ? []
        : lot.Stage > LotStage.Evaluated ? SkippedAtPublication(lot)
        : [.. result.Ranking.Select(one => new PartyId(one.Bid.Bidder)).Where(bidder => Skips(tender, lot, bidder))];

    /// <summary>
    /// Returns the bidders left off the published candidate list or the award panel's ballot because they may win no
    /// more lots; null if there are none.
    /// </summary>
    public static ImmutableArray<PartyId>? Excluded(Tender tender, Lot lot)
    {
        if (lot.Terms?.Decision is null || lot.Award.Published is not { } published)
        {
            return lot.Award.Published?.Skipped;
        }

        var onBallot = (lot.Award.Decided?.Rounds ?? []).SelectMany(round => round.Points).Select(one => one.Candidate);
        ImmutableArray<PartyId> excluded = [.. published.Candidates.Except(onBallot).Where(one => IsReached(tender, lot, one))];
        return excluded.IsEmpty ? null : excluded;
    }

    public static ImmutableArray<RankedBid> Remaining(Tender tender, Lot lot, EvaluationResult result)
    {
        var skipped = Skipped(tender, lot, result);
        return result.Ranking.RemoveAll(one => skipped.Contains(new PartyId(one.Bid.Bidder)));
    }

    public static bool LeavesTooFew(Tender tender, Lot lot, EvaluationResult result) =>
        !Skipped(tender, lot, result).IsEmpty
        && ((lot.Award.Published is null && Remaining(tender, lot, result).Length < Of(tender, lot)!.Fewest)
            || CandidateListRules.Next(tender, lot, result).IsEmpty);

    private static ImmutableArray<PartyId> SkippedAtPublication(Lot lot) => lot.Award.Determined?.Skipped ?? lot.Award.Published?.Skipped ?? [];

    private static bool IsDropOut(CandidatePassedOver passed) => passed.Ground != PassOverGround.LotLimit;

    /// <summary>
    /// Whether a bidder that was left out of this lot, because of the limit on lots per bidder, stays out after
    /// dropping out of another lot. It stays out if the tender documents say that a drop-out leaves the other lots
    /// unchanged.
    /// </summary>
    private static bool RemainsExcluded(Tender tender, Lot lot, PartyId bidder) =>
        Of(tender, lot) is { DropOut: AfterDropOut.OthersStand } limit && LeftOut(lot).Contains(bidder)
        && limit.Order.Remove(lot.Id).Select(id => tender.Lots[id]).Any(other => other.PassOvers.Any(passed =>
            IsDropOut(passed) && passed.At >= lot.Award.FirstPublishedAt
            && ConsortiumMembership.MembersOf(other, passed.Candidate).Intersect(ConsortiumMembership.MembersOf(lot, bidder)).Any()));

    /// <summary>
    /// Whether the bidder has already won, or is first in line to win, as many other lots as one company may win.
    /// </summary>
    /// <param name="byOrder">
    /// If true, a first place in a lot that comes earlier in the published order always counts towards the limit. The
    /// tender's rule for when a candidate drops out (<c>AfterDropOut</c>) is then ignored.
    /// </param>
    private static bool IsReached(Tender tender, Lot lot, PartyId bidder, bool byOrder)
    {
        if (Of(tender, lot) is not { } limit || lot.Award.Awarded?.Winner == bidder)
        {
            return false;
        }

        var since = AwardLifecycle.LeadingCandidate(lot) == bidder ? LeadsSince(tender, lot) : DateTimeOffset.MaxValue;
        var holders = (
            from other in limit.Order.Remove(lot.Id).Select(id => tender.Lots[id])
            let holder = HolderOf(other, limit.Order.IndexOf(other.Id) < limit.Order.IndexOf(lot.Id))
            where holder is not null
            from company in ConsortiumMembership.MembersOf(other, holder.Value)
            select company).ToList();
        return ConsortiumMembership.MembersOf(lot, bidder).Any(company => holders.Count(one => one == company) >= limit.Most);

        PartyId? HolderOf(Lot other, bool isEarlier) => other switch
        {
            { Failed: not null } => null,
            { Award.Awarded: { } award } => award.Winner,
            // Before revision 8 of the rules, an earlier lot counted towards a bidder's award limit as soon as its
            // evaluation report ranked that bidder first, even before publication.
            { Award.Published: null } => !tender.Rules.FollowsOtherLots && isEarlier && lot.Award.Published is null
                && other.Evaluation?.Report?.Report.Candidates is [var first, ..] ? first : null,
            _ when AwardLifecycle.LeadingCandidate(other) is { } leader && LeadsSince(tender, other) is var otherSince
                && (byOrder || limit.DropOut == AfterDropOut.Cascade || otherSince == since ? isEarlier : otherSince < since) => leader,
            _ => null,
        };
    }

    /// <summary>
    /// Returns when the lot's leading candidate took first place. A candidate that was first at publication counts as
    /// earlier than any that moved up later.
    /// </summary>
    private static DateTimeOffset LeadsSince(Tender tender, Lot lot)
    {
        var ahead = TieRules.Places(lot).TakeWhile(one => one != AwardLifecycle.LeadingCandidate(lot)).ToHashSet();
        return lot.Award.Decided?.At ?? lot.Award.PassedOver.Where(one => ahead.Contains(one.Candidate)).Select(one => one.At)
            .Append(CandidateListRules.FollowsOtherLots(tender, lot) ? DateTimeOffset.MinValue : lot.Award.Published!.At).Max();
    }
}
