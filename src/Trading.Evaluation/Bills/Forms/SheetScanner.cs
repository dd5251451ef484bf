namespace Trading.Evaluation.Bills.Forms;

/// <summary>
/// Reads one sheet in one pass: tracks titles, project name (工程名称) lines and headings, and passes data rows to their
/// form.
/// </summary>
internal sealed class SheetScanner
{
    private const int MaxCoverTitleRow = 30;
    private const int TitleRows = 3;

    private readonly ExportedBillBuilder _bill;
    private readonly SheetPart _sheet;
    private readonly WorksheetRowReader _rows;
    private readonly FormRow _row;
    private readonly FormWarningCollector _warnings;
    private readonly PriceAnalysisFormReader _analyses;
    private readonly Dictionary<string, int> _usedColumns = [];
    private readonly Dictionary<(UnitWorksForms, FormType), OutlineTable> _outlines = [];
    private readonly FormType? _mappedType;
    private PriceColumnDetector? _priceDetector;
    private FormType _type;
    private FormType? _title;
    private FormHeadings? _pendingHeadings;
    private BillText _unitName;
    private UnitWorksForms? _unit;
    private BillCover? _cover;
    private bool _isRead;
    private bool _lacksColumns;
    private bool _isInWan;

    public SheetScanner(ExportedBillBuilder bill, short number, SheetPart sheet, WorksheetRowReader rows, CellFormatKinds formats)
    {
        (_bill, _sheet, _rows) = (bill, sheet, rows);
        _mappedType = bill.MappedType(sheet.Name);
        var values = new FormValueReader(bill.Search is null ? ReaderEdition.Third : ReaderEdition.Fourth, number, sheet.Name, rows, formats, Faults, []);
        _row = new FormRow(rows, values, Faults);
        _warnings = new FormWarningCollector(rows, values, Faults, _usedColumns);
        _analyses = new PriceAnalysisFormReader(_row);
    }

    public string Name => _sheet.Name;

    public BillErrorList Faults { get; } = new();

    /// <summary>The sheet's items from tables that have no standard form title, such as price lists.</summary>
    public UnitWorksForms? List { get; private set; }

    /// <summary>The headings of the sheet's first table of items.</summary>
    public FormHeadings? ItemHeadings { get; private set; }

    /// <summary>
    /// The error for a heading row that seems to start a table of items but lacks a required column. Only the first
    /// such row is reported.
    /// </summary>
    public BillFault? Unrecognised { get; private set; }

    /// <summary>
    /// How close the unrecognised heading row (<see cref="Unrecognised"/>) came to being accepted: the number of
    /// required columns that it has.
    /// </summary>
    public int Closeness { get; private set; }

    /// <summary>
    /// Whether the sheet contains the standard form of work items (分部分项), and not only measure items (措施项目).
    /// </summary>
    public bool HasMainForm { get; private set; }

    /// <summary>
    /// Whether the configured column mapping applies to this sheet, by assigning its form type or naming one of its
    /// item columns.
    /// </summary>
    public bool IsMapped => _mappedType is not null || ItemHeadings?.IsMapped == true;

    public bool HasUnreadFigures { get; private set; }

    public void Scan()
    {
        while (_rows.Next() && (_isRead || _rows.Row <= BillLimits.SearchedRows))
        {
            if (_row.Headings is not null && _type.HoldsItems() && _row.IsFigure(BillColumnRole.Quantity))
            {
                ReadData();
            }
            else if (_row.Cells() is { Count: > 0 } cells)
            {
                Read(cells);
            }

            if (_row.IsTested && MayStateSum())
            {
                _bill.RecordRow(_row);
            }
        }

        OpenTable();
        if (_cover is not null)
        {
            _bill.Covers.Add(_cover);
        }

        if (_isRead && _sheet.IsHidden)
        {
            Faults.Add(BillFaultKind.Hidden, Name);
        }
        else if (!_isRead && _cover is null && !HasUnreadFigures && !_lacksColumns)
        {
            Faults.Add(BillFaultKind.SheetLeftOut, Name);
        }

        if (_priceDetector is { HasPrices: false, Rival: { } rival } && ItemHeadings is { Rival: null } headings)
        {
            var at = headings.At with { Column = (short)rival.Column };
            Faults.Add(BillFaultKind.AmbiguousColumn, _row.Values.DescribeLocation(at), at, rival.Label);
        }

        _warnings.Report();
    }

    private bool MayStateSum() => (_title ?? _type) switch
    {
        FormType.List => _row.Headings is null || _unit!.Table.LastItem != _row.Values.Place(1),
        FormType.Items or FormType.MeasureItems => _row.Headings is null || !_row.IsFigure(BillColumnRole.Quantity),
        var type => type is FormType.Overview or FormType.Summary or FormType.Rates or FormType.Fees or FormType.Tax,
    };

    private void Read(List<TextCell> cells)
    {
        var hasFigure = cells.Exists(cell => _row.IsFigure(cell.Column));
        if (_row.IsTested && (_title ?? _type) != FormType.Analyses)
        {
            _bill.RecordFigures(_row.Figures(cells));
            _isInWan |= !_isRead && cells.Exists(cell => cell.Text.Has("单位:万元") || cell.Text.Has("单位:人民币万元"));
        }

        if (_pendingHeadings is not null && (_row.IsTested ? HeadingHeuristics.MayContinue(_pendingHeadings, cells, hasFigure) : !hasFigure)
            && _pendingHeadings.TryContinue(cells.FindAll(cell => !_row.IsFigure(cell.Column) || cell.Column == _pendingHeadings.At.Column)))
        {
            return;
        }

        OpenTable();
        if (TryReadCaption(cells, hasFigure) || TryReadBlock(cells))
        {
            return;
        }

        // Do not mistake an unpriced fee row, such as overhead | labour cost (管理费 | 人工费), for a row of headings.
        var isFee = _row is { IsTested: true, Headings: not null } && cells.Exists(cell => FormHeadings.FieldOf(cell.Text) >= BillColumnRole.Labour)
            && !cells.Exists(cell => FormHeadings.FieldOf(cell.Text) < BillColumnRole.Labour || _bill.Mapping.ContainsKey(cell.Text));
        if ((!hasFigure && !isFee && FormHeadings.IsFirstHeadingRow(cells, _bill.Mapping))
            || (_row.IsTested && HeadingHeuristics.ResemblesHeadingRow(cells, isExpected: !hasFigure && !_isRead)))
        {
            (_pendingHeadings, _row.Headings) = (new FormHeadings(_row.Values.Place(cells[0].Column), cells, _bill.Mapping), null);
        }
        else if (_row.Headings is not null)
        {
            if (!RowLabelClassifier.Footnote().IsMatch(cells[0].Text))
            {
                ReadData();
            }
        }
        else if (_cover is not null && Unrecognised is null)
        {
            _cover = CoverFormReader.Read(_cover, _row, cells);
        }
        else if (hasFigure)
        {
            HasUnreadFigures |= (_title ?? _type) is not (FormType.Explanation or FormType.Analyses or FormType.Resources);
        }
        else if (cells.Count > 3 && (_title ?? _type).HoldsItems())
        {
            Unrecognised ??= MissingColumnError(new FormHeadings(_row.Values.Place(cells[0].Column), cells, _bill.Mapping), BillColumnRole.Name);
        }
    }

    /// <summary>
    /// Tries to read the row as a form's title, or as the line below the title that names the lot and the part of the
    /// project (unit works, 单位工程).
    /// </summary>
    private bool TryReadCaption(List<TextCell> cells, bool hasFigure)
    {
        var first = cells.Find(cell => !RowLabelClassifier.Footnote().IsMatch(cell.Text) && !_row.IsFigure(cell.Column));
        var isData = _row.Headings is not null && (hasFigure || (cells.Count > 1 && _row.IsFilled(BillColumnRole.Unit) && _row.IsFilled(BillColumnRole.Name)));
        isData |= _row is { IsTested: true, Headings: not null } && _row.IsFilled(BillColumnRole.Name)
            && _row.Text(BillColumnRole.Serial).Text is { Length: 1 or 2 } or (['(' or '（' or (>= '1' and <= '9'), ..] and { Length: < 8 });
        if (first.Text is null || isData)
        {
            return false;
        }

        if (!_isRead && _cover is null && _title is null or FormType.List && _rows.Row <= MaxCoverTitleRow && cells.Count <= 3
            && HeadingSynonyms.CoverOf(first.Text) is { } kind)
        {
            _cover = new BillCover(kind, default, default, default, null);
            return false;
        }

        if ((cells.Count <= 3 || !_isRead) && _bill.TitleOf(first.Text) is { } type && (type != FormType.List || _title is null))
        {
            _title = type;
            _bill.HasTitleOf2024 |= first.Text.Has("分部分项工程项目清单计价表");
            _unit?.Table.BeginPage();
            return true;
        }

        var isCaption = false;
        foreach (var (i, cell) in cells.Index().Where(one => one.Item.Text.Contains(':')))
        {
            var label = RowLabelClassifier.StripRemarks(cell.Text.Split(':')[0]);
            if (label == "单位工程" || label.EndsWith("工程名称", StringComparison.Ordinal))
            {
                (_unitName, isCaption) = (WithoutTrailer(_row.ValueOf(cells, i)), true);
            }
            else if (label is "标段" or "合同段")
            {
                (_bill.Section, isCaption) = (_bill.Section.IsBlank ? WithoutTrailer(_row.ValueOf(cells, i)) : _bill.Section, true);
            }
        }

        return isCaption && (_cover is null || _isRead);
    }

    /// <summary>
    /// Removes the lot name and page number that some programs append to a caption, such as the project name, in the
    /// same cell.
    /// </summary>
    private static BillText WithoutTrailer(BillText text) => text with { Written = RowLabelClassifier.Trailer().Replace(text.Text, "").Trim() };

    private bool TryReadBlock(List<TextCell> cells)
    {
        if ((_title ?? _type) != FormType.Analyses)
        {
            return false;
        }

        if (_analyses.ReadBlockRow(cells) is { } analysis)
        {
            _bill.CountRow();
            _bill.Unit(_unitName).Analyses.Add(analysis);
        }

        if (_analyses.HasBlocks)
        {
            (_isRead, _row.Headings) = (true, null);
        }

        return _analyses.HasBlocks;
    }

    /// <summary>Begins a table once its last heading row has been read.</summary>
    private void OpenTable()
    {
        if (_pendingHeadings is not { } headings)
        {
            return;
        }

        var (typeBefore, unitBefore) = (_type, _unit);
        (_type, _title, _pendingHeadings) = (_row.IsTested ? InferFormType(headings) : FormTypeClassifier.Of(_title ?? _type, headings), null, null);
        if (_type == FormType.Explanation || !HasRequiredColumns(headings))
        {
            return;
        }

        // If the table starts in the sheet's first rows, figures above it are only notes beside the title. Do not
        // report them as unread.
        HasUnreadFigures &= headings.At.Row > TitleRows;
        (_row.Headings, _isRead) = (headings, true);
        _unit = _type == FormType.List ? List ??= new UnitWorksForms(new BillText(Name.Trim(), headings.At)) : _bill.Unit(_unitName);
        if (!_type.HoldsItems())
        {
            return;
        }

        _priceDetector = _bill.Search?.DetectorFor(headings, _type == FormType.List);
        _priceDetector?.Apply(headings);
        HasMainForm |= _type == FormType.Items;
        _unit.Table.BeginPage();
        if (_type != typeBefore || _unit != unitBefore)
        {
            _unit.Table.Kind = _type == FormType.MeasureItems ? ItemKind.Measure : ItemKind.Works;
        }

        if (ItemHeadings is null && headings.Rival is { } rival)
        {
            var at = headings.At with { Column = (short)rival.Column };
            Faults.Add(BillFaultKind.AmbiguousColumn, _row.Values.DescribeLocation(at), at, rival.Text);
        }

        ItemHeadings ??= headings;
        foreach (var (i, (column, _)) in BillColumns.Mappable.Index())
        {
            _usedColumns[column] = headings[(BillColumnRole)i];
        }
    }

    /// <summary>
    /// Guesses the unrecognised columns, then determines the form type from the column mapping or, failing that, from
    /// the title and columns.
    /// </summary>
    private FormType InferFormType(FormHeadings headings)
    {
        var title = _mappedType ?? _title ?? (_type == FormType.Rates ? FormType.List : _type);
        headings.HasWanCaption = _isInWan;
        var isLenient = _bill.Search!.IsLenient;
        if (title != FormType.Analyses || isLenient)
        {
            HeadingHeuristics.Complete(headings, isLenient);
        }

        return _mappedType is FormType.Items
            ? FormTypeClassifier.Of(title, headings)
            : _mappedType ?? FormTypeClassifier.Infer(title, headings, Name, isLenient);
    }

    private bool HasRequiredColumns(FormHeadings headings)
    {
        var required = FormTypeClassifier.RequiredFields(_type, headings, _bill.Search?.IsLenient == true);
        if (Array.FindAll(required, field => !headings.Has(field)) is not [var missing, ..])
        {
            return true;
        }

        var fault = MissingColumnError(headings, missing);
        if (!_lacksColumns && _type is FormType.Items or FormType.MeasureItems or FormType.Measures or FormType.Others or FormType.Fees)
        {
            _lacksColumns = true;
            Faults.Add(fault.Kind, fault.Where, fault.At, fault.Found);
        }

        Closeness = _row.IsTested && Unrecognised is null ? required.Count(headings.Has) : Closeness;
        Unrecognised ??= _type.HoldsItems() ? fault : null;
        return false;
    }

    private BillFault MissingColumnError(FormHeadings headings, BillColumnRole missing) => new(
        BillFaultKind.NoHeadings, _row.Values.DescribeLocation(headings.At), headings.At,
        $"{BillColumns.Mappable[(int)missing].Label} ≠ {string.Join('、', headings.UnknownLabels.DefaultIfEmpty("…").Take(12))}");

    private void ReadData()
    {
        if (_row.IsTested && ItemRowClassifier.IsDecoration(_row))
        {
            return;
        }

        _bill.CountRow();
        _warnings.RecordRow(isSum: false, _row.Headings![BillColumnRole.Amount]);

        // A real form title is followed by column headings. If figures come first, the supposed title only named a
        // division of the works, so discard it.
        _title = _row.IsFigure(BillColumnRole.Quantity) || _row.IsFigure(BillColumnRole.Amount) ? null : _title;
        switch (_type)
        {
            case FormType.List or FormType.Items or FormType.MeasureItems:
                _priceDetector?.Observe(_row);
                _unit!.Table.Read(_row, _type == FormType.List);
                break;
            case FormType.Analyses:
                _unit!.Analyses.AddRange(_row.IsFilled(BillColumnRole.Code) ? [_analyses.ReadTableRow()] : []);
                break;
            case FormType.ProvisionalMaterials or FormType.OwnerMaterials or FormType.Resources:
                _unit!.Resources.AddRange(_row.IsFilled(BillColumnRole.Name) && _row.IsFilled(BillColumnRole.Unit) ? [ReadResource()] : []);
                break;
            default:
                if (!_outlines.TryGetValue((_unit!, _type), out var table))
                {
                    _unit!.Outlines.Add(_outlines[(_unit, _type)] = table = new OutlineTable(_type));
                }

                table.Read(_row, _bill.Search?.Edition ?? ReaderEdition.Third);
                break;
        }
    }

    // Reads a labour or material row. Its quantity is ignored, because pricing software overwrites the tender's
    // quantity with the amount that the bidder plans to use.
    private Resource ReadResource() => new(
        _row.Text(BillColumnRole.Unit).Text == "工日" ? ResourceKind.Labour : ResourceKind.Material,
        _type switch
        {
            FormType.ProvisionalMaterials => Supply.Provisional,
            FormType.OwnerMaterials => Supply.Owner,
            _ => BillColumnLabels.Find(BillColumnLabels.Supplies, _row.Text(BillColumnRole.Supply).Text) ?? Supply.Contractor,
        },
        _row.Text(BillColumnRole.Code), _row.Text(BillColumnRole.Name), _row.Text(BillColumnRole.Feature), _row.Text(BillColumnRole.Unit), BillNumber.Unknown,
        _row.OptionalNumber(BillColumnRole.Price))
    {
        ListedQuantity = _row.Figure(_row.Headings![BillColumnRole.Quantity]),
        Remarks = _type == FormType.ProvisionalMaterials ? _row.Values.Remarks(_row.Headings) : null,
    };
}
