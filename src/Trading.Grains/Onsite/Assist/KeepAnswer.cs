using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Assist;

/// <summary>Base type of commands that store model answers.</summary>
public abstract record AssistCommand
{
    private protected AssistCommand()
    {
    }

    internal abstract Decision<AssistEvent> Decide(ModelAnswersState book, CommandEnvelope<AssistCommand> act);
}

/// <summary>
/// Base type of the events that store a language model's answers. They are not public, are never archived, and do not
/// record who asked. Their JSON format must never change, which golden-file tests check.
/// </summary>
public abstract record AssistEvent : IActEvent
{
    private protected AssistEvent()
    {
    }

    public required DateTimeOffset At { get; init; }

    public required Actor By { get; init; }

    internal abstract ModelAnswersState Evolve(ModelAnswersState book);
}

/// <summary>
/// Stores a language model's answer. If an answer to the same request is already stored, the new one is ignored.
/// </summary>
[Act("留存机器答复", "Stores a model's answer, so that everybody is shown the same one.", IsAutomatic = true)]
[By(Role.Platform)]
public sealed record KeepAnswer(StoredModelAnswer Answer) : AssistCommand
{
    internal override Decision<AssistEvent> Decide(ModelAnswersState book, CommandEnvelope<AssistCommand> act) =>
        book.Answers.ContainsKey(Answer.Key) ? ImmutableArray<AssistEvent>.Empty
        : book.IsFull ? AssistRefusal.TooManyModelAnswers
        : new ModelAnswerKept(Answer) { At = act.ReceivedAt, By = act.Actor };
}

[Title("留存机器答复", "Language model response stored")]
[Visible(Visibility.Restricted)]
public sealed record ModelAnswerKept(StoredModelAnswer Answer) : AssistEvent
{
    internal override ModelAnswersState Evolve(ModelAnswersState book) => book with { Answers = book.Answers.SetItem(Answer.Key, this) };
}

/// <summary>A language model's stored answer, with digests of the request and response.</summary>
/// <param name="Model">The model's name. The administrator configures both the name and the version.</param>
/// <param name="Input">SM3 of the request's body.</param>
/// <param name="Output">SM3 of the answer's body.</param>
/// <param name="Tender">
/// The tender whose evaluation committee made the request; null if the request did not come from a committee.
/// </param>
public sealed record StoredModelAnswer(
    LanguageModelUseCase Use,
    string Template,
    string Model,
    string Version,
    Digest Input,
    Digest Output,
    VerifiedModelAnswer Checked,
    TenderId? Tender = null,
    LotId? Lot = null)
{
    internal string Key => KeyOf(Input, Version);

    /// <summary>
    /// Returns the cache key of an answer. The key includes the model version, because the request digest covers the
    /// model's name and the prompt but not the version.
    /// </summary>
    public static string KeyOf(Digest input, string version) => Digest.OfUtf8($"{input} {version}").ToString();
}
