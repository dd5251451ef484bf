using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Hearings;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>
/// Opens a hearing by notifying a bidder (事先告知) of an allegation that the recorded events do not prove. The command
/// must state a ground for passing over the bidder, a ground for forfeiting its deposit, or both.
/// </summary>
/// <param name="Reason">The facts and the evidence, in up to 2,000 characters.</param>
[Act("告知拟作出的不利处理", "Notifies a bidder of an alleged ground for passing it over or forfeiting its deposit.", IsFinal = true)]
[By(Role.Tenderee, Role.Agency)]
[During(
    LotStage.Opened, LotStage.Evaluating, LotStage.Evaluated, LotStage.CandidatesPublished, LotStage.Awarded,
    LotStage.Shortlisted, LotStage.Failed)]
public sealed record OpenHearing(LotId Lot, PartyId Bidder, string Reason) : LotCommand(Lot)
{
    /// <summary>
    /// The alleged ground for passing over the bidder. It may be set only if the bidder is a candidate.
    /// </summary>
    public PassOverGround? Ground { get; init; }

    /// <summary>
    /// The alleged ground for forfeiting the bidder's deposit or claiming on its guarantee. Takes the same values as
    /// the <c>keep_deposit</c> command.
    /// </summary>
    public string? Forfeiture { get; init; }

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var earlier = HearingRules.Of(act.Lot, Bidder).ToList();
        if (!HearingRules.Bidders(act.Tender, act.Lot).Contains(Bidder))
        {
            return TenderRefusal.HearingMalformed.With("field", "bidder");
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        if (earlier.Exists(one => one.IsPending))
        {
            return TenderRefusal.HearingPending;
        }

        if (earlier.Count >= HearingRules.MaximumPerBidder)
        {
            return TenderRefusal.HearingMalformed.With("maximum", HearingRules.MaximumPerBidder);
        }

        if (Forfeiture is not null && HearingRules.Forfeitures(act.Tender, act.Lot).All(one => one.Id != Forfeiture))
        {
            return TenderRefusal.HearingMalformed.With("field", "forfeiture");
        }

        if (CheckGround(act.Lot) is { } refusal)
        {
            return refusal;
        }

        var until = AllegationRules.AnswerEnd(act.At);
        return new HearingOpened(act.Id, act.Lot.Hearings.Length + 1, Bidder, Reason, until, Ground, Forfeiture)
        {
            At = act.At, By = act.Actor,
        };
    }

    private Refusal? CheckGround(Lot lot) => Ground switch
    {
        null when Forfeiture is not null => null,
        { } ground when HearingRules.Grounds.Contains(ground) =>
            lot.Stage is LotStage.CandidatesPublished or LotStage.Awarded && PassOverCandidate.IsContender(lot, Bidder)
                ? PassOverGrounds.CheckRecord(lot, ground) : TenderRefusal.NotCandidate,
        _ => TenderRefusal.HearingMalformed.With("field", "ground"),
    };
}

/// <summary>A hearing was opened: the bidder was notified of an allegation and can answer it.</summary>
[Title("告知拟作出的不利处理", "Hearing opened")]
[ReplayCheck("award-signed")]
public sealed record HearingOpened(
    LotId Lot, int Number, PartyId Bidder, string Reason, DateTimeOffset Until, PassOverGround? Ground = null,
        string? Forfeiture = null)
    : HearingEvent(Lot, Number)
{
    internal override Lot Evolve(Lot lot) => lot with
    {
        Hearings = lot.Hearings.Add(new Hearing(Lot, Number, Bidder, Reason, At, Until)
            { Ground = Ground, Forfeiture = Forfeiture }),
    };

    internal override TenderCommand ToCommand(IReplayContext replay) =>
        new OpenHearing(Lot, Bidder, Reason) { Ground = Ground, Forfeiture = Forfeiture };
}
