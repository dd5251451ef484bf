using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>Opens all score sheets together once every member has submitted.</summary>
[Act("一并开启评分表", "The platform opens all sealed score sheets together.", IsAutomatic = true)]
[By(Role.Platform), During(LotStage.Evaluating)]
public sealed record RevealSheets(LotId Lot, ImmutableArray<RevealedSheet> Sheets) : CommitteeCommand(Lot)
{
    /// <summary>
    /// Accepts the command only if it opens all sealed score sheets, and each matches the digest that its member signed
    /// when submitting it.
    /// </summary>
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (act.Lot.Evaluation is not { Stage: EvaluationStage.Scoring } evaluation)
        {
            return EvaluationRefusal.EvaluationStageOther.With("stage", act.Lot.Evaluation?.Stage ?? EvaluationStage.Recusal);
        }

        var sealedSeats = evaluation.Awaited.ToArray();
        var sheets = Sheets;
        if (sealedSeats.Any(seat => seat.Committed is null)
            || sheets.IsDefault || !sheets.Select(sheet => sheet.Member).SequenceEqual(sealedSeats.Select(seat => seat.Number)))
        {
            return EvaluationRefusal.SheetsIncomplete.With("committed", evaluation.Seats.Count(seat => seat.Committed is not null));
        }

        var form = ScoreSheetSchema.Of(act.Tender, act.Lot);
        foreach (var (seat, sheet) in sealedSeats.Zip(sheets))
        {
            var committed = SheetRecord.Parse(seat.Committed!.Statement.Text);
            if (SheetRecord.Commit(sheet.Salt, sheet.Text) != committed.SheetSm3
                || SignedStatementVerifier.TryParse(sheet.Text, MarksRecord.Parse) is not { } marks || !MatchesCommitment(act, committed, marks)
                || !ScoreReasons.AreValid(sheet, marks) || !OpenedScoreCorrection.MatchSealedCorrections(seat, sheet.Corrections ?? [], form.For(seat)))
            {
                return EvaluationRefusal.SheetNotAsCommitted.With("member", seat.Number);
            }

            if (form.For(seat).ErrorOf(seat.Number, marks) is { } fault)
            {
                return ScoreSheetRules.Malformed(fault);
            }
        }

        var revealed = new SheetsRevealed(act.Id, sheets) { At = act.At, By = act.Actor };
        return !evaluation.IsBlind
            || (evaluation.HasFinalBlindSheet ? !evaluation.MarksBlind : !evaluation.Unblinded.IsEmpty)
            ? revealed
            : ImmutableArray.Create<TenderEvent>(
                revealed,
                new BidsUnblinded(
                    act.Id,
                    BlindCodeAssigner.CodesOf(act.Tender, act.Lot),
                    BlindBidOrdering.KeyOf(act.Lot)) { At = act.At, By = act.Actor });
    }

    /// <summary>
    /// Whether an opened score sheet belongs to this tender, lot and member. The member is identified by the key that
    /// signed the submission, because the member's key may have changed since the appointment.
    /// </summary>
    private static bool MatchesCommitment(LotCommandContext act, SheetRecord committed, MarksRecord marks) =>
        marks.Tender == act.Tender.Id.Value && marks.Lot == act.Id.Value && marks.Member == committed.Member;
}

[Title("一并开启评分表", "Score sheets opened")]
[ReplayCheck("closed-sheets")]
public sealed record SheetsRevealed(LotId Lot, ImmutableArray<RevealedSheet> Sheets) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation.Open(this);

    internal override TenderCommand ToCommand(IReplayContext replay) => new RevealSheets(Lot, Sheets);
}

/// <summary>The bidders behind the blind codes were disclosed. No score changes as a result.</summary>
/// <param name="Key">
/// The key that shuffled the bids for each criterion; null if all criteria shared one bid order.
/// </param>
[Title("揭示暗标编号", "Blind codes revealed")]
[ReplayCheck("closed-sheets")]
public sealed record BidsUnblinded(LotId Lot, ImmutableArray<BlindCode> Codes, ShownKey? Key = null) : CommitteeEvent(Lot)
{
    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with
    {
        Unblinded = evaluation.Unblinded.AddRange(Codes),
        Orders = Key is null ? evaluation.Orders : evaluation.Orders.Add(BlindOrder.Of(Key, Codes)),
    };
}
