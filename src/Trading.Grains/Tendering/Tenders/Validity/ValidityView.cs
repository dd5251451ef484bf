using System.Collections.Immutable;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The public facts of a lot's bid validity.</summary>
/// <param name="LastDay">The last valid day under the tender documents.</param>
public sealed record ValidityView(DateOnly LastDay, string Article, ImmutableArray<ValidityRequestView> Requests)
{
    internal static ValidityView? Of(Tender tender, Lot lot) =>
        tender.Notice is null || lot.Terms is null || !TenderTimeLimitCalculator.IsKnown(tender) ? null : new(
            BidValidity.OriginalLastDay(tender, lot), BidValidity.Article(tender),
            [
                .. lot.Validity.Requests.Select(one =>
                    new ValidityRequestView(one.At, one.Until, one.Reason, one.SentOn))
            ]);
}

/// <summary>A request to extend bid validity.</summary>
/// <param name="SentOn">
/// The date on which the request was sent outside the system; null if it was sent through the system.
/// </param>
public sealed record ValidityRequestView(DateTimeOffset At, DateOnly Until, string Reason, DateOnly? SentOn);

/// <summary>The validity of one bid after an extension was requested.</summary>
/// <param name="Agrees">The answer to the latest request; null if the bidder has not answered.</param>
public sealed record BidderValidity(LotId Lot, PartyId Bidder, DateOnly LastDay, bool? Agrees)
{
    /// <summary>
    /// Returns the validity periods of the bids that the user may see. A bidder sees only its own. The tenderee, agency
    /// and supervisor see all if the opening was public or the evaluation is complete.
    /// </summary>
    internal static ImmutableArray<BidderValidity> For(Tender tender, Actor actor) =>
    [
        .. from lot in tender.LotsInOrder
           where !lot.Validity.Requests.IsEmpty
           let seesAll = actor.Role is Role.Tenderee or Role.Agency or Role.Supervisor && TenderPreconditions.IsOpenTo(tender, actor)
               && (ProcurementMethodDefinition.Of(tender).HasPublicOpening || lot.Award.Completed is not null)
           from bid in lot.LiveBids
           where seesAll || (actor.Role == Role.Bidder && actor.Party == bid.Bidder)
           let last = BidValidity.LastDay(tender, lot, bid.Bidder)
           let agrees = lot.Validity.Answers.GetValueOrDefault(bid.Bidder)?.Agrees
           select new BidderValidity(lot.Id, bid.Bidder, last, agrees == true && last < lot.Validity.Requests[^1].Until ? null : agrees),
    ];
}
