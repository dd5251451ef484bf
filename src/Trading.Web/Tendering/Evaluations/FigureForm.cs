using System.Collections.Immutable;
using Trading.Application.Tendering.Tasks;
using Trading.Grains.Evaluations;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Web.Platform.Components;
using Trading.Web.Platform.Resources;

namespace Trading.Web.Tendering.Evaluations;

/// <summary>One input of the <see cref="FigureForm"/>.</summary>
/// <param name="Grades">The permitted values; empty for any number.</param>
internal sealed record FigureInput(string Name, string? Bidder, string Label, string? Value, ImmutableArray<FieldChoice> Grades)
{
    /// <summary>The field's name. It stays the same when the list changes, so typed text stays with its bid.</summary>
    public string Field => $"f{Digest.OfUtf8($"{Name} {Bidder}").ToString()[..12]}";
}

/// <summary>The form in which a member enters the values that the evaluation method needs.</summary>
internal static class FigureForm
{
    public const string Command = "enter_figures";

    public static CommandForm Of(PageLocalizer t, string tender, string lot, Role role, ImmutableArray<FigureInput> inputs) => new(
        typeof(EnterFigures),
        new FormTarget($"/api/tenders/{tender}/acts", role),
        t[TaskLabels.Title(Command)],
        t[TaskLabels.Sentence(Command)],
        [.. inputs.Select(FieldOf)])
    {
        Button = t[TaskLabels.Button(Command)],
        Fixed = new { lot },
        ScriptAdds = ["figures"],
        ScriptData = inputs.Select(one => new { one.Field, one.Name, one.Bidder }).ToArray(),
    };

    /// <summary>Lists the open values. Other members' entries are shown but not filled in, so that each member checks.</summary>
    public static ImmutableArray<FigureInput> InputsOf(CommitteeModel page, PageLocalizer t) =>
    [
        .. from open in page.Room.Figures ?? []
           let own = open.Entries.FirstOrDefault(entry => entry.Member == page.Room.Own)
           select new FigureInput(
               open.Figure.Name,
               open.Bidder?.Value,
               string.Join(" · ", LabelOf(page, t, open).OfType<string>().Distinct()),
               own?.Value.ToString(),
               [.. open.Figure.Grades.Select(grade => new FieldChoice($"{grade.Value}", grade.Label))]),
    ];

    private static IEnumerable<string?> LabelOf(CommitteeModel page, PageLocalizer t, OpenFigure open) =>
    [
        open.Bidder is { } bidder ? page.BidderOf(bidder) : null,
        open.Figure.Name,
        open.Figure.Label,
        open.Figure is { AtLeast: { } least, AtMost: { } most } ? t["须在 {0} 至 {1} 之间", least, most] : null,
        .. from entry in open.Entries
           group entry.Member by entry.Value into members
           select t["第 {0} 号评委填 {1}", string.Join(t["、"], members), open.Figure.Format(members.Key)],
        open.Established is { } value ? t["已认定为 {0}", open.Figure.Format(value)] : null,
    ];

    private static CommandFormField FieldOf(FigureInput input) => FormFields.SignedFigure(input.Field, "{0}") with
    {
        Unit = input.Label,
        Value = input.Value,
        Choices = input.Grades.IsEmpty ? null : input.Grades,
        IsOptional = true,
        IsForScript = true,
    };
}
