using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// Records the purchaser's or agency's signed qualification check (资格审查) in government procurement. The statement has
/// the format qualification/2, or qualification/1 if the lot's terms allow that. The check can be replaced until a
/// committee is formed.
/// </summary>
[Act("资格审查", "In government procurement: purchaser or agency sign who is qualified, before there is a committee.")]
[By(Role.Tenderee, Role.Agency), During(LotStage.Evaluating)]
public sealed record CheckQualifications(LotId Lot, SignedText Statement, string Certificate) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var pack = CommitteeRules.RulePackOf(act.Tender);
        if (act.Lot.Evaluation is not null || !QualificationRules.IsCheckedByPurchaser(act.Tender))
        {
            return act.Lot.Evaluation is not null ? TenderRefusal.CommitteeNamed : EvaluationRefusal.QualificationsNotAsked;
        }

        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, LineRecord (text) =>
            ReviewMatrixRules.HasShape(MatrixQualificationRecord.Layout, Statement) ? MatrixQualificationRecord.Parse(text) : QualificationRecord.Parse(text));
        if (read.Refusal is { } readRefusal)
        {
            return readRefusal;
        }

        var record = QualificationRules.RecordOf(act.Tender, act.Lot, Statement);
        var refusal = SignedStatementVerifier.CheckFieldsMatch(("tender", record.Tender == act.Tender.Id.Value), ("lot", record.Lot == act.Id.Value))
            ?? (read.Record is MatrixQualificationRecord { Verdicts: var verdicts }
                ? ReviewMatrixRules.Check(ReviewMatrixRules.OfPurchaser(act.Tender, act.Lot), verdicts) : ReviewMatrixRules.CheckOmission(act.Lot))
            ?? CheckBidders(act.Lot, record)
            ?? (record.Faults.FirstOrDefault(fault => GroundOf(act.Tender, act.Lot, fault) is null) is { } baseless
                ? EvaluationRefusal.GroundUnknown.With("ground", baseless.Ground) : null)
            ?? CreditCheckRules.CheckPurchaserReview(act.Tender, act.Lot, record, act.At);
        if (refusal is not null)
        {
            return refusal;
        }

        var done = new QualificationsChecked(act.Id, Statement, Certificate, RejectionsOf(act.Tender, act.Lot, record)) { At = act.At, By = act.Actor };
        var qualifiedCount = SameBrandRules.Count(act.Lot, record.Qualified.Select(one => new PartyId(one)));
        return (ShortlistRules.CheckMinimumSize(act.Tender, qualifiedCount)
            ?? pack.Check(EvaluationThresholdIds.QualifiedBidders, qualifiedCount)).IsKept
            ? done
            : ImmutableArray.Create<TenderEvent>(done, new LotFailed(act.Id, QualificationRules.TooFewQualified) { At = act.At, By = act.Actor });
    }

    /// <summary>Requires a result for every opened bid, except those that are already invalid.</summary>
    private static Refusal? CheckBidders(Lot lot, QualificationRecord record)
    {
        var opened = QualificationRules.BiddersOf(lot).Select(bidder => bidder.Value).ToHashSet();
        var named = record.Qualified.Concat(record.Faults.Select(fault => fault.Bidder)).ToHashSet();
        return named.SetEquals(opened) ? null
            : EvaluationRefusal.QualificationsIncomplete.With("bidders", string.Join(' ', opened.Except(named).Concat(named.Except(opened))));
    }

    private static ReviewGround? GroundOf(Tender tender, Lot lot, ReviewFault fault) =>
        QualificationRules.GroundsOf(tender, lot).FirstOrDefault(ground => ground.Id == fault.Ground);

    /// <summary>
    /// Builds a rejection for each unqualified bidder. The rejections list no committee votes, because the purchaser
    /// alone decides and signs.
    /// </summary>
    private static ImmutableArray<Rejection> RejectionsOf(Tender tender, Lot lot, QualificationRecord record) =>
    [
        .. from fault in record.Faults
           group new RejectionGround(fault.Ground, GroundOf(tender, lot, fault)!.Source, [], [], [fault.Reason]) by fault.Bidder into bidder
           select new Rejection(new PartyId(bidder.Key), [.. bidder]),
    ];
}

/// <summary>
/// The purchaser or agency checked the bidders' qualifications. The outcome is confidential until the lot's result is
/// published.
/// </summary>
/// <param name="Rejections">The unqualified bidders, with grounds and reasons.</param>
[Title("资格审查", "Qualifications checked")]
[ReplayCheck("qualifications")]
public sealed record QualificationsChecked(
    LotId Lot, SignedText Statement, string Certificate, ImmutableArray<Rejection> Rejections)
    : CommitteeEvent(Lot), IQuotedInPublic
{
    internal override Lot Evolve(Lot lot) => lot with { Qualification = this };

    internal override TenderCommand ToCommand(IReplayContext replay) => new CheckQualifications(Lot, Statement, Certificate);
}
