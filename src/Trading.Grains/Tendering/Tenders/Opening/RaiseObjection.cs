using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>A bidder raises an objection during the opening (开标异议, 实施条例 第四十四条).</summary>
/// <param name="Frame">
/// Identifies what the online opening room displayed when the bidder began to write the objection; null if the
/// objection was not raised from the room.
/// </param>
[Act("提出异议", "Objects at the opening.")]
[By(Role.Bidder), During(LotStage.BidderRelease, LotStage.WindowShutting, LotStage.CustodianRelease, LotStage.Opened)]
public sealed record RaiseObjection(LotId Lot, string Text, ShownFrame? Frame = null) : LotCommand(Lot)
{
    /// <summary>
    /// The receipt for a bid or withdrawal in this lot. It entitles a bidder to object whose bid is not being opened.
    /// </summary>
    public PresentedReceipt? Receipt { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (Receipt is not null && !Receipt.SupportsObjection(act))
        {
            return TenderRefusal.ReceiptInvalid;
        }

        if (act.Lot.LiveBidOf(act.Actor.Party) is null && Receipt is null)
        {
            return TenderRefusal.NoLiveBid;
        }

        if (!OpeningConfirmationRules.IsValidText(Text))
        {
            return TenderRefusal.ReasonMissing;
        }

        var ownObjections = act.Opening.Objections.Count(objection => objection.Raised.Bidder == act.Actor.Party);
        if (ownObjections >= OpeningConfirmationRules.MaximumObjections)
        {
            return TenderRefusal.TooManyObjections;
        }

        if (Frame is { } frame && !act.Opening.HasShown(frame))
        {
            return TenderRefusal.FrameUnknown;
        }

        return new ObjectionRaised(act.Id, act.Opening.Objections.Length + 1, act.Actor.Party, Text, Frame)
        {
            At = act.At,
            By = act.Actor,
            Receipt = Receipt,
        };
    }
}

/// <summary>A bidder raised an objection during the opening.</summary>
/// <param name="Frame">
/// Identifies the displayed state of the online opening room that the objection refers to. Null in older events, and if
/// the objection was not raised from the room.
/// </param>
[Title("提出异议", "Objection raised")]
[ReplayCheck("objections")]
public sealed record ObjectionRaised(LotId Lot, int Number, PartyId Bidder, string Text, ShownFrame? Frame = null) : LotEvent(Lot)
{
    /// <inheritdoc cref="RaiseObjection.Receipt"/>
    public PresentedReceipt? Receipt { get; init; }

    internal override Lot Evolve(Lot lot) =>
        lot.InOpening(this, opening => opening with { Objections = opening.Objections.Add(new Objection(this, null)) });

    internal override TenderCommand ToCommand(IReplayContext replay) => new RaiseObjection(Lot, Text, Frame) { Receipt = Receipt };
}
