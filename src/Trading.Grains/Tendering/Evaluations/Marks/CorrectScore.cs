using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A committee member corrects one score on a score sheet that is submitted but still encrypted. The correction is
/// encrypted too, and is opened with the sheet. The report prints both the original and the corrected score.
/// </summary>
/// <param name="Statement">
/// The member's signed statement (sheet/1), which holds the digest of the encrypted correction's content.
/// </param>
/// <param name="Envelope">
/// The encrypted correction. It has the format used by <c>commit_sheet</c>, but holds exactly one score and its reason.
/// </param>
/// <param name="Check">
/// The result of validating the encrypted correction. Set by the server; a value sent by a client is ignored.
/// </param>
[Act("密封更正评分", "Submits a sealed correction of one score, with its reason, before the sheets are opened.")]
[By(Role.Expert, Role.Tenderee), During(LotStage.Evaluating)]
public sealed record CorrectScore(LotId Lot, SignedText Statement, string Certificate, string Envelope, SheetCheck? Check = null) : CommitteeCommand(Lot)
{
    /// <summary>The maximum number of corrections to one sealed score sheet.</summary>
    public const int MaximumCorrections = 50;

    /// <summary>
    /// The maximum length of the encrypted correction, in characters. The limit is needed because all corrections are
    /// stored in a single event once they are decrypted.
    /// </summary>
    public const int MaximumEnvelope = 8_192;

    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var member = MemberCommandContext.Of(act, Statement, Certificate, SheetRecord.Parse, EvaluationStage.Scoring);
        var refusal = member.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(("session", member.Record.Session == act.Lot.Evaluation!.SessionKey))
            ?? (IsPossible(act.Lot.Evaluation!, member.Seat) ? null : EvaluationRefusal.ScoreNotCorrectable)
            ?? (Check?.Fault is { } fault ? ScoreSheetRules.Malformed(fault) : null)
            ?? (Check?.Sm3 != member.Record.SheetSm3 || Envelope.Length > MaximumEnvelope ? EvaluationRefusal.CorrectionMalformed : null);
        return refusal is not null ? refusal
            : new ScoreCorrected(act.Id, member.Seat.Number, Statement, Certificate, Envelope) { At = act.At, By = act.Actor };
    }

    /// <summary>
    /// Whether the member can still correct a score sheet that they have submitted in encrypted form. It is too late
    /// once the last member has submitted, because all sheets are then decrypted.
    /// </summary>
    private static bool IsPossible(Evaluation evaluation, Seat seat) =>
        evaluation.Rules.CorrectsSealedSheets && seat.Committed is not null && evaluation.Awaited.Contains(seat)
        && evaluation.Awaited.Any(one => one.Committed is null) && seat.SealedCorrections.Length < MaximumCorrections;
}

[Title("密封更正评分", "Sealed score corrected")]
[ReplayCheck("closed-sheets")]
public sealed record ScoreCorrected(LotId Lot, int Member, SignedText Statement, string Certificate, string Envelope) : CommitteeEvent(Lot)
{
    internal Digest Commitment() => SheetRecord.Parse(Statement.Text).SheetSm3;

    internal override Evaluation Evolve(Evaluation evaluation) =>
        evaluation.UpdateSeat(Member, seat => seat with { SealedCorrections = seat.SealedCorrections.Add(this) });

    // Rebuilds the command for replay. The envelope's content is checked again when the correction is opened.
    internal override TenderCommand ToCommand(IReplayContext replay) => new CorrectScore(
        Lot, Statement, Certificate, Envelope, new SheetCheck(SignedStatementVerifier.TryParse(Statement.Text, SheetRecord.Parse)?.SheetSm3, null));
}

/// <summary>A member's sealed score correction after decryption.</summary>
/// <param name="Text">A score sheet text (marks/1) that holds only the corrected score.</param>
/// <param name="Reasons">
/// The reason for the correction, as JSON. The SM3 digest of this text serves as the salt.
/// </param>
public sealed record OpenedScoreCorrection(Digest Salt, string Text, string Reasons)
{
    /// <summary>
    /// Validates this correction. If it does not contain exactly one score with a reason, the result's digest is null.
    /// If the score sheet schema does not allow that score, the result contains an error.
    /// </summary>
    public SheetCheck CheckAgainst(ScoreSheetSchema form) =>
        SignedStatementVerifier.TryParse(Text, MarksRecord.Parse) is { Marks: [var mark] } record
        && ScoreReasons.AreValid(new RevealedSheet(0, Salt, Text) { Reasons = Reasons }, record)
        && ScoreReasons.Read(Reasons) is [var reason] && !string.IsNullOrWhiteSpace(reason.Text)
            ? new(SheetRecord.Commit(Salt, Text), form.ForSingleScore(mark.Bidder, mark.Item).ErrorOf(0, record)) : new(null, null);

    /// <summary>
    /// Whether the decrypted score corrections are all valid, and match the sealed ones that the member submitted, one
    /// for one and in order.
    /// </summary>
    internal static bool MatchSealedCorrections(
        Seat seat, ImmutableArray<OpenedScoreCorrection> opened, ScoreSheetSchema form) =>
        opened.Select(one => one.CheckAgainst(form))
            .SequenceEqual(seat.SealedCorrections.Select(one => new SheetCheck(one.Commitment(), null)));
}

/// <summary>A correction made before the sheets were opened.</summary>
/// <param name="Before">The score before the correction, as a score sheet text (marks/1).</param>
/// <param name="After">The score after the correction, as a score sheet text (marks/1).</param>
public sealed record ScoreSheetCorrection(ScoreCorrected Event, ScoreReason Reason, string Before, string After)
{
    /// <summary>
    /// Applies a member's corrections, oldest first, to the text of that member's decrypted score sheet (format
    /// <c>marks/1</c>).
    /// </summary>
    internal static (string Text, ImmutableArray<ScoreSheetCorrection> Corrections) Apply(Seat seat, RevealedSheet sheet)
    {
        if (sheet.Corrections is not { IsEmpty: false } opened)
        {
            return (sheet.Text, []);
        }

        var record = MarksRecord.Parse(sheet.Text);
        var corrections = ImmutableArray.CreateBuilder<ScoreSheetCorrection>();
        foreach (var (corrected, one) in seat.SealedCorrections.Zip(opened))
        {
            var mark = MarksRecord.Parse(one.Text).Marks[0];
            var before = record.Marks.First(old => old.Bidder == mark.Bidder && old.Item == mark.Item);
            corrections.Add(new(corrected, ScoreReasons.Read(one.Reasons)[0], (record with { Marks = [before] }).ToText(), one.Text));
            record = record with { Marks = record.Marks.Replace(before, mark) };
        }

        return (record.ToText(), corrections.ToImmutable());
    }
}
