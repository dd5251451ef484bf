using System.Collections.Immutable;
using System.Globalization;
using System.Numerics;
using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.Tsp;
using Trading.Proofs.Certificates;
using Cms = Org.BouncyCastle.Asn1.Cms;

namespace Trading.Proofs.TimeStamps;

/// <summary>
/// An RFC 3161 timestamp token (时间戳), in which an independent authority attests that data existed at a given time.
/// GM/T 0033 authorities use the same format with SM2 and SM3.
/// </summary>
public sealed class TimeStamp
{
    /// <summary>The maximum token size in bytes, enough for a signature and a few certificates.</summary>
    public const int MaximumSize = 65_536;

    internal const string SignedData = "1.2.840.113549.1.7.2";
    private const string SignedDataOfSm2 = "1.2.156.10197.6.1.4.2.2";
    internal const string ContentType = "1.2.840.113549.1.9.3";
    internal const string MessageDigest = "1.2.840.113549.1.9.4";
    internal const string StampInfo = "1.2.840.113549.1.9.16.1.4";

    /// <summary>The maximum number of certificates in a chain, not counting the trust anchor.</summary>
    private const int MaximumPath = 5;

    private const string Malformed = "This is no time stamp (RFC 3161).";

    private readonly Cms.SignedData _data;
    private readonly ImmutableArray<StampCertificate> _certificates;

    private TimeStamp(byte[] token)
    {
        Token = [.. token];
        var content = Cms.ContentInfo.GetInstance(Asn1Object.FromByteArray(token));
        _data = Cms.SignedData.GetInstance(content.Content);
        if (content.ContentType.Id is not (SignedData or SignedDataOfSm2) || _data.EncapContentInfo.ContentType.Id != StampInfo)
        {
            throw new FormatException(Malformed);
        }

        var signer = TimestampSignatureVerifier.Wrap(_data).GetSignerInfos().GetSigners().Single().SignerID;
        _certificates = [.. _data.Certificates?.OfType<Asn1Sequence>().Select(one => StampCertificate.FromDer(one.GetEncoded())) ?? []];
        Certificate = _certificates.FirstOrDefault(one => signer.SerialNumber is null ? one.IsForTimestamping : signer.Match(one.Parsed));

        var info = TstInfo.GetInstance(Asn1OctetString.GetInstance(_data.EncapContentInfo.Content).GetOctets());
        Algorithm = StampAlgorithm.Find(info.MessageImprint.HashAlgorithm.Algorithm.Id);
        Imprint = [.. info.MessageImprint.GetHashedMessage()];
        At = new DateTimeOffset(info.GenTime.ToDateTime(), TimeSpan.Zero);
        Nonce = info.Nonce?.ToNumber();
    }

    /// <summary>The token's original bytes.</summary>
    public ImmutableArray<byte> Token { get; }

    /// <summary>The attested time.</summary>
    public DateTimeOffset At { get; }

    /// <summary>The imprint's hash algorithm; null if it is unsupported, such as SHA-1.</summary>
    public StampAlgorithm? Algorithm { get; }

    public ImmutableArray<byte> Imprint { get; }

    /// <summary>The request's nonce; null if the authority omitted it.</summary>
    public BigInteger? Nonce { get; }

    /// <summary>The signer's certificate; null if the token does not include it.</summary>
    public StampCertificate? Certificate { get; }

    /// <summary>The authority's display name.</summary>
    public string Service => Certificate?.Name ?? "";

    /// <summary>Parses a timestamp token.</summary>
    /// <exception cref="FormatException">The token is malformed or too large.</exception>
    public static TimeStamp Read(ReadOnlySpan<byte> token)
    {
        var copy = token.Length <= MaximumSize ? token.ToArray() : throw new FormatException($"A time stamp has at most {MaximumSize} bytes.");
        return MalformedInputGuard.Read(() => new TimeStamp(copy), Malformed);
    }

    /// <summary>Returns null if the token is valid for these bytes; otherwise an error message.</summary>
    /// <param name="stamped">The timestamped data.</param>
    /// <param name="roots">
    /// The trusted authorities or their issuers. Null accepts any authority, without verifying its identity.
    /// </param>
    public string? Fault(byte[] stamped, IReadOnlyCollection<StampCertificate>? roots)
    {
        if (Algorithm is null || !Algorithm.Hash(stamped).AsSpan().SequenceEqual(Imprint.AsSpan()))
        {
            return "it is over other bytes";
        }

        if (Certificate is not { } certificate || !certificate.IsForTimestamping)
        {
            return "it brings no certificate for time stamps";
        }

        if (!certificate.HeldAt(At))
        {
            return string.Create(CultureInfo.InvariantCulture, $"the certificate of {Service} did not hold at {At:O}");
        }

        if (!MalformedInputGuard.Check(() => TimestampSignatureVerifier.Verifies(_data, certificate.Parsed), false))
        {
            return "its signature does not hold";
        }

        if (roots is not null && !roots.Contains(certificate) && !ChainsToRoot([certificate], roots))
        {
            return $"{Service} is no service that is known here";
        }

        return null;
    }

    /// <summary>
    /// Whether the certificate chain can be extended to a trusted root with the certificates in the token. It follows
    /// the first matching issuer at each step, and never backtracks.
    /// </summary>
    private bool ChainsToRoot(StampCertificate[] path, IReadOnlyCollection<StampCertificate> roots)
    {
        return roots.Where(IsIssuer).Any(IsValidUnder)
            || (path.Length < MaximumPath && _certificates.Except(path).FirstOrDefault(IsIssuer) is { } next && ChainsToRoot([.. path, next], roots));

        bool IsIssuer(StampCertificate one) => one.HeldAt(At) && one.HasSigned(path[^1]);

        bool IsValidUnder(StampCertificate root) =>
            MalformedInputGuard.Check(() => PkixPath.Validate([.. path.Select(one => one.Parsed), root.Parsed], At) is null, false);
    }
}
