using System.Collections.Immutable;
using System.Security.Cryptography;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Cli.Files;

/// <summary>Reads keys, certificates, policies and seal records from the user's files.</summary>
internal static class KeyFileReader
{
    /// <summary>Opens a key in a file or in a USB key.</summary>
    public static async Task<ISm2PrivateKey> ReadKeyAsync(
        CliEnvironment host, string path, Passphrases passphrases, CancellationToken cancellation) =>
        UsbKeys.IsName(path) ? host.UsbKeys.Find(host, path) : await ReadKeyFileAsync(host, path, passphrases, cancellation);

    /// <summary>Reads a certificate from a file or from a USB key.</summary>
    public static async Task<Certificate> ReadCertificateAsync(
        CliEnvironment host, string path, CancellationToken cancellation, Passphrases? passphrases = null) =>
        UsbKeys.IsName(path) ? host.UsbKeys.Find(host, path).Certificate : await ReadCertificateAsync(path, cancellation, passphrases);

    private static async Task<Sm2PrivateKey> ReadKeyFileAsync(
        CliEnvironment host, string path, Passphrases passphrases, CancellationToken cancellation) =>
        await InputFileReader.ReadPemAsync(
            path,
            "a usable private key",
            pem => passphrases.Open(
                path,
                pem.Contains("ENCRYPTED PRIVATE KEY", StringComparison.Ordinal),
                phrase => KeyFile.Read(pem, phrase, host.Entropy)),
            cancellation,
            passphrases);

    public static IEnumerable<string> KeyBlocks(string text)
    {
        for (var rest = text; PemEncoding.TryFind(rest, out var found); rest = rest[found.Location.End..])
        {
            if (rest[found.Label].EndsWith("PRIVATE KEY", StringComparison.Ordinal))
            {
                yield return rest[found.Location] + "\n";
            }
        }
    }

    public static Task<Certificate> ReadCertificateAsync(string path, CancellationToken cancellation, Passphrases? passphrases = null) =>
        InputFileReader.ReadPemAsync(path, "a certificate for an SM2 key", Certificate.FromPem, cancellation, passphrases);

    /// <summary>
    /// Reads the operator's rules for finding a company's credit code in a certificate. Returns an empty rule set if no
    /// path is given.
    /// </summary>
    public static async Task<CreditCodeRules> ReadCodeRulesAsync(string? path, CancellationToken cancellation) =>
        string.IsNullOrEmpty(path)
            ? CreditCodeRules.None
            : await InputFileReader.ReadAsync(path, "a file of credit code rules", CreditCodeRules.Parse, cancellation);

    public static async Task<ImmutableArray<Certificate>> ReadCertificatesAsync(
        CliEnvironment host, IEnumerable<string> paths, CancellationToken cancellation)
    {
        var list = ImmutableArray.CreateBuilder<Certificate>();
        foreach (var path in paths)
        {
            list.Add(await ReadCertificateAsync(host, path, cancellation));
        }

        return list.ToImmutable();
    }

    /// <summary>Reads every certificate of each file, and refuses a file that has none.</summary>
    public static async Task<List<T>> ReadBundlesAsync<T>(
        IEnumerable<string> paths, Func<string, IEnumerable<T>> readAll, string what, CancellationToken cancellation, Passphrases? passphrases = null)
    {
        var certificates = new List<T>();
        foreach (var path in paths)
        {
            certificates.AddRange(await InputFileReader.ReadPemAsync(path, what, Read, cancellation, passphrases));
        }

        return certificates;

        T[] Read(string pem) => readAll(pem).ToArray() is [_, ..] all
            ? all
            : throw new FormatException("The file contains no PEM CERTIFICATE block.");
    }

    public static Task<SealRecord> ReadSealRecordAsync(
        string path, Passphrases passphrases, CancellationToken cancellation) =>
        InputFileReader.ReadAsync(
            path,
            "a usable seal record",
            text => passphrases.Open(
                path, SealRecordFile.IsEncrypted(text), phrase => SealRecordFile.Read(text, phrase)),
            cancellation);

    /// <summary>
    /// Reads a bid opening policy from a file, which may have signatures appended. Returns the policy and the digest of
    /// its text.
    /// </summary>
    public static Task<(PolicyRecord Policy, Digest Digest)> ReadPolicyAsync(
        string path, CancellationToken cancellation) =>
        InputFileReader.ReadAsync(
            path,
            "an opening policy",
            file =>
            {
                var text = file.Contains("\n\n", StringComparison.Ordinal) ? SignedText.ParseFile(file).Text : file;
                return (PolicyRecord.Parse(text), Digest.OfUtf8(text));
            },
            cancellation,
            isSigned: true);

    public static Task<Receipt> ReadReceiptAsync(string path, CancellationToken cancellation) =>
        InputFileReader.ReadAsync(
            path,
            "a receipt",
            text => Receipts.Parse(text) is [Receipt receipt]
                ? receipt
                : throw new FormatException("the file must contain exactly one receipt, for a bid submission."),
            cancellation);

    /// <summary>
    /// Rejects a certificate whose key usage excludes encryption. A certificate that states no key usage, like those in
    /// the test vectors, is accepted.
    /// </summary>
    public static void CheckIsForEncryption(Certificate certificate, string path)
    {
        if (certificate.Usage != CertificateUsage.None && !certificate.Usage.HasFlag(CertificateUsage.Encrypt))
        {
            throw new CliException(
                $"{path} is not a certificate for encryption; use the holder's encryption certificate, "
                + "not the signing certificate.");
        }
    }
}
