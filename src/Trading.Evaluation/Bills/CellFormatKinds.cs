using System.Globalization;
using System.Xml;
using Trading.Evaluation.Bills.Display;

namespace Trading.Evaluation.Bills;

/// <summary>The meaning that a cell's format gives its number.</summary>
internal enum CellFormatKind
{
    Plain,
    Percent,
    Date,
}

/// <summary>Classifies a workbook's cell formats. A date is stored as a number and 9 % as 0.09, so only the format identifies them.</summary>
internal sealed class CellFormatKinds
{
    private const int MaxFormats = 100_000;

    private readonly List<CellFormatKind> _kinds = [];

    public CellFormatKind this[int style] => style < _kinds.Count ? _kinds[style] : CellFormatKind.Plain;

    public static CellFormatKinds Read(WorkbookParts parts, DisplayStyles? display = null)
    {
        var formats = new CellFormatKinds();
        if (!parts.Has(parts.Styles))
        {
            return formats;
        }

        var codes = new Dictionary<int, string>();
        var inCells = false;
        using var reader = parts.Open(parts.Styles);
        while (reader.Read())
        {
            if (reader.NodeType == XmlNodeType.Element)
            {
                display?.Observe(reader);
            }

            switch (reader.NodeType, reader.LocalName)
            {
                case (XmlNodeType.Element, "numFmt") when Number(reader.GetAttribute("numFmtId")) is { } id
                    && codes.Count < MaxFormats:
                    codes[id] = reader.GetAttribute("formatCode") ?? "";
                    break;
                case (XmlNodeType.Element, "cellXfs"):
                    inCells = !reader.IsEmptyElement;
                    break;
                case (XmlNodeType.EndElement, "cellXfs"):
                    inCells = false;
                    break;
                case (XmlNodeType.Element, "xf") when inCells:
                    if (formats._kinds.Count == MaxFormats)
                    {
                        throw new BillLimitException("cell formats");
                    }

                    formats._kinds.Add(Kind(Number(reader.GetAttribute("numFmtId")) ?? 0, codes));
                    break;
            }
        }

        return formats;
    }

    // Classifies a number format. The built-in ids 14–22 and 45–47 are dates and times, as are 27–36 and 50–58 in
    // Chinese spreadsheets; 9 and 10 are percentages.
    private static CellFormatKind Kind(int id, Dictionary<int, string> codes) => id switch
    {
        (>= 14 and <= 22) or (>= 45 and <= 47) or (>= 27 and <= 36) or (>= 50 and <= 58) => CellFormatKind.Date,
        9 or 10 => CellFormatKind.Percent,
        _ => codes.TryGetValue(id, out var code) ? Kind(code) : CellFormatKind.Plain,
    };

    public static CellFormatKind Kind(string code)
    {
        var kind = CellFormatKind.Plain;
        for (var i = 0; i < code.Length; i++)
        {
            switch (code[i])
            {
                case '"':
                    i = Skip(code, i, '"');
                    break;
                case '[':
                    i = Skip(code, i, ']');
                    break;
                case '\\' or '_' or '*':
                    i++;
                    break;
                case 'y' or 'Y' or 'd' or 'D' or 'h' or 'H' or 's' or 'S' or 'm' or 'M':
                    return CellFormatKind.Date;
                case '%':
                    kind = CellFormatKind.Percent;
                    break;
            }
        }

        return kind;
    }

    private static int Skip(string code, int from, char end)
    {
        var at = code.IndexOf(end, from + 1);
        return at < 0 ? code.Length : at;
    }

    private static int? Number(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var value) ? value : null;
}
