using System.Collections.Immutable;
using Microsoft.AspNetCore.Mvc;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Trading.Application.Onsite.Assist;
using Trading.Application.Platform.Access;
using Trading.Evaluation.Papers;
using Trading.Grains.Assist;
using Trading.Grains.Clearings;
using Trading.Grains.Drafts;
using Trading.Grains.Law;
using Trading.Grains.Packages;
using Trading.Grains.Shell;
using Trading.Parsing;
using Trading.Web.Platform.Identity;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Onsite.Assist;

/// <summary>
/// The automated assistance page (机器辅助). It shows the configured language model, checks draft tender documents for
/// conditions that restrict competition, and suggests a title for an uploaded document. Works without JavaScript.
/// </summary>
[RequestSizeLimit(MaxUploadBytes + (64 << 10))]
[RequestFormLimits(MemoryBufferThreshold = MaxUploadBytes + (64 << 10))]
internal sealed class AssistModel(
    CurrentUserAccessor visitors,
    IGrainFactory grains,
    IBidCheckFileSource files,
    LanguageModelAssistant assistant,
    AssistOptions options,
    TimeProvider clock,
    PageLocalizer texts) : PageModel
{
    /// <summary>The size limit of a document uploaded for a title suggestion.</summary>
    public const int MaxUploadBytes = 20 << 20;

    /// <summary>The limit on the total size of the draft files that are read.</summary>
    public const int MaxDraftBytes = 64 << 20;

    public const int MaxPortions = 50;

    private static readonly Role[] DraftingRoles = [Role.Tenderee, Role.Agency, Role.Reception, Role.Organisation];

    /// <summary>The draft fields that state requirements or scoring criteria.</summary>
    private static readonly string[] RequirementFields = ["scope", "qualifications", "marks", "requirements", "review", "explanation"];

    public static RoleAccessRule Readers { get; } = RoleAccessRule.Of([.. DraftingRoles, Role.Attestation, Role.Supervisor]);

    public AssistOptions Options => options;

    public bool NamesPapers { get; private set; }

    /// <summary>The draft being checked; null if none was requested.</summary>
    public Draft? Draft { get; private set; }

    /// <summary>
    /// The texts sent to the language model, which refers to them as files 1, 2 and so on. The entry whose file is null
    /// holds the text of the draft's form fields.
    /// </summary>
    public ImmutableArray<(DraftFile? File, PagedPaper Paper)> Sources { get; private set; } = [];

    public ImmutableArray<(LanguageModelInput Input, ModelAnswerResult? Asked)> Portions { get; private set; } = [];

    /// <summary>Whether part of the draft was skipped because it is a scan or exceeds the limits.</summary>
    public bool IsPartial { get; private set; }

    /// <summary>The uploaded document's first heading; empty if it has none, null if nothing was uploaded.</summary>
    public string? Heading { get; private set; }

    public ModelAnswerResult? Title { get; private set; }

    public async Task<IActionResult> OnGetAsync(string? draft) => await Load(draft) ? Page() : NotFound();

    public async Task<IActionResult> OnPostAsync(string? draft, int portion)
    {
        if (!await Load(draft) || portion < 0 || portion >= Portions.Length)
        {
            return NotFound();
        }

        var input = Portions[portion].Input;
        Portions = Portions.SetItem(
            portion,
            (input,
                await assistant.Ask(ModelAnswerScope.OfDraft(Draft!.Id.Value), input)
                    .WaitAsync(HttpContext.RequestAborted)));
        return Page();
    }

    public async Task<IActionResult> OnPostTitleAsync(IFormFile? paper)
    {
        if (!await Load(null) || !NamesPapers)
        {
            return StatusCode(StatusCodes.Status403Forbidden);
        }

        await using var content = paper?.OpenReadStream();
        var first = content is null ? null
            : (await ParserQueue.Public.ReadPages(content, paper!.FileName, HttpContext.RequestAborted, mostPages: 1)).Pages.FirstOrDefault();
        Heading = first?.Headings.FirstOrDefault(line => line.Count(char.IsLetter) >= 4) ?? "";
        if (options.IsOn)
        {
            var input = LanguageModelInput.Of(LanguageModelUseCase.Title, "", [new SourcePage(1, 1, new ModelInputRedactor([]).Redact(first?.Text ?? ""))]);
            Title = await assistant.Ask(
                ModelAnswerScope.OfDay(LanguageModelUseCase.Title, BeijingDay.Of(clock.GetUtcNow())), input)
                .WaitAsync(HttpContext.RequestAborted);
        }

        return Page();
    }

    public string NameOf(int file, int page) =>
        $"{Sources[file - 1].File?.Name ?? texts["草稿的栏目"]} {(Sources[file - 1].Paper.HasPages ? texts["第 {0} 页", page] : texts["第 {0} 段", page])}";

    /// <summary>Loads the user and the draft. Returns false if the user has no access to the draft.</summary>
    private async Task<bool> Load(string? draft)
    {
        var visitor = (await visitors.Find())!;
        NamesPapers = visitor.Is(Role.Attestation);
        if (draft is null)
        {
            return true;
        }

        try
        {
            foreach (var role in DraftingRoles.Where(visitor.Is))
            {
                Draft ??= await grains.GetGrain<IDraftGrain>(DraftId.Create(draft).Value).ViewFor(visitor.As(role));
            }
        }
        catch (FormatException)
        {
            return false;
        }

        if (Draft is not null && options.IsOn)
        {
            await Read(Draft);
        }

        return Draft is not null;
    }

    private async Task Read(Draft draft)
    {
        texts.Kind = RulePacks.Find(draft.Started!.RulePack)?.Kind ?? default;
        Sources =
        [
            (null,
                PagedPaper.Of(string.Join(
                    "。\n",
                    draft.Fields.Where(field =>
                        field.Value.Length > 0 && RequirementFields.Contains(field.Key.Split('/')[^1]))
                        .Select(field => field.Value))))
        ];
        var bytes = 0L;
        foreach (var file in draft.Files.Where(one => PaperReader.Reads(one.Name)))
        {
            await using var content = (bytes += file.Size) > MaxDraftBytes ? null : await files.Open(file.Digest, HttpContext.RequestAborted);
            Sources = Sources.Add((file, content is null ? PagedPaper.Unread
                : await ParserQueue.Public.ReadPages(content, file.Name, HttpContext.RequestAborted)));
        }

        var redactor = new ModelInputRedactor([]);
        var pages = Sources.SelectMany((source, at) => source.Paper.Pages.Select(page => new SourcePage(at + 1, page.Number, redactor.Redact(page.Text))));
        var inputs = LanguageModelInput.Split(LanguageModelUseCase.Restrictive, pages).Take(MaxPortions + 1).ToArray();
        IsPartial = inputs.Length > MaxPortions || Sources.Skip(1).Any(source => !source.Paper.HasText);
        foreach (var input in inputs.Take(MaxPortions))
        {
            Portions = Portions.Add(
                (input,
                    await assistant.FindStored(ModelAnswerScope.OfDraft(draft.Id.Value), input) is { } stored
                        ? new ModelAnswerResult(stored)
                        : null));
        }
    }
}
