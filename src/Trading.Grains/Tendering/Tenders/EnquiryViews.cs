using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Records;

namespace Trading.Grains.Tenders;

/// <summary>答疑与异议 as anybody may see it: written answers, written objections, and until when one may ask and object.</summary>
/// <param name="QuestionsUntil">Until when questions are taken, by which article; null before the notice, and where one may ask at any time.</param>
/// <param name="ObjectionsUntil">Until when objections to the documents are taken.</param>
public sealed record EnquiriesView(
    LegalTime? QuestionsUntil, LegalTime? ObjectionsUntil, ImmutableArray<AnswerView> Answers,
    ImmutableArray<WrittenObjectionView> Objections);

/// <summary>A time and the article it follows from.</summary>
public sealed record LegalTime(DateTimeOffset At, string Article)
{
    /// <summary>Until when the act is still taken, where a notice of holidays to come may make that later than <see cref="At"/>; null else.</summary>
    public DateTimeOffset? TakenUntil { get; init; }

    /// <summary>What a clock gives: its end where it sets a maximum, else its earliest end; null where it cannot be counted.</summary>
    internal static LegalTime? Of(ClockCheck check) => (check.Before ?? check.NotBefore) is { } at
        ? new LegalTime(at.ToUniversalTime(), check.Article) { TakenUntil = check.Tolerated > at ? check.Tolerated.Value.ToUniversalTime() : null }
        : null;
}

/// <param name="Amendment">Number of the schedule under which the documents were changed for it; null where nothing changed.</param>
public sealed record AnswerView(
    int Number, DateTimeOffset At, PartyId Respondent, int? Amendment, ImmutableArray<AnsweredView> Items, SignedText Statement);

/// <param name="Asked">The published wording, paragraph by paragraph.</param>
public sealed record AnsweredView(Enquiry Enquiry, int Number, ImmutableArray<string> Asked, ImmutableArray<string> Answer);

/// <param name="Lot">The lot whose result it is about; null where it is about the documents.</param>
/// <param name="Due">When it is to be answered, by which article; null where it cannot be counted.</param>
/// <param name="AnsweredIn">Number of the written answer; null where there is none yet.</param>
/// <param name="Objector">Null until the opening began: before, it is a possible bidder's name.</param>
public sealed record WrittenObjectionView(
    int Number, LotId? Lot, DateTimeOffset At, LegalTime? Due, int? AnsweredIn, PartyId? Objector, ImmutableArray<string> Text)
{
    /// <summary>Null while it stands.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }
}

/// <summary>An actor's own questions and objections, and what of it waits for an answer.</summary>
public sealed record OwnEnquiry(
    Enquiry Enquiry, int Number, LotId? Lot, DateTimeOffset At, string Text, LegalTime? Due, int? AnsweredIn)
{
    /// <summary>Null while it stands.</summary>
    public DateTimeOffset? WithdrawnAt { get; init; }
}

/// <summary>What a tenderee or its agency has to answer.</summary>
/// <param name="NextNumber">The number of the next written answer.</param>
/// <param name="Questions">Questions without a name, and without their hour: that too could tell who asked.</param>
/// <param name="Objections">Objections with their objectors: an objection is made by name, to the tenderee.</param>
public sealed record AnswerQueue(int NextNumber, ImmutableArray<OpenQuestion> Questions, ImmutableArray<OpenObjection> Objections);

/// <param name="Day">The Beijing day on which it was asked.</param>
/// <param name="Due">When it is to be answered; null where the law names no time.</param>
public sealed record OpenQuestion(int Number, DateOnly Day, string Text, LegalTime? Due = null);

public sealed record OpenObjection(
    int Number, LotId? Lot, PartyId Objector, DateTimeOffset At, LegalTime? Due, ImmutableArray<string> Text);

/// <summary>Makes the views of questions and objections.</summary>
public static class EnquiryViews
{
    /// <summary>What anybody may see. Questions that nobody answered yet are not in it, nor how many there are.</summary>
    public static EnquiriesView Of(Tender tender) => new(
        tender.Notice is { } notice && TenderLaw.IsKnown(tender) && TenderLaw.QuestionClock(tender, notice.Schedule.Issued) is { } question
            ? TenderLaw.LastDay(tender, question) : null,
        tender.Notice is not null && TenderLaw.IsKnown(tender) ? TenderLaw.ObjectionsTold(tender) : null,
        [.. tender.Enquiries.Answers.Select(Of)],
        [.. tender.Enquiries.Objections.Values.Where(one => one.Lodged is not null).Select(one => Of(tender, one))]);

    /// <summary>The actor's own: a bidder's and nobody else's, whatever the role says.</summary>
    public static ImmutableArray<OwnEnquiry> Own(Tender tender, Actor actor) => actor.Role != Role.Bidder ? [] :
    [
        .. tender.Enquiries.Questions.Values.Where(one => one.Asked.Asker == actor.Party).Select(one => new OwnEnquiry(
            Enquiry.Question, one.Asked.Number, null, one.Asked.At, one.Asked.Text, QuestionDue(tender, one), one.AnsweredIn)),
        .. tender.Enquiries.Objections.Values.Where(one => one.Stated?.Objector == actor.Party).Select(one => new OwnEnquiry(
            Enquiry.Objection, one.Stated!.Number, one.Stated.Lot, one.Stated.At, string.Join('\n', TextOf(one.Stated)),
            Due(tender, one.Stated.Lot, one.Stated.At), one.AnsweredIn) { WithdrawnAt = one.WithdrawnAt }),
    ];

    /// <summary>What is to be answered; null for everybody but the tenderee and its agency.</summary>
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
        [.. (Statements.TryParse(stated.Statement.Text, ObjectionRecord.Parse)?.Paragraphs ?? [])
            .Select(paragraph => stated.Files is null ? paragraph : ObjectionFiles.WithoutDigest(paragraph))];

    private static LegalTime? Due(Tender tender, LotId? lot, DateTimeOffset raised) =>
        TenderLaw.IsKnown(tender) ? TenderLaw.AnswerDue(tender, lot, raised) : null;

    private static LegalTime? QuestionDue(Tender tender, Question one) =>
        TenderLaw.IsKnown(tender) ? TenderLaw.QuestionDue(tender, one.Asked.At) : null;
}
