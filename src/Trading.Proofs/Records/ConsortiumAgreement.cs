using System.Collections.Immutable;
using System.Diagnostics.CodeAnalysis;
using System.Text;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Proofs.Records;

/// <summary>
/// A consortium's agreement as a file (<c>.consortium</c>): the text, the signatures it has so far, and below them the certificate of each in the same order.
/// It goes from member to member, and to no centre but inside the sealed bid.
/// </summary>
public sealed record ConsortiumAgreement(ConsortiumRecord Record, SignedText Signed, ImmutableArray<Certificate> Certificates)
{
    /// <summary>What the name of its file ends with.</summary>
    public const string Extension = "consortium";

    /// <summary>The longest file: ten members with their certificates take half of it.</summary>
    public const int MaxBytes = 64 * 1024;

    private const string CertificateMark = "-----BEGIN CERTIFICATE-----";

    /// <summary>The agreement before anybody has signed it.</summary>
    /// <exception cref="RecordException">It cannot be written.</exception>
    public static ConsortiumAgreement Of(ConsortiumRecord record) => new(record, new SignedText(record.ToText(), []), []);

    /// <summary>With one more signature; an earlier one of the same company gives way to it.</summary>
    public ConsortiumAgreement With(ISm2PrivateKey key, Certificate certificate)
    {
        var others = Signed.Signatures.Zip(Certificates).Where(one => one.Second.CreditCode != certificate.CreditCode).ToArray();
        return new(Record, (Signed with { Signatures = [.. others.Select(one => one.First)] }).With(key), [.. others.Select(one => one.Second), certificate]);
    }

    /// <summary>The company's own certificate, with whose key this text was signed; null where there is none. Who vouches for it is the caller's question.</summary>
    public Certificate? SignerOf(string code) => Signed.Signatures.Zip(Certificates)
        .FirstOrDefault(one => one.Second.CreditCode == code && one.Second.Usage.HasFlag(CertificateUsage.Sign)
            && (Signed with { Signatures = [one.First] }).Check(one.Second.PublicKey) is null).Second;

    public string ToFile() => Signed.ToFile() + string.Concat(Certificates.Select(certificate => certificate.ToPem()));

    /// <summary>Reads what <see cref="ToFile"/> writes, line ends of other systems aside.</summary>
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
            // A line of the text begins with its name, so that no member's words are taken for a certificate.
            var pieces = text.Split("\n" + CertificateMark);
            var signed = SignedText.ParseFile(pieces.Length == 1 ? text : pieces[0] + "\n");
            if (signed.Signatures.Length != pieces.Length - 1 || signed.Signatures.Length > ConsortiumRecord.MostMembers)
            {
                return false;
            }

            var read = new ConsortiumAgreement(ConsortiumRecord.Parse(signed.Text), signed, [.. pieces.Skip(1).Select(piece => Certificate.FromPem(CertificateMark + piece + "\n"))]);
            agreement = Encoding.UTF8.GetByteCount(read.ToFile()) <= MaxBytes ? read : null;
            return agreement is not null;
        }
        catch (Exception e) when (e is RecordException or FormatException)
        {
            return false;
        }
    }
}
