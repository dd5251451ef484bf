namespace Trading.Evaluation.Bills.Forms;

/// <summary>Reads the labelled lines of a cover (封面, 扉页).</summary>
internal static class CoverFormReader
{
    /// <summary>
    /// Reads the labelled values in one row of a cover sheet, and returns the cover updated with them.
    /// </summary>
    public static BillCover Read(BillCover cover, FormRow row, IReadOnlyList<TextCell> cells)
    {
        foreach (var (i, cell) in cells.Index())
        {
            var (label, value) = (cell.Text.Split(':')[0], row.ValueOf(cells, i));
            cover = label switch
            {
                _ when value.IsBlank => cover,
                "工程名称" or "项目名称" => cover with { Project = value },
                "标段" or "标段名称" or "标段编号" => cover with { Section = value },
                "投标人" or "投标人名称" => cover with { Bidder = value },
                "计价标准" => cover with { StandardText = value, Standard = StandardOf(value.Text) },
                _ when label.Has("大写") => cover with { TotalInWords = value },
                _ when row.IsTested && cells.Any(one => one.Text == "万元" || one.Text.Has("(万元)")) =>
                    cover, // An amount in 万元 (10,000 yuan) is too imprecise to be the total.
                _ when label.Has("小写") || HeadingSynonyms.CoverOf(label) is not null => WithTotal(cover, row, value),
                _ => cover,
            };
        }

        return cover;
    }

    private static BillCover WithTotal(BillCover cover, FormRow row, BillText value) =>
        CellText.TryAmount(value.Text, percent: false, out var total) ? cover with { Total = new BillNumber(total, value.At) }
        : char.IsDigit(value.Text[0]) ? cover with { Total = row.Values.Number(value.At.Column, percent: false) }
        : cover;

    private static BillStandard? StandardOf(string text) =>
        text.Has("2024") ? BillStandard.Gb2024 : text.Has("2013") ? BillStandard.Gb2013 : null;
}
