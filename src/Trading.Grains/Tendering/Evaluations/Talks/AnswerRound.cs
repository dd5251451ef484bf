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
/// Submits a supplier's signed response (format <c>response/1</c>) in the current negotiation round. A supplier can
/// respond once per round.
/// </summary>
/// <param name="Files">Set by the server: the attachments' metadata, in order; null if none.</param>
[Act("提交本轮响应", "Submits a supplier's signed response in a negotiation round, with previously uploaded files.")]
[By(Role.Bidder), During(LotStage.Evaluating)]
public sealed record AnswerRound(LotId Lot, SignedText Statement, string Certificate, ImmutableArray<AnswerFile>? Files = null) : CommitteeCommand(Lot)
{
    internal override Decision<TenderEvent> Decide(LotCommandContext act)
    {
        var read = SignedStatementVerifier.Read(act.Act, Statement, Certificate, ResponseRecord.Parse);
        var (supplier, record, talks) = (act.Actor.Party, read.Record, act.Lot.Evaluation?.Talks);
        var refusal = NegotiationRules.CheckSupplier(act) ?? read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", record.Tender == act.Tender.Id.Value),
                ("lot", record.Lot == act.Id.Value),
                ("bidder", record.Bidder == supplier.Value))
            ?? CheckResponse(act, talks!, record);
        if (refusal is not null)
        {
            return NegotiationRules.Cite(act.Tender, refusal);
        }

        return new RoundAnswered(act.Id, supplier, Statement, Certificate, record.Files.IsEmpty ? null : Files)
        {
            At = act.At, By = act.Actor,
        };
    }

    private Refusal? CheckResponse(LotCommandContext act, Talks talks, ResponseRecord record)
    {
        if (!talks.AwaitedSuppliers().Contains(act.Actor.Party) || record.Round != talks.Rounds.Length)
        {
            return EvaluationRefusal.RoundUnknown;
        }

        var until = talks.Rounds[^1].Opened.Until;
        if (act.At >= until)
        {
            return EvaluationRefusal.RoundOver.With("until", UtcText.Of(until));
        }

        if (record.Changes != talks.Changes.Length)
        {
            return EvaluationRefusal.NeedsChanged.With("changes", talks.Changes.Length);
        }

        return AnswerFile.Check(record.Files, Files);
    }
}

/// <summary>A supplier responded in a negotiation round.</summary>
/// <param name="Files">The attachments, in order; null if none.</param>
[Title("提交本轮响应", "Negotiation response submitted")]
[ReplayCheck("talks")]
public sealed record RoundAnswered(
    LotId Lot,
    PartyId Bidder,
    SignedText Statement,
    string Certificate,
    ImmutableArray<AnswerFile>? Files = null) : TalkEvent(Lot), IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => (Files ?? []).Select(file => file.Sm3);

    internal override Talks Evolve(Talks talks) =>
        talks.Rounds is [.. var before, var last] ? talks with { Rounds = before.Add(last with { Responses = last.Responses.Add(this) }) } : talks;

    internal override TenderCommand ToCommand(IReplayContext replay) => new AnswerRound(Lot, Statement, Certificate, Files);
}
