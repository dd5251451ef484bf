using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Assist;
using Trading.Application.Parties;
using Trading.Evaluation.Papers;
using Trading.Grains.Assist;
using Trading.Grains.Law;
using Trading.Web.Onsite.Assist;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Portal;

/// <summary>The help page. Its search runs on the server, so that it works without JavaScript.</summary>
internal sealed class HelpModel(
    CurrentUserAccessor visitors,
    PageAccessLookup pages,
    ILawProvider law,
    TimeProvider clock,
    AssistOptions assist,
    PageLocalizer texts) : PageModel
{
    private const int MaxSearchLength = 100;

    public string Typed { get; private set; } = "";

    public ImmutableArray<HelpTopic> Topics { get; private set; } = [];

    public ImmutableArray<GlossaryTerm> Terms { get; private set; } = [];

    /// <summary>The passages from the law and the help that best answer the search text.</summary>
    public ImmutableArray<HelpPassage> Answers { get; private set; } = [];

    public bool HasModel => assist.IsOn;

    /// <summary>
    /// The language model's answer, based on the passages that the search found; null if the model was not asked.
    /// </summary>
    public ModelAnswerResult? Asked { get; private set; }

    /// <summary>Whether the user may open the automated assistance page.</summary>
    public bool SeesAssist => Visitor is not null && pages.MayOpen("/assist", Visitor);

    private DateOnly Today => BeijingDay.Of(clock.GetUtcNow());

    private CurrentUser? Visitor { get; set; }

    /// <summary>Whether to link to a page: always for anonymous visitors, who can log in first, and otherwise only if the user has access.</summary>
    public bool IsOpen(string address) => Visitor is null || pages.MayOpen(address, Visitor);

    public async Task OnPostAsync([FromServices] LanguageModelAssistant desk)
    {
        await OnGetAsync();
        var passages = Answers.Select((one, at) => new SourcePage(
            1,
            at + 1,
            texts.IsEnglish ? $"{one.AboutEn}: {one.En} {one.Source}" : $"{one.AboutZh}：{one.Zh}{one.Source}"));
        Asked = await desk.Ask(
            ModelAnswerScope.OfDay(LanguageModelUseCase.Question, Today),
            LanguageModelInput.Of(LanguageModelUseCase.Question, new ModelInputRedactor([]).Redact(Typed), passages))
            .WaitAsync(HttpContext.RequestAborted);
    }

    public async Task OnGetAsync()
    {
        Visitor = await visitors.Find();
        var typed = Request.Query["q"].ToString().Trim();
        Typed = SearchedText.Cut(typed, 0, MaxSearchLength);
        Answers = Typed.Length == 0 ? [] : HelpPassageSearch.Find(Typed, RulePackCatalog.Of(law.InForce.Parameters), Today);
        var words = Typed.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        Topics = [.. HelpTopics.All.Where(topic => topic.ContainsAll(words))];
        Terms =
        [
            .. Glossary.Terms.Where(term => words.All(
                word => $"{term.Chinese}\n{term.English}\n{term.Source}".Contains(word, StringComparison.OrdinalIgnoreCase))),
        ];
    }
}
