using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The host, the attestation officer or a bidder signs the opening record (签字确认, opening-record/1).</summary>
[Act("确认开标记录", "Confirms the opening record.")]
[Within(TenderPhase.Opening)]
[Mandated(MandatePower.Opening)]
[By(Role.Organisation, Role.Agency, Role.Attestation, Role.Bidder), During(LotStage.Opened)]
public sealed record ConfirmOpening(LotId Lot, SignedText Statement, string Certificate) : LotCommand(Lot), IHeldByLoss
{
    /// <summary>
    /// If fewer than this many bids are opened, the tender documents determine whether the lot continues or is tendered
    /// again (domain rule 2.3).
    /// </summary>
    private const int MinOpenedBids = 3;

    /// <summary>
    /// The opening record is confirmed once the host and the attestation officer sign the same version; bidders may
    /// sign too. If fewer bids were opened than the documents require, the lot fails after the confirmation.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (act.Actor.Role == Role.Bidder && act.Lot.LiveBidOf(act.Actor.Party) is null)
        {
            return TenderRefusal.NoLiveBid;
        }

        var recordDigest = OpeningRecordTable.Of(act.Tender, act.Lot).ToDigest();
        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, OpeningRecord.Parse);
        var refusal = read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", read.Record.Tender == act.Tender.Id.Value),
                ("lot", read.Record.Lot == act.Id.Value),
                ("record-sm3", read.Record.RecordSm3 == recordDigest))
            ?? (OpeningConfirmationRules.HasConfirmed(act.Opening, recordDigest, act.Actor) ? TenderRefusal.AlreadySigned : null)
            ?? (act.Opening.Objections.Any(objection => objection.Answered is null) ? TenderRefusal.ObjectionUnanswered : null)
            ?? (OpeningConfirmationRules.NeedsDraw(act.Lot) ? TenderRefusal.CoefficientNotDrawn : null)
            ?? (LostDrawRules.HoldsOpening(act.Tender, act.Lot) ? TenderRefusal.LostDrawUndecided : null);
        if (refusal is not null)
        {
            return refusal;
        }

        var isComplete = (IsSignedBy(act, recordDigest, Role.Organisation) || IsSignedBy(act, recordDigest, Role.Agency))
            && IsSignedBy(act, recordDigest, Role.Attestation);
        var confirmed = new OpeningConfirmed(act.Id, Statement, Certificate, isComplete)
        {
            At = act.At,
            By = act.Actor,
        };
        return isComplete && FindFailureArticle(act.Tender, act.Lot) is { } article
            ? ImmutableArray.Create<TenderEvent>(confirmed, new LotFailed(act.Id, article) { At = act.At, By = act.Actor })
            : confirmed;
    }

    private static string? FindFailureArticle(Tender tender, Lot lot)
    {
        var opened = lot.Opening!.Verdicts!.Verdicts.Count(verdict => verdict.IsOpened);
        var minimum = ProcurementMethodDefinition.Of(tender) is { HasTalks: true } or { Shortlists: not null }
            ? MinimumSupplierRules.FewestResponses(tender, lot)
            : MinOpenedBids;

        // The minimum number of opened bids does not apply to the second-envelope opening, because the evaluation
        // committee decides how many bids reach that opening.
        var failsBelowMinimum = lot is { Terms.FewOpened: FewOpened.Retender, Opening.Stage: not OpeningStage.Second };
        if (failsBelowMinimum && opened < minimum)
        {
            return "docs/specification.md 开启少于三家";
        }

        return EvaluatedBidSelector.BeforeCommittee(tender, lot).Any() ? null : "招标投标法 第四十二条";
    }

    private static bool IsSignedBy(LotCommandContext act, Digest recordDigest, Role role) =>
        act.Actor.Role == role || OpeningConfirmationRules.IsConfirmed(act.Opening, recordDigest, one => one.By.Role == role);
}

[Title("确认开标记录", "Opening record confirmed")]
[ReplayCheck("opening-confirmed")]
public sealed record OpeningConfirmed(LotId Lot, SignedText Statement, string Certificate, bool IsComplete) : LotEvent(Lot)
{
    internal override Lot Evolve(Lot lot) => lot
        .InOpening(this, opening => opening with { Confirmations = opening.Confirmations.Add(this) })
        .InEvaluation(
            this,
            evaluation =>
                IsComplete && evaluation.First is { } first
                    ? evaluation with { First = first with { ArePricesOpen = true } }
                    : evaluation)
        with { Stage = IsComplete ? LotStage.Evaluating : lot.Stage };

    internal override TenderCommand ToCommand(IReplayContext replay) => new ConfirmOpening(Lot, Statement, Certificate);
}
