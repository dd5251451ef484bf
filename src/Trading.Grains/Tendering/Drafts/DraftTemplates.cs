using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Tenders;

namespace Trading.Grains.Drafts;

/// <summary>
/// A tender document template (招标文件范本): the initial field values of a draft, loaded from <c>Drafts/templates</c>.
/// </summary>
/// <param name="Id">The template's id, which is its file name.</param>
/// <param name="RulePack">The rule pack's name.</param>
/// <param name="Basis">The law or standard tender documents on which the template is based.</param>
/// <param name="ZhNote">A note on the template's scope.</param>
/// <param name="Fields">The initial values of the tender-level fields.</param>
/// <param name="Lot">The initial field values of each lot.</param>
public sealed record DraftTemplate(
    string Id, string RulePack, string Zh, string En, string Basis, string ZhNote, string EnNote,
    ImmutableSortedDictionary<string, string> Fields, ImmutableSortedDictionary<string, string> Lot)
{
    /// <summary>
    /// The initial field values of each lot, plus defaults for fields that were added after the template files were
    /// released.
    /// </summary>
    public ImmutableSortedDictionary<string, string> Lot { get; } = RulePacks.Find(RulePack) is { } pack ? WithDefaults(Lot, pack) : Lot;

    /// <summary>Returns a new draft's values: the tender-level ones and those of one lot.</summary>
    public ImmutableSortedDictionary<string, string> InitialFields()
    {
        var fields = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        fields.AddRange(Fields);
        foreach (var lot in Fields[DraftFields.Lots].Split(' '))
        {
            foreach (var (field, value) in Lot)
            {
                fields[DraftFields.Of(lot, field)] = value;
            }
        }

        return fields.ToImmutable();
    }

    /// <summary>
    /// Changes a template's automatically scored criteria so that the committee scores them, using the same grades.
    /// Otherwise one built-in template would award points for past projects based only on the bidder's unverified
    /// claim.
    /// </summary>
    private static ImmutableSortedDictionary<string, string> WithCommitteeScores(ImmutableSortedDictionary<string, string> lot)
    {
        var items = ReviewCriteriaFieldMapper.ObjectiveOf(new DraftFieldReader(lot), ReviewCriteriaFieldMapper.Objective, null)!.Value;
        var rows =
            from row in lot[ScoringFieldMapper.Table].Split('\n')
            let grades = items.FirstOrDefault(item => item.Item == row.Split(' ')[0])?.Steps.Select(step => $"满{step.AtLeast}个 {step.Mark}")
            select grades is null ? row : $"{row}|||kind=choice|values={string.Join('；', grades)}；没有 0|by=committee";
        var list = lot["list"].Split('\n').ExceptBy(items.Select(item => item.Field), row => row.Split('|')[0]);
        return lot.Remove(ReviewCriteriaFieldMapper.Objective)
            .SetItem(ScoringFieldMapper.Table, string.Join('\n', rows))
            .SetItem("list", string.Join('\n', list));
    }

    private static ImmutableSortedDictionary<string, string> WithDefaults(ImmutableSortedDictionary<string, string> lot, RulePack pack)
    {
        lot = lot.ContainsKey(ReviewCriteriaFieldMapper.Objective) ? WithCommitteeScores(lot) : lot;
        lot = lot.ContainsKey(BidChecklistFieldMapper.Field)
            ? lot
            : lot.Add(BidChecklistFieldMapper.Field, BidChecklistFieldMapper.Write(BidChecklist.Customary(pack)));
        lot = lot.ContainsKey(ScoringFieldMapper.Total) ? lot : lot.Add(ScoringFieldMapper.Total, "100");

        // Rounding the technical and business points to two decimals before the total can reverse two close bids.
        lot = lot.ContainsKey(ScoringFieldMapper.Table) ? lot.SetItem("point_decimals", "4") : lot;

        // Under the lowest price, technical scores have no other use than to order equal prices.
        var ties = lot.GetValueOrDefault("ranking") == "lowest_price" ? "技术分" : TieKeysField.None;
        lot = pack.IsProcurement || lot.ContainsKey(TieKeysField.Name) ? lot : lot.Add(TieKeysField.Name, ties);

        // A tender for works must state whether it accepts consortia (招标投标法实施条例 第三十七条).
        return pack.IsProcurement ? lot : lot.SetItem("consortia", lot.GetValueOrDefault("consortia", "no"));
    }
}

/// <summary>The templates that come with this release.</summary>
public static class DraftTemplates
{
    /// <summary>All templates, ordered by rule pack and then by file.</summary>
    public static ImmutableArray<DraftTemplate> All { get; } =
    [
        // Sort construction works templates first, because they are the most common and a new draft defaults to the
        // first template.
        .. LawJson.Names("templates").Select(name => LawJson.Read<DraftTemplate>(LawJson.ReadEmbedded("templates", name)!))
            .OrderByDescending(template => template.RulePack, StringComparer.Ordinal),
    ];

    /// <summary>
    /// Returns the first template with the same transaction kind and procurement method as the rule pack; null if there
    /// is none. It is the starting point when a tender is copied.
    /// </summary>
    public static DraftTemplate? For(string rulePack) => RulePacks.Find(rulePack) is not { } pack ? null
        : All.FirstOrDefault(template => RulePacks.Find(template.RulePack) is { } own && (own.Kind, own.Method) == (pack.Kind, pack.Method));

    /// <summary>Returns the template with the given id, or null.</summary>
    public static DraftTemplate? Find(string id) => All.FirstOrDefault(template => template.Id == id);
}
