using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Ends the negotiation and requests final offers from suppliers who responded to the current requirements
/// (政府采购非招标采购方式管理办法 第三十三条).
/// </summary>
/// <param name="Until">The deadline for offers, exclusive. It is lengthened if it leaves under 30 working minutes.</param>
[Act("要求提交最后报价", "Ends the negotiation and requests a sealed final offer from each remaining supplier.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CallLastOffers(LotId Lot, DateTimeOffset Until) : CommitteeCommand(Lot)
{
    /// <summary>
    /// Whether the latest negotiation round included every remaining supplier, and the requirements have not changed
    /// since it began.
    /// </summary>
    internal static bool HaveAllTalked(Tender tender, Lot lot) => lot.Evaluation!.Talks is { Rounds: [.., { Opened: var round }] } talks
        && round.Changes == talks.Changes.Length
        && talks.Rounds.Length > talks.ReopenedAfter
        && NegotiationRules.Remaining(tender, lot)
            .All(supplier => round.Letters.Any(letter => letter.Bidder == supplier));

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var refusal = NegotiationRules.CheckChair(act, null, EvaluationStage.Talks) ?? NegotiationRules.CheckNothingPending(act)
            ?? (HaveAllTalked(act.Tender, act.Lot) ? NegotiationRules.CheckTime(act, Until) : EvaluationRefusal.RoundMissing);
        if (refusal is not null)
        {
            return NegotiationRules.Cite(act.Tender, refusal);
        }

        ImmutableArray<PartyId> asked = [.. NegotiationRules.Remaining(act.Tender, act.Lot).Where(act.Lot.Evaluation!.Talks!.IsCurrent)];
        var (until, requested) = BidderDeadlines.Of(act, Until);
        return new LastOffersCalled(act.Id, asked, until, NegotiationRules.AreTooFew(act, asked))
        {
            At = act.At, By = act.Actor, Requested = requested,
        };
    }
}

/// <summary>The panel ended the negotiation and requested final offers.</summary>
/// <param name="Suppliers">The suppliers that responded to the current requirements.</param>
/// <param name="AreTooFew">True if too few suppliers remain, in which case no final offers are requested.</param>
[Title("要求提交最后报价", "Final offers requested")]
[ReplayCheck("talks")]
public sealed record LastOffersCalled(LotId Lot, ImmutableArray<PartyId> Suppliers, DateTimeOffset Until, bool AreTooFew) : TalkEvent(Lot)
{
    /// <summary>The time that the chair asked for, if it gave too little notice; otherwise null.</summary>
    public DateTimeOffset? Requested { get; init; }

    internal override Talks Evolve(Talks talks) => talks with { Called = this, AreTooFew = AreTooFew };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CallLastOffers(Lot, Requested ?? Until);
}
