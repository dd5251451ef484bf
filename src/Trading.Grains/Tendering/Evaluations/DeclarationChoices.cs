using System.Collections.Immutable;
using System.Globalization;
using Trading.Grains.Tenders;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The display texts of a multiple-choice declaration in the opening list, such as the bidder's enterprise size. The
/// sealed bid stores only the index of the chosen option.
/// </summary>
/// <param name="Options">The options' short names, shown in tables.</param>
/// <param name="Explanations">The options' full descriptions, shown to the bidder when choosing.</param>
public sealed record DeclarationChoices(string Heading, ImmutableArray<string> Options, ImmutableArray<string> Explanations)
{
    private static readonly DeclarationChoices Supplier = new(
        "企业类型", ["非小微企业", "小微企业", "联合或分包给小微企业"],
        ["大型、中型企业或其他", "小型、微型企业，或监狱企业、残疾人福利性单位", "与小微企业联合或向其分包，小微企业份额达到 30%"]);

    private static readonly DeclarationChoices Domestic = new("本国产品", ["否", "是"], ["不是本国产品", "是本国产品"]);

    /// <summary>
    /// Returns the heading and options of a multiple-choice field, such as the bidder's enterprise size. Returns null
    /// if the lot's evaluation method does not ask bidders to declare this field.
    /// </summary>
    public static DeclarationChoices? Of(LotTerms? terms, string field) =>
        field is not (BidderDeclaredValues.Supplier or BidderDeclaredValues.Domestic)
        || terms is null
        || !BidderDeclaredValues.DeclarationsOf(terms.Evaluation).Contains(field)
            ? null
        : field == BidderDeclaredValues.Supplier ? Supplier : Domestic;

    /// <summary>
    /// Formats an opening-list field for display. For a multiple-choice declaration, such as enterprise size, shows the
    /// heading and the text of the chosen option. Returns any other field unchanged.
    /// </summary>
    public static RowField Show(LotTerms? terms, RowField field) =>
        Of(terms, field.Name) is { } choices && int.TryParse(field.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var index)
            ? new RowField(field.Name, choices.Heading, choices.Options.ElementAtOrDefault(index) ?? field.Value) : field;

    public static string HeadingOf(LotTerms? terms, OpeningListField field) => Of(terms, field.Name)?.Heading ?? field.Label;
}
