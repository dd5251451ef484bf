using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>Asks an anonymous question about the tender documents (提问), one paragraph per line.</summary>
[Act("对招标文件提问", "Asks an anonymous question about the tender documents.")]
[By(Role.Bidder), Unnamed]
public sealed record AskQuestion(string Text) : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        var asked = tender.Enquiries.Questions;
        if (CheckQuestion(tender, act) is { } refusal)
        {
            return refusal;
        }

        if (BiddingRules.IsBarred(tender, act.Actor.Party))
        {
            return TenderRefusal.BidderBarred;
        }

        if (!EnquiryRules.IsValidText(Text))
        {
            return TenderRefusal.TextMalformed;
        }

        if (asked.Count >= RecordLimits.Enquiries)
        {
            return TenderRefusal.TooManyQuestions;
        }

        var askedByBidder = asked.Values.Count(question => question.Asked.Asker == act.Actor.Party);
        if (askedByBidder >= EnquiryRules.MaximumQuestions)
        {
            return TenderRefusal.TooManyQuestions;
        }

        return new QuestionAsked(asked.Count + 1, Text, act.Actor.Party)
        {
            At = act.ReceivedAt,
            By = Actor.Withheld,
        };
    }

    /// <summary>
    /// In procurement, questions on any subject are accepted until the tender is archived (政府采购法 第五十一条).
    /// </summary>
    private static Refusal? CheckQuestion(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (tender.Notice is null)
        {
            return TenderRefusal.NotPublished;
        }

        if (TenderTimeLimitCalculator.QuestionTimeLimit(tender, act.ReceivedAt) is { } clock)
        {
            return EnquiryRules.CheckNotice(tender, act)
                ?? TenderTimeLimitCalculator.Refuse(clock, TenderRefusal.QuestionTooLate);
        }

        if (EnquiryRules.IsClosed(tender))
        {
            return TenderRefusal.WrongStage.With("stage", LotStage.RecordClosed);
        }

        return null;
    }
}

/// <summary>
/// A question about the tender documents was asked. The asker is confidential (招标投标法 第二十二条), so the event names no
/// actor. The text is not public either, because it could identify the asker; the answer later publishes its own
/// wording of the question.
/// </summary>
/// <param name="Asker">
/// The party that asked, stored as erasable private data. The server uses it to show askers their own questions and
/// does not disclose it.
/// </param>
[Title("对招标文件提问", "Question asked")]
[Visible(Visibility.Restricted)]
[ReplayCheck("enquiries")]
public sealed record QuestionAsked(int Number, string Text, [property: Private] PartyId? Asker = null) : TenderEvent
{
    internal override Tender Evolve(Tender tender) =>
        tender with { Enquiries = tender.Enquiries with { Questions = tender.Enquiries.Questions.SetItem(Number, new Question(this)) } };

    internal override TenderCommand ToCommand(IReplayContext replay) => new AskQuestion(Text);
}
