using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A preliminary review form (初步评审表, <c>review/2</c>): one member's verdict on every bid in every row of the review
/// matrix.
/// </summary>
/// <param name="Member">The id of the member's signing key.</param>
public sealed record MatrixReviewRecord(string Tender, string Lot, Digest Member, MatrixVerdicts Verdicts, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>review/2</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new(
        "review/2",
        "初步评审表（逐项）",
        "评标委员会成员",
        [
            CommonStatementFields.Tender, CommonStatementFields.Lot, CommonStatementFields.Member,
            .. MatrixVerdicts.Lines, CommonStatementFields.Time
        ])
    {
        MaxBytes = 4 * RecordLimits.RecordBytes,
    };

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Parses the statement strictly.</summary>
    /// <exception cref="RecordException">The text is malformed.</exception>
    public static MatrixReviewRecord Parse(string text) => Read(text, Layout, lines => new MatrixReviewRecord(
        lines.Text("tender"), lines.Text("lot"), lines.Digest("member"), MatrixVerdicts.Read(lines), lines.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) =>
        Verdicts.Write(lines.Line("tender", Tender).Line("lot", Lot).Line("member", Member)).Line("time", Time);

    /// <inheritdoc/>
    protected override string? Contradiction() => Verdicts.Contradiction();
}
