using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A command receipt (办理回执, <c>act-receipt/1</c>), which confirms that a command was recorded, such as a question, a
/// draw commitment or an agency's application for a selection. The receipt identifies no party, and its holder decides
/// who sees it.
/// </summary>
/// <param name="Subject">The kind of procedure that the command concerns, such as a tender or an auction.</param>
/// <param name="Id">The id of the tender, auction or other procedure.</param>
/// <param name="Act">
/// The type of the event that the command produced. If there are several events, the receipt covers the first.
/// </param>
/// <param name="Event">The digest of the recorded event.</param>
/// <param name="LeafSalt">The salt that is hashed with the event's digest to form its entry in the public log.</param>
/// <param name="Received">The legally binding receive time.</param>
public sealed record ActReceiptRecord(
    RecordSubject Subject, string Id, string Act, Digest Event, Digest LeafSalt, DateTimeOffset Received) : LineRecord
{
    /// <summary>The schema of the <c>act-receipt/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("act-receipt/1", "办理回执", "交易中心",
    [
        CommonStatementFields.Subject,
        new("act", "办理事项", RecordForm.Tender),
        CommonStatementFields.Digest("event-sm3", "日志事件摘要"),
        CommonStatementFields.Digest("leaf-salt", "日志叶盐值"),
        CommonStatementFields.TimeOf("received", "收讫时间"),
    ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Reads the body of a receipt strictly; <see cref="ActReceipt"/> reads it with its signature.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static ActReceiptRecord Parse(string text) => Read(text, Layout, g => new ActReceiptRecord(
        CommonStatementFields.SubjectIn(g).Subject, CommonStatementFields.SubjectIn(g).Id, g.Text("act"),
        g.Digest("event-sm3"), g.Digest("leaf-salt"), g.Time("received")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("subject", StatementEnumNames.Of(Subject), Id)
        .Line("act", Act)
        .Line("event-sm3", Event)
        .Line("leaf-salt", LeafSalt)
        .Line("received", Received);
}
