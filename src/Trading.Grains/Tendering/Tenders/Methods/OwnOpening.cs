using System.Collections.Immutable;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>A participant's view of a confidential opening.</summary>
/// <param name="Stage">The lot's actual stage, hidden from outsiders.</param>
public sealed record OwnOpening(LotId Lot, LotStage Stage, OpeningView Opening);

/// <summary>
/// Builds views of confidential openings. Those who run the opening see the suppliers and their progress, but no
/// offers. A supplier sees only its own response. The panel sees everything once no member has a conflict of interest.
/// </summary>
internal static class ConfidentialOpeningViews
{
    public static ImmutableArray<OwnOpening> Of(Tender tender, Actor actor) => ProcurementMethodDefinition.Of(tender).HasPublicOpening ? [] :
    [
        .. from lot in tender.LotsInOrder
           where lot.Opening is not null
           let view = Of(tender, lot, actor)
           where view is not null
           select new OwnOpening(lot.Id, lot.Stage, view),
    ];

    private static OpeningView? Of(Tender tender, Lot lot, Actor actor) =>
        MemberCommandContext.SeatOf(lot, actor) is not null
            ? lot.Evaluation!.Stage > EvaluationStage.Recusal ? OpeningViews.Of(tender, lot) : WithoutOffers(OpeningViews.Of(tender, lot))
        : actor.Role switch
        {
            Role.Bidder when lot.LiveBidOf(actor.Party) is not null => OfSupplier(OpeningViews.Of(tender, lot), actor.Party),
            Role.Organisation or Role.Attestation or Role.Supervisor when TenderPreconditions.IsOpenTo(tender, actor) =>
                ConsortiumMembership.Hide(WithoutOffers(OpeningViews.Of(tender, lot))),
            Role.Agency when TenderPreconditions.IsOpenTo(tender, actor) && Mandate.Grants(tender, MandatePower.Opening) =>
                ConsortiumMembership.Hide(WithoutOffers(OpeningViews.Of(tender, lot))),
            Role.Custodian when tender.Notice?.CustodianOf(actor) is not null => ConsortiumMembership.Hide(WithoutOffers(OpeningViews.Of(tender, lot))),
            _ => null,
        };

    public static OpeningView WithoutOffers(OpeningView view) => view with { Rows = [.. view.Rows.Select(row => row with { Price = null, Fields = [] })] };

    /// <summary>
    /// Builds one supplier's view of the opening, hiding the other suppliers and their number. The event feed, the
    /// signatures and the opening record's digest are removed too, because they would reveal the same information.
    /// </summary>
    private static OpeningView OfSupplier(OpeningView view, PartyId supplier) => view with
    {
        Rows = [.. view.Rows.Where(row => row.Bidder == supplier).Select(row => row with { Order = 1, Invalid = null })],
        Objections = [.. view.Objections.Where(one => one.Bidder == supplier)],
        Restored = null,
        ConfirmedBy = [],
        Confirmations = [],
        Feed = [],
        Lines = [],
        RecordSm3 = null,
        LiveSet = default,
    };
}
