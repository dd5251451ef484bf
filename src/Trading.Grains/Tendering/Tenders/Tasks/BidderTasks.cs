using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>A bidder's tasks in a lot.</summary>
internal static class BidderTasks
{
    public static IEnumerable<OpenTask> Of(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        foreach (var task in BeforeDeadline(tender, lot, actor, now))
        {
            yield return task;
        }

        if (lot is { Stage: LotStage.BidderRelease, Opening: { } opening } && lot.BidInOpening(actor.Party) is not null
            && !opening.ReleaseOf(actor.Party).IsReleased)
        {
            yield return new(lot.Id, "release_bid", null, opening.WindowEndsFor(actor.Party), "电子招标投标办法 第三十条")
            {
                MayBeObsolete = LostHistory.RulesOutBlame(tender, lot, actor.Party) ? true : null,
            };
        }

        if (lot.Stage == LotStage.CustodianRelease && lot.BidInOpening(actor.Party) is { } bid
            && lot.Opening!.SharesClosed is null && CustodySecretRemedyRules.HaveSharesFailed(tender, lot, bid))
        {
            yield return new(
                lot.Id, "hand_in_secret", null, OpeningVerdictRules.WaitEnds(tender.Notice!, lot), "docs/spec/sealing.md C.3");
        }

        if (lot.LiveBidOf(actor.Party) is not null)
        {
            foreach (var task in OpeningTasks.OfConfirmation(tender, lot, actor, now)
                .Concat(EvaluationTasks.OfBidder(tender, lot, actor, now))
                .Concat(ContractTasks.Of(tender, lot, actor, now)))
            {
                yield return task;
            }
        }
    }

    private static IEnumerable<OpenTask> BeforeDeadline(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        if (tender.Notice is not { } notice || now >= notice.Schedule.Deadline || lot.Stage != LotStage.Bidding)
        {
            return [];
        }

        // The withheld actor stands for all bidders while nobody may know who they are. It can sign nothing.
        var submit = new OpenTask(lot.Id, "submit_bid", null, notice.Schedule.Deadline, "招标投标法 第二十八条");
        if (actor == Actor.Withheld)
        {
            return [submit];
        }

        var mayBid = !BiddingRules.IsBarred(tender, actor.Party) && InvitationRules.MayBid(tender, lot, actor);
        return mayBid ? [submit.OptionalIf(lot.Bids.ContainsKey(actor.Party)), .. OfAmendment(tender, lot, actor, now)] : [];
    }

    private static IEnumerable<OpenTask> OfAmendment(Tender tender, Lot lot, Actor actor, DateTimeOffset now)
    {
        var notice = tender.Notice!;
        if (AmendmentImpact.IsOutdated(tender, lot, actor.Party))
        {
            yield return new(lot.Id, "replace_bid", null, notice.Schedule.Deadline, null);
        }
        else if (notice.Schedule.Number > 1 && lot.Confirmed.GetValueOrDefault(actor.Party) != notice.DocumentsSm3)
        {
            var text = new ConfirmRecord(
                tender.Id.Value, actor.Party.Value, notice.Schedule.Number, notice.DocumentsSm3, now).ToText();
            yield return new OpenTask(lot.Id, "confirm_amendment", text, notice.Schedule.Deadline, null)
                .OptionalIf(lot.LiveBidOf(actor.Party) is null);
        }
    }
}
