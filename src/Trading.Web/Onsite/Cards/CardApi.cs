using System.Collections.Immutable;
using System.Globalization;
using Trading.Client.Messages;
using Trading.Grains.Cards;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Web.Api;
using Trading.Web.Refusals;

namespace Trading.Web.Cards;

/// <summary>Reminders, hints and clues (docs/concepts/cards.md).</summary>
internal static class CardApi
{
    private const string Beginnings = "/api/cards/acts/";

    private const string Steps = "/api/cards/{card}/acts/";

    /// <summary>Who can have a card. A bidder has none: the committee alone asks it.</summary>
    public static Access Readers { get; } =
        Access.Of(Role.Reception, Role.Organisation, Role.Attestation, Role.Supervisor, Role.Auditor, Role.Tenderee, Role.Agency, Role.Expert);

    /// <summary>Who sees which rules raise false alarms.</summary>
    public static Access Revisers { get; } = Access.Of(Role.Attestation, Role.Supervisor, Role.Auditor);

    public static IEnumerable<ApiEndpoint> All =>
    [
        ApiEndpoint.Get("cards", "/api/cards", Readers, "提醒与线索", "Lists the supervision alerts that the caller may see, without their facts.", List)
            with { Answer = typeof(CardList), Query = [("tender", "only those of this tender"), ("page", "from 1; each has 50 cards")] },
        ApiEndpoint.Get("card", "/api/cards/{card}", Readers, "一条提醒或线索", "Returns one alert with its history; access is logged.", One) with { Answer = typeof(CardView) },
        ApiEndpoint.Get(
            "card_rows", "/api/cards/rows", Access.Anybody, "提醒与线索的情形",
            "Lists the situations in which this centre issues a reminder, hint or report.",
            call => Task.FromResult(Answers.Json(call.Get<ICards>().Pack.Rows))) with { Answer = typeof(ImmutableArray<CardRow>) },
        ApiEndpoint.Get(
            "card_totals", "/api/cards/totals", Access.Anybody, "提醒与线索季度统计",
            "Returns totals by alert type and outcome for each past quarter, where there are at least 5 alerts.",
            async call => Answers.Json(await call.Get<ICards>().Totals(call.Aborted))) with { Answer = typeof(ImmutableArray<CardTotal>) },
        ApiEndpoint.Get(
            "card_rows_to_revise", "/api/cards/revision", Revisers, "需要修订的规则", "Lists rules with at least 30 closed alerts of which fewer than 10% were upheld.",
            async call => Answers.Json(RowToRevise.Of(await call.Get<ICards>().All(call.Aborted)))) with { Answer = typeof(ImmutableArray<RowToRevise>) },
        Begin<ConductNote, NoteConduct>((cards, call, request) => cards.Note(call.Actor, request.CommandId, request.Command, call.Aborted)),
        Begin<MemberLetter, WriteToAuthority>((cards, call, request) => cards.Write(call.Actor, request.CommandId, request.Command, call.Aborted)),
        Step<ConfirmCard>(), Step<AnswerCard>(), Step<ReportClue>(), Step<ProposeStop>(), Step<DismissCard>(), Step<AuthorityWord, RespondToCard>(word => new RespondToCard(word)),
        Step<DecideCard>(), Step<ContestCard>(), Step<ReviewCard>(), Step<TakeCardToPool>(),
    ];

    private static ApiEndpoint Begin<TContent, TCommand>(Func<ICards, ApiCall, ActRequest<TContent>, Task<Answer>> send) => ApiEndpoint.Act<TContent, TCommand>(Beginnings, async call =>
    {
        var request = await call.Act<TContent>();
        var answer = await send(call.Get<ICards>(), call, request);
        return answer.Refusal is { } refusal ? Answers.Refused(refusal) : Answers.Json(new CardWritten(CardId.Of(call.Actor.Certificate, request.CommandId), answer.Events, []));
    }) with { Answer = typeof(CardWritten) };

    private static ApiEndpoint Step<TCommand>() where TCommand : CardCommand => Step<TCommand, TCommand>(command => command);

    private static ApiEndpoint Step<TContent, TCommand>(Func<TContent, TCommand> complete) where TCommand : CardCommand => ApiEndpoint.Act<TContent, TCommand>(Steps, async call =>
    {
        var (card, request) = (call.Route("card", CardId.Create), await call.Act<TContent>());
        var answer = await call.Get<ICards>().Send(card, call.Actor, request.CommandId, complete(request.Command), call.Aborted);
        return answer.Refusal is { } refusal ? Answers.Refused(refusal) : Answers.Json(new ActAnswer(answer.Events, []));
    });

    private static async Task<IResult> List(ApiCall call)
    {
        TenderId? tender = call.Query("tender") is { } named ? call.Parse("query/tender", named, TenderId.Create) : null;
        var page = call.Query("page") is not { } text ? 1
            : int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : throw new RefusedException(Problems.Malformed("query/page", "expected a whole number"));
        return Answers.Json(await call.Get<OwnCards>().List([call.Actor], tender, CardFilter.None, page, call.Aborted));
    }

    private static async Task<IResult> One(ApiCall call) =>
        await call.Get<OwnCards>().Look(call.Route("card", CardId.Create), [call.Actor], call.Aborted) is { } view ? Answers.Json(view) : Answers.Refused(CardRefusal.CardUnknown);
}
