using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A consortium agreement file (<c>.consortium</c>): the text, the signatures so far, and their certificates in the
/// same order. Members pass it among themselves; the centre receives it only inside the sealed bid.
/// </summary>
public sealed record ConsortiumAgreement(ConsortiumRecord Record, SignedText Signed, ImmutableArray<Certificate> Certificates)
{
    /// <summary>The file extension.</summary>
    public const string Extension = "consortium";

    /// <summary>
    /// The maximum file size, in bytes. An agreement with ten members and their certificates needs about half this
    /// size.
    /// </summary>
    public const int MaxBytes = 64 * 1024;

    private const string PemHeader = "-----BEGIN CERTIFICATE-----";

    /// <summary>Creates an agreement that has no signatures yet.</summary>
    /// <exception cref="RecordException">The record is invalid.</exception>
    public static ConsortiumAgreement Of(ConsortiumRecord record) => new(record, new SignedText(record.ToText(), []), []);

    /// <summary>Adds a signature, replacing any earlier one by the same company.</summary>
    public ConsortiumAgreement With(ISm2PrivateKey key, Certificate certificate)
    {
        var others = Signed.Signatures.Zip(Certificates).Where(one => one.Second.CreditCode != certificate.CreditCode).ToArray();
        return new(Record, (Signed with { Signatures = [.. others.Select(one => one.First)] }).With(key), [.. others.Select(one => one.Second), certificate]);
    }

    /// <summary>
    /// Returns the certificate with which the company signed, or null. The caller must validate its chain.
    /// </summary>
    public Certificate? SignerOf(string code) => Signed.Signatures.Zip(Certificates)
        .FirstOrDefault(one => one.Second.CreditCode == code && one.Second.Usage.HasFlag(CertificateUsage.Sign)
            && (Signed with { Signatures = [one.First] }).Check(one.Second.PublicKey) is null).Second;

    public string ToFile() => Signed.ToFile() + string.Concat(Certificates.Select(certificate => certificate.ToPem()));

    /// <summary>
    /// Parses the output of <see cref="ToFile"/>. Accepts a byte order mark and Windows line endings.
    /// </summary>
    public static bool TryRead(string file, [NotNullWhen(true)] out ConsortiumAgreement? agreement)
    {
        agreement = null;
        var text = file.TrimStart('\uFEFF').Replace("\r\n", "\n", StringComparison.Ordinal);
        if (Encoding.UTF8.GetByteCount(text) > MaxBytes)
        {
            return false;
        }

        try
        {
            // Splitting at lines that begin with the PEM header is safe: every statement line begins with a field name,
            // so text entered by a member cannot match.
            var pieces = text.Split("\n" + PemHeader);
            var signed = SignedText.ParseFile(pieces.Length == 1 ? text : pieces[0] + "\n");
            if (signed.Signatures.Length != pieces.Length - 1 || signed.Signatures.Length > ConsortiumRecord.MostMembers)
            {
                return false;
            }

            var read = new ConsortiumAgreement(
                ConsortiumRecord.Parse(signed.Text),
                signed,
                [.. pieces.Skip(1).Select(piece => Certificate.FromPem(PemHeader + piece + "\n"))]);
            agreement = Encoding.UTF8.GetByteCount(read.ToFile()) <= MaxBytes ? read : null;
            return agreement is not null;
        }
        catch (Exception e) when (e is RecordException or FormatException)
        {
            return false;
        }
    }
}
