using System.Text.RegularExpressions;
using Trading.Evaluation.Bills;
using Trading.Evaluation.Clearing;
using Trading.Evaluation.Tests.Bills;

namespace Trading.Evaluation.Tests.Clearing;

/// <summary>
/// Builds the tender's bill and a bid's bill from the same text. Values in braces are the bidder's entries and appear
/// only in the bid.
/// </summary>
internal static partial class TextBillFixture
{
    public static IEnumerable<string> RedFindings(ClearedLot lot) =>
        lot.Bids[0].Findings.Where(one => one.Severity == Severity.Red).Select(one => $"{one.Rule} {one.Cell}");

    public static ClearedLot Check(
        byte[] tender, byte[] bid, Money? price, ClearingMethod? method = null, ClearingPack? pack = null)
    {
        pack ??= ClearingPack.Works2026;
        var bill = ProjectBillReader.Read(new MemoryStream(tender), pack.Reader, method?.Columns).Bill;
        Assert.NotNull(bill);
        return LotClearing.Run(
            new ClearingLot(bill, [new LotBid("A", () => new MemoryStream(bid)) { OpeningPrice = price }]) { Method = method ?? new() },
            pack);
    }

    /// <summary>Makes a sheet from rows that end with a semicolon.</summary>
    public static string Sheet(string rows) => "# 表\n" + rows.Replace(';', '\n');

    public static ClearedLot CheckBid(string bill, int? yuan) =>
        Check(Unpriced(Sheet(bill)), Priced(Sheet(bill)), yuan is { } price ? Money.FromYuan(price) : null);

    public static ClearingReport AssertBidPasses(int items, int yuan, string bill)
    {
        var lot = CheckBid(bill, yuan);
        var preview = BillPreview.Of(new MemoryStream(Unpriced(Sheet(bill))), "", null);

        Assert.DoesNotContain(lot.Bids[0].Findings, one => one.Rule != "R2");
        Assert.Empty(lot.Contradictory);
        Assert.Empty(preview.Errors);
        Assert.Equal(items, preview.Units.Sum(unit => unit.Items));
        return lot.Bids[0];
    }

    public static byte[] Unpriced(string text) => TextWorkbookBuilder.Of(Braces().Replace(text, ""));

    public static byte[] Priced(string text) => TextWorkbookBuilder.Of(Braces().Replace(text, "$1"));

    [GeneratedRegex("{(.*?)}")]
    public static partial Regex Braces();
}
