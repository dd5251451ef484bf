using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Asks all bidders to extend their bids' validity (要求延长投标有效期) before it ends. A suspension does not block the request.
/// </summary>
/// <param name="Until">The new last valid day.</param>
/// <param name="SentOn">
/// The date on which the request was sent in writing outside the system; null if it is sent now.
/// </param>
[Act("要求延长投标有效期", "Asks all bidders to extend the validity of their bids.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
[During(LotStage.Opened, LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded)]
public sealed record RequestValidityExtension(LotId Lot, DateOnly Until, string Reason, DateOnly? SentOn = null) : LotCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var (today, last) = (BeijingDay.Of(act.At), BidValidity.RequestedLastDay(act.Tender, act.Lot));
        var earliest = BeijingDay.Of(
            act.Lot.Validity.Requests is [.., var before] ? before.At : act.Notice.Schedule.Deadline);
        var isMalformed = Until <= last || Until < today || Until > last.AddDays(BidValidity.MaximumDays)
            || SentOn > today || SentOn < earliest
            || act.Lot.Validity.Requests.Length >= BidValidity.MaximumExtensions;
        if (AwardLifecycle.Check(act, AwardStep.ExtendValidity) is { } blocked)
        {
            return blocked;
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if ((SentOn ?? today) > last)
        {
            return BidValidity.Refuse(act.Tender, TenderRefusal.ValidityRequestLate, last);
        }

        if (isMalformed)
        {
            return BidValidity.Refuse(act.Tender, TenderRefusal.ValidityRequestMalformed, last);
        }

        return new ValidityExtensionRequested(act.Id, Until, Reason, SentOn) { At = act.At, By = act.Actor };
    }
}

/// <summary>An extension of bid validity was requested. A bid is extended only once its bidder agrees.</summary>
[Title("要求延长投标有效期", "Extension of bid validity requested")]
[ReplayCheck("award-signed")]
public sealed record ValidityExtensionRequested(LotId Lot, DateOnly Until, string Reason, DateOnly? SentOn = null) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot with { Validity = lot.Validity with { Requests = lot.Validity.Requests.Add(this) } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new RequestValidityExtension(Lot, Until, Reason, SentOn);
}
