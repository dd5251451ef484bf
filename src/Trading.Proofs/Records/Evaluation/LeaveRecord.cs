namespace Trading.Proofs.Records;

/// <summary>
/// A withdrawal statement (退出谈判, <c>leave/1</c>): a supplier withdraws from the negotiation before its final offer
/// (政府采购非招标采购方式管理办法 第三十四条).
/// </summary>
/// <param name="Reason">The supplier's reason for withdrawing, which is optional.</param>
public sealed record LeaveRecord(string Tender, string Lot, string Bidder, string? Reason, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>leave/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("leave/1", "退出谈判、磋商", "供应商",
        [
            CommonStatementFields.Tender,
            CommonStatementFields.Lot,
            CommonStatementFields.Bidder,
            CommonStatementFields.OptionalText("reason", "退出原因"),
            CommonStatementFields.Time
        ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Parses the statement strictly.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static LeaveRecord Parse(string text) => Read(text, Layout, g => new LeaveRecord(
        g.Text("tender"), g.Text("lot"), g.Text("bidder"), g.OptionalText("reason"), g.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("tender", Tender)
        .Line("lot", Lot)
        .Line("bidder", Bidder)
        .Optional("reason", Reason)
        .Line("time", Time);
}
