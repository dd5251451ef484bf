using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Assist;

/// <summary>
/// The grain that stores a language model's answers for one scope, such as a committee or a draft. Its key is
/// <see cref="ModelAnswerScope.Key"/>.
/// </summary>
public interface IAssistGrain : IDecidingGrain<AssistCommand>
{
    /// <summary>The stream kind under which the journal stores this grain's events.</summary>
    const string Kind = "assist";

    /// <summary>
    /// Returns all the language model's answers that this grain stores, for example for one committee or one draft.
    /// </summary>
    [AlwaysInterleave]
    Task<ModelAnswersState> Book();
}

public sealed class AssistGrain(GrainServices services)
    : DecidingGrain<ModelAnswersState, AssistCommand, AssistEvent, AssistRules>(services, IAssistGrain.Kind), IAssistGrain
{
    public Task<ModelAnswersState> Book() => Task.FromResult(State);
}

public sealed class AssistRules : IDecider<ModelAnswersState, AssistCommand, AssistEvent>
{
    public static ModelAnswersState Initial(string key) => new();

    public static ModelAnswersState Evolve(ModelAnswersState state, AssistEvent @event) => @event.Evolve(state);

    public static Decision<AssistEvent> Decide(ModelAnswersState state, CommandEnvelope<AssistCommand> act) => act.Command.Decide(state, act);
}

/// <summary>The language model's stored answers for one scope, such as a committee or a draft.</summary>
public sealed record ModelAnswersState
{
    public const int MostAnswers = 2_000;

    /// <summary>The stored answers, keyed by <see cref="StoredModelAnswer.KeyOf"/>.</summary>
    public ImmutableDictionary<string, ModelAnswerKept> Answers { get; init; } = ImmutableDictionary<string, ModelAnswerKept>.Empty;

    internal bool IsFull => Answers.Count >= MostAnswers;
}

/// <summary>
/// Identifies a group of stored language model answers: those for one evaluation committee, one draft, or one day's
/// help questions or title suggestions.
/// </summary>
public sealed record ModelAnswerScope(string Key, TenderId? Tender = null, LotId? Lot = null)
{
    /// <summary>
    /// Returns the scope under which the language model's answers to a lot's evaluation committee are stored.
    /// </summary>
    /// <param name="formed">
    /// When the committee was formed. It is part of the key, so that a replacement committee does not see the earlier
    /// committee's answers.
    /// </param>
    public static ModelAnswerScope OfCommittee(TenderId tender, LotId lot, DateTimeOffset formed) =>
        new($"lot-{ShortHash(string.Create(CultureInfo.InvariantCulture, $"{tender} {lot} {formed.ToUnixTimeMilliseconds()}"))}", tender, lot);

    public static ModelAnswerScope OfDraft(string draft) => new($"draft-{ShortHash(draft)}");

    public static ModelAnswerScope OfDay(LanguageModelUseCase use, DateOnly day) =>
        new(string.Create(CultureInfo.InvariantCulture, $"{use.ToString().ToLowerInvariant()}-{day:yyyyMMdd}"));

    private static string ShortHash(string text) => Digest.OfUtf8(text).ToString()[..32];
}
