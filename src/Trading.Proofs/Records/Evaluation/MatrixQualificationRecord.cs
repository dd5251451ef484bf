namespace Trading.Proofs.Records;

/// <summary>
/// A qualification review form (资格审查表, <c>qualification/2</c>): the purchaser's or its agency's verdict on every bidder
/// for every published qualification.
/// </summary>
public sealed record MatrixQualificationRecord(string Tender, string Lot, MatrixVerdicts Verdicts, DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>qualification/2</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new(
        "qualification/2",
        "资格审查表（逐项）",
        "采购人或者采购代理机构",
        [CommonStatementFields.Tender, CommonStatementFields.Lot, .. MatrixVerdicts.Lines, CommonStatementFields.Time])
    {
        MaxBytes = 4 * RecordLimits.RecordBytes,
    };

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Parses the statement strictly.</summary>
    /// <exception cref="RecordException">The text is malformed.</exception>
    public static MatrixQualificationRecord Parse(string text) => Read(text, Layout, lines => new MatrixQualificationRecord(
        lines.Text("tender"), lines.Text("lot"), MatrixVerdicts.Read(lines), lines.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => Verdicts.Write(lines.Line("tender", Tender).Line("lot", Lot)).Line("time", Time);

    /// <inheritdoc/>
    protected override string? Contradiction() => Verdicts.Contradiction();
}
