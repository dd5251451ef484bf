using System.Collections.Immutable;
using System.IO.Compression;

namespace Trading.Evaluation.Bills;

/// <summary>
/// Writes a bill of quantities as a workbook (.xlsx) in the layout of docs/spec/bills.md: a cover and one sheet for
/// each form. Writing an unpriced bill (<see cref="ProjectBill.Unpriced"/>) produces the file that a tender publishes,
/// with blank price cells. The output is deterministic, because the zip entries have a fixed order and the format's
/// earliest date.
/// </summary>
public static class ProjectBillWriter
{
    private const string CoverSheet = "封面";
    private const int TitleRows = 2;

    /// <summary>Writes the bill; the stream is left open, at its end.</summary>
    /// <exception cref="ArgumentException">A text is too long for a cell or contains invalid characters.</exception>
    public static void Write(ProjectBill bill, Stream destination)
    {
        using var package = new WorkbookPackageWriter(destination, BillStyles.Sheet().OuterXml, CompressionLevel.Optimal);
        using (var cover = package.AddSheet(CoverSheet))
        {
            WriteCover(bill.Cover, cover);
        }

        foreach (var form in FormLayout.All)
        {
            using var sheet = package.AddSheet(form.Sheet, printedRows: TitleRows + HeadingRows(form));
            WriteForm(bill, form, sheet);
        }
    }

    private static int HeadingRows(FormLayout form) => form.Columns.Any(column => column.Group is not null) ? 2 : 1;

    private static void WriteCover(BillCover cover, Stream destination)
    {
        using var sheet = new WorksheetXmlWriter(destination, frozenRows: 0, [20, 60]);
        sheet.BeginRow();
        sheet.Text(FormLayout.CoverTitles[(int)cover.Kind], BillStyle.Title);
        sheet.EndRow();
        sheet.Merge(1, 1, 1, 2);
        var values = (ImmutableArray<object>)
        [
            cover.Project, cover.Section, cover.StandardText, cover.Bidder, cover.Total, cover.TotalInWords,
            cover.OverheadRate, cover.ProfitRate,
        ];
        foreach (var (line, value) in FormLayout.CoverLines.Zip(values))
        {
            sheet.BeginRow();
            sheet.Text(line.Heading, BillStyle.Head);
            FormCellWriter.Write(sheet, line.Kind, value);
            sheet.EndRow();
        }
    }

    private static void WriteForm(ProjectBill bill, FormLayout form, Stream destination)
    {
        var headingRows = HeadingRows(form);
        using var sheet = new WorksheetXmlWriter(destination, TitleRows + headingRows, form.Columns.Select(column => column.Width));
        sheet.BeginRow();
        sheet.Text(form.Title, BillStyle.Title);
        sheet.EndRow();
        sheet.Merge(1, 1, 1, form.Columns.Length);
        sheet.BeginRow();
        sheet.Text($"工程名称：{bill.Cover.Project.Text}", BillStyle.Plain);
        foreach (var column in Enumerable.Range(2, form.Columns.Length - 1))
        {
            sheet.Text(column == SectionColumn(form) ? $"标段：{bill.Cover.Section.Text}" : "", BillStyle.Plain);
        }

        sheet.EndRow();
        sheet.Merge(2, 1, 2, SectionColumn(form) - 1);
        sheet.Merge(2, SectionColumn(form), 2, form.Columns.Length);
        WriteHeadings(sheet, form, headingRows);
        foreach (var row in FormCellWriter.Rows(bill, form.Kind))
        {
            sheet.BeginRow();
            foreach (var (column, value) in form.Columns.Zip(row))
            {
                FormCellWriter.Write(sheet, column.Kind, value);
            }

            sheet.EndRow();
        }

        if (form.Columns.Any(column => column.Heading is ItemFormLabels.Amount or FormLayout.Money))
        {
            WriteSums(sheet, form, bill.Sums);
        }
    }

    private static int SectionColumn(FormLayout form) => form.Columns.Length - 2;

    private static void WriteHeadings(WorksheetXmlWriter sheet, FormLayout form, int headingRows)
    {
        for (var row = 0; row < headingRows; row++)
        {
            sheet.BeginRow();
            FormColumn? before = null;
            foreach (var column in form.Columns)
            {
                sheet.Text(HeadingText(column, before, row), BillStyle.Head);
                before = column;
            }

            sheet.EndRow();
        }

        for (var i = 0; headingRows > 1 && i < form.Columns.Length; i++)
        {
            if (form.Columns[i].Group is not { } group)
            {
                sheet.Merge(TitleRows + 1, i + 1, TitleRows + 2, i + 1);
            }
            else if (i == 0 || form.Columns[i - 1].Group != group)
            {
                var count = form.Columns.Skip(i).TakeWhile(column => column.Group == group).Count();
                sheet.Merge(TitleRows + 1, i + 1, TitleRows + 1, i + count);
            }
        }
    }

    private static string HeadingText(FormColumn column, FormColumn? before, int row)
    {
        if (column.Group is not { } group)
        {
            return row == 0 ? column.Heading : "";
        }

        if (row > 0)
        {
            return column.Heading;
        }

        var isFirstOfGroup = before?.Group != group;
        return isFirstOfGroup ? group : "";
    }

    private static void WriteSums(WorksheetXmlWriter sheet, FormLayout form, ImmutableArray<BillSum> all)
    {
        var sums = all.Where(sum => sum.Form == form.Kind).ToImmutableArray();
        foreach (var sum in sums.IsEmpty ? [new BillSum(form.Kind, default, default)] : sums)
        {
            sheet.BeginRow();
            var labelWritten = false;
            foreach (var column in form.Columns)
            {
                if (column.Heading is ItemFormLabels.Amount or FormLayout.Money)
                {
                    sheet.Number(sum.Amount.Value, BillStyle.Money);
                }
                else if (column.Heading == "单位工程编码" && !labelWritten && form.Kind != BillFormKind.Units)
                {
                    sheet.Text(sum.Unit.Text, BillStyle.Text);
                }
                else
                {
                    sheet.Text(labelWritten ? "" : FormLayout.Sum, labelWritten ? BillStyle.Text : BillStyle.Head);
                    labelWritten = true;
                }
            }

            sheet.EndRow();
        }
    }
}
