using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Grains.Tenders;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Evaluations;

/// <summary>
/// A bidder answers the committee's clarification request with a signed statement of format <c>clarification/1</c>.
/// </summary>
/// <param name="Files">Set by the server: the attachments' metadata, in order; null if none.</param>
[Act("答复澄清", "Submits a bidder's signed answer to the committee, with previously uploaded files.")]
[Within]
[By(Role.Bidder), During(LotStage.Evaluating)]
public sealed record AnswerClarification(LotId Lot, SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files = null)
    : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        if (act.Lot.LiveBidOf(act.Actor.Party) is null)
        {
            return TenderRefusal.NoLiveBid;
        }

        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, ClarificationRecord.Parse);
        var refusal = read.Refusal ?? SignedStatementVerifier.CheckFieldsMatch(
            ("tender", read.Record.Tender == act.Tender.Id.Value),
            ("lot", read.Record.Lot == act.Id.Value),
            ("bidder", read.Record.Bidder == act.Actor.Party.Value));
        if (refusal is not null)
        {
            return refusal;
        }

        var asked = act.Lot.Evaluation?.Clarifications.FirstOrDefault(one =>
            one.Asked.Number == read.Record.Number && one.Asked.Bidder == act.Actor.Party && one.Answered is null);
        if (asked is null)
        {
            return EvaluationRefusal.ClarificationUnknown;
        }

        if (read.Record.PriceFen is { } price && price != asked.Asked.Corrected?.Fen)
        {
            return SignedStatementVerifier.CheckFieldsMatch(("price-fen", false))!;
        }

        if (act.At >= asked.Asked.Until
            && SuspensionRules.FindActive(act.Tender, act.Id, TenderPhase.Evaluation) is null)
        {
            return EvaluationRefusal.ClarificationOver.With("until", UtcText.Of(asked.Asked.Until));
        }

        if (AnswerFile.Check(read.Record.Files, Files) is { } unusable)
        {
            return unusable;
        }

        return new ClarificationAnswered(
            act.Id, asked.Asked.Number, Statement, Certificate, read.Record.Files.IsEmpty ? null : Files)
        {
            At = act.At, By = act.Actor,
        };
    }
}

/// <summary>A bidder answered a clarification request.</summary>
/// <param name="Files">The attachments, in order; null if none.</param>
[Title("答复澄清", "Clarification answered")]
[ReplayCheck("review")]
public sealed record ClarificationAnswered(
    LotId Lot, int Number, SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files = null) : CommitteeEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Evaluation Evolve(Evaluation evaluation) => evaluation with
    {
        Clarifications = [.. evaluation.Clarifications.Select(one => one.Asked.Number == Number ? one with { Answered = this } : one)],
    };

    internal override TenderCommand ToCommand(IReplayContext replay) => new AnswerClarification(Lot, Statement, Certificate, Files);
}
