using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A confirmation of terms (条件确认书, <c>terms/1</c>): the signer consents to the exact terms of a draw, selection or
/// auction. The consent does not cover later changes.
/// </summary>
/// <param name="Subject">The kind of procedure that the terms govern: a draw, a selection or an auction.</param>
/// <param name="Id">The id of the draw, selection or auction.</param>
/// <param name="Terms">The SM3 digest of the terms' canonical JSON.</param>
public sealed record TermsRecord(RecordSubject Subject, string Id, Digest Terms, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>terms/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("terms/1", "条件确认书", "交易中心、监督部门或者出让人",
    [
        CommonStatementFields.Subject,
        CommonStatementFields.Digest("terms-sm3", "条件摘要"),
        CommonStatementFields.Time,
    ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>
    /// Strictly parses the statement in which a signer agrees to the terms of a draw, selection or auction.
    /// </summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static TermsRecord Parse(string text) => Read(
        text,
        Layout,
        g => new TermsRecord(
            CommonStatementFields.SubjectIn(g).Subject,
            CommonStatementFields.SubjectIn(g).Id,
            g.Digest("terms-sm3"),
            g.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("subject", StatementEnumNames.Of(Subject), Id)
        .Line("terms-sm3", Terms)
        .Line("time", Time);
}
