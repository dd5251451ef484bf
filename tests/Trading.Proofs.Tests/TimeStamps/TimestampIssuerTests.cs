using Trading.Proofs.Tests.Certificates;
using Trading.Proofs.TimeStamps;

namespace Trading.Proofs.Tests.TimeStamps;

/// <summary>
/// Tests that the product and <c>openssl ts -verify</c> accept the same chains of root, intermediate and timestamping
/// certificates.
/// </summary>
[Trait(TestTier.Name, TestTier.Extended)]
[Trait(TestTier.Gate, "true")]
public sealed class TimestampIssuerTests : IDisposable
{
    private const string Ca = OpenSslRunner.CaExtensions;
    private const string Customer = "basicConstraints=CA:FALSE\nkeyUsage=digitalSignature";

    private readonly OpenSslRunner _openssl = new() { Curve = "P-256" };

    [Theory]
    [InlineData(Ca, Ca, true)]
    [InlineData(Ca, "basicConstraints=CA:TRUE", true)]
    [InlineData("basicConstraints=CA:TRUE,pathlen:1", "basicConstraints=CA:TRUE,pathlen:0", true)]
    [InlineData("", Ca, true)]
    [InlineData(Ca, Customer, false)]
    [InlineData(Ca, "", false)]
    [InlineData(Ca, "keyUsage=keyCertSign", false)]
    [InlineData(Ca, "basicConstraints=CA:FALSE\nkeyUsage=keyCertSign", false)]
    [InlineData(Ca, "basicConstraints=CA:TRUE\nkeyUsage=digitalSignature", false)]
    [InlineData("basicConstraints=CA:TRUE,pathlen:0", Ca, false)]
    [InlineData(Customer, Ca, false)]
    [InlineData(Ca, Ca + "\n2.999=critical,ASN1:NULL", false)]
    [InlineData(Ca, Ca + "\nextendedKeyUsage=critical,timeStamping", true)]
    public void Every_issuer_of_a_timestamping_certificate_must_be_a_CA(string root, string intermediate, bool isValid)
    {
        var stamp = Stamp(root, intermediate);

        var reference = _openssl.Try("ts", "-verify", "-data", "data", "-in", "token", "-token_in", "-CAfile", "root.crt");

        Assert.True(isValid == reference.Succeeded, reference.Output);
        Assert.Equal(isValid, IsTrusted(stamp, "root.crt"));
    }

    [Fact]
    public void A_trusted_end_entity_certificate_does_not_make_the_certificates_it_issued_trusted()
    {
        var stamp = Stamp(Ca, Customer);

        Assert.True(IsTrusted(stamp, "service.crt"));
        Assert.False(IsTrusted(stamp, "intermediate.crt"));
    }

    public void Dispose() => _openssl.Dispose();

    private bool IsTrusted(TimeStamp stamp, string anchor) =>
        stamp.Fault(_openssl.Bytes("data"), StampCertificate.ReadAll(_openssl.Text(anchor))) is null;

    private TimeStamp Stamp(string root, string intermediate)
    {
        _openssl.Issue("root", "/CN=root", null, root);
        _openssl.Issue("intermediate", "/CN=intermediate", "root", intermediate);
        _openssl.Issue("service", "/CN=service", "intermediate", "extendedKeyUsage=critical,timeStamping");
        File.WriteAllText(_openssl.PathOf("data"), "checkpoint");
        File.WriteAllText(_openssl.PathOf("ts.cnf"), "[ts]\nserial=serial\nsigner_digest=sha256\ndefault_policy=2.999\ndigests=sha256\n");
        _openssl.Run("ts", "-query", "-data", "data", "-sha256", "-cert", "-out", "query");
        _openssl.Run(
            "ts", "-reply", "-config", "ts.cnf", "-section", "ts", "-queryfile", "query", "-signer", "service.crt",
            "-inkey", "service.key", "-chain", "intermediate.crt", "-token_out", "-out", "token");
        return TimeStamp.Read(_openssl.Bytes("token"));
    }
}
