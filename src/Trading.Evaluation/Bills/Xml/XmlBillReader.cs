using System.Text;
using System.Xml;
using Trading.Evaluation.Bills.Forms;

namespace Trading.Evaluation.Bills.Xml;

/// <summary>
/// Streams a provincial XML bill into the same model as a workbook. Locations use the element name and its ordinal:
/// <c>Qdmx!12</c> is the twelfth <c>Qdmx</c> element.
/// </summary>
internal sealed class XmlBillReader
{
    private const int MaxDepth = 64;

    private readonly XmlReader _xml;
    private readonly ProvincialXmlFormat _format;
    private readonly BillErrorList _faults = new();
    private readonly XmlHardwareIdCollector _machines = new();
    private readonly OrderedDictionary<string, int> _counts = [];
    private readonly List<(UnitWorksForms Forms, BillNumber Total)> _units = [];
    private readonly string[] _path = new string[MaxDepth + 1];
    private BillCover _cover = new(BillKind.Bid, default, default, default, null);
    private string _group = "";
    private CellPlace _at;
    private decimal _rounding;
    private int _rows;

    static XmlBillReader() => Encoding.RegisterProvider(CodePagesEncodingProvider.Instance);

    private XmlBillReader(XmlReader xml, ProvincialXmlFormat format) => (_xml, _format) = (xml, format);

    public static (ProjectBill Bill, WorkbookProperties Properties) Read(Stream file)
    {
        using var xml = Open(file);
        var format = FormatOf(xml) ?? throw Unsupported(xml.LocalName);
        var reader = new XmlBillReader(xml, format);
        do
        {
            if (xml.NodeType == XmlNodeType.Element)
            {
                reader.ReadElement();
            }
        }
        while (xml.Read());
        return (reader.Build(), reader._machines.Properties);
    }

    private static XmlReader Open(Stream file) =>
        XmlReader.Create(file, new XmlReaderSettings { DtdProcessing = DtdProcessing.Ignore, XmlResolver = null });

    private static ProvincialXmlFormat? FormatOf(XmlReader xml)
    {
        xml.MoveToContent();
        return ProvincialXmlFormat.All.FirstOrDefault(format => format.Root == xml.LocalName);
    }

    private static BillRefusedException Unsupported(string root) =>
        new(BillFaultKind.UnsupportedFormat, "file", $"XML {root[..Math.Min(root.Length, 60)]}");

    private void ReadElement()
    {
        var name = _xml.Depth < MaxDepth ? _xml.LocalName : throw BillLimitException.OfCount("nested elements", MaxDepth);
        _path[_xml.Depth + 1] = name;
        _rounding += _format.Rounded.Contains(name) ? 0.5m : 0;
        if (name == "RYJXXMX")
        {
            _machines.ReadLogEntry(_xml);
        }
        else if (name == _format.Group)
        {
            Locate();
            _group = Text(BillColumnRole.Name).Text;
        }
        else if (name == _format.Unit)
        {
            BeginUnit();
        }
        else if (_units.Count == 0)
        {
            ReadCover();
        }
        else if (_format.Rows.TryGetValue($"{_path[_xml.Depth]}/{name}", out var type) || _format.Rows.TryGetValue(name, out type))
        {
            ReadRow(_units[^1].Forms, type);
        }
    }

    private void ReadCover()
    {
        var totals = _format.Total.Split(' ').Where(name => _xml[name] is not null).ToArray();
        if (_xml.Depth > 1 || (totals.Length == 0 && _xml.LocalName != _format.Project))
        {
            return;
        }

        Locate();
        _cover = _xml.LocalName == _format.Project ? _cover with { Project = Text(BillColumnRole.Name) } : _cover;
        if (totals.Select(name => Number(_xml[name], _format.TotalScale)).FirstOrDefault(one => one.Value > 0) is { Value: { } yuan } total)
        {
            _cover = _cover with { Total = total with { Value = decimal.Round(yuan, 2, MidpointRounding.AwayFromZero) } };
        }

        if (Number(_xml["ZBKZJ"] ?? _xml["Zbkzj"], 1).Value is > 0 and var ceiling && ceiling == _cover.Total.Value)
        {
            _cover = _cover with { Kind = BillKind.Ceiling };
        }
    }

    private void BeginUnit()
    {
        Locate();
        var name = Text(BillColumnRole.Name);
        name = _units.Exists(unit => unit.Forms.Name.Text == name.Text) ? name with { Written = $"{_group} {name}" } : name;
        _units.Add(_units.Count < BillLimits.Sheets
            ? (new UnitWorksForms(name), Number(BillColumnRole.Amount)) : throw BillLimitException.OfCount("unit works", BillLimits.Sheets));
        _machines.ReadUnit(_xml);
    }

    private void ReadRow(UnitWorksForms unit, FormType type)
    {
        Locate();
        if (type.HoldsItems())
        {
            unit.Table.Items.Add(new BillItem(
                type == FormType.Items ? ItemKind.Works : ItemKind.Measure, Text(BillColumnRole.Code), Text(BillColumnRole.Name), Text(BillColumnRole.Feature),
                Text(BillColumnRole.Unit), Number(BillColumnRole.Quantity), Number(BillColumnRole.Price), Number(BillColumnRole.Amount)));
            return;
        }

        if (unit.Of(type).FirstOrDefault() is not { } table)
        {
            unit.Outlines.Add(table = new OutlineTable(type));
        }

        // Ignore the rate of "other items", because Anhui's format repeats the amount in that field. Also ignore a rate
        // of 100%, which only carries a sum forward.
        var rate = type == FormType.Others ? default : Number(Attribute(BillColumnRole.Rate), _format.RateScale);
        var hasBase = CellText.TryNumberCell(Attribute(BillColumnRole.Base), out var based) && based != 0;
        table.Add(Text(BillColumnRole.Serial), new Charge(
            default, Text(BillColumnRole.Code), Text(BillColumnRole.Name), Text(BillColumnRole.Unit),
            Number(BillColumnRole.Quantity), Number(BillColumnRole.Price), Text(BillColumnRole.Basis),
            new BillNumber(hasBase ? based : null, _at), rate.Value == 100 ? rate with { Value = null } : rate, Number(BillColumnRole.Amount))
        {
            IsNonCompetitive = _xml["InCompeteFlag"] == "true",
        });
    }

    private ProjectBill Build()
    {
        var subtotals = new List<BillSubtotal>();
        var units = _units.ConvertAll(one => one.Forms.BuildReconciled(subtotals, one.Total));
        if (!units.Exists(unit => unit.Items.Any(item => !item.Quantity.IsBlank)))
        {
            throw Unsupported(_format.Root); // Other provinces use the same root with other elements.
        }

        var cover = _cover with
        {
            Kind = ProjectBill.ArePriced(units) ? _cover.Kind : BillKind.Tender,
            Total = _cover.Total.IsBlank && BillNumber.Sum(units.Select(unit => unit.Stated.Total)) is { Value: > 0 } sum ? sum : _cover.Total,
        };
        return new ProjectBill(cover, [new SingleWorks(BillText.Unknown, BillText.Unknown, [.. units])], [], [.. _counts.Keys])
        {
            IsExported = true, IsXml = true, Subtotals = [.. subtotals], Faults = _faults.All, SumRounding = _rounding,
            IsPartial = units.Exists(unit => unit.Carried != 0),
        };
    }

    private void Locate()
    {
        if (++_rows > BillLimits.Rows || _counts.Count > BillLimits.Sheets)
        {
            throw BillLimitException.OfCount("rows", BillLimits.Rows);
        }

        var count = _counts[_xml.LocalName] = _counts.GetValueOrDefault(_xml.LocalName) + 1;
        _at = new CellPlace((short)(_counts.IndexOf(_xml.LocalName) + 1), count, 0);
    }

    private string? Attribute(BillColumnRole field) =>
        _format.Attributes.GetValueOrDefault(field)?.Split(' ').Select(name => _xml[name]).FirstOrDefault(value => value is not null)?.Trim();

    private BillText Text(BillColumnRole field)
    {
        var text = Attribute(field);
        if (text?.Length > BillLimits.TextLength)
        {
            _faults.Add(BillFaultKind.TextTooLong, $"{_xml.LocalName}!{_at}", _at);
            text = text[..BillLimits.TextLength];
        }

        return new BillText(text, _at);
    }

    private BillNumber Number(BillColumnRole field) => Number(Attribute(field), 1);

    private BillNumber Number(string? text, decimal scale)
    {
        if (string.IsNullOrWhiteSpace(text))
        {
            return new BillNumber(null, _at);
        }

        if (CellText.TryNumberCell(text, out var value))
        {
            return new BillNumber(value * scale, _at);
        }

        _faults.Add(BillFaultKind.NotANumber, $"{_xml.LocalName}!{_at}", _at, text);
        return BillNumber.Unknown with { At = _at, Unreadable = text[..Math.Min(text.Length, 60)] };
    }
}
