using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>The public view of answers, written objections and their deadlines (答疑与异议).</summary>
/// <param name="QuestionsUntil">The deadline for questions; null before the notice or if there is none.</param>
/// <param name="ObjectionsUntil">The deadline for objections to the documents.</param>
public sealed record EnquiriesView(
    LegalTime? QuestionsUntil, LegalTime? ObjectionsUntil, ImmutableArray<AnswerView> Answers,
    ImmutableArray<WrittenObjectionView> Objections);

/// <summary>A statutory deadline or earliest permitted time, with the article of law that sets it.</summary>
public sealed record LegalTime(DateTimeOffset At, string Article)
{
    /// <summary>
    /// The time until which submissions are still accepted, if that is later than <see cref="At"/>; otherwise null.
    /// This happens, for example, when a holiday schedule that is not yet published could move the deadline.
    /// </summary>
    public DateTimeOffset? TakenUntil { get; init; }

    /// <summary>
    /// Returns the time that a legal time limit sets: a deadline or, for a minimum waiting period, the earliest
    /// permitted time. Returns null if it cannot be computed.
    /// </summary>
    internal static LegalTime? Of(ClockCheck check) => (check.Before ?? check.NotBefore) is { } at
        ? new LegalTime(at.ToUniversalTime(), check.Article) { TakenUntil = check.Tolerated > at ? check.Tolerated.Value.ToUniversalTime() : null }
        : null;
}

/// <summary>The public view of one written answer.</summary>
/// <param name="Amendment">
/// The version number of the tender schedule issued with the amendment that accompanies this answer; null if there is
/// no amendment.
/// </param>
public sealed record AnswerView(
    int Number, DateTimeOffset At, PartyId Respondent, int? Amendment, ImmutableArray<AnsweredView> Items, SignedText Statement);

/// <summary>One question or objection with its published answer.</summary>
/// <param name="Asked">The published wording of the question or objection, one paragraph per entry.</param>
public sealed record AnsweredView(Enquiry Enquiry, int Number, ImmutableArray<string> Asked, ImmutableArray<string> Answer);

/// <summary>The public view of a written objection.</summary>
/// <param name="Lot">The lot of the contested result; null for an objection to the documents.</param>
/// <param name="Due">The deadline for the answer; null if it cannot be computed.</param>
/// <param name="AnsweredIn">The number of the written answer; null if there is none yet.</param>
/// <param name="Objector">
/// The party that objected. Null until the bid opening, because the identity of potential bidders is confidential.
/// </param>
public sealed record WrittenObjectionView(
    int Number, LotId? Lot, DateTimeOffset At, LegalTime? Due, int? AnsweredIn, PartyId? Objector, ImmutableArray<string> Text)
{
    /// <summary>The time at which the objection was withdrawn; null if it was not.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }
}

/// <summary>A question or objection that the user submitted, with its status.</summary>
public sealed record OwnEnquiry(
    Enquiry Enquiry, int Number, LotId? Lot, DateTimeOffset At, string Text, LegalTime? Due, int? AnsweredIn)
{
    /// <summary>The time at which the objection was withdrawn; null if it was not.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }
}

/// <summary>The enquiries that await an answer.</summary>
/// <param name="NextNumber">The number of the next written answer.</param>
/// <param name="Questions">
/// The unanswered questions. They omit the asker, and also the time of day because that could identify the asker.
/// </param>
/// <param name="Objections">
/// The unanswered objections. They name the objectors, because the tenderee is allowed to know who objected.
/// </param>
public sealed record AnswerQueue(int NextNumber, ImmutableArray<OpenQuestion> Questions, ImmutableArray<OpenObjection> Objections);

/// <summary>A question that awaits an answer.</summary>
/// <param name="Day">The date, in Beijing time, on which the question was asked.</param>
/// <param name="Due">The deadline for the answer; null if the law sets none.</param>
public sealed record OpenQuestion(int Number, DateOnly Day, string Text, LegalTime? Due = null);

public sealed record OpenObjection(
    int Number, LotId? Lot, PartyId Objector, DateTimeOffset At, LegalTime? Due, ImmutableArray<string> Text);

/// <summary>Makes the views of questions and objections.</summary>
public static class EnquiryViews
{
    /// <summary>Builds the public view, which omits unanswered questions and their number.</summary>
    public static EnquiriesView Of(Tender tender) => new(
        tender.Notice is { } notice
            && TenderTimeLimitCalculator.IsKnown(tender)
            && TenderTimeLimitCalculator.QuestionTimeLimit(tender, notice.Schedule.Issued) is { } question
            ? TenderTimeLimitCalculator.LastDay(tender, question) : null,
        tender.Notice is not null && TenderTimeLimitCalculator.IsKnown(tender) ? TenderTimeLimitCalculator.DisplayedObjectionDeadline(tender) : null,
        [.. tender.Enquiries.Answers.Select(Of)],
        [.. tender.Enquiries.Objections.Values.Where(one => one.Lodged is not null).Select(one => Of(tender, one))]);

    /// <summary>Returns a bidder's own questions and objections; empty for every other role.</summary>
    public static ImmutableArray<OwnEnquiry> Own(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. tender.Enquiries.Questions.Values.Where(one => one.Asked.Asker == actor.Party).Select(one => new OwnEnquiry(
            Enquiry.Question, one.Asked.Number, null, one.Asked.At, one.Asked.Text, QuestionDue(tender, one), one.AnsweredIn)),
        .. tender.Enquiries.Objections.Values.Where(one => one.Stated?.Objector == actor.Party).Select(one => new OwnEnquiry(
            Enquiry.Objection, one.Stated!.Number, one.Stated.Lot, one.Stated.At, string.Join('\n', TextOf(one.Stated)),
            Due(tender, one.Stated.Lot, one.Stated.At), one.AnsweredIn) { WithdrawnAt = one.WithdrawnAt }),
    ];

    /// <summary>Returns the enquiries that await an answer; null except for the tenderee and its agency.</summary>
    public static AnswerQueue? Queue(Tender tender, Actor actor) =>
        tender.Registration is not { } registration
        || !(actor.Role == Role.Tenderee && actor.Party == registration.Tenderee
            || actor.Role == Role.Agency && actor.Party == registration.Agency)
            ? null
            : new AnswerQueue(
                tender.Enquiries.Answers.Length + 1,
                [
                    .. tender.Enquiries.Questions.Values.Where(one => one.AnsweredIn is null)
                        .Select(one => new OpenQuestion(one.Asked.Number, BeijingDay.Of(one.Asked.At), one.Asked.Text, QuestionDue(tender, one))),
                ],
                [
                    .. tender.Enquiries.Objections.Values.Where(one => one is { IsOpen: true, Stated: not null }).Select(one =>
                        new OpenObjection(
                            one.Stated!.Number, one.Stated.Lot, one.Stated.Objector, one.Stated.At,
                            Due(tender, one.Stated.Lot, one.Stated.At), TextOf(one.Stated))),
                ]);

    private static AnswerView Of(WrittenAnswer answer) => new(
        answer.Event.Number,
        answer.Event.At,
        answer.Event.By.Party,
        answer.Record?.Amendment,
        [.. (answer.Record?.Items ?? []).Select(item => new AnsweredView(item.Enquiry, item.Number, item.Asked, item.Answer))],
        answer.Event.Statement);

    private static WrittenObjectionView Of(Tender tender, WrittenObjection one)
    {
        var (lodged, stated) = (one.Lodged!, tender.IsShown(one.Lodged!.Lot) ? one.Stated : null);
        return new WrittenObjectionView(
            lodged.Number, lodged.Lot, lodged.At, Due(tender, lodged.Lot, lodged.At), one.AnsweredIn, stated?.Objector,
            stated is null ? [] : TextOf(stated))
        {
            WithdrawnAt = one.WithdrawnAt,
        };
    }

    private static ImmutableArray<string> TextOf(WrittenObjectionStated stated) =>
        [.. (SignedStatementVerifier.TryParse(stated.Statement.Text, ObjectionRecord.Parse)?.Paragraphs ?? [])
            .Select(paragraph => stated.Files is null ? paragraph : ObjectionFiles.WithoutDigest(paragraph))];

    private static LegalTime? Due(Tender tender, LotId? lot, DateTimeOffset raised) =>
        TenderTimeLimitCalculator.IsKnown(tender) ? TenderTimeLimitCalculator.AnswerDue(tender, lot, raised) : null;

    private static LegalTime? QuestionDue(Tender tender, Question one) =>
        TenderTimeLimitCalculator.IsKnown(tender) ? TenderTimeLimitCalculator.QuestionDue(tender, one.Asked.At) : null;
}
