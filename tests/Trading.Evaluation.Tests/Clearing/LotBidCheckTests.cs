using System.IO.Compression;
using DocumentFormat.OpenXml.Packaging;
using DocumentFormat.OpenXml.Spreadsheet;
using DocumentFormat.OpenXml.Validation;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Papers;
using Trading.Evaluation.PriceMethods;
using Trading.Evaluation.Similarity;
using Trading.Evaluation.Tests.Bills;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class LotBidCheckTests
{
    private static readonly ProjectBill _tender = SampleBillBuilder.RoundTrip(SampleBillBuilder.Tender(itemsPerUnit: 40));

    [Fact]
    public void Honest_bids_with_close_totals_produce_no_finding_and_no_sign_of_collusion()
    {
        // The ten totals are within half a percent of each other. Scoring against the mean price encourages close
        // totals, so they are not a sign of collusion.
        var lot = Run([.. Enumerable.Range(1, 10).Select(bidder => Bid(bidder, spread: 20))], new ClearingMethod { Benchmark = new() });
        var totals = lot.Bids.Select(bid => bid.Total!.Value.Fen).ToArray();

        Assert.True(totals.Max() - totals.Min() < totals.Min() / 200);
        Assert.Empty(lot.Report.Signals);
        Assert.Empty(lot.Findings());
    }

    [Fact]
    public void A_copied_bill_and_a_scaled_copy_are_flagged()
    {
        var lot = Run([Bid(1), Bid(2), With("C", SampleBillBuilder.Priced(40, bidder: 1, spread: 60)), With("D", Scaled(2, 0.97m))]);

        Assert.Equal(["S8/same_prices 1C", "S10/ratio 2D"], lot.Report.Signals.Select(
            signal => $"{signal.Rule}/{signal.Case} {string.Concat(signal.Bidders)}"));
    }

    [Fact]
    public void Checking_the_same_lot_twice_gives_identical_reports()
    {
        LotBid[] bids = [Bid(1), Bid(2), Bid(3), With("坏", [1, 2, 3]), With("D", Scaled(1, 1.5m))];
        var (one, other) = (Run(bids), Run(bids));

        Assert.Equal(one.Report.ToCanonicalJson(), other.Report.ToCanonicalJson());
        Assert.Equal(one.Bids.SelectMany(bid => bid.ToCanonicalJson()), other.Bids.SelectMany(bid => bid.ToCanonicalJson()));
        Assert.Equal(ClearingTables.Workbook(one, ClearingPack.Works2026), ClearingTables.Workbook(other, ClearingPack.Works2026));
        Assert.NotEqual(one.Report.ToCanonicalJson(), Run(bids[..4]).Report.ToCanonicalJson());
    }

    [Fact]
    public void Shared_workbook_metadata_is_flagged_unless_it_comes_from_the_tender()
    {
        var made = WithProperties(SampleBillBuilder.Priced(40, bidder: 1, spread: 60), "测试造价员");
        var lot = Run([With("A", made), With("B", WithProperties(SampleBillBuilder.Priced(40, bidder: 2, spread: 60), "测试造价员"))]);

        Assert.Equal(["S4/author", "S4/created"], lot.Report.Signals.Select(signal => $"{signal.Rule}/{signal.Case}"));
        Assert.Equal("测试造价员", SampleBillBuilder.Read(made).Properties.Author);
        Assert.Empty(LotClearing.Run(
            new ClearingLot(_tender, [With("A", made), With("B", made[..])]) { TenderFacts = SampleBillBuilder.Read(made).Properties.Facts() },
            ClearingPack.Works2026).Report.Signals.Where(signal => signal.Rule == "S4"));
    }

    [Fact]
    public void A_bid_under_a_different_pricing_standard_is_reported_and_excluded_from_price_comparison()
    {
        var other = SampleBillBuilder.Priced(40, bidder: 1, spread: 60);
        other = other with { Cover = other.Cover with { Standard = BillStandard.Gb2024, StandardText = "GB/T 50500-2024" } };
        var lot = Run([Bid(1), With("B", other)]);

        Assert.Equal("F16", Assert.Single(lot.Findings()).Finding.Rule);
        Assert.Empty(lot.Report.Signals);
        Assert.All(lot.Spreads, spread => Assert.Null(spread.Prices[1]));
    }

    /// <summary>
    /// Tenders for goods and services have no bill of quantities, but their bids must still be checked for collusion.
    /// </summary>
    [Fact]
    public void Without_a_bill_of_quantities_bids_are_compared_by_file_metadata_text_and_total_price()
    {
        var text = string.Concat(Enumerable.Range(0, 900).Select(i => (char)('一' + (i * i % 4_999))));
        var workbook = WithProperties(SampleBillBuilder.Priced(itemsPerUnit: 1), "测试造价员");
        LotBid Goods(string bidder, int yuan, string? text = null, params PackageFact[] facts) =>
            new(bidder, () => new MemoryStream(bidder == "D" ? [] : workbook)) { OpeningPrice = Money.FromYuan(yuan), Text = text, Facts = [.. facts] };
        var key = new PackageFact(FactKind.SoftwareKey, "7");
        var lot = LotClearing.Run(
            new ClearingLot(null, [Goods("A", 100, text, key), Goods("B", 110, text), Goods("C", 120), Goods("D", 130, null, key)])
            {
                Method = new ClearingMethod { Unbalanced = UnbalancedMethod.Customary with { Reference = PriceReference.Ceiling } },
            },
            ClearingPack.Works2026);

        Assert.Equal(
            ["S10/steps ABCD", "S11/similar AB", "S3/software_key AD", "S4/author ABC"],
            lot.Report.Signals.Where(signal => signal.Case is not ("created" or "common_run"))
                .Select(signal => $"{signal.Rule}/{signal.Case} {string.Concat(signal.Bidders)}").Order(StringComparer.Ordinal));
        Assert.Empty(lot.Findings());
        Assert.Empty(lot.Spreads);
        Assert.Equal((true, Money.FromYuan(130)), (lot.Report.IsWithoutBill, lot.Report.Bidders[3].Total));
        Assert.Equal(lot.Report.ToCanonicalJson(), LotReport.Parse(lot.Report.ToCanonicalJson()).ToCanonicalJson());
    }

    /// <summary>
    /// Covers the whole path: parses the bid checking method from JSON, runs the checks, then serialises the report and
    /// parses it back.
    /// </summary>
    [Fact]
    public void A_front_loaded_bid_is_flagged_when_its_unit_prices_are_compared_with_the_bid_closest_in_total()
    {
        var method = ClearingMethod.Parse("""
            {"unbalanced": {"reference": "nearest_bid", "share": "0.4", "amount": 0, "test": "both", "trim_from": 5, "front_loading": {"early": "0.3", "shift": "0.05"}}}
            """);
        var loaded = BidCheckFixture.WithUnit(SampleBillBuilder.Priced(40, bidder: 3), unit => unit with
        {
            Items = [.. unit.Items.Select((item, i) => item with { UnitPrice = decimal.Round(item.UnitPrice.Value!.Value * (i < 12 ? 1.5m : 0.85m), 2) })],
        });

        var lot = Run([Bid(1), Bid(2), With("C", loaded)], method);

        Assert.Equal("D01", Assert.Single(new FindingFilter(Bidder: "C", Rule: "U4").Of(lot.Findings())).Finding.Unit);
        Assert.NotEmpty(new FindingFilter(Bidder: "C", Rule: "U1").Of(lot.Findings()));
        Assert.Empty(new FindingFilter(Bidder: "1").Of(lot.Findings()));
        Assert.Equal(method.Unbalanced, LotReport.Parse(lot.Report.ToCanonicalJson()).Method.Unbalanced);
        Assert.Contains(method.Describe(), sentence => sentence.Zh.Contains("总价与其最接近的另一投标的单价", StringComparison.Ordinal));
        Assert.Contains(method.Describe(), sentence => sentence.En.Contains("before 30% of its worth", StringComparison.Ordinal) && sentence.Zh.Contains("超过5个百分点", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("A", false, CheckResult.NotChecked, CheckResult.Passed)]
    [InlineData(null, false, CheckResult.NotChecked, CheckResult.NotChecked)]
    [InlineData(null, true, CheckResult.Passed, CheckResult.Passed)]
    public void The_text_comparison_does_not_pass_a_bid_that_may_have_an_unread_file(
        string? owner, bool isTenderDocument, CheckResult first, CheckResult second)
    {
        var lot = Run([With("A", [1]), With("B", [2])]);
        var unread = new UnreadFile("方案.doc", UnreadReason.UnsupportedFormat) { Bidder = owner, IsTenderDocument = isTenderDocument };
        var matrix = ClearingMatrix.Of(
            new ClearedLot(lot.Report with { UnreadFiles = [unread] }, [.. lot.Bids.Select(bid => bid with { Skipped = null })], []),
            ClearingPack.Works2026);

        Assert.Equal([first, second], matrix.Rows.Select(row => matrix.ResultOf(row, "S11")));
    }

    [Fact]
    public void The_matrix_counts_findings_by_rule_and_filters_select_matching_findings()
    {
        var lot = Run([Bid(1), With("坏", [1, 2, 3]), With("C", SampleBillBuilder.Priced(40, bidder: 1, spread: 60))]);
        var matrix = ClearingMatrix.Of(lot, ClearingPack.Works2026);
        MatrixCell Cell(int bidder, string rule) => matrix.Rows[bidder].Cells[matrix.Rules.IndexOf(rule)];

        Assert.Equal(("R1", "S17"), (matrix.Rules[0], matrix.Rules[^1]));
        Assert.Equal(
            (new MatrixCell(0, 1), default, new MatrixCell(0, 1)), (Cell(1, "R1"), Cell(0, "R1"), Cell(0, "S8")));
        Assert.Equal(CheckResult.NotChecked, matrix.ResultOf(matrix.Rows[1], "F6"));
        Assert.Equal(CheckResult.NotChecked, matrix.ResultOf(matrix.Rows[0], "S8"));
        var red = lot.Report with { Signals = [lot.Report.Signals[0] with { Severity = Severity.Red }] };
        var row = ClearingMatrix.Of(lot with { Report = red }, ClearingPack.Works2026).Rows[0];
        Assert.Equal(new MatrixCell(1, 0), row.Cells[matrix.Rules.IndexOf("S8")]);
        Assert.Equal(CheckResult.Failed, matrix.ResultOf(row, "S8"));
        Assert.Equal("坏", Assert.Single(new FindingFilter(Severity: Severity.Yellow).Of(lot.Findings())).Bidder);
        Assert.Empty(new FindingFilter(Bidder: "C").Of(lot.Findings()));
        Assert.Single(new FindingFilter(Bidder: "C", Rule: "S8").Of(lot.Report.Signals));
        Assert.Empty(new FindingFilter(Bidder: "坏").Of(lot.Report.Signals));
    }

    [Fact]
    public void Price_spreads_are_sorted_by_value_descending()
    {
        var spreads = Run([Bid(1), Bid(2), Bid(3)]).Spreads;

        Assert.Equal(80, spreads.Length);
        Assert.All(spreads, spread => Assert.InRange(spread.Mean, spread.Lowest, spread.Highest));
        Assert.Equal(spreads.Select(spread => spread.Worth).OrderDescending(), spreads.Select(spread => spread.Worth));
        Assert.Equal(spreads[0].Worth, decimal.Round(
            (spreads[0].Prices.Max()!.Value - spreads[0].Prices.Min()!.Value) * spreads[0].Quantity!.Value, 2, MidpointRounding.AwayFromZero));
    }

    [Fact]
    public void The_report_workbook_is_valid_and_contains_no_formula()
    {
        var bill = SampleBillBuilder.Priced(40, bidder: 1, spread: 60);
        var withFormula = BidCheckFixture.WithUnit(bill, unit => unit with
        {
            Items = unit.Items.SetItem(0, unit.Items[0] with { Name = "=HYPERLINK(\"http://example.test\")" }),
        });
        using var document = SpreadsheetDocument.Open(new MemoryStream(
            ClearingTables.Workbook(Run([With("=1+1", withFormula), Bid(2)]), ClearingPack.Works2026)), false);

        Assert.Empty(new OpenXmlValidator().Validate(document).Select(error => error.Description));
        Assert.Equal(5, document.WorkbookPart!.WorksheetParts.Count());
        Assert.All(document.WorkbookPart.WorksheetParts, part => Assert.Empty(part.Worksheet!.Descendants<CellFormula>()));
        Assert.Contains(document.WorkbookPart.SharedStringTablePart!.SharedStringTable!.Elements<SharedStringItem>(), text => text.InnerText == "=1+1");
    }

    [Fact]
    public void Duplicate_bidders_and_invalid_methods_are_refused()
    {
        Assert.Throws<ArgumentException>(() => Run([Bid(1), Bid(1)]));
        Assert.Throws<ArgumentException>(() => Run([Bid(1)], new ClearingMethod { Ceiling = Money.Zero }));
        Assert.Throws<ArgumentException>(() => Run([Bid(1)], new ClearingMethod
        {
            Unbalanced = UnbalancedMethod.Customary with { Reference = PriceReference.Ceiling },
        }));
        var method = new ClearingMethod { Ceiling = Money.FromYuan(1), Benchmark = new BenchmarkMethod(), Parameters = ClearingPack.Works2026.Parameters };
        Assert.Equal(method.ToJson(), ClearingMethod.Parse(method.ToJson()).ToJson());
        Assert.Throws<FormatException>(() => ClearingMethod.Parse("""{"ceiling": -1}"""));
        Assert.Throws<FormatException>(() => ClearingMethod.Parse("""{"cieling": 1}"""));
    }

    [Fact]
    public void Progress_is_reported_and_cancellation_is_honoured()
    {
        var done = new List<int>();
        var progress = new BidCheckProgressRecorder(done);
        LotClearing.Run(new ClearingLot(_tender, [Bid(1), Bid(2), Bid(3)]), ClearingPack.Works2026, progress);
        Assert.Equal([1, 2, 3], done.Order());

        using var stop = new CancellationTokenSource();
        stop.Cancel();
        Assert.ThrowsAny<OperationCanceledException>(
            () => LotClearing.Run(new ClearingLot(_tender, [Bid(1)]), ClearingPack.Works2026, null, stop.Token));
    }

    private static ClearedLot Run(LotBid[] bids, ClearingMethod? method = null) =>
        LotClearing.Run(new ClearingLot(_tender, [.. bids]) { Method = method ?? new() }, ClearingPack.Works2026);

    private static LotBid Bid(int bidder, int spread = 60) =>
        With($"{bidder}", SampleBillBuilder.Priced(40, bidder: bidder, spread: spread));

    private static LotBid With(string bidder, ProjectBill bill) => With(bidder, SampleBillBuilder.Bytes(bill));

    private static LotBid With(string bidder, byte[] workbook) => new(bidder, () => new MemoryStream(workbook));

    /// <summary>Returns another bidder's bill with all unit prices multiplied by a factor and rounded to the fen.</summary>
    private static ProjectBill Scaled(int bidder, decimal factor)
    {
        var bill = SampleBillBuilder.Priced(40, bidder: bidder, spread: 60);
        BillItem Item(BillItem item) => item with
        {
            UnitPrice = decimal.Round(item.UnitPrice.Value!.Value * factor, 2, MidpointRounding.AwayFromZero),
        };
        return bill with
        {
            Singles = [bill.Singles[0] with
            {
                Units = [.. bill.Singles[0].Units.Select(unit => unit with { Items = [.. unit.Items.Select(Item)] })],
            }],
        };
    }

    private static byte[] WithProperties(ProjectBill bill, string author)
    {
        using var stream = new MemoryStream();
        stream.Write(SampleBillBuilder.Bytes(bill));
        using (var package = new ZipArchive(stream, ZipArchiveMode.Update, leaveOpen: true))
        {
            using var core = new StreamWriter(package.CreateEntry("docProps/core.xml").Open());
            core.Write($"<p xmlns:d=\"d\"><d:creator>{author}</d:creator><d:created>2026-03-01T08:00:00Z</d:created></p>");
        }

        return stream.ToArray();
    }

    private sealed class BidCheckProgressRecorder(List<int> done) : IProgress<int>
    {
        public void Report(int value)
        {
            lock (done)
            {
                done.Add(value);
            }
        }
    }
}
