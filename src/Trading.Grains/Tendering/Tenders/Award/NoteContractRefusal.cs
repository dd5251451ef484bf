using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Tenders;

/// <summary>The party refusing a contract.</summary>
public enum ContractSide
{
    /// <summary>The winning bidder (中标人).</summary>
    Winner,

    /// <summary>The tenderee (招标人).</summary>
    Tenderee,
}

/// <summary>
/// Records a refusal to sign the contract (拒签合同). The winner and the tenderee can each record their own refusal at any
/// time. After the signing deadline, the tenderee can also record that the winner refused, and the supervisory
/// authority can record that either side refused.
/// </summary>
[Act("登记拒签合同", "Records that winner or tenderee refuses the contract: the next candidate follows, or the lot fails.", IsFinal = true)]
[Within(TenderPhase.Contract)]
[By(Role.Tenderee, Role.Bidder, Role.Supervisor), During(LotStage.Awarded)]
public sealed record NoteContractRefusal(LotId Lot, ContractSide Side, string Reason) : LotCommand(Lot)
{
    /// <summary>
    /// The article of law under which a winner that refuses to sign the contract forfeits its bid bond (不予退还).
    /// </summary>
    private const string WinnerArticle = "招标投标法实施条例 第七十四条";

    private const string WinnerProcurementArticle = "政府采购法实施条例 第七十二条（二）";

    private const string TendereeArticle = "招标投标法实施条例 第七十三条（四）";

    private const string TendereeProcurementArticle = "政府采购法 第七十一条（六）";

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var winner = act.Lot.Award.Awarded!.Winner;
        var isOwn = act.Actor.Role == (Side == ContractSide.Winner ? Role.Bidder : Role.Tenderee);
        if (CheckAllowed(act, winner, isOwn) is { } refusal)
        {
            return refusal;
        }

        var pack = TenderTimeLimitCalculator.FindRulePack(act.Tender);
        if (Side == ContractSide.Tenderee)
        {
            var article = pack.Article(TendereeArticle, TendereeProcurementArticle);
            return ImmutableArray.Create<TenderEvent>(
                new ContractRefused(act.Id, Side, act.Tender.Registration!.Tenderee, Reason, article)
                {
                    At = act.At, By = act.Actor,
                },
                new LotFailed(act.Id, article) { At = act.At, By = act.Actor });
        }

        PassOverGround? ground = !act.Tender.Rules.HasStrictAwardSteps ? null
            : BidValidity.Binds(act.Tender, act.Lot, winner, BeijingDay.Of(act.At)) ? PassOverGround.ContractRefused
            : PassOverGround.ValidityEnded;
        var proof = act.Tender.Rules.RecordsProof ? ProofOf(act, winner, ground) : (GroundProof?)null;
        if (!isOwn && PassOverGrounds.Check(act, winner, ground, proof) is { } unproven)
        {
            return unproven;
        }

        var winnerArticle = pack.Article(WinnerArticle, WinnerProcurementArticle);
        var refused = new ContractRefused(act.Id, Side, winner, Reason, winnerArticle) { At = act.At, By = act.Actor };
        return new PassOverCandidate(act.Id, winner, Reason).Events(act, ground, proof).Insert(
            0,
            ground == PassOverGround.ValidityEnded
                ? refused with { IsExcused = true, Article = BidValidity.Article(act.Tender) }
                : refused);
    }

    private Refusal? CheckAllowed(LotCommandContext act, PartyId winner, bool isOwn)
    {
        // Among the bidders, only the winner can record a refusal, and only its own.
        if (act.Actor.Role == Role.Bidder && (!isOwn || act.Actor.Party != winner))
        {
            return TenderRefusal.PartyNotAllowed;
        }

        if (AwardLifecycle.Check(act, AwardStep.RefuseContract) is { } blocked)
        {
            return blocked;
        }

        if (!Enum.IsDefined(Side))
        {
            return TenderRefusal.NameMissing.With("field", "side");
        }

        if (!isOwn && PassOverGrounds.CheckSigningPeriod(act) is { } early)
        {
            return early;
        }

        if (!EnquiryRules.IsValidText(Reason))
        {
            return TenderRefusal.ReasonMissing;
        }

        return Side == ContractSide.Winner ? AwardLifecycle.Check(act, AwardStep.PassOver) : null;
    }

    private static GroundProof ProofOf(LotCommandContext act, PartyId winner, PassOverGround? ground) => act.Actor.Role switch
    {
        Role.Bidder => GroundProof.Admission,
        Role.Supervisor => GroundProof.Decision,
        _ => PassOverGrounds.Of(act.Tender, act.Lot, winner, ground, BeijingDay.Of(act.At)) is (var found, { } proof) && found == ground
            ? proof : GroundProof.None,
    };
}

/// <summary>
/// A party refused to sign the contract. <c>Article</c> cites the law that applies, and the events after this one
/// record the consequence.
/// </summary>
[Title("拒签合同", "Contract refused")]
[ReplayCheck("award-signed")]
public sealed record ContractRefused(LotId Lot, ContractSide Side, PartyId Party, string Reason, string Article) : LotEvent(Lot)
{
    /// <summary>
    /// True if the bid's validity period had expired, so the winner may refuse the contract without penalty; otherwise
    /// null.
    /// </summary>
    public bool? IsExcused { get; init; }

    internal override Lot Evolve(Lot lot) => IsExcused == true ? lot : lot with
    {
        Refusals = lot.Refusals.Add(this),
        Ending = Side == ContractSide.Tenderee ? new LotEnding(FailureCause.ContractRefused, Reason) : lot.Ending,
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new NoteContractRefusal(Lot, Side, Reason);
}
