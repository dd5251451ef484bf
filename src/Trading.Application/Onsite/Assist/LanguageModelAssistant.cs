using System.Collections.Immutable;
using Trading.Application.Pipeline;
using Trading.Application.Tendering.Evaluations;
using Trading.Grains.Assist;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Application.Onsite.Assist;

/// <summary>The result of asking the language model: either the stored answer or a refusal.</summary>
public sealed record ModelAnswerResult(StoredModelAnswer? Answer, Refusal? Refusal = null);

/// <summary>The only entry point to the language model. Each question is sent once; its answer is checked, stored and reused.</summary>
public sealed class LanguageModelAssistant(ILanguageModel model, IGrainFactory grains, CommandSender sender) : ILanguageModelUsageQuery
{
    /// <summary>
    /// The maximum number of concurrent model requests per use case. Each use case has its own limit, so that requests
    /// from the public cannot block those of an evaluation committee.
    /// </summary>
    public const int MaxConcurrentRequests = 4;

    private readonly Dictionary<(LanguageModelUseCase Use, string Matter, string Key), Task<ModelAnswerResult>> _inFlight = [];

    public bool IsOn => model.IsOn;

    /// <summary>Returns a stored answer without calling the model.</summary>
    public async Task<StoredModelAnswer?> FindStored(ModelAnswerScope scope, LanguageModelInput input) => !model.IsOn ? null
        : (await GrainOf(scope).Book()).Answers.GetValueOrDefault(
            StoredModelAnswer.KeyOf(Digest.Of(PromptTemplate.Request(input, model.Name)), model.Version))?.Answer;

    /// <summary>Asks the model. The call continues if the user disconnects, so that the next request finds the answer.</summary>
    public Task<ModelAnswerResult> Ask(ModelAnswerScope scope, LanguageModelInput input)
    {
        if (!model.IsOn || input.Pages.IsEmpty)
        {
            return Task.FromResult(new ModelAnswerResult(null, model.IsOn ? AssistRefusal.NothingForModel : AssistRefusal.ModelOff));
        }

        var request = PromptTemplate.Request(input, model.Name);
        var question = (input.Use, Matter: scope.Key, Key: StoredModelAnswer.KeyOf(Digest.Of(request), model.Version));
        lock (_inFlight)
        {
            foreach (var done in _inFlight.Where(one => one.Value.IsCompleted).Select(one => one.Key).ToArray())
            {
                _inFlight.Remove(done);
            }

            return _inFlight.TryGetValue(question, out var pending) ? pending
                : _inFlight.Keys.Count(one => one.Use == input.Use) >= MaxConcurrentRequests
                    ? Task.FromResult(new ModelAnswerResult(null, AssistRefusal.ModelBusy))
                : _inFlight[question] = Task.Run(() => FetchAnswer(scope, input, request, question.Key));
        }
    }

    public async Task<ImmutableArray<LanguageModelUsage>> UsedBy(TenderId tender, LotId lot, DateTimeOffset formed, DateTimeOffset? until) =>
    [
        .. from stored in (await GrainOf(ModelAnswerScope.OfCommittee(tender, lot, formed)).Book()).Answers.Values
           where !(stored.At > until)
           group stored.Answer.Checked by (stored.Answer.Use, stored.Answer.Template, stored.Answer.Model, stored.Answer.Version) into same
           orderby same.Key.Use, same.Key.Template, same.Key.Model, same.Key.Version
           let template = PromptTemplate.Of(same.Key.Use)
           select new LanguageModelUsage(
               template.Chinese, template.English, same.Key.Model, same.Key.Version, same.Key.Template,
               same.Count(one => one.Outcome == ModelAnswerOutcome.Shown),
               same.Count(one => one.Outcome != ModelAnswerOutcome.Shown), same.Sum(one => one.Dropped)),
    ];

    private async Task<ModelAnswerResult> FetchAnswer(ModelAnswerScope scope, LanguageModelInput input, byte[] request, string key)
    {
        var grain = GrainOf(scope);
        var answers = (await grain.Book()).Answers;
        if (answers.TryGetValue(key, out var before) || answers.Count >= ModelAnswersState.MostAnswers)
        {
            return new ModelAnswerResult(before?.Answer, before is null ? AssistRefusal.TooManyModelAnswers : null);
        }

        var (reply, refusal) = await model.Ask(request);
        if (refusal is not null || VerifiedModelAnswer.Of(input, reply) is not { } found)
        {
            return new ModelAnswerResult(null, refusal ?? AssistRefusal.ModelAnswerWrong);
        }

        var answer = new StoredModelAnswer(
            input.Use, PromptTemplate.Of(input.Use).Name, model.Name, model.Version, Digest.Of(request),
            Digest.Of(reply), found, scope.Tender, scope.Lot);
        var stored = await sender.Send(scope.Key, Actor.Platform, new KeepAnswer(answer));
        return stored.IsAccepted
            ? new ModelAnswerResult((await grain.Book()).Answers.GetValueOrDefault(key)?.Answer ?? answer)
            : new ModelAnswerResult(null, stored.Refusal);
    }

    private IAssistGrain GrainOf(ModelAnswerScope scope) => grains.GetGrain<IAssistGrain>(scope.Key);
}
