using Trading.Grains.Acts;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Tenders;

/// <summary>
/// A key custodian asks the server for a test value encrypted to the custodian's key. By decrypting it, the custodian
/// can prove that it holds the private key.
/// </summary>
[Act("申请验证密钥", "A custodian asks for a test envelope to the encryption key that the policy names.")]
[By(Role.Custodian)]
public sealed record AskCustodyTest(CustodyTestSealed? Test) : TenderCommand
{
    internal override Decision<TenderEvent> Decide(Tender tender, CommandEnvelope<TenderCommand> act)
    {
        if (CustodyRules.CheckCustodian(tender, act, out var custodian) is { } refusal)
        {
            return refusal;
        }

        if (Custody.Of(tender.Custody, custodian.Number).Tests >= CustodyRules.MaximumTests)
        {
            return TenderRefusal.TooManyCustodyTests.With("maximum", CustodyRules.MaximumTests);
        }

        return Test is { Envelope: { } envelope } test && IsEnvelope(envelope, custodian)
            ? new CustodyTestSet(custodian.Number, test) { At = act.ReceivedAt, By = act.Actor }
            : TenderRefusal.CustodyTestMissing;
    }

    private static bool IsEnvelope(string text, Custodian custodian) =>
        text.Length <= 2 * RecordLimits.CertificateBytes
        && StrictBase64.TryDecode(text, out var bytes)
        && Envelope.Decode(bytes) is { } envelope
        && Notice.Read(custodian.EncryptCertificate) is { } certificate
        && envelope.IsFor(certificate);
}

/// <summary>
/// A test message was encrypted to a custodian's key, so that the custodian can show that it can decrypt. The server
/// keeps only a digest of the plaintext.
/// </summary>
[Title("开始验证保管密钥", "Test envelope published", InDossier = "发布保管测试信封")]
[ReplayCheck("custody")]
public sealed record CustodyTestSet(int Custodian, CustodyTestSealed Test) : TenderEvent
{
    internal override Tender Evolve(Tender tender) =>
        tender with { Custody = Custody.With(tender.Custody, Custodian, own => own with { Test = this, Tests = own.Tests + 1 }) };

    internal override TenderCommand ToCommand(IReplayContext replay) => new AskCustodyTest(Test);
}
