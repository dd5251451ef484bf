using System.Collections.Immutable;
using Trading.Evaluation.Scoring;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>Applies a tender's <see cref="LotLimit"/> to the candidates of its lots.</summary>
internal static class LotLimits
{
    /// <summary>Refuses to settle a lot while an earlier one has neither a first candidate nor failed.</summary>
    public static Refusal? CheckOrder(Tender tender, Lot lot) =>
        (Of(tender, lot)?.Order ?? []).TakeWhile(id => id != lot.Id).Select(id => tender.Lots[id]).FirstOrDefault(
            other => other.Failed is null && (AwardLifecycle.Leader(other) is null || TieRules.NeedsDraw(tender, other))) is { } open
            ? TermsRefusal.EarlierLotFirst.With("lot", open.Id) : null;

    /// <summary>Whether the bidder, or a member of its consortium, holds its share in lots that take precedence.</summary>
    public static bool IsReached(Tender tender, Lot lot, PartyId bidder)
    {
        if (Of(tender, lot) is not { } limit || lot.Award.Awarded?.Winner == bidder)
        {
            return false;
        }

        var since = AwardLifecycle.Leader(lot) == bidder ? LeadsSince(lot) : DateTimeOffset.MaxValue;
        var holders = (
            from other in limit.Order.Remove(lot.Id).Select(id => tender.Lots[id])
            let holder = HolderOf(other, limit, limit.Order.IndexOf(other.Id) < limit.Order.IndexOf(lot.Id), since, lot)
            where holder is not null
            from company in Consortia.MembersOf(other, holder.Value)
            select company).ToList();
        return Consortia.MembersOf(lot, bidder).Any(company => holders.Count(one => one == company) >= limit.Most);
    }

    /// <summary>Returns the ranked bidders that are no candidates: as published, or as they would be published now.</summary>
    public static ImmutableArray<PartyId> Skipped(Tender tender, Lot lot, EvaluationResult result) =>
        Of(tender, lot) is null || lot.Terms!.Decision is not null ? []
        : lot.Stage > LotStage.Evaluated ? lot.Award.Determined?.Skipped ?? lot.Award.Published?.Skipped ?? []
        : [.. result.Ranking.Select(one => new PartyId(one.Bid.Bidder)).Where(bidder => IsReached(tender, lot, bidder))];

    /// <summary>Returns the published bidders that the limit keeps from the candidates or a panel's ballot; null if none.</summary>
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
            || !TieRules.CandidatesOf(tender, lot, result).Except(lot.Award.PassedOver.Select(one => one.Candidate)).Any());

    private static LotLimit? Of(Tender tender, Lot lot) =>
        tender.Notice?.Documents.LotLimit is { } limit && limit.Order.Contains(lot.Id) ? limit : null;

    private static PartyId? HolderOf(Lot other, LotLimit limit, bool isEarlier, DateTimeOffset since, Lot lot) => other switch
    {
        { Failed: not null } => null,
        { Award.Awarded: { } award } => award.Winner,

        // A committee's report follows the earlier lots' reports. Publication waits for theirs, so it rests on public facts.
        { Award.Published: null } => isEarlier && lot.Award.Published is null
            && other.Evaluation?.Report?.Report.Candidates is [var first, ..] ? first : null,
        _ when AwardLifecycle.Leader(other) is { } leader
            && (limit.DropOut == AfterDropOut.Cascade || LeadsSince(other) == since ? isEarlier : LeadsSince(other) < since) => leader,
        _ => null,
    };

    /// <summary>Returns when the lot's first candidate became first.</summary>
    private static DateTimeOffset LeadsSince(Lot lot)
    {
        var ahead = TieRules.Places(lot).TakeWhile(one => one != AwardLifecycle.Leader(lot)).ToHashSet();
        return lot.Award.Decided?.At
            ?? lot.Award.PassedOver.Where(one => ahead.Contains(one.Candidate)).Select(one => one.At).Append(lot.Award.Published!.At).Max();
    }
}
