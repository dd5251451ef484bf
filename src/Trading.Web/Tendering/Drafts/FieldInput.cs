using Trading.Evaluation;
using Trading.Grains.Typing;

namespace Trading.Web.Tendering.Drafts;

/// <summary>One field on the page, with its value as it is saved.</summary>
internal sealed record FieldInput(FieldSpec Spec, string Name, string Value, bool MayWrite)
{
    /// <summary>The reason why the saved value is invalid, or null.</summary>
    public string? Error { get; init; }

    /// <summary>
    /// Whether the field is hidden because the chosen evaluation method and options do not use it. The page's script
    /// reveals the field if those choices change.
    /// </summary>
    public bool IsHidden { get; init; }

    public static string IdOf(string field) => "f-" + field.Replace('/', '-');

    public static FieldInput Of(DraftModel page, string name, FieldSpec spec)
    {
        var problem = Array.Find(page.Outline.Problems, one => one.Field == name);
        return new FieldInput(
            problem is null || page.Scope.IsUsed(spec, page.Lot) ? spec : spec with { Methods = "" },
            name,
            page.Value(name),
            page.MayChange(name))
        {
            Error = problem is { IsWrong: true } ? $"{page.Localize(problem.Check)} {page.ArticleOf(problem.Check)}".Trim() : null,
            IsHidden = problem is null && !page.Scope.IsActive(spec, name, page.Lot),
        };
    }

    /// <summary>The amount in Chinese capital numerals (大写); empty unless the value is a positive amount.</summary>
    public string InWords => UserInputParser.TryParseAmount(Value, out var amount) && amount > Money.Zero ? amount.ToChinese() : "";
}
