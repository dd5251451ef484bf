using System.Globalization;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A custody undertaking (保管承诺书, <c>custody/1</c>): a key custodian accepts its duties under an opening policy. The
/// statement includes a test value that the custodian had to decrypt, which proves that it holds its encryption key.
/// </summary>
/// <param name="Tender">The tender.</param>
/// <param name="Policy">The SM3 digest of the opening policy (<c>policy/1</c>).</param>
/// <param name="Custodian">The custodian's number in the opening policy.</param>
/// <param name="Certificate">The id of the encryption certificate that the policy names.</param>
/// <param name="TestSm3">
/// The digest of the test message, which was published together with the encrypted test envelope.
/// </param>
/// <param name="Opened">The 32 bytes that the custodian decrypted from the test envelope.</param>
/// <param name="Time">When the statement was signed.</param>
public sealed record CustodyRecord(
    string Tender,
    Digest Policy,
    int Custodian,
    Digest Certificate,
    Digest TestSm3,
    Digest Opened,
    DateTimeOffset Time) : LineRecord
{
    /// <summary>The schema of the <c>custody/1</c> statement: its lines and their formats.</summary>
    public static RecordShape Layout { get; } = new("custody/1", "保管承诺书", "保管人",
    [
        CommonStatementFields.Tender,
        CommonStatementFields.Digest("policy", "开标规则摘要"),
        new("custodian", "保管人序号", RecordForm.Index),
        CommonStatementFields.Digest("certificate", "加密证书公钥摘要"),
        CommonStatementFields.Digest("test-sm3", "测试值摘要"),
        CommonStatementFields.Digest("opened", "验证密文中的值"),
        CommonStatementFields.Time,
    ]);

    /// <inheritdoc/>
    public override RecordShape Shape => Layout;

    /// <summary>Parses the statement strictly.</summary>
    /// <exception cref="RecordException">The text is malformed or inconsistent.</exception>
    public static CustodyRecord Parse(string text) => Read(text, Layout, g => new CustodyRecord(
        g.Text("tender"),
        g.Digest("policy"),
        (int)g.Number("custodian"),
        g.Digest("certificate"),
        g.Digest("test-sm3"),
        g.Digest("opened"),
        g.Time("time")));

    /// <inheritdoc/>
    protected override void Write(LineWriter lines) => lines
        .Line("tender", Tender)
        .Line("policy", Policy)
        .Line("custodian", Custodian.ToString(CultureInfo.InvariantCulture))
        .Line("certificate", Certificate)
        .Line("test-sm3", TestSm3)
        .Line("opened", Opened)
        .Line("time", Time);
}
