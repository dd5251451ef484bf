namespace Trading.Cli.Letters;

/// <summary>
/// Lays out a confidential letter (密封函) as a front cover, the list of names and a back cover. The covers hide the names
/// whichever way the printer stacks the sheets. Folded twice, the letter fits the window envelope described in
/// docs/spec/sealing.md.
/// </summary>
internal static class SealedLetterLayout
{
    private const float FirstFold = 105, SecondFold = 210;
    private const float Left = 15, Right = 195, Top = 134, Bottom = 284, RowHeight = 7.5f;
    private const int RowsPerSheet = (int)((Bottom - Top) / RowHeight);

    /// <param name="copy">
    /// The label printed on every sheet: the number of the draw or selection, followed by the copy number.
    /// </param>
    public static byte[] Write(ILetterPage page, string copy, LetterContent letter, DateTimeOffset now)
    {
        var lists = letter.Rows.Chunk(RowsPerSheet).ToArray();
        DrawCover(page, copy, letter, lists.Length + 2);
        foreach (var (index, rows) in lists.Index())
        {
            page.NextSheet();
            page.Write(Left, 109, 14, letter.Title);
            page.Write(65, 110.5f, 9, $"{copy}  名单第 {index + 1}/{lists.Length} 页  情况截至 {LetterContent.FormatTime(now)}", Right - 65);
            page.Write(Left, 117.5f, 10, letter.Project, Right - Left);
            foreach (var (line, row) in rows.Prepend(new LetterRow([.. letter.Columns.Select(one => one.Title)])).Index())
            {
                DrawRow(page, letter, row, Top + ((line - 1) * RowHeight));
            }
        }

        page.NextSheet();
        page.Write(25, 51, 11, $"密封函封底  {copy}", 160);
        DrawMask(page);
        return page.ToDocument();
    }

    private static void DrawCover(ILetterPage page, string copy, LetterContent letter, int sheets)
    {
        page.Write(25, 14, 9, $"本函共 {sheets} 张，请整叠取出，不要翻开。", 90);
        page.Write(25, 20, 9, "上折线向后、下折线向前折叠，本面朝向信封窗口。", 90);
        page.Write(25, 47, 14, $"密封函  {letter.Title}", 80);
        var characters = letter.Project.EnumerateRunes().ToArray();
        var project = characters.Chunk(Math.Max(22, (characters.Length + 2) / 3)).Select(line => string.Concat(line));
        foreach (var (index, line) in project.Append(copy).Concat(letter.Cover).Index())
        {
            page.Write(25, 55.5f + (index * 5.5f), 10, line, 80);
        }

        page.Box(120, 12, 75, 30);
        page.Write(122, 14, 8, "封口盖章");
        foreach (var (y, who) in new[] { (56f, "交易中心"), (70f, "监督部门"), (84f, "见证人员") })
        {
            page.Write(120, y, 9, who);
            page.Line(138, y + 5, Right, y + 5);
        }

        foreach (var fold in new[] { FirstFold, SecondFold })
        {
            page.Line(0, fold, 10, fold, 0.3f);
            page.Line(PdfPage.Width - 10, fold, PdfPage.Width, fold, 0.3f);
        }

        DrawMask(page);
    }

    /// <summary>
    /// Draws a dense grid on a cover sheet, over the area where the inner sheets list names, so that the names are
    /// harder to read against the light.
    /// </summary>
    private static void DrawMask(ILetterPage page)
    {
        for (var x = Left; x <= Right; x += 1)
        {
            page.Line(x, Top - 2, x, Bottom, 0.35f);
        }

        for (var y = Top - 2; y <= Bottom; y += 1)
        {
            page.Line(Left, y, Right, y, 0.35f);
        }
    }

    private static void DrawRow(ILetterPage page, LetterContent letter, LetterRow row, float y)
    {
        var x = Left;
        foreach (var (index, (_, width)) in letter.Columns.Index())
        {
            page.Write(x, y, 10, row.Cells[index], width - 2);
            if (row.IsStruckOut && index == 1)
            {
                page.Line(x, y + 1.9f, x + width - 2, y + 1.9f);
            }

            x += width;
        }

        page.Line(Left, y + RowHeight - 2, Right, y + RowHeight - 2, 0.1f);
    }
}
