using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Tests.Bills;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>
/// Tests that extreme numbers in one bidder's workbook cannot prevent the other bids of the lot from being checked.
/// </summary>
public sealed class ExtremeNumberTests
{
    /// <summary>The largest and smallest figures that the reader accepts, and some in between.</summary>
    private static readonly decimal[] _extremes =
        [9_999_999_999_999m, 0.01m, 1m, 0m, 0.0000000000000000000000000001m, -9_999_999_999_999m];

    private static readonly (decimal Quantity, decimal Price, decimal Amount)[] _rows =
    [
        .. from quantity in _extremes
           from price in _extremes
           from amount in _extremes
           select (quantity, price, amount),
    ];

    [Fact]
    [Trait(TestTier.Name, TestTier.Standard)]
    public void Extreme_figures_are_checked_without_overflow()
    {
        foreach (var (quantity, price, amount) in _rows)
        {
            BidCheckFixture.CheckChangedItem(item => item with { Quantity = quantity, UnitPrice = price, Amount = amount });
            BidCheckFixture.CheckChangedCharge(ChargeKind.Daywork, charge => charge with { Quantity = quantity, UnitPrice = price, Amount = amount });
            BidCheckFixture.CheckChangedCharge(ChargeKind.Tax, charge => charge with { Base = quantity, Rate = price, Amount = amount });
            BidCheckFixture.CheckChangedAnalysis(analysis => analysis with
            {
                Labour = quantity, OverheadRate = price, Overhead = amount,
                Uses = analysis.Uses.SetItem(0, analysis.Uses[0] with { Consumption = quantity, Price = price, Amount = amount }),
            });
        }

        var finding = BidCheckFixture.CheckChangedItem(item => item with { Quantity = _extremes[0], UnitPrice = _extremes[0], Amount = 1m }).AssertSingle("C1", "line");
        Assert.Equal("99999999999980000000000001", finding.Correction);
    }

    [Theory]
    [InlineData(PriceReference.Lowest)]
    [InlineData(PriceReference.SecondLowest)]
    [InlineData(PriceReference.Mean)]
    public void Extreme_figures_in_other_bids_do_not_affect_a_correct_bid(PriceReference reference)
    {
        var method = new ClearingMethod { Unbalanced = UnbalancedMethod.Customary with { Reference = reference, Test = ThresholdTest.Either } };
        var bill = SampleBillBuilder.Priced(itemsPerUnit: _rows.Length);
        var extreme = BidCheckFixture.WithUnit(bill, unit => unit with
        {
            Items = [.. unit.Items.Zip(_rows, (item, row) => item with { Quantity = row.Quantity, UnitPrice = row.Price, Amount = row.Amount })],
        });
        var lot = Run(method, ClearingPack.Works2026, bill, extreme, extreme);

        Assert.Empty(lot.Bids[0].Findings);
        Assert.Contains(lot.Bids[1].Findings, finding => finding is { Rule: "C1", Correction: "99999999999980000000000001" });
        Assert.DoesNotContain(lot.Findings(), one => one.Finding.Rule == "R1");
    }

    [Fact]
    public void An_unexpected_exception_becomes_a_finding_of_that_bid_only()
    {
        // Simulate a bug in the checker by removing rule C1 from the rule pack. The checker then throws for the bid
        // that violates that rule.
        var pack = ClearingPack.Works2026 with { Rules = [.. ClearingPack.Works2026.Rules.Where(rule => rule.Id != "C1")] };
        var bill = SampleBillBuilder.Priced();
        var wrong = BidCheckFixture.WithUnit(bill, unit => unit with { Items = unit.Items.SetItem(0, unit.Items[0] with { Amount = 1m }) });
        var lot = Run(new ClearingMethod(), pack, bill, wrong);

        Assert.Empty(lot.Bids[0].Findings);
        Assert.Equal(("R1", "unreckonable"), (Assert.Single(lot.Bids[1].Findings).Rule, lot.Bids[1].Findings[0].Subject));
    }

    private static ClearedLot Run(ClearingMethod method, ClearingPack pack, params ProjectBill[] bids) => LotClearing.Run(
        new ClearingLot(
            SampleBillBuilder.RoundTrip(bids[0].Unpriced()),
            [.. bids.Select((bill, i) => (i, Workbook: SampleBillBuilder.Bytes(bill))).Select(bid => new LotBid($"{bid.i}", () => new MemoryStream(bid.Workbook)))])
        {
            Method = method,
        },
        pack);
}
