using System.Collections.Immutable;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;

namespace Trading.Evaluation.Tests.Clearing;

public sealed class BillConformityCheckerTests
{
    [Fact]
    public void A_conforming_bid_has_no_findings() => Assert.Empty(BidCheckFixture.CheckBill(
        BidCheckFixture.Bid, new ClearingFacts(BidCheckFixture.Bid.Cover.Total.Money, BidCheckFixture.Bid.Cover.Total.Money)));

    [Theory]
    [InlineData("01010100200")] // a code of eleven digits instead of twelve
    [InlineData("0101010020011")]
    [InlineData("01010100200A")]
    [InlineData("")]
    public void Rule_F1_reports_an_item_code_that_is_not_twelve_digits_as_a_severe_finding(string code)
    {
        var finding = BidCheckFixture.CheckChangedItem(item => item with { Code = item.Code.WithValue(code) }).AssertSingle("F1", "digits");

        Assert.Equal("清单与计价表!D5", finding.Cell);
        Assert.Equal(Severity.Red, finding.Severity);
    }

    [Fact]
    public void Rule_F1_reports_an_item_code_that_repeats_within_the_configured_part_of_the_bill()
    {
        var twice = BidCheckFixture.CheckChangedUnit(unit => unit with { Items = unit.Items.Add(unit.Items[0]) });
        var code = BidCheckFixture.Bid.Units.First().Items[0].Code.Text;
        var elsewhere = BidCheckFixture.Bid with
        {
            Singles = [BidCheckFixture.Bid.Singles[0] with
            {
                Units = BidCheckFixture.Bid.Singles[0].Units.SetItem(1, BidCheckFixture.Bid.Singles[0].Units[1] with
                {
                    Items = BidCheckFixture.Bid.Singles[0].Units[1].Items.SetItem(
                        0, BidCheckFixture.Bid.Singles[0].Units[1].Items[0] with { Code = code }),
                }),
            }],
        };

        Assert.Equal(code, twice.AssertSingle("F1", "twice").Found);
        BidCheckFixture.CheckBill(elsewhere).AssertNone("F1", "twice");
        var section = ClearingPack.Works2026 with
        {
            Parameters = ClearingPack.Works2026.Parameters with { CodeScope = CodeScope.Section },
        };
        BidClearing.Check(new ClearingInput(BidCheckFixture.Tender, new ProjectBillReading(elsewhere, []), new()), section)
            .Findings.AssertSingle("F1", "twice");
    }

    [Fact]
    public void Rule_F2_reports_a_bill_whose_project_or_unit_works_differ_from_those_in_the_tenders_bill()
    {
        var bid = BidCheckFixture.Bid;

        BidCheckFixture.CheckBill(bid with { Cover = bid.Cover with { Section = "第二标段" } }).AssertSingle("F2", "project");
        BidCheckFixture.CheckBill(bid with { Cover = bid.Cover with { Project = "测试道路 改造工程" } }).AssertNone("F2", "project");
        BidCheckFixture.CheckChangedUnit(unit => unit with { Name = "桥梁工程" }).AssertSingle("F2", "name");
        var moved = BidCheckFixture.CheckChangedUnit(unit => unit with { Code = "D09" });
        Assert.Equal("D01", moved.AssertSingle("F2", "missing").Subject);
        Assert.Equal("D09", moved.AssertSingle("F2", "extra").Subject);
        Assert.Equal("汇总表!D5", moved.AssertSingle("F2", "missing").TenderCell);
    }

    [Fact]
    public void F3_a_missing_item_points_to_its_tender_cell_and_an_extra_item_to_its_bid_cell()
    {
        var missing = BidCheckFixture.CheckChangedUnit(unit => unit with { Items = unit.Items.RemoveAt(2) }).AssertSingle("F3", "missing");
        var extra = BidCheckFixture.CheckChangedUnit(unit => unit with
        {
            Items = unit.Items.Add(unit.Items[0] with { Code = unit.Items[0].Code.WithValue("040101999001") }),
        }).AssertSingle("F3", "extra");

        Assert.Equal((null, "清单与计价表!D7"), (missing.Cell, missing.TenderCell));
        Assert.Equal(("清单与计价表!D5", null), (extra.Cell, extra.TenderCell));
    }

    [Theory]
    [InlineData(0, 5, "1")] // the first becomes the last: one item moved
    [InlineData(5, 0, "1")]
    [InlineData(2, 3, "1")]
    public void F4_reordered_items_produce_a_single_yellow_finding(int from, int to, string moved)
    {
        var finding = BidCheckFixture.CheckChangedUnit(unit => unit with
        {
            Items = unit.Items.RemoveAt(from).Insert(to, unit.Items[from]),
        }).AssertSingle("F4", "order");

        Assert.Equal((moved, Severity.Yellow), (finding.Found, finding.Severity));
    }

    [Fact]
    public void F5_names_features_and_units_are_compared_after_normalization()
    {
        BidCheckFixture.CheckChangedItem(item => item with { Name = item.Name.WithValue("测试项目2") }).AssertSingle("F5", "name");
        BidCheckFixture.CheckChangedItem(item => item with { Name = item.Name.WithValue("测试 项目１") }).AssertNone("F5", "name");
        BidCheckFixture.CheckChangedItem(item => item with { Feature = item.Feature.WithValue("土壤类别：四类土") }).AssertSingle("F5", "feature");
        BidCheckFixture.CheckChangedItem(item => item with { Feature = item.Feature.WithValue("土壤类别:三类土 挖土深度:2m以内") }).AssertNone("F5", "feature");
        BidCheckFixture.CheckChangedItem(item => item with { Unit = item.Unit.WithValue("m²") }).AssertSingle("F5", "unit");
        BidCheckFixture.CheckChangedItem(item => item with { Unit = item.Unit.WithValue("m3") }).AssertNone("F5", "unit");
        BidCheckFixture.CheckChangedItem(item => item with { Unit = item.Unit.WithValue("㎥") }).AssertNone("F5", "unit");
        BidCheckFixture.CheckChangedItem(item => item with { Unit = item.Unit.WithValue("立方米") }).AssertNone("F5", "unit");
        BidCheckFixture.CheckChangedItem(item => item with { Kind = ItemKind.Measure }).AssertSingle("F5", "kind");
    }

    [Fact]
    public void F6_a_quantity_must_match_the_tender_exactly()
    {
        var changed = BidCheckFixture.CheckChangedItem(item => item with { Quantity = item.Quantity.Plus(0.000001m) }).AssertSingle("F6", "quantity");

        Assert.Equal(("清单与计价表!H5", "清单与计价表!H5", "101.125", "101.125001"),
            (changed.Cell, changed.TenderCell, changed.Expected, changed.Found));
        BidCheckFixture.CheckChangedItem(item => item with { Quantity = item.Quantity.WithValue(101.125000m) }).AssertNone("F6", "quantity");
        BidCheckFixture.CheckChangedItem(item => item with { Quantity = item.Quantity.WithValue(null) }).AssertSingle("F6", "quantity");
    }

    [Theory]
    [InlineData(ChargeKind.ProvisionalSum)]
    [InlineData(ChargeKind.ProvisionalWorks)]
    public void F7_provisional_sums_must_match_the_tender(ChargeKind kind)
    {
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Amount = charge.Amount.Plus(0.01m) }).AssertSingle("F7", "amount");
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Amount = charge.Amount.Plus(-0.01m) }).AssertSingle("F7", "amount");
        var renamed = BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Name = "别的" });
        renamed.AssertSingle("F7", "missing");
        renamed.AssertSingle("F7", "extra");
    }

    [Fact]
    public void F8_provisional_prices_and_quantities_must_match_the_tender()
    {
        BidCheckFixture.CheckChangedResource(1, resource => resource with { Price = resource.Price.Plus(-0.01m) }).AssertSingle("F8", "price");
        BidCheckFixture.CheckChangedResource(1, resource => resource with { Quantity = resource.Quantity.WithValue(null) }).AssertSingle("F8", "quantity");
        BidCheckFixture.CheckChangedResource(1, resource => resource with { Quantity = resource.Quantity.Plus(1) }).AssertSingle("F8", "quantity");
        BidCheckFixture.CheckChangedResource(1, resource => resource with { Spec = "AC-16C" }).AssertSingle("F8", "missing");
        BidCheckFixture.CheckChangedResource(1, resource => resource with { Spec = "ＡＣ－13C" }).AssertNone("F8", "missing");
    }

    [Theory]
    [InlineData(ChargeKind.LumpMeasure, "safety")]
    [InlineData(ChargeKind.StatutoryFee, "fee")]
    public void F9_a_rate_below_the_required_one_is_a_finding(ChargeKind kind, string @case)
    {
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Rate = charge.Rate.Plus(-0.0001m) }).AssertSingle("F9", @case);
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Rate = charge.Rate.Plus(0.0001m) }).AssertNone("F9", @case);
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Rate = charge.Rate.WithValue(null) }).AssertSingle("F9", @case);
    }

    [Theory]
    [InlineData(ChargeKind.LumpMeasure)]
    [InlineData(ChargeKind.StatutoryFee)]
    public void Rule_F9_flags_a_mandatory_fee_that_is_calculated_on_less_than_the_bids_own_subtotal(ChargeKind kind)
    {
        // A charge is a rate times a base amount. The base may be below the bid's subtotal by at most the tolerance for
        // sums (1 yuan). If the bid states no base, the charge's amount is checked instead.
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Base = charge.Base.Plus(-1.01m) }).AssertSingle("F9", "base");
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Base = charge.Base.Plus(-1m) }).AssertNone("F9", "base");
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Base = default }).AssertNone("F9", "amount");
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Base = default, Amount = charge.Amount.Plus(-0.1m) }).AssertSingle("F9", "amount");
        BidCheckFixture.CheckChangedCharge(kind, charge => charge with { Base = 1m, Amount = 0.02m, Rate = charge.Rate.Plus(-1m) }).AssertNone("F9", "base");
    }

    [Fact]
    public void Rule_F9_flags_a_charge_whose_amount_in_the_bid_is_below_the_amount_in_the_tenders_bill()
    {
        var tender = BidCheckFixture.WithUnit(BidCheckFixture.Tender, unit => unit with
        {
            Charges = unit.Charges.SetItem(0, unit.Charges[0] with { Basis = default, Rate = default, Amount = 5_000m }),
        });
        ImmutableArray<Finding> At(decimal amount) => BidCheckFixture.CheckBill(
            BidCheckFixture.WithUnit(BidCheckFixture.Bid, unit => unit with
            {
                Charges = unit.Charges.SetItem(0, unit.Charges[0] with { Basis = default, Base = default, Rate = default, Amount = amount }),
            }),
            tender: tender);

        Assert.Equal(("5000", "4999.99"), (At(4_999.99m).AssertSingle("F9", "amount").Expected, At(4_999.99m).AssertSingle("F9", "amount").Found));
        At(5_000m).AssertNone("F9", "amount");
        At(5_000.01m).AssertNone("F9", "amount");
    }

    /// <summary>
    /// Provinces use different names for the site safety fee. Revision 4 of the rule pack recognises only one of these
    /// names.
    /// </summary>
    [Theory]
    [InlineData("安全文明施工费", 1, 1)]
    [InlineData("安全文明施工措施费", 1, 0)]
    [InlineData("安全防护、文明施工措施费", 1, 0)]
    [InlineData("安全生产费", 1, 0)]
    [InlineData("冬雨季施工增加费", 0, 0)]
    public void F9_the_safety_fee_is_recognised_by_each_of_its_names(string name, int count, int before)
    {
        ProjectBill Named(ProjectBill bill, decimal less) => BidCheckFixture.WithUnit(bill, unit => unit with
        {
            Charges = unit.Charges.SetItem(0, unit.Charges[0] with { Name = name, Rate = unit.Charges[0].Rate.Plus(-less) }),
        });
        int CountFindings(ClearingPack pack) => BidClearing.Check(
            new ClearingInput(Named(BidCheckFixture.Tender, 0), new ProjectBillReading(Named(BidCheckFixture.Bid, 0.5m), []), new()), pack)
            .Findings.Count(finding => finding is { Rule: "F9", Case: "safety" });

        Assert.Equal((count, before), (CountFindings(ClearingPack.Works2026), CountFindings(ClearingPack.Find("clearing/works-2026@4")!)));
    }

    [Fact]
    public void Rule_F9_reports_a_bid_that_changes_the_tenders_tax_rate_or_omits_a_statutory_fee()
    {
        BidCheckFixture.CheckChangedCharge(ChargeKind.Tax, charge => charge with { Rate = charge.Rate.Plus(0.1m) }).AssertSingle("F9", "tax");
        BidCheckFixture.CheckChangedCharge(ChargeKind.Tax, charge => charge with { Rate = charge.Rate.Plus(-0.1m) }).AssertSingle("F9", "tax");
        BidCheckFixture.CheckChangedCharge(ChargeKind.StatutoryFee, charge => charge with { Name = "别的" }).AssertSingle("F9", "fee");
        // The second charge is for night work and is not the safety fee, so the bidder may choose its rate.
        BidCheckFixture.CheckChangedUnit(unit => unit with
        {
            Charges = unit.Charges.SetItem(1, unit.Charges[1] with { Rate = unit.Charges[1].Rate.WithValue(0.1m) }),
        }).AssertNone("F9", "safety");
    }

    [Fact]
    public void F10_daywork_quantities_and_service_fee_bases_must_match_the_tender()
    {
        BidCheckFixture.CheckChangedCharge(ChargeKind.Daywork, charge => charge with { Quantity = charge.Quantity.Plus(1) }).AssertSingle("F10", "quantity");
        BidCheckFixture.CheckChangedCharge(ChargeKind.Daywork, charge => charge with { UnitPrice = charge.UnitPrice.Plus(1) }).AssertNone("F10", "quantity");
        Assert.Equal(Severity.Yellow, BidCheckFixture.CheckChangedCharge(
            ChargeKind.MainContractorService, charge => charge with { Base = charge.Base.Plus(1) }).AssertSingle("F10", "base").Severity);
        BidCheckFixture.CheckChangedCharge(ChargeKind.Daywork, charge => charge with { Name = "技工" }).AssertSingle("F10", "missing");
        BidCheckFixture.CheckChangedCharge(ChargeKind.Daywork, charge => charge with { Name = "技工" }).AssertSingle("F10", "extra");
    }

    [Fact]
    public void F11_materials_supplied_by_the_tenderee_must_keep_their_name_and_price()
    {
        BidCheckFixture.CheckChangedResource(2, resource => resource with { Price = resource.Price.Plus(0.01m) }).AssertSingle("F11", "price");
        BidCheckFixture.CheckChangedResource(2, resource => resource with { Name = "路灯杆" }).AssertSingle("F11", "missing");
        BidCheckFixture.CheckChangedResource(0, resource => resource with { Price = resource.Price.Plus(1) }).AssertNone("F11", "price");
    }

    [Fact]
    public void F12_missing_and_extra_site_measure_charges_are_reported()
    {
        BidCheckFixture.CheckChangedUnit(unit => unit with { Charges = unit.Charges.RemoveAt(1) }).AssertSingle("F12", "missing");
        BidCheckFixture.CheckChangedUnit(unit => unit with { Charges = unit.Charges.Add(unit.Charges[1]) }).AssertSingle("F12", "extra");
    }

    [Theory]
    [InlineData(-1, true)]
    [InlineData(0, false)]
    [InlineData(1, false)]
    public void Rule_F13_reports_a_total_only_if_it_exceeds_the_price_ceiling(int fen, bool isAbove)
    {
        var total = BidCheckFixture.Bid.Cover.Total.Money!.Value;
        var findings = BidCheckFixture.CheckBill(BidCheckFixture.Bid, new ClearingFacts(Ceiling: total + new Money(fen)));

        Assert.Equal(isAbove, findings.Any(finding => finding.Rule == "F13"));
    }

    [Fact]
    public void F14_the_total_must_match_the_opening_price_and_the_amount_in_words()
    {
        var total = BidCheckFixture.Bid.Cover.Total.Money!.Value;

        BidCheckFixture.CheckBill(BidCheckFixture.Bid, new ClearingFacts(OpeningPrice: total + new Money(1))).AssertSingle("F14", "opening");
        Assert.Empty(BidCheckFixture.CheckBill(BidCheckFixture.Bid, new ClearingFacts(OpeningPrice: total)));
        var cover = BidCheckFixture.Bid.Cover;
        var words = BidCheckFixture.CheckBill(BidCheckFixture.Bid with
        {
            Cover = cover with { TotalInWords = cover.TotalInWords.WithValue("壹佰万元整") }, // the amount in words prevails over the figures
        }).AssertSingle("F14", "words");
        Assert.Equal("1000000.00", words.Correction);
        Assert.Equal(
            "words", BidCheckFixture.CheckBill(
            BidCheckFixture.Bid with { Cover = cover with { TotalInWords = "约一百万" } }).AssertSingle("R1", "words")
            .Subject);
    }

    [Theory]
    [InlineData(SubCeilingKind.Unit, "unit")]
    [InlineData(SubCeilingKind.Measures, "measures")]
    [InlineData(SubCeilingKind.Labour, "labour")]
    public void F15_exceeding_a_partial_ceiling_by_one_fen_is_a_finding(SubCeilingKind kind, string @case)
    {
        var unit = BidCheckFixture.Bid.Units.First();
        var found = kind switch
        {
            SubCeilingKind.Unit => unit.Stated.Total.Money!.Value,
            SubCeilingKind.Measures => unit.Stated.Measures.Money!.Value,
            _ => unit.Resources[0].Price.Money!.Value,
        };
        ClearingFacts At(Money ceiling) => new() { SubCeilings = [new SubCeiling(kind, "D01", ceiling)] };

        BidCheckFixture.CheckBill(BidCheckFixture.Bid, At(found - new Money(1))).AssertSingle("F15", @case);
        BidCheckFixture.CheckBill(BidCheckFixture.Bid, At(found)).AssertNone("F15", @case);
    }

    /// <summary>
    /// GB/T 50500-2024 numbers its articles differently from the 2013 standard. Revision 2 of the rule pack still cites
    /// the 2013 article, because its reports must stay unchanged.
    /// </summary>
    [Theory]
    [InlineData(BillStandard.Gb2013, "clearing/works-2026@9", "GB 50500-2013 6.2.7")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@8", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@7", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@6", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@5", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@4", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@3", "GB/T 50500-2024")]
    [InlineData(BillStandard.Gb2024, "clearing/works-2026@2", "GB 50500-2013 6.2.7")]
    public void A_finding_cites_the_standard_that_the_bill_names(BillStandard standard, string pack, string source)
    {
        ProjectBill WithStandard(ProjectBill bill) => bill with { Cover = bill.Cover with { Standard = standard } };
        var bid = BidCheckFixture.WithUnit(BidCheckFixture.Bid, unit => unit with { Items = unit.Items.RemoveAt(0) });

        var report = BidClearing.Check(
            new ClearingInput(WithStandard(BidCheckFixture.Tender), new ProjectBillReading(WithStandard(bid), []), new()), ClearingPack.Find(pack)!);

        Assert.Equal((pack, source), (report.Pack, report.Findings.AssertSingle("F3", "missing").Source));
        Assert.Null(ClearingPack.Find("clearing/works-2026@1"));
    }

    [Fact]
    public void If_the_bid_and_tender_bills_use_different_standards_rule_F16_reports_it_and_items_are_not_compared()
    {
        var other = BidCheckFixture.WithUnit(BidCheckFixture.Bid, unit => unit with { Items = unit.Items.RemoveAt(0) });
        var findings = BidCheckFixture.CheckBill(other with
        {
            Cover = other.Cover with { StandardText = "GB/T 50500-2024", Standard = BillStandard.Gb2024 },
        });

        findings.AssertSingle("F16", "standard");
        findings.AssertNone("F3", "missing");
        Assert.Contains(findings, finding => finding.Rule == "C2"); // the bid's own arithmetic is still checked
        BidCheckFixture.CheckBill(other).AssertSingle("F3", "missing");
    }
}
