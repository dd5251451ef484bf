using System.Collections.Immutable;
using System.Text.Json;
using System.Text.RegularExpressions;
using Trading.Evaluation.Papers;
using Trading.Grains.Drafts;

namespace Trading.Grains.Assist;

/// <summary>
/// A language model's answer after each quotation was checked against its source page. If the answer fails the checks,
/// its text and quotations are discarded.
/// </summary>
/// <param name="Given">The number of quotations that the model returned.</param>
/// <param name="Dropped">The number of quotes not found on their pages.</param>
/// <param name="Text">The generated text; null if this kind of request allows only quotations in the answer.</param>
public sealed partial record VerifiedModelAnswer(ModelAnswerOutcome Outcome, int Given, int Dropped, ImmutableArray<VerifiedQuotation> Quotes, string? Text)
{
    public const int MostQuotes = 20;

    public const int ShortestQuote = 4;

    public const int LongestQuote = 300;

    /// <summary>
    /// An answer is hidden if more than this percentage of its quotations are not found on their source pages.
    /// </summary>
    public const int DroppedPercent = 10;

    private static readonly JsonSerializerOptions JsonOptions = new(JsonSerializerDefaults.Web);

    /// <summary>Parses a model's response and verifies its quotes against the input pages.</summary>
    /// <param name="reply">The model server's response body.</param>
    /// <returns>Null if the response is malformed. Unexpected fields, such as a score, are ignored.</returns>
    public static VerifiedModelAnswer? Of(LanguageModelInput input, ReadOnlySpan<byte> reply)
    {
        var maxLength = PromptTemplate.Of(input.Use).TextCharacters;
        if (Read(reply) is not { Quotes: { Length: <= MostQuotes } given } raw)
        {
            return null;
        }

        var text = maxLength == 0
            ? null
            : string.Concat((raw.Text ?? "").Where(one => one == '\n' || !char.IsControl(one))).Trim();
        VerifiedQuotation[] found =
            [.. given.Select(quote => VerifyQuotation(input, quote)).OfType<VerifiedQuotation>()];
        var dropped = given.Length - found.Length;
        var outcome = OutcomeOf(input, given.Length, dropped, text);
        if (outcome != ModelAnswerOutcome.Shown)
        {
            return new VerifiedModelAnswer(outcome, given.Length, dropped, [], null);
        }

        var isTextMalformed = text is not null && (text.Length == 0 || text.Length > maxLength);
        if (isTextMalformed)
        {
            return null;
        }

        return new VerifiedModelAnswer(outcome, given.Length, dropped, [.. found.Distinct()], text);
    }

    private static ModelAnswerOutcome OutcomeOf(LanguageModelInput input, int given, int dropped, string? text)
    {
        if (given == 0)
        {
            return ModelAnswerOutcome.NoQuote;
        }

        var areTooManyQuotesDropped = dropped * 100 > given * DroppedPercent;
        if (areTooManyQuotesDropped)
        {
            return ModelAnswerOutcome.Unfounded;
        }

        if (text is not null && AddsVerdict(input, text))
        {
            return ModelAnswerOutcome.Judging;
        }

        return ModelAnswerOutcome.Shown;
    }

    private static RawModelAnswer? Read(ReadOnlySpan<byte> reply)
    {
        try
        {
            // Models may wrap the JSON in a code fence or reasoning text.
            var content = JsonSerializer.Deserialize<Completion>(reply, JsonOptions)?.Choices?.FirstOrDefault()?.Message?.Content?.Split("</think>")[^1] ?? "";
            var (from, to) = (content.IndexOf('{', StringComparison.Ordinal), content.LastIndexOf('}'));
            return from < 0 || to < from ? null : JsonSerializer.Deserialize<RawModelAnswer>(content.AsSpan(from, to - from + 1), JsonOptions);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private static VerifiedQuotation? VerifyQuotation(LanguageModelInput input, RawModelQuotation? raw) =>
        raw is null
        || input.Pages.FirstOrDefault(page => page.File == raw.File && page.Page == raw.Page) is not { } page
        || !ContainsQuote(page.Text, raw.Quote, ShortestQuote)
            ? null
        : input.Use switch
        {
            LanguageModelUseCase.Compare =>
                ContainsQuote(input.Subject, raw.Requirement, 2)
                    ? new(
                        page.File,
                        page.Page,
                        SearchedText.Tidy(raw.Quote!),
                        Requirement: SearchedText.Tidy(raw.Requirement!))
                    : null,
            LanguageModelUseCase.Restrictive =>
                RestrictiveCondition.Find(raw.Row ?? "") is { } row
                    ? new(page.File, page.Page, SearchedText.Tidy(raw.Quote!), Row: row.Id)
                    : null,
            _ => new(page.File, page.Page, SearchedText.Tidy(raw.Quote!)),
        };

    private static bool ContainsQuote(string text, string? quote, int shortest) =>
        RemoveSpaces(quote ?? "") is { Length: <= LongestQuote } words
        && words.Length >= shortest
        && RemoveSpaces(text).Contains(words, StringComparison.Ordinal);

    private static string RemoveSpaces(string text) => SearchedText.Tidy(text).Replace(" ", "", StringComparison.Ordinal);

    /// <summary>Whether a summary states a score, rank or rejection that is not in the committee's own text.</summary>
    private static bool AddsVerdict(LanguageModelInput input, string text) => input.Use == LanguageModelUseCase.Summary
        && VerdictPattern().Matches(SearchedText.Tidy(text)).Any(words => !input.Pages.Any(page => ContainsQuote(page.Text, words.Value, 1)));

    [GeneratedRegex(
        @"[\d.]{1,8}分(?![钟部项包])|满分|[加扣]分|排名|排序|第[一二三四五\d]名|中标候选人|(?:建议|推荐|应当?|应予)(?:其)?(?:否决|中标|成交|废标|无效)|否决|废标|无效投标"
        + @"|(?i:\d{1,4} ?(?:points|marks)|full marks|\brank\w*|\breject\w*|\bwinner\b)")]
    private static partial Regex VerdictPattern();

    private sealed record Completion(Choice?[]? Choices);

    private sealed record Choice(ChoiceMessage? Message);

    private sealed record ChoiceMessage(string? Content);

    private sealed record RawModelAnswer(RawModelQuotation?[]? Quotes, string? Text);

    private sealed record RawModelQuotation(int File, int Page, string? Quote, string? Requirement, string? Row);
}

/// <summary>A passage that the language model quoted and that was confirmed to appear on the cited page.</summary>
/// <param name="Requirement">The requirement that, according to the model, the quoted passage does not meet.</param>
/// <param name="Row">
/// The kind of restriction on competition (<see cref="RestrictiveCondition"/>) that the model found in the passage.
/// </param>
public sealed record VerifiedQuotation(int File, int Page, string Words, string? Requirement = null, string? Row = null);

public enum ModelAnswerOutcome
{
    Shown,

    /// <summary>Hidden because the answer has no quotes.</summary>
    NoQuote,

    /// <summary>The answer is hidden because too many of its quotations were not found on their source pages.</summary>
    Unfounded,

    /// <summary>The answer is hidden because the language model stated a score, a rank or a rejection in it.</summary>
    Judging,
}
