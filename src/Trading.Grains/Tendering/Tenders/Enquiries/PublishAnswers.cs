using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Publishes one written answer to questions and objections (答疑, answer/1).</summary>
/// <param name="Upheld">The numbers of the upheld objections (异议成立), or null.</param>
[Act("发布答疑", "Publishes answers to questions and objections.")]
[By(Role.Tenderee, Role.Agency)]
public sealed record PublishAnswers(SignedText Statement, string Certificate, ImmutableArray<int>? Upheld = null) : TenderCommand
{
    /// <summary>
    /// The bidder or panel member that each upheld objection to a result is directed against. An objection with no
    /// entry is taken to concern the winner or first candidate.
    /// </summary>
    public ImmutableArray<ObjectionFinding>? Findings { get; init; }

    /// <summary>
    /// Publishes a written answer, which can cover any number of questions and objections. Questions on a works tender
    /// must be answered before the bid deadline. Other answers are accepted even if late, because a procedure paused by
    /// an objection cannot resume until it is answered.
    /// </summary>
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (tender.Notice is not { } notice)
        {
            return TenderRefusal.NotPublished;
        }

        if (EnquiryRules.IsClosed(tender))
        {
            return TenderRefusal.WrongStage.With("stage", LotStage.RecordClosed);
        }

        var enquiries = tender.Enquiries;
        var number = enquiries.Answers.Length + 1;
        var read = SignedStatementVerifier.Read(act, Statement, Certificate, AnswerRecord.Parse);
        var refusal = read.Refusal
            ?? SignedStatementVerifier.CheckFieldsMatch(
                ("tender", read.Record.Tender == tender.Id.Value),
                ("number", read.Record.Number == number),
                ("respondent", read.Record.Respondent == act.Actor.Party.Value));
        if (refusal is not null)
        {
            return refusal;
        }

        var items = read.Record.Items;
        if (items.FirstOrDefault(item => !IsUnanswered(enquiries, item)) is { } unknown)
        {
            return TenderRefusal.NothingToAnswer.With("item", $"{unknown.Enquiry} {unknown.Number}");
        }

        var answersQuestionLate = items.Any(item => item.Enquiry == Enquiry.Question)
            && act.ReceivedAt >= notice.Schedule.Deadline
            && TenderTimeLimitCalculator.QuestionTimeLimit(tender, notice.Schedule.Issued) is not null;
        if (answersQuestionLate)
        {
            return TenderRefusal.AnswerTooLate.With("deadline", UtcText.Of(notice.Schedule.Deadline));
        }

        if (read.Record.Amendment > notice.Schedule.Number)
        {
            return TenderRefusal.AmendmentUnknown.With("last", notice.Schedule.Number);
        }

        var answered = items.Where(item => item.Enquiry == Enquiry.Objection).Select(item => item.Number);
        if ((Upheld ?? []).Except(answered).ToList() is [var unmatched, ..]
            && (unmatched > 0 || tender.Rules.ChecksEveryUpheldNumber))
        {
            return TenderRefusal.NothingToAnswer.With("item", $"objection {unmatched}");
        }

        if (ObjectionFinding.Check(tender, Findings ?? [], Upheld ?? []) is { } invalidFinding)
        {
            return invalidFinding;
        }

        return new AnswersPublished(
            number, Statement, Certificate, Upheld is { IsDefaultOrEmpty: false } ? Upheld : null)
        {
            Findings = Findings is { IsEmpty: false } ? Findings : null,
            At = act.ReceivedAt,
            By = act.Actor,
        };
    }

    private static bool IsUnanswered(Enquiries enquiries, AnswerItem item) => item.Enquiry == Enquiry.Question
        ? enquiries.Questions.GetValueOrDefault(item.Number) is { AnsweredIn: null }
        : enquiries.Objections.GetValueOrDefault(item.Number) is { IsOpen: true };
}

/// <summary>A written answer to questions and objections was published. It does not say who asked.</summary>
/// <param name="Upheld">
/// The numbers of the objections that the answer upholds; null if there are none. The award is blocked until the
/// tenderee has remedied them (<see cref="UpheldChallengeRules"/>).
/// </param>
[Title("发布答疑", "Answers published")]
[ReplayCheck("enquiries")]
public sealed record AnswersPublished(int Number, SignedText Statement, string Certificate, ImmutableArray<int>? Upheld = null) : TenderEvent
{
    /// <summary>
    /// The bidder or panel member that each upheld objection to a result is directed against. An objection with no
    /// entry is taken to concern the winner or first candidate.
    /// </summary>
    public ImmutableArray<ObjectionFinding>? Findings { get; init; }

    internal override Tender Evolve(Tender tender) => (Findings ?? []).Aggregate(
        tender with { Enquiries = tender.Enquiries.Answer(new WrittenAnswer(this, SignedStatementVerifier.TryParse(Statement.Text, AnswerRecord.Parse))) },
        (next, finding) => finding.Apply(next, At));

    internal override TenderCommand ToCommand(IReplayContext replay) => new PublishAnswers(Statement, Certificate, Upheld) { Findings = Findings };
}
