using System.Collections.Immutable;
using Trading.Evaluation.Papers;

namespace Trading.Grains.Assist;

/// <summary>机器辅助: the only uses of a language model. None makes a decision.</summary>
public enum LanguageModelUseCase
{
    /// <summary>Finds the passages in which a bid addresses an evaluation criterion.</summary>
    Locate,

    /// <summary>Finds a bid's deviations from a requirement.</summary>
    Compare,

    /// <summary>Drafts a summary of the committee's comments.</summary>
    Summary,

    /// <summary>Finds possibly restrictive conditions in a tender document.</summary>
    Restrictive,

    /// <summary>Answers a question on law or procedure.</summary>
    Question,

    /// <summary>Suggests a title for a document.</summary>
    Title,
}

/// <summary>The complete input to the model, apart from the prompt template.</summary>
/// <param name="Subject">
/// The criterion, requirement or question that the model is asked about; empty if the use case needs none.
/// </param>
public sealed record LanguageModelInput(LanguageModelUseCase Use, string Subject, ImmutableArray<SourcePage> Pages)
{
    /// <summary>The maximum characters of all pages in one request.</summary>
    public const int MostCharacters = 24_000;

    /// <summary>The maximum characters per page.</summary>
    public const int PageCharacters = 6_000;

    /// <summary>
    /// Builds a model request from as many pages as fit its character limit, then sorts them into document order. Pass
    /// the most relevant pages first.
    /// </summary>
    public static LanguageModelInput Of(LanguageModelUseCase use, string subject, IEnumerable<SourcePage> pages)
    {
        var characters = 0;
        return new LanguageModelInput(use, subject,
        [
            .. pages.Select(page => page with { Text = SearchedText.Cut(page.Text, 0, PageCharacters) }).Where(page => page.Text.Length > 0)
                .TakeWhile(page => (characters += page.Weight) <= MostCharacters).OrderBy(page => page.File).ThenBy(page => page.Page),
        ]);
    }

    /// <summary>Splits a long text into several requests without skipping pages.</summary>
    public static IEnumerable<LanguageModelInput> Split(LanguageModelUseCase use, IEnumerable<SourcePage> pages)
    {
        var (portion, characters) = (ImmutableArray.CreateBuilder<SourcePage>(), 0);
        foreach (var page in pages.Select(page =>
            page with { Text = SearchedText.Cut(page.Text, 0, MostCharacters - SourcePage.Frame) })
            .Where(page => page.Text.Length > 0))
        {
            if (characters + page.Weight > MostCharacters)
            {
                yield return new LanguageModelInput(use, "", portion.DrainToImmutable());
                characters = 0;
            }

            portion.Add(page);
            characters += page.Weight;
        }

        if (portion.Count > 0)
        {
            yield return new LanguageModelInput(use, "", portion.DrainToImmutable());
        }
    }
}

/// <summary>A page sent to the model. Files are numbered from 1, because a file name may identify the bidder.</summary>
public sealed record SourcePage(int File, int Page, string Text)
{
    /// <summary>
    /// The number of characters added to each page's length to allow for its file number and page number in the model's
    /// input.
    /// </summary>
    internal const int Frame = 32;

    internal int Weight => Text.Length + Frame;
}
