using System.Collections.Immutable;
using System.Text.RegularExpressions;
using Trading.Evaluation.Tables;
using Trading.Grains.Law;

namespace Trading.Grains.Credit;

/// <summary>
/// Maps the heading row of a credit list to the fields to import. If several headings match one field, the heading
/// listed first in <c>Columns</c> is preferred.
/// </summary>
internal sealed partial class CreditListColumnMap
{
    public const string Code = "统一社会信用代码", Reference = "文号", Authority = "作出机关", From = "起始日期", Until = "期满日期", Case = "情形",
        Sanction = "处罚种类", SecondSanction = "处罚类别2", Fine = "罚款金额", FieldLimit = "较大数额罚款标准";

    private static readonly ImmutableArray<TableColumn> Columns =
    [
        new(Code, "信用代码", "社会信用代码", "组织机构代码/统一社会信用代码", "纳税人识别号", "身份证号码/组织机构代码", "供应商代码", "证件号码", "主体代码",
            "身份证号/组织机构代码", "相对人代码", "行政相对人代码", "行政相对人代码_1", "组织机构代码"),
        new(Reference, "决定书文号", "行政处罚决定书文号", "处罚决定书文号", "处罚文号", "案号", "执行案号", "执行依据文号", "认定文书号", "处理决定书文号",
            "行政处罚决定文书号", "决定文书号", "文书号"),
        new(Authority, "处罚机关", "执行法院", "认定单位", "认定机关", "执法单位", "处罚机关名称", "税务机关", "列入单位", "处罚单位", "决定机关", "认定部门"),
        new(From, "处罚起始日期", "禁止起始日期", "列入日期", "列入时间", "认定日期", "决定日期", "处罚时间",
            "处罚日期", "处罚决定日期", "立案日期", "立案时间", "发布日期", "发布时间", "公布日期", "公布时间", "公示日期"),
        new(Until, "截止日期", "处罚截止日期", "处罚结束日期", "公示截止期", "禁止期满日期", "期限届满日期", "有效期至", "移出日期", "退出日期"),
        new(Case, "违法行为类型", "违法行为", "严重违法失信行为的具体情形", "处罚事由", "列入事由", "失信行为具体情形", "违法事实"),
        new(Sanction, "处罚类别", "处罚类别1", "处罚类型", "处罚结果", "处罚内容"),
        new(SecondSanction),
        new(Fine, "罚款数额", "罚款", "处罚金额"),
        new(FieldLimit, "该领域较大数额罚款标准", "领域标准"),
    ];

    /// <summary>
    /// Fallback headings for the end date, in order of preference. Headings for the end of the sanction come before
    /// those for the end of its publication period.
    /// </summary>
    private static readonly string[] FallbackEndHeadings =
    [
        "处罚有效期", "处罚有效期至", "处罚截止期", "处罚截止时间", "处罚结束时间", "禁止截止日期", "有效期截止日期", "有效截止日期", "有效期止",
        "截止时间", "结束日期", "到期日期", "移出时间", "退出时间", "公示截止日期", "公示截止时间", "公示截止日", "公布截止日期", "公布截止时间",
    ];

    private readonly Dictionary<string, int[]> _columnIndexes;

    /// <param name="unit">The unit of money that the sheet's title states.</param>
    public CreditListColumnMap(SourceRow row, decimal? unit)
    {
        Row = row;
        Headings = [.. row.Cells.Take(row.Width).Select(cell => ColumnHeading.Parse(cell.Text)).Select(one => one with { Unit = one.Unit ?? unit })];
        var names = Headings.Index().ToLookup(one => CompanyCodeHeading().IsMatch(one.Item.Name) ? Code : one.Item.Name, one => one.Index);
        _columnIndexes = Columns.ToDictionary(
            column => column.Heading,
            column => column.Others.Prepend(column.Heading).SelectMany(name => names[name]).ToArray());
        if (!Has(Until))
        {
            _columnIndexes[Until] = [.. FallbackEndHeadings.SelectMany(name => names[name])];
        }
    }

    public SourceRow Row { get; }

    public ImmutableArray<ColumnHeading> Headings { get; }

    /// <summary>The number of fields for which a column was found.</summary>
    public int Count => _columnIndexes.Values.Count(places => places.Length > 0);

    /// <summary>
    /// Whether a list's rows need a decision number. The tax and procurement authorities publish their lists without
    /// one.
    /// </summary>
    public static bool NeedsReference(CreditListLaw list) => list.Kind is not (CreditEntryKind.Tax or CreditEntryKind.ProcurementBan);

    /// <summary>
    /// Whether a row's end date comes from a "penalty validity period" (处罚有效期) column. Such a date is unreliable: it
    /// may be the deadline for paying a fine and not the end of the listing.
    /// </summary>
    public bool EndsWithValidity(SourceRow row) =>
        Find(Until, row) is >= 0 and var at && Headings[at].Name.StartsWith("处罚有效期", StringComparison.Ordinal);

    public bool Has(string field) => _columnIndexes[field].Length > 0;

    /// <summary>
    /// Returns the index of the first column for the field that is not blank in the row. Returns the field's first
    /// column if all are blank, or -1 if the field has no column.
    /// </summary>
    public int Find(string field, SourceRow row) =>
        _columnIndexes[field].FirstOrDefault(at => !IsBlank(row[at].Text), _columnIndexes[field].FirstOrDefault(-1));

    public static bool IsBlank(string text) => text.AsSpan().Trim("-—/ ") is "" or "无" or "空";

    public string[] Missing(CreditListLaw list) =>
    [
        .. new[] { Code, NeedsReference(list) ? Reference : null, From, list.Kind == CreditEntryKind.MajorRecord ? Sanction : null }
            .OfType<string>().Where(field => !Has(field)),
    ];

    /// <summary>
    /// Returns the index of a column that may hold an end date or a fine but cannot be interpreted, or null. Such a
    /// column could affect which companies are barred.
    /// </summary>
    public int? FindAmbiguousColumn(CreditListLaw list)
    {
        var hasFines = list.Kind == CreditEntryKind.MajorRecord;
        foreach (var (at, (name, unit)) in Headings.Index())
        {
            var isUnread = !_columnIndexes.Values.Any(places => places.Contains(at));

            // Exports of published licences and penalties (双公示) usually state fines in units of 10,000 yuan (万元), even
            // if the heading does not say so.
            var lacksUnit = _columnIndexes[Fine].Contains(at) && unit is null && Headings.Any(one => one.Name.StartsWith("行政相对人", StringComparison.Ordinal));
            if ((hasFines && lacksUnit) || (isUnread && ((!Has(Until) && EndHint().IsMatch(name)) || (hasFines && !Has(Fine) && FineHint().IsMatch(name)))))
            {
                return at;
            }
        }

        return null;
    }

    /// <summary>
    /// Matches a column heading for the listed company's credit code. Headings for the credit code of an authority or a
    /// data source do not match.
    /// </summary>
    [GeneratedRegex("^(?!.*(?:机关|来源|部门|法院|执法|认定|中介)).*信用代码")]
    private static partial Regex CompanyCodeHeading();

    [GeneratedRegex("截止|届满|期满|到期|有效期|(?:结束|解除|移出|终止)(?:日|时间)")]
    private static partial Regex EndHint();

    [GeneratedRegex("罚款|罚.*[金数]额")]
    private static partial Regex FineHint();
}
