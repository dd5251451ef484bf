using System.Globalization;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// 最后报价承诺 <c>last-offer/1</c>: a supplier binds itself to a price and does not say it. The price stands behind 32 random bytes that the supplier alone
/// has, so that nobody reads it before the supplier releases them, and it cannot be another one then.
/// </summary>
/// <param name="Changes">How many changes of the purchaser's needs it takes into account.</param>
/// <param name="OfferSm3">See <see cref="Commit"/>.</param>
public sealed record LastOfferRecord(string Tender, string Lot, string Bidder, int Changes, Digest OfferSm3, DateTimeOffset Time) : LineRecord
{
    /// <summary>The shape of <c>last-offer/1</c>.</summary>
    public static RecordShape Layout { get; } = new("last-offer/1", "最后报价承诺", "供应商",
        [Fields.Tender, Fields.Lot, Fields.Bidder, Fields.Changes, Fields.Digest("offer-sm3", "最后报价摘要(含随机数)"), Fields.Time]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Reads it strictly.</summary>
    /// <exception cref="RecordException">The named cause.</exception>
    public static LastOfferRecord Parse(string text) => Read(text, Layout, g => new LastOfferRecord(
        g.Text("tender"), g.Text("lot"), g.Text("bidder"), (int)g.Number("changes"), g.Digest("offer-sm3"), g.Time("time")));

    /// <summary>SM3(salt ‖ "TENDER LOT BIDDER FEN"). It names its supplier, so that a copy of another's digest opens to nothing.</summary>
    public static Digest Commit(Digest salt, string tender, string lot, string bidder, long priceFen) =>
        SheetRecord.Commit(salt, string.Create(CultureInfo.InvariantCulture, $"{tender} {lot} {bidder} {priceFen}"));

    /// <summary>Whether this is the price that it stands for.</summary>
    public bool Holds(Digest salt, long priceFen) => Commit(salt, Tender, Lot, Bidder, priceFen) == OfferSm3;

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("tender", Tender)
        .Line("lot", Lot)
        .Line("bidder", Bidder)
        .Line("changes", Changes)
        .Line("offer-sm3", OfferSm3)
        .Line("time", Time);
}
