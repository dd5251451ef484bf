using System.Globalization;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A sealed final offer (最后报价承诺, <c>last-offer/1</c>): a supplier's commitment to its final offer. The price is hashed
/// with 32 random bytes known only to the supplier, so it cannot be read before the supplier reveals them, nor changed
/// afterwards.
/// </summary>
/// <param name="Changes">The number of changes to the requirements that the supplier has taken into account.</param>
/// <param name="OfferSm3">The hash commitment to the final price, as computed by <see cref="Commit"/>.</param>
public sealed record LastOfferRecord(string Tender, string Lot, string Bidder, int Changes, Digest OfferSm3, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>last-offer/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("last-offer/1", "最后报价承诺", "供应商",
        [
            CommonStatementFields.Tender,
            CommonStatementFields.Lot,
            CommonStatementFields.Bidder,
            CommonStatementFields.Changes,
            CommonStatementFields.Digest("offer-sm3", "最后报价摘要(含随机数)"),
            CommonStatementFields.Time
        ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Parses the statement strictly.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static LastOfferRecord Parse(string text) => Read(text, Layout, g => new LastOfferRecord(
        g.Text("tender"), g.Text("lot"), g.Text("bidder"), (int)g.Number("changes"), g.Digest("offer-sm3"), g.Time("time")));

    /// <summary>
    /// Returns the commitment to a final offer, SM3(salt ‖ "TENDER LOT BIDDER FEN"). The hash includes the supplier, so
    /// another supplier cannot reuse the commitment.
    /// </summary>
    public static Digest Commit(Digest salt, string tender, string lot, string bidder, long priceFen) =>
        SheetRecord.Commit(salt, string.Create(CultureInfo.InvariantCulture, $"{tender} {lot} {bidder} {priceFen}"));

    /// <summary>Whether the salt and price match the commitment.</summary>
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
