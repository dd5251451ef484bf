using System.Text.Json;
using Trading.Proofs.Certificates;

namespace Trading.Proofs.Tests.Certificates;

/// <summary>Certificates laid out as production CAs issue them. The browser's tests read the same vectors.</summary>
public sealed class CertificateProfileTests
{
    private const string Code = "910000000000002012";

    private static readonly Dictionary<string, Case> Cases = TestVectorFiles.Text("profiles/cases.jsonl").TrimEnd().Split('\n')
        .Select(line => JsonSerializer.Deserialize<Case>(line, JsonSerializerOptions.Web)!).ToDictionary(one => one.Name);

    public static TheoryData<string> Names => [.. Cases.Keys];

    [Theory]
    [MemberData(nameof(Names))]
    public void The_credit_code_is_read_only_from_a_field_that_the_issuer_verifies(string name)
    {
        var certificate = Certificate.FromDer(Cases[name].Der);
        Certificate[] issuers = [.. Certificate.ReadAll(TestVectorFiles.Text("profiles/issuers.crt"))];

        Assert.Equal(Cases[name].Code, certificate.CreditCode);
        Assert.Equal(Cases[name].Fault, CertificateChain.Check(certificate, issuers, certificate.NotBefore, CertificateUsage.Sign)?.ToString());
    }

    [Theory]
    [InlineData(CaCertificateLayout.Cfca, "subject CN")]
    [InlineData(CaCertificateLayout.GovernmentNetwork, "subject O")]
    [InlineData(CaCertificateLayout.Henan, "subject CN")]
    [Trait(TestTier.Name, TestTier.Extended)]
    [Trait(TestTier.Gate, "true")]
    public void A_dual_use_certificate_chains_through_an_intermediate_CA(CaCertificateLayout layout, string place)
    {
        const CertificateUsage Both = CertificateUsage.Sign | CertificateUsage.Encrypt;
        using var ca = new OpenSslCa(layout);

        var certificate = ca.Issue("测试公司", Code, Both).Certificate;

        Assert.Equal((Code, place), (certificate.CreditCode, certificate.CreditCodeSource?.Place));
        Assert.Contains("测试公司", certificate.Subject, StringComparison.Ordinal);
        Assert.Equal("测试公司", certificate.HolderName);
        Assert.Null(CertificateChain.Check(certificate, ca.Issuers, TestVectorFiles.At, Both));
        Assert.Null(ca.Issue("测试专家", null, CertificateUsage.Sign).Certificate.CreditCode);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Extended)]
    [Trait(TestTier.Gate, "true")]
    public void The_credit_code_is_read_if_the_CFCA_issuer_is_named_only_by_its_organization_attribute()
    {
        using var openssl = new OpenSslRunner();
        openssl.Issue("ca", "/C=CN/O=CFCA SM2 OCA1", null, OpenSslRunner.CaExtensions);
        openssl.Issue("holder", $"/OU=Organizational-1/CN=051@测试@N{Code}@1", "ca", "keyUsage=digitalSignature");

        Assert.Equal(Code, Certificate.FromPem(openssl.Text("holder.crt")).CreditCode);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Extended)]
    [Trait(TestTier.Gate, "true")]
    public void The_credit_code_of_a_Hunan_CA_certificate_is_read_from_its_dedicated_attribute()
    {
        using var openssl = new OpenSslRunner();
        openssl.Issue("ca", "/C=CN/CN=HUNANCASM2", null, OpenSslRunner.CaExtensions);
        openssl.Issue("holder", $"/serialNumber={Code}/CN=测试公司", "ca", "keyUsage=digitalSignature");
        var der = Certificate.FromPem(openssl.Text("holder.crt")).Der.ToArray();

        // OpenSSL has no name for the attribute 2.5.4.1, so the test writes a serialNumber attribute (2.5.4.5) and
        // patches the last byte of its OID.
        der[der.AsSpan().IndexOf(new byte[] { 0x06, 0x03, 0x55, 0x04, 0x05 }) + 4] = 1;

        Assert.Equal(new CreditCodeSource(Code, "Hunan (HUNANCASM2)", "subject 2.5.4.1"), Certificate.FromDer(der).CreditCodeSource);
    }

    [Theory]
    [InlineData("测试甲", "测试甲")]
    [InlineData("051@测试甲@0329999197506010296@1", "测试甲")]
    [InlineData("测试甲（329999197506010296）", "测试甲")]
    [InlineData("329999197506010296", "")]
    [InlineData("10000000000001", "")]
    public void Identity_numbers_are_removed_from_the_certificate_holders_name(string commonName, string expected) => Assert.Equal(
        expected, HolderNameParser.Of(DistinguishedName.Of((DistinguishedName.CommonName, commonName)), code: null));

    [Fact]
    public void Utf8_in_an_IA5String_is_read()
    {
        byte[] der = [.. Cases["Yunnan, critical extended key usage"].Der];
        "邮箱"u8.CopyTo(der.AsSpan(der.AsSpan().IndexOf("abcdef"u8)));

        Assert.EndsWith("emailAddress=邮箱", Certificate.FromDer(der).Subject, StringComparison.Ordinal);
    }

    [Fact]
    public void Custom_rules_for_reading_credit_codes_apply_until_disposed_and_can_be_overridden_within_a_scope()
    {
        var certificate = Certificate.FromDer(Cases["unlisted CA"].Der);
        using (CreditCodeRules.Parse(OpenSslCa.UnlistedRules).Install())
        {
            using (CreditCodeRules.None.Use())
            {
                Assert.Null(certificate.CreditCode);
            }

            Assert.Equal(new CreditCodeSource(Code, "Example CA", "subject OU"), certificate.CreditCodeSource);
        }

        Assert.Null(certificate.CreditCode);
    }

    [Fact]
    [Trait(TestTier.Name, TestTier.Extended)]
    [Trait(TestTier.Gate, "true")]
    public void A_custom_credit_code_rule_never_overrides_a_built_in_rule()
    {
        using var ca = new OpenSslCa(CaCertificateLayout.Unlisted);
        using var rules = CreditCodeRules.Parse(OpenSslCa.UnlistedRules).Use();

        var issued = ca.Issue("测试公司", "91440300708461136T", CertificateUsage.Sign, $"1.2.156.10260.4.1.4=ASN1:UTF8:{Code}");

        Assert.Equal(Code, issued.Certificate.CreditCode);
    }

    [Theory]
    [InlineData("{}", "JSON array")]
    [InlineData("[\n{", "Line 2")]
    [InlineData("""[{"name":"a","attribute":"CN"}]""", "Rule 1: \"issuer\" must name the CA")]
    [InlineData("""[{"name":"a","issuer":{"O":"*"},"attribute":"CN"}]""", "must name the CA")]
    [InlineData("""[{"name":"a","issuer":{"O":"b"}}]""", "either")]
    [InlineData("""[{"name":"a","isuer":{"O":"b"}}]""", "\"isuer\" is unknown")]
    [InlineData("""[{"name":"a","attribute":"cn"}]""", "\"cn\" is not CN")]
    [InlineData("""[{"name":"a","attribute":"CN","formats":["*{code}"]}]""", "* only at the end")]
    [InlineData("""[{"name":"a","attribute":"CN","formats":["code"]}]""", "{code} once")]
    public void A_faulty_rules_file_is_refused_with_the_cause(string json, string cause) =>
        Assert.Contains(cause, Assert.Throws<FormatException>(() => CreditCodeRules.Parse(json)).Message, StringComparison.Ordinal);

    private sealed record Case(string Name, string? Code, string? Fault, byte[] Der);
}
