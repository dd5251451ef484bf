using System.Collections.Frozen;
using System.Collections.Immutable;

namespace Trading.Evaluation.Bills.Forms;

/// <summary>The meaning of a column. The first eight are in the order of <see cref="BillColumns.Mappable"/>.</summary>
internal enum BillColumnRole
{
    Code,
    Name,
    Feature,
    Unit,
    Quantity,
    Price,
    Amount,
    Tax,
    Gross,
    Serial,
    Category,
    Supply,
    Provisional,
    Basis,
    Base,
    Rate,
    Labour,
    Material,
    Machine,
    Overhead,
    Profit,
}

/// <summary>
/// Determines the role of each column from a table's heading rows, using the known heading names or the tenderee's
/// column mapping.
/// </summary>
internal sealed class FormHeadings
{
    private const int MaxRows = 4;
    private const int SuffixRank = 100;

    // The known headings for each column role, most preferred first. An entry may be a parent heading joined with the
    // subheading below it.
    private static readonly ImmutableArray<(BillColumnRole Field, string Words)> Vocabulary =
    [
        (BillColumnRole.Code, "项目编码 清单编码 清单项目编码 子目号 细目号 子目编码 子目编号 项目编号 清单编号 品目号 编码"),
        (BillColumnRole.Name, "项目名称 清单名称 清单项目名称 子目名称 细目名称 汇总内容 费用名称 货物名称 设备名称 产品名称 服务名称 标的名称 "
            + "分项名称 分部分项工程名称 名称 品名 单位工程名称 单项工程名称 工程名称 科目名称 材料名称 名称及规格 材料名称,规格,型号 "
            + "工程或费用名称 项目内容 费用项目 工程项目 施工项目 项目"),
        (BillColumnRole.Feature, "项目特征描述 项目特征 特征描述 子目特征描述 项目特征及工作内容 项目特征及描述 项目特征和工作内容 "
            + "清单项目特征描述 特征 规格型号 规格,型号 型号规格 规格及型号 规格"),
        (BillColumnRole.Unit, "计量单位 单位 清单单位"),
        (BillColumnRole.Quantity, "工程量 工程数量 清单工程量 招标工程量 清单数量 合计工程量 工程量合计 暂定工程量 暂定数量 数量暂估 采购数量 数量"),
        (BillColumnRole.Price, "综合单价小计 综合单价合计 综合单价 全费用综合单价 清单综合单价 投标综合单价 投标单价 暂估单价 单价小计 单价合计 "
            + "单价 单价暂估 市场价"),
        (BillColumnRole.Amount, "合价小计 合价合计 合价 综合合价 投标合价 合价暂定 金额 暂定金额 暂估金额 暂列金额 总价 合计金额 总金额 "
            + "价格 费用金额 投标报价 报价汇总 合计 小计"),
        (BillColumnRole.Serial, "序号 编号"),
        (BillColumnRole.Category, "类别"),
        (BillColumnRole.Supply, "供应方式"),
        (BillColumnRole.Provisional, "其中暂估价 暂估价 其中材料设备暂估合价"),
        (BillColumnRole.Basis, "计算基础 计算基础说明 取费基础 计费基础"),
        (BillColumnRole.Base, "计算基数 计费基数 取费基数 项目价值"),
        (BillColumnRole.Rate, "费率 计算费率 税率 税率/征收率"),
        (BillColumnRole.Labour, "人工费"),
        (BillColumnRole.Material, "材料费"),
        (BillColumnRole.Machine, "机械费 机具费 施工机具使用费 机械使用费"),
        (BillColumnRole.Overhead, "管理费 企业管理费 管理费和利润"),
        (BillColumnRole.Profit, "利润"),
    ];

    private static readonly FrozenDictionary<string, (BillColumnRole Field, int Rank)> Known = Vocabulary
        .SelectMany(one => one.Words.Split(' ').Select((word, rank) => KeyValuePair.Create(word, (one.Field, rank))))
        .ToFrozenDictionary(StringComparer.Ordinal);

    private readonly SortedDictionary<int, Heading> _headings = [];
    private readonly Heading?[] _chosen = new Heading?[(int)BillColumnRole.Profit + 1];
    private readonly IReadOnlyDictionary<string, BillColumnRole> _mapping;
    private readonly Heading[]?[] _parts = new Heading[]?[(int)BillColumnRole.Profit + 1];
    private int _rows;

    public FormHeadings(CellPlace at, IReadOnlyList<TextCell> cells, IReadOnlyDictionary<string, BillColumnRole> mapping)
    {
        (At, _mapping) = (at, mapping);
        Add(cells);
    }

    public CellPlace At { get; }

    /// <summary>
    /// Whether at least one column was identified from the tenderee's own mapping of headings to column meanings.
    /// </summary>
    public bool IsMapped { get; private set; }

    /// <summary>
    /// A second heading that matches the quantity, price or amount equally well as the chosen heading; null if the
    /// choice was unambiguous.
    /// </summary>
    public TextCell? Rival { get; private set; }

    /// <summary>Whether the amount is quantity times unit price plus tax at the row's rate.</summary>
    public bool AmountAddsRate { get; set; }

    /// <summary>Whether a caption above the table states that amounts are in units of 10,000 yuan (万元).</summary>
    public bool HasWanCaption { get; set; }

    /// <summary>The other monetary columns, apart from those chosen as the unit price and the amount.</summary>
    public Heading[] FurtherAmounts => field ??= [.. HeadingHeuristics.FurtherAmounts(this)];

    /// <summary>
    /// The columns that have no assigned meaning but whose headings suggest a multiplier. A row's amount may be
    /// multiplied by them as well as by the quantity.
    /// </summary>
    public Heading[] Factors => field ??= [.. Unused.Where(ItemFactor.IsHeading)];

    /// <summary>The columns that state the labour or machinery included in the amount (其中).</summary>
    public Heading[] Costs => field ??=
    [
        .. All.Where(one => one.Column > this[BillColumnRole.Amount] && one.Label.Has("其中")
            && (one.Text.Has("人工") || one.Text.Has("机械"))).DistinctBy(one => one.Text),
    ];

    /// <summary>
    /// The column of provisional materials in the 2024 forms. It is not in the vocabulary, which earlier readers share.
    /// </summary>
    public Heading[] ProvisionalMaterials => field ??=
        [.. All.Where(one => one.Column > this[BillColumnRole.Amount] && one.Text.Has("材料暂估"))];

    /// <summary>The columns before the amount that state the labour in a unit price.</summary>
    public Heading[] UnitLabour => field ??=
    [
        .. All.Where(one => one.Column < this[BillColumnRole.Amount] && !one.Label.Has("合价")
            && (one.Text.Has("人工费") || one.Text.Has("人工单价"))).Take(1),
    ];

    /// <summary>The columns that are named like the amount, apart from a remark such as (含税).</summary>
    public Heading[] SecondAmounts => field ??=
    [
        .. All.Where(one => one.Column != this[BillColumnRole.Amount] && one.Label != LabelOf(BillColumnRole.Amount)
            && RowLabelClassifier.StripRemarks(one.Label)
                == RowLabelClassifier.StripRemarks(LabelOf(BillColumnRole.Amount))),
    ];

    public IEnumerable<Heading> All => _headings.Values;

    public IEnumerable<Heading> Unused => All.Where(heading => !_chosen.Contains(heading));

    public IEnumerable<string> UnknownLabels => Unused.Select(heading => heading.Label);

    /// <summary>The one-based number of the column with the given role; zero if there is none.</summary>
    public int this[BillColumnRole field] => _chosen[(int)field]?.Column ?? 0;

    public string? LabelAt(int column) => _headings.GetValueOrDefault(column)?.Label;

    /// <summary>Whether a column's text is read as one of an item's values.</summary>
    public bool IsCompared(int column)
    {
        var role = BillColumnRole.Code;
        while (role < BillColumnRole.Supply && this[role] != column)
        {
            role++;
        }

        return role < BillColumnRole.Supply;
    }

    public bool Has(BillColumnRole field) => this[field] > 0;

    public string LabelOf(BillColumnRole field) => _chosen[(int)field]?.Label ?? "";

    public bool IsInWan(BillColumnRole field) =>
        LabelOf(field) is var label
        && (field is BillColumnRole.Price or BillColumnRole.Amount ? IsInWan(label) : label.Has("万元"));

    public bool IsInWan(string label) => label.Has("万元") || (HasWanCaption && !label.Has("元"));

    /// <summary>
    /// Returns the columns that add up to a field, such as equipment (设备费) and installation (安装费) under unit price
    /// (单价); usually just one.
    /// </summary>
    public Heading[] Parts(BillColumnRole field) => _parts[(int)field] ?? (_chosen[(int)field] is { } only ? [only] : []);

    public bool IsSplit(BillColumnRole field) => _parts[(int)field]?.Length > 1;

    public void Assign(BillColumnRole field, Heading[] parts) => (_chosen[(int)field], _parts[(int)field]) = (parts[0], parts);

    /// <summary>Whether the column for this role was specified by the tenderee's column mapping.</summary>
    public bool IsStated(BillColumnRole field) => _chosen[(int)field] is { } one && (_mapping.ContainsKey(one.Label) || _mapping.ContainsKey(one.Text));

    /// <summary>Whether a column holds an item's serial number, description, quantity, price or amount.</summary>
    public bool IsItemColumn(Heading heading) => Array.IndexOf(_chosen, heading) is >= 0 and <= (int)BillColumnRole.Serial;

    /// <summary>
    /// Returns the kind of column, such as quantity or unit price, that this heading usually stands for; null if the
    /// heading is unknown.
    /// </summary>
    public static BillColumnRole? FieldOf(string text) => Known.TryGetValue(Key(text), out var known) ? known.Field : null;

    public static Dictionary<string, BillColumnRole> MappingOf(BillColumns? columns) =>
        (columns?.Mapped() ?? []).DistinctBy(one => CellText.Heading(one.Heading)).ToDictionary(
            one => CellText.Heading(one.Heading), one => (BillColumnRole)BillColumns.Mappable.IndexOf((one.Column, one.Label)));

    /// <summary>Whether a row without figures is the first heading row of a table.</summary>
    public static bool IsFirstHeadingRow(IReadOnlyList<TextCell> cells, IReadOnlyDictionary<string, BillColumnRole> mapping) =>
        cells.Count >= 2 && (cells[0].Text == "序号" || (cells.Count > 2 && cells.Any(cell => mapping.ContainsKey(cell.Text)))
            || cells.Count(cell => FieldOf(cell.Text) is not null) >= Math.Min(3, cells.Count));

    /// <summary>
    /// Tries to add a text-only row as a continuation of the table's headings. Returns false if it is not a heading
    /// row.
    /// </summary>
    public bool TryContinue(IReadOnlyList<TextCell> cells)
    {
        var completesWords = cells.All(
            cell => _headings.TryGetValue(cell.Column, out var above) && FieldOf(above.Text + cell.Text) is not null);
        if (_rows == MaxRows || (!completesWords
            && cells.Any(cell => cell.Column == At.Column || cell.Column == this[BillColumnRole.Name] || cell.Column == this[BillColumnRole.Code]
                || (cell.Column == this[BillColumnRole.Feature] && cells.Count == 1))))
        {
            return false;
        }

        Add(cells);
        return true;
    }

    private void Add(IReadOnlyList<TextCell> cells)
    {
        _rows++;
        var above = _headings.Values.ToArray();

        // Skip column-letter legends such as "A, B, C=A*B", which only explain the headings above them.
        foreach (var (column, text) in cells.Where(cell => _rows == 1 || !RowLabelClassifier.ColumnLetter().IsMatch(cell.Text)))
        {
            var group = above.LastOrDefault(one => one.Column <= column);
            _headings[column] = new Heading(column, group?.Text ?? "", text) { Root = group?.Root is [_, ..] root ? root : group?.Group ?? "" };
        }

        var matches = _headings.Values.SelectMany(Match).ToLookup(match => match.Field);
        (IsMapped, Rival) = (false, null);
        Array.Clear(_chosen);

        // Choose the amount column before the price column, so that the price can be matched to it: both must include
        // tax, or both exclude it.
        foreach (var field in matches.OrderByDescending(field => field.Key))
        {
            var best = field.GroupBy(match => (
                match.Rank >= 0, field.Key == BillColumnRole.Price && match.Heading.HasTax != _chosen[(int)BillColumnRole.Amount]?.HasTax,
                match.Rank, !match.Heading.HasTax)).MinBy(equal => equal.Key)!.ToArray();
            if (best is [{ Rank: SuffixRank }, _, ..])
            {
                continue; // Ambiguous headings, such as 一层工程量 and 二层工程量: the tenderee must map the column.
            }

            _chosen[(int)field.Key] = best[0].Heading;
            IsMapped |= best[0].Rank < 0;
            if (best.Length > 1 && field.Key is BillColumnRole.Quantity or BillColumnRole.Price or BillColumnRole.Amount)
            {
                Rival = new TextCell(best[1].Heading.Column, best[1].Heading.Label);
            }
        }
    }

    private IEnumerable<(Heading Heading, BillColumnRole Field, int Rank)> Match(Heading heading)
    {
        if (_mapping.TryGetValue(heading.Label, out var field) || _mapping.TryGetValue(heading.Text, out field))
        {
            yield return (heading, field, -1);
        }
        else if (Known.TryGetValue(Key(heading.Group + heading.Text), out var known)
            || (Known.TryGetValue(Key(heading.Text), out known) && (known.Field >= BillColumnRole.Provisional || !heading.Group.Has("其中"))))
        {
            yield return (heading, known.Field, known.Rank);
        }
        else if (!heading.Group.Has("其中") && BySuffix(Key(heading.Text)) is { } likely)
        {
            yield return (heading, likely, SuffixRank);
        }
    }

    private static BillColumnRole? BySuffix(string key) => key switch
    {
        [.., '名', '称'] => BillColumnRole.Name,
        _ when key.Has("人工") || key.Has("材") || key.Has("机械") || key.Has("成本") || key.Has("限") => null,
        [.., '工', '程', '量'] or [.., '数', '量'] => BillColumnRole.Quantity,
        [.., '单', '价'] => BillColumnRole.Price,
        [.., '合' or '总', '价'] => BillColumnRole.Amount,
        _ => null,
    };

    private static string Key(string text)
    {
        var key = RowLabelClassifier.StripRemarks(text);
        foreach (var noise in (ReadOnlySpan<string>)["不含税", "含税", "除税", "/万元", "/元", "%", ":"])
        {
            key = key.Replace(noise, "", StringComparison.Ordinal);
        }

        return key;
    }
}
