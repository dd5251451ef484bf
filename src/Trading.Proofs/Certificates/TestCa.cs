using System.Numerics;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Certificates;

/// <summary>
/// A generated root CA and issuing CA for demos and tests. Their certificates carry a critical private extension and
/// the text TEST ONLY 仅供测试, so production servers and other software reject them.
/// </summary>
public sealed class TestCa
{
    /// <summary>
    /// The warning text placed in the subject of every test certificate and in its critical TEST ONLY extension.
    /// </summary>
    public const string Notice = "TEST ONLY 仅供测试";

    private const int CaYears = 10;
    private const int HolderYears = 2;

    private readonly Entropy _entropy;

    private TestCa(
        Certificate root, ISm2PrivateKey rootKey, Certificate issuing, ISm2PrivateKey issuingKey, Entropy entropy)
    {
        (Root, RootKey, Issuing, IssuingKey, _entropy) = (root, rootKey, issuing, issuingKey, entropy);
    }

    /// <summary>The self-signed root.</summary>
    public Certificate Root { get; }

    /// <summary>
    /// The root CA's private key, used only to sign the two CA certificates. The caller is responsible for storing it.
    /// </summary>
    public ISm2PrivateKey RootKey { get; }

    /// <summary>The CA that signs holders' certificates.</summary>
    public Certificate Issuing { get; }

    /// <summary>The issuing CA's key.</summary>
    public ISm2PrivateKey IssuingKey { get; }

    /// <summary>Both CA certificates, for <see cref="CertificateChain"/>.</summary>
    public IReadOnlyList<Certificate> Issuers => [Root, Issuing];

    /// <summary>
    /// Creates the root CA and the issuing CA, both valid for ten years from <paramref name="at"/>, rounded down to the
    /// second.
    /// </summary>
    public static TestCa Create(Entropy entropy, DateTimeOffset at)
    {
        var rootKey = Sm2PrivateKey.Generate(entropy);
        var issuingKey = Sm2PrivateKey.Generate(entropy);
        var rootName = Name("Trading Test Root CA");
        var template = Template(rootName, rootName, rootKey.PublicKey, at, CaYears, entropy) with
        {
            Usage = CertificateUsage.Issue,
            PathLength = 1,
        };
        var root = template.Sign(rootKey);
        var issuing = (template with
        {
            Serial = CertificateWriter.NewSerial(entropy),
            Subject = Name("Trading Test Issuing CA"),
            Key = issuingKey.PublicKey,
            PathLength = 0,
        }).Sign(rootKey);
        return new TestCa(root, rootKey, issuing, issuingKey, entropy);
    }

    /// <summary>Restores the CAs from stored certificates and keys.</summary>
    /// <exception cref="ArgumentException">A key does not belong to its certificate.</exception>
    public static TestCa Load(
        Certificate root, ISm2PrivateKey rootKey, Certificate issuing, ISm2PrivateKey issuingKey, Entropy entropy) =>
        root.Id == rootKey.PublicKey.Id && issuing.Id == issuingKey.PublicKey.Id
            ? new TestCa(root, rootKey, issuing, issuingKey, entropy)
            : throw new ArgumentException("A test CA's key does not belong to its certificate.");

    /// <summary>Issues a certificate without a CRL distribution point.</summary>
    public Certificate Issue(string name, string? creditCode, Sm2PublicKey key, CertificateUsage usage, DateTimeOffset at) =>
        Issue(name, creditCode, key, usage, at, list: null);

    /// <summary>
    /// Issues either a signing or an encryption certificate, valid for two years from <paramref name="at"/>.
    /// </summary>
    /// <param name="name">The holder's common name; up to 64 characters.</param>
    /// <param name="creditCode">
    /// The holder's unified social credit code (统一社会信用代码), or null for a natural person.
    /// </param>
    /// <param name="key">The key to certify.</param>
    /// <param name="usage">The key usage, which must be either Sign or Encrypt.</param>
    /// <param name="at">The start of the validity period, rounded down to the second.</param>
    /// <param name="list">
    /// The URL of the CRL partition that covers the certificate; null if the CRL is not partitioned.
    /// </param>
    /// <exception cref="ArgumentException">
    /// The name is empty or too long, the credit code is invalid, or the usage is neither Sign nor Encrypt.
    /// </exception>
    public Certificate Issue(
        string name, string? creditCode, Sm2PublicKey key, CertificateUsage usage, DateTimeOffset at, string? list = null)
    {
        if (name.Length is 0 or > 64)
        {
            throw new ArgumentException("A common name has 1 to 64 characters.", nameof(name));
        }

        if (creditCode is not null && !CreditCode.IsValid(creditCode))
        {
            throw new ArgumentException($"{creditCode} is not a valid credit code.", nameof(creditCode));
        }

        if (usage is not (CertificateUsage.Sign or CertificateUsage.Encrypt))
        {
            throw new ArgumentException("A holder's certificate is for signing or for encryption.", nameof(usage));
        }

        var template = Template(Issuing.Body.Subject, Name(name), key, at, HolderYears, _entropy);
        return (template with
        {
            Usage = usage,
            CreditCode = creditCode,
            Additional = list is null ? [] : [DistributionPoints.Write(DistributionPoints.OfCertificate, list)]
        }).Sign(IssuingKey);
    }

    /// <summary>Creates the issuing CA's CRL. Its number is <paramref name="at"/> in Unix seconds.</summary>
    /// <param name="part">For a partitioned CRL, the URL of its distribution point; null for a complete CRL.</param>
    public byte[] ListRevoked(
        IReadOnlyCollection<(BigInteger Serial, RevokedCertificate Entry)> revoked, DateTimeOffset at, DateTimeOffset next, string? part = null) =>
        new RevocationListWriter(Issuing.Body.Subject, at, next, at.ToUnixTimeSeconds())
        {
            Revoked = revoked, Additional = part is null ? [] : [DistributionPoints.Write(DistributionPoints.OfList, part)],
        }.Sign(IssuingKey);

    private static CertificateWriter Template(
        DistinguishedName issuer,
        DistinguishedName subject,
        Sm2PublicKey key,
        DateTimeOffset at,
        int years,
        Entropy entropy)
    {
        var start = DateTimeOffset.FromUnixTimeSeconds(at.ToUnixTimeSeconds());
        return new CertificateWriter
        {
            Serial = CertificateWriter.NewSerial(entropy),
            Issuer = issuer,
            Subject = subject,
            NotBefore = start,
            NotAfter = start.AddYears(years),
            Key = key,
            Usage = CertificateUsage.None,
            TestOnlyNotice = Notice,
        };
    }

    private static DistinguishedName Name(string commonName) => DistinguishedName.Of(
        (DistinguishedName.Country, "CN"),
        (DistinguishedName.Organization, Notice),
        (DistinguishedName.CommonName, commonName));
}
