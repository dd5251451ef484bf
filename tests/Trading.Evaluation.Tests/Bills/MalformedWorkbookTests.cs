using System.IO.Compression;
using System.Text;
using Trading.Evaluation.Bills;

namespace Trading.Evaluation.Tests.Bills;

/// <summary>Each unusual workbook is either read as docs/spec/bills.md specifies or refused with the location of the problem.</summary>
public sealed class MalformedWorkbookTests
{
    private const string Title = """<row r="1"><c r="A1" t="inlineStr"><is><t>分部分项工程和单价措施项目清单与计价表</t></is></c></row>""";
    private const string Code = "010101001001";

    [Fact]
    public void A_minimal_sheet_written_by_another_program_is_read_without_errors()
    {
        var reading = Read(Sheet(Item("100.5", "12.5", "1256.25")));

        Assert.True(reading.IsClean, string.Join('\n', reading.Faults));
        Assert.Equal((100.5m, 12.5m, 1256.25m), Numbers(reading));
    }

    [Fact]
    public void A_workbook_with_only_the_item_form_is_read_as_a_single_unit_works_with_its_project_name()
    {
        var reading = Read(Title + Row(Text("工程名称：测试道路"), Text("标段：第一标段"))
            + Sheet(Item("1", "2", "2"))[Title.Length..]);

        Assert.True(reading.IsClean, string.Join('\n', reading.Faults));
        Assert.Equal(("测试道路", "第一标段"), (reading.Bill!.Cover.Project.Text, reading.Bill.Cover.Section.Text));
        Assert.Null(reading.Bill.Cover.Standard);
        Assert.Single(reading.Bill.Units.Single().Items);
    }

    [Theory]
    [InlineData("1.0049999999999999", "1.005")] // what a spreadsheet stores for 1.005
    [InlineData("1.005", "1.005")]
    [InlineData("1250.2999999999999", "1250.3")]
    [InlineData("0.10000000000000001", "0.1")]
    [InlineData("1.0101001001E2", "101.01001001")]
    [InlineData("1E-7", "0.0000001")]
    [InlineData("-12.50", "-12.5")]
    [InlineData("9999999999999.99", "9999999999999.99")]
    [InlineData("0.000123456789012345", "0.000123456789012345")]
    public void A_numeric_cell_is_read_as_the_value_that_a_spreadsheet_displays(string stored, string shown) =>
        Assert.Equal(shown, Price(Read(Sheet(Item("1", stored, "1")))).ToString());

    [Theory]
    [InlineData("1E13")]
    [InlineData("1E300")]
    [InlineData("NaN")]
    [InlineData("INF")]
    [InlineData("0x10")]
    public void An_out_of_range_or_invalid_numeric_cell_is_reported(string stored) =>
        AssertFault(BillFaultKind.NotANumber, "表1!E3", Sheet(Item("1", stored, "1")));

    [Theory]
    [InlineData("１２．５", "12.5")]
    [InlineData("1,234.5", "1234.5")]
    [InlineData("１，２３４", "1234")]
    [InlineData(" 12.50 ", "12.5")]
    [InlineData("1.005", "1.005")]
    [InlineData("12元", "12")]
    [InlineData("￥148,800.00", "148800")]
    [InlineData("¥ 12.5", "12.5")]
    [InlineData("人民币12.50元", "12.5")]
    [InlineData("148 800.00", "148800")]
    public void A_number_as_text_is_read_exactly(string text, string shown) =>
        Assert.Equal(shown, Price(Read(Sheet(Row(Text(Code), Text("名"), Text("m"), Number("1"), Text(text), Number("1"))))).ToString());

    [Theory]
    [InlineData("1.2万元")]
    [InlineData("1,23")]
    [InlineData("650,5")]
    [InlineData("1 23")]
    [InlineData("1.2.3")]
    [InlineData("12%")]
    [InlineData("十二")]
    [InlineData("1.0049999999999999")] // text is not rounded, and at most fifteen digits are allowed
    [InlineData("1e3")]
    public void Non_numeric_text_in_a_price_cell_is_reported(string text)
    {
        var sheet = Sheet(Row(Text(Code), Text("名"), Text("m"), Number("1"), Text(text), Number("1")));

        AssertFault(BillFaultKind.NotANumber, "表1!E3", sheet);
        Assert.Equal(text, Price(Read(sheet)).Unreadable);
    }

    [Fact]
    public void A_formula_is_read_as_its_cached_value_with_a_note()
    {
        var reading = Read(Sheet(Row(
            Text(Code), Text("名"), Text("m"), Number("2"), "<c><f>1+1</f><v>2.5</v></c>", "<c><f>D3*E3</f><v>5</v></c>")));

        Assert.Equal((2m, 2.5m, 5m), Numbers(reading));
        Assert.Equal(new BillFault(BillFaultKind.FormulaValue, "表1!E3", new CellPlace(1, 3, 5), "2"), Assert.Single(reading.Faults));
        Assert.True(reading.IsClean);
    }

    [Theory]
    [InlineData("<c><f>D3*2</f></c>", BillFaultKind.FormulaWithoutValue)]
    [InlineData("<c><f>D3*2</f><v/></c>", BillFaultKind.FormulaWithoutValue)]
    [InlineData("<c t=\"e\"><f>1/0</f><v>#DIV/0!</v></c>", BillFaultKind.NotANumber)]
    [InlineData("<c t=\"b\"><v>1</v></c>", BillFaultKind.NotANumber)]
    [InlineData("<c t=\"d\"><v>2026-01-01</v></c>", BillFaultKind.DateForNumber)]
    [InlineData("<c s=\"1\"><v>45000</v></c>", BillFaultKind.DateForNumber)]
    [InlineData("<c s=\"2\"><v>45000</v></c>", BillFaultKind.DateForNumber)]
    [InlineData("<c s=\"&#50;\"><v>45000</v></c>", BillFaultKind.DateForNumber)]
    public void A_cell_without_a_numeric_value_is_reported(string cell, BillFaultKind kind) =>
        AssertFault(kind, "表1!E3", Sheet(Row(Text(Code), Text("名"), Text("m"), Number("1"), cell, Number("1"))));

    [Fact]
    public void A_date_in_a_price_cell_is_also_reported_in_the_1904_date_system()
    {
        var sheet = Sheet(Row(Text(Code), Text("名"), Text("m"), Number("1"), "<c s=\"1\"><v>45000</v></c>", Number("7")));
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build([("表1", sheet, null)], workbook: "<workbookPr date1904=\"1\"/>"));

        Assert.Equal(BillFaultKind.DateForNumber, Assert.Single(reading.Faults).Kind);
        Assert.Equal(7m, Numbers(reading).Amount);
    }

    [Fact]
    public void A_number_format_with_quoted_date_letters_is_not_a_date()
    {
        var reading = Read(Sheet(Row(
            Text(Code), Text("名"), Text("m"), Number("1"), "<c s=\"4\"><v>12</v></c>", "<c s=\"3\"><v>0.09</v></c>")));

        Assert.True(reading.IsClean);
        Assert.Equal((1m, 12m, 0.09m), Numbers(reading)); // the percent format applies only to cells that hold a rate
    }

    [Fact]
    public void Item_codes_stored_as_numbers_get_their_leading_zero_back_and_the_problem_is_reported_only_once()
    {
        var item = Row("<c><v>10101001001</v></c>", Text("名"), Text("m"), Number("1"), Number("1"), Number("1"));
        var reading = Read(Sheet(item, item));

        Assert.All(reading.Bill!.Units.Single().Items, one => Assert.Equal(Code, one.Code.Text));
        Assert.Equal(new BillFault(BillFaultKind.CodeWithoutZero, "表1!A3", new CellPlace(1, 3, 1), "2"), Assert.Single(reading.Faults));
    }

    [Theory]
    [InlineData("m²")]
    [InlineData("m2")]
    [InlineData("㎡")]
    [InlineData("ｍ２")]
    [InlineData("m\u200B2")]
    public void Units_are_kept_as_written_and_normalized_for_comparison(string unit)
    {
        var read = Read(Sheet(Row(Text(Code), Text("名"), Text(unit), Number("1"), Number("1"), Number("1"))))
            .Bill!.Units.Single().Items[0].Unit.Text;

        Assert.Equal(unit, read);
        Assert.Equal("m2", CellText.Heading(read));
    }

    [Fact]
    public void Headings_in_two_rows_with_merged_cells_are_found()
    {
        var sheet = Title + Row(
                Text("序 号"), Text("项目\n编码"), Text("项目名称"), Text("计量单位"), Text("工程量"), Text("金额（元）"))
            + Row("<c/>", "<c/>", "<c/>", "<c/>", "<c/>", Text("综合单价"), Text("合　价"))
            + Row(Number("1"), Text(Code), Text("名"), Text("m"), Number("3"), Number("4"), Number("12"));
        var reading = Read(sheet, "<mergeCells><mergeCell ref=\"A2:A3\"/><mergeCell ref=\"F2:G2\"/></mergeCells>");

        Assert.True(reading.IsClean, string.Join('\n', reading.Faults));
        Assert.Equal((3m, 4m, 12m), Numbers(reading));
    }

    [Theory]
    [InlineData("D3:E3", true)] // quantity and price merged into one cell
    [InlineData("E3:E4", true)] // one price for two rows
    [InlineData("H3:J3", false)] // beside the form
    [InlineData("A1:F1", false)] // the title
    public void Merged_cells_are_reported_only_if_they_hide_a_value(string range, bool isReported)
    {
        var reading = Read(
            Sheet(Item("1", "2", "2"), Item("1", "2", "2")), $"<mergeCells><mergeCell ref=\"{range}\"/></mergeCells>");

        Assert.Equal(isReported ? [$"表1!{range}"] : [], reading.Faults.Select(fault => fault.Where));
        Assert.All(reading.Faults, fault => Assert.Equal(BillFaultKind.MergedCells, fault.Kind));
    }

    [Fact]
    public void Division_headings_subtotals_and_blank_rows_are_not_items()
    {
        var reading = Read(Sheet(
            Row(Text("0101"), Text("土石方工程")), Item("1", "2", "2"), "<row/>",
            Row(Text("本页小计"), "<c/>", "<c/>", "<c/>", "<c/>", Number("2")), Item("1", "3", "3"),
            Row(Text("合 计"), "<c/>", "<c/>", "<c/>", "<c/>", Number("5"))));

        Assert.Equal(2, reading.Bill!.Units.Single().Items.Length);
        Assert.Equal(5m, Assert.Single(reading.Bill.Sums).Amount.Value);
    }

    [Fact]
    public void Hidden_sheets_rows_and_columns_are_read_and_noted()
    {
        var hidden = Sheet(Item("1", "2", "2")).Replace("<row><c t=\"inlineStr\"><is><t>0101", "<row hidden=\"1\"><c t=\"inlineStr\"><is><t>0101", StringComparison.Ordinal);
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("表1", hidden, "hidden")], before: "<cols><col min=\"5\" max=\"5\" hidden=\"1\"/></cols>"));

        Assert.Equal(["表1", "表1!A3", "表1!E3"], reading.Faults.Select(fault => fault.Where));
        Assert.All(reading.Faults, fault => Assert.Equal(BillFaultKind.Hidden, fault.Kind));
        Assert.Equal((1m, 2m, 2m), Numbers(reading));
        Assert.True(reading.IsClean);
    }

    [Fact]
    public void Sheets_without_a_recognised_bill_form_are_skipped_and_reported()
    {
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("说明", Row(Text("说明")), null), ("表1", Sheet(Item("1", "2", "2")), null)]));

        Assert.Equal(new BillFault(BillFaultKind.SheetLeftOut, "说明"), Assert.Single(reading.Faults));
        Assert.Equal(2, reading.Bill!.Units.Single().Items[0].Code.At.Sheet);
    }

    [Fact]
    public void A_workbook_without_any_form_is_reported() => Assert.Equal(
        [BillFaultKind.NoForm], Read(Row(Text("说明"))).Faults.Select(fault => fault.Kind));

    [Fact]
    public void A_form_with_a_missing_heading_is_reported_and_the_other_forms_are_read()
    {
        var measures = Row(Text("总价措施项目清单与计价表")) + Row(Text("序号"), Text("项目名称"));
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("表1", Sheet(Item("1", "2", "2")), null), ("措施", measures, null)]));

        Assert.Equal(new BillFault(BillFaultKind.NoHeadings, "措施!A2", new CellPlace(2, 2, 1), "合价 ≠ …"), Assert.Single(reading.Faults));
        Assert.Equal((1m, 2m, 2m), Numbers(reading));
    }

    [Fact]
    public void Two_sheets_whose_names_differ_only_in_case_are_refused() => AssertRefused(
        BillFaultKind.DuplicateSheetName, "ABC",
        RawWorkbookBuilder.Build([("ABC", Sheet(Item("1", "2", "2")), null), ("abc", "", null)]));

    [Fact]
    public void An_unknown_category_is_reported()
    {
        var others = Row(Text("其他项目清单与计价表")) + Row(Text("类别"), Text("项目名称"), Text("金额（元）"))
            + Row(Text("杂项"), Text("名"), Number("1"));
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("表1", Sheet(Item("1", "2", "2")), null), ("其他", others, null)]));

        Assert.Equal(BillFaultKind.UnknownWord, Assert.Single(reading.Faults).Kind);
        Assert.Equal("其他!A3", reading.Faults[0].Where);
    }

    [Fact]
    public void A_unit_works_code_listed_twice_in_the_summary_is_reported_and_its_first_row_is_used()
    {
        var units = Row(Text("单位工程费用汇总表")) + Row(Text("单位工程编码"), Text("分部分项工程费"), Text("合价"))
            + Row(Text("D1"), Number("1"), Number("2")) + Row(Text("D1"), Number("3"), Number("4"));
        var reading = SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("表1", Sheet(Item("1", "2", "2")), null), ("汇总", units, null)]));

        Assert.Equal(new BillFault(BillFaultKind.DuplicateUnit, "汇总!A3", new CellPlace(2, 3, 1), "D1"), Assert.Single(reading.Faults));
        Assert.Equal(2m, reading.Bill!.Units.First().Stated.Total.Value);
    }

    [Fact]
    public void A_sheet_with_a_huge_dimension_and_a_distant_cell_is_read()
    {
        var far = Sheet(Item("1", "2", "2")) + """<row r="1048576"><c r="XFD1048576"><v>1</v></c></row>""";

        Assert.Equal((1m, 2m, 2m), Numbers(SampleBillBuilder.Read(RawWorkbookBuilder.Build(
            [("表1", far, null)], before: "<dimension ref=\"A1:XFD1048576\"/>"))));
    }

    [Theory]
    [InlineData("""<row r="1048577"/>""")]
    [InlineData("""<row r="3"/><row r="3"/>""")]
    [InlineData("""<row r="9"/><row r="4"/>""")]
    [InlineData("""<row><c r="B1"/><c r="A1"/></row>""")]
    [InlineData("""<row><c r="XFE1"/></row>""")]
    [InlineData("""<row><c t="inlineStr                                                       "/></row>""")] // 64 characters
    [InlineData("""<row><c r="ZZZZZZZZ1"/></row>""")]
    [InlineData("""<row><c t="s"><v>9</v></c></row>""")]
    [InlineData("<row>")]
    public void A_malformed_or_out_of_order_sheet_is_refused(string rows) =>
        AssertRefused(BillFaultKind.NotAWorkbook, "file", RawWorkbookBuilder.Build([("表1", rows, null)]));

    [Fact]
    public void A_DTD_with_an_external_entity_is_refused()
    {
        var xxe = """<!DOCTYPE w [<!ENTITY x SYSTEM "file:///etc/passwd">]><worksheet><sheetData><row><c t="str"><v>&x;</v></c></row></sheetData></worksheet>""";

        AssertRefused(BillFaultKind.NotAWorkbook, "file", RawWorkbookBuilder.Build([("表1", "", null)], raw: xxe));
    }

    [Fact]
    public void A_workbook_with_macros_is_refused_and_the_part_is_named() => AssertRefused(
        BillFaultKind.Macros, "xl/vbaProject.bin", RawWorkbookBuilder.Build([("表1", Sheet(Item("1", "2", "2")), null)], part: "xl/vbaProject.bin"));

    [Fact]
    public void An_externally_linked_cell_is_read_as_its_cached_value_but_reader_edition_two_reports_an_error()
    {
        var rows = Sheet(Item("1", "7", "2")).Replace("<v>7</v>", "<f>[1]Sheet1!A1</f><v>2</v>", StringComparison.Ordinal);
        var workbook = RawWorkbookBuilder.Build([("表1", rows, null)], part: "xl/externalLinks/externalLink1.xml");

        Assert.Equal((1m, 2m, 2m), Numbers(SampleBillBuilder.Read(workbook)));
        Assert.Equal(BillFaultKind.ExternalLinks, ProjectBillReader.Read(new MemoryStream(workbook), ReaderEdition.Second).Faults[0].Kind);
    }

    [Fact]
    public void Damaged_and_encrypted_workbooks_are_told_apart()
    {
        byte[] compound = [0xD0, 0xCF, 0x11, 0xE0, 0xA1, 0xB1, 0x1A, 0xE1];

        AssertRefused(BillFaultKind.NotAWorkbook, "file", [.. compound, .. new byte[4096]]);
        AssertRefused(
            BillFaultKind.Encrypted, "file",
            [.. compound, .. new byte[(128 * 1024) - 20], .. Encoding.Unicode.GetBytes("EncryptedPackage"), .. new byte[9]]);
    }

    [Theory]
    [InlineData("")]
    [InlineData("not a zip", BillFaultKind.UnsupportedFormat)]
    [InlineData("PK\u0003\u0004")]
    public void A_file_that_is_not_a_zip_package_is_refused(string text, BillFaultKind fault = BillFaultKind.NotAWorkbook) =>
        AssertRefused(fault, "file", Encoding.ASCII.GetBytes(text));

    [Fact]
    public void A_package_that_unpacks_beyond_the_limits_is_refused_before_it_is_read()
    {
        using var stream = new MemoryStream();
        using (var package = new ZipArchive(stream, ZipArchiveMode.Create, leaveOpen: true))
        {
            var block = new byte[1024 * 1024];
            for (var part = 0; part < 3; part++)
            {
                using var bomb = package.CreateEntry($"xl/p{part}", CompressionLevel.Fastest).Open();
                for (var i = 0; i < 90; i++)
                {
                    bomb.Write(block);
                }
            }
        }

        Assert.True(stream.Length < 4 * 1024 * 1024);
        AssertRefused(BillFaultKind.TooLarge, "unpacked file", stream.ToArray(), "256 MiB");
    }

    [Fact]
    public void A_part_that_unpacks_beyond_its_limit_is_refused_before_it_is_read()
    {
        var bomb = CreateZipBomb(BillLimits.PartBytes + 1);

        Assert.True(bomb.Length < 2 * 1024 * 1024);
        AssertRefused(BillFaultKind.TooLarge, "xl/sharedStrings.xml", bomb, "192 MiB");
    }

    [Fact]
    public void A_part_with_an_understated_size_is_refused_without_being_unpacked_in_full()
    {
        // Understate the size in the zip directory, as a malicious sender could.
        var bomb = CreateZipBomb(BillLimits.PartBytes + 1);
        var size = BitConverter.GetBytes((int)BillLimits.PartBytes + 1);
        for (var at = bomb.AsSpan().IndexOf(size); at >= 0; at = bomb.AsSpan().IndexOf(size))
        {
            BitConverter.GetBytes(64).CopyTo(bomb, at);
        }

        var before = GC.GetAllocatedBytesForCurrentThread();
        AssertRefused(BillFaultKind.NotAWorkbook, "file", bomb);
        Assert.InRange(GC.GetAllocatedBytesForCurrentThread() - before, 0, 4 * 1024 * 1024);
    }

    [Fact]
    public void A_package_with_one_part_more_than_the_limit_is_refused_as_too_large()
    {
        var parts = Enumerable.Range(0, BillLimits.Parts + 1).Select(i => ($"p{i}", "")).ToArray();

        AssertRefused(BillFaultKind.TooLarge, "parts", RawWorkbookBuilder.Zip(parts), "1,000");
        AssertRefused(BillFaultKind.UnsupportedFormat, "file", RawWorkbookBuilder.Zip(parts[1..]));
    }

    [Fact]
    public void A_DTD_with_expanding_entities_is_refused() => AssertRefused(
        BillFaultKind.NotAWorkbook, "file", RawWorkbookBuilder.Zip(
            ("xl/_rels/workbook.xml.rels", "<R/>"),
            ("xl/workbook.xml", "<!DOCTYPE w [<!ENTITY a \"aaaaaaaaaa\"><!ENTITY b \"&a;&a;&a;&a;\">]><workbook>&b;</workbook>")));

    [Fact]
    public void Shared_strings_over_the_size_limit_are_refused()
    {
        var long_ = $"<si><t>{new string('x', 32_000)}</t></si>";
        byte[] With(int count) => RawWorkbookBuilder.Build(
            [("表1", Sheet(Item("1", "2", "2")), null)], strings: string.Concat(Enumerable.Repeat(long_, count)));

        Assert.True(SampleBillBuilder.Read(With(1_048)).IsClean);
        AssertRefused(BillFaultKind.TooLarge, "shared strings", With(1_049));
    }

    [Fact]
    public void Text_over_the_length_limit_is_reported()
    {
        string With(int length) => Sheet(Row(
            Text(Code), Text(new string('长', length)), Text("m"), Number("1"), Number("1"), Number("1")));

        Assert.True(Read(With(BillLimits.TextLength)).IsClean);
        AssertFault(BillFaultKind.TextTooLong, "表1!B3", With(BillLimits.TextLength + 1));
    }

    [Fact]
    public void The_number_of_reported_errors_is_capped()
    {
        var bad = string.Concat(Enumerable.Repeat(Item("1", "x", "1"), ProjectBillReading.MaxFaults + 5));

        Assert.Equal(ProjectBillReading.MaxFaults, Read(Sheet(bad)).Faults.Length);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void A_flipped_byte_never_causes_an_exception()
    {
        var good = SampleBillBuilder.Bytes(SampleBillBuilder.Priced(itemsPerUnit: 1));
        for (var i = 0; i < good.Length; i += 17)
        {
            var bad = (byte[])good.Clone();
            bad[i] ^= 0x11;
            Assert.NotNull(SampleBillBuilder.Read(bad));
        }
    }

    // Fills the shared strings part with spaces, which hold no data and compress to a tiny fraction of their size.
    private static byte[] CreateZipBomb(long bytes)
    {
        using var stream = new MemoryStream();
        stream.Write(RawWorkbookBuilder.Build([("表1", Sheet(Item("1", "2", "2")), null)]));
        using (var package = new ZipArchive(stream, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var strings = package.CreateEntry("xl/sharedStrings.xml", CompressionLevel.Fastest).Open();
            var block = new byte[1024 * 1024];
            block.AsSpan().Fill((byte)' ');
            for (var rest = bytes; rest > 0; rest -= block.Length)
            {
                strings.Write(block.AsSpan(0, (int)Math.Min(rest, block.Length)));
            }
        }

        return stream.ToArray();
    }

    private static string Sheet(params string[] rows) => Title
        + Row(Text("项目编码"), Text("项目名称"), Text("计量单位"), Text("工程量"), Text("综合单价"), Text("合价"))
        + string.Concat(rows);

    private static string Item(string quantity, string price, string amount) =>
        Row(Text(Code), Text("名"), Text("m"), Number(quantity), Number(price), Number(amount));

    private static string Row(params string[] cells) => $"<row>{string.Concat(cells)}</row>";

    private static string Text(string text) => $"<c t=\"inlineStr\"><is><t>{text}</t></is></c>";

    private static string Number(string value) => $"<c><v>{value}</v></c>";

    private static ProjectBillReading Read(string rows, string after = "") =>
        SampleBillBuilder.Read(RawWorkbookBuilder.Build([("表1", rows, null)], after: after));

    private static BillNumber Price(ProjectBillReading reading) => reading.Bill!.Units.Single().Items[0].UnitPrice;

    private static (decimal? Quantity, decimal? Price, decimal? Amount) Numbers(ProjectBillReading reading)
    {
        var item = reading.Bill!.Units.Last().Items[0];
        return (item.Quantity.Value, item.UnitPrice.Value, item.Amount.Value);
    }

    private static void AssertFault(BillFaultKind kind, string where, string rows)
    {
        var fault = Assert.Single(Read(rows).Faults, fault => !fault.IsNote);
        Assert.Equal((kind, where), (fault.Kind, fault.Where));
        Assert.False(fault.IsRefusal);
    }

    private static void AssertRefused(BillFaultKind kind, string where, byte[] workbook, string? limit = null)
    {
        var reading = SampleBillBuilder.Read(workbook);

        Assert.Null(reading.Bill);
        Assert.Equal(new BillFault(kind, where, Found: limit), Assert.Single(reading.Faults));
        Assert.True(reading.Faults[0].IsRefusal);
    }
}
