using System.Globalization;
using System.Xml;

namespace Trading.Evaluation.Bills.Display;

/// <summary>Finds the styles of a workbook that make a cell invisible or display another figure.</summary>
internal sealed class DisplayStyles
{
    private const int MaxStyles = 100_000;
    private const double MinFontPoints = 3;
    private const string White = "FFFFFF";

    private readonly Dictionary<int, FormatSections> _formats = [];
    private readonly List<(string? Colour, bool IsTiny)> _fonts = [];
    private readonly List<string?> _fills = [];
    private readonly List<(FormatSections Misleading, bool IsInvisible)> _cells = [];
    private readonly List<FormatSections> _conditional = [];
    private string _list = "";
    private bool _isSolid;

    /// <summary>Whether any style disguises text. If none does, the styles of text cells need not be read.</summary>
    public bool AffectsText { get; private set; }

    public (FormatSections Misleading, bool IsInvisible) this[int style] =>
        style < _cells.Count ? _cells[style] : default;

    public static double? Number(XmlReader xml, string attribute) =>
        double.TryParse(xml.GetAttribute(attribute), CultureInfo.InvariantCulture, out var value) ? value : null;

    /// <summary>Whether the conditional formatting rule at the reader can display another figure.</summary>
    public bool IsMisleadingRule(XmlReader rule) =>
        _conditional.ElementAtOrDefault(Index(rule, "dxfId")).HasFlag(FormatSections.Positive);

    /// <summary>Takes the next element of the styles part.</summary>
    public void Observe(XmlReader xml)
    {
        if (Math.Max(_formats.Count + _conditional.Count, _fonts.Count + _fills.Count) > MaxStyles)
        {
            throw new BillLimitException("cell formats");
        }

        _list = xml.Depth == 1 ? xml.LocalName : _list;
        switch (_list, xml.LocalName)
        {
            case ("numFmts", "numFmt"):
                _formats[Index(xml, "numFmtId")] = NumberFormat.Misleading(xml["formatCode"] ?? "");
                break;
            case ("fonts", "font"):
                _fonts.Add(default);
                break;
            case ("fonts", "color") when _fonts.Count > 0:
                _fonts[^1] = (ColourOf(xml), _fonts[^1].IsTiny);
                break;
            case ("fonts", "sz") when _fonts.Count > 0:
                _fonts[^1] = (_fonts[^1].Colour, Number(xml, "val") < MinFontPoints);
                break;
            case ("fills", "fill"):
                _fills.Add(White);
                break;
            case ("fills", "patternFill"):
                _isSolid = xml["patternType"] == "solid";
                break;
            case ("fills", "fgColor") when _isSolid && _fills.Count > 0:
                _fills[^1] = ColourOf(xml);
                break;
            case ("cellXfs", "xf"):
                AddCellStyle(xml);
                break;
            case ("dxfs", "dxf"):
                _conditional.Add(FormatSections.None);
                break;
            case ("dxfs", "numFmt") when _conditional.Count > 0:
                _conditional[^1] = NumberFormat.Misleading(xml["formatCode"] ?? "");
                break;
        }
    }

    private void AddCellStyle(XmlReader xml)
    {
        var (colour, isTiny) = _fonts.ElementAtOrDefault(Index(xml, "fontId"));
        var isInvisible = isTiny || (colour is not null && colour == _fills.ElementAtOrDefault(Index(xml, "fillId")));
        var misleading = _formats.GetValueOrDefault(Index(xml, "numFmtId"));
        _cells.Add((misleading, isInvisible));
        AffectsText |= isInvisible || misleading.HasFlag(FormatSections.Text);
    }

    private static int Index(XmlReader xml, string attribute) =>
        int.TryParse(xml[attribute], CultureInfo.InvariantCulture, out var index) ? index : 0;

    private static string? ColourOf(XmlReader xml)
    {
        if (xml["rgb"] is { Length: >= 6 } rgb)
        {
            return rgb[^6..].ToUpperInvariant();
        }

        var isWhite = xml["indexed"] is "1" or "9" || (xml["theme"] == "0" && !(Number(xml, "tint") < 0));
        return isWhite ? White : null;
    }
}
