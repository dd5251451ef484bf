using Org.BouncyCastle.Asn1;
using Org.BouncyCastle.Asn1.GM;
using Org.BouncyCastle.Crypto.Digests;
using Trading.Proofs.Primitives;

namespace Trading.Documents.Verification;

/// <summary>Verifies an SES_Signature of GB/T 38540 or of its predecessor, GM/T 0031-2014.</summary>
internal static class SesSignature
{
    public static SealFinding Check(Asn1Encodable[] value, SignedContent content, DateTimeOffset? stated)
    {
        // The body starts with version, seal, time, digest and path. The older form adds the certificate and algorithm.
        var body = (Asn1Sequence)value[0];
        var isOlder = value.Length == 2;
        var (signer, algorithm, signature) = isOlder ? (body[5], body[6], value[1]) : (value[1], value[2], value[3]);
        var problem = FindProblem();
        var finding = new SignerCertificate(Bytes(signer)).Finding(body[2] is Asn1GeneralizedTime time ? time.ToDateTime() : stated, problem) with
        {
            Stamped = value is [_, _, _, _, Asn1TaggedObject last] && last.GetBaseObject() is DerBitString token ? (token.GetBytes(), Bytes(signature)) : null,
        };

        // One vendor signs only the content's digest, which protects neither the seal nor the signing time. Report such
        // a signature as non-standard rather than broken.
        return problem is not null && Bytes(body[3]) is { Length: Digest.Size } digest
            && finding.Certificate?.PublicKey.VerifyDigest(new Digest(digest), Bytes(signature)) == true
            ? finding.As(SealStatus.Unsupported, SealStatusReason.NotStandard) : finding;

        SealStatusReason? FindProblem()
        {
            if (!Verifies(body, signer, algorithm, signature))
            {
                return SealStatusReason.SignatureDiffers;
            }

            if (!content.Hash(new SM3Digest()).SequenceEqual(Bytes(body[3])))
            {
                return SealStatusReason.ContentDiffers;
            }

            return isOlder ? null : CheckSeal((Asn1Sequence)body[1], Bytes(signer));
        }
    }

    /// <summary>
    /// Verifies the seal maker's signature over the seal's picture and list of holders, and that the signer is in that
    /// list. Holders are listed as certificates or certificate digests. Returns null if both checks pass.
    /// </summary>
    private static SealStatusReason? CheckSeal(Asn1Sequence seal, byte[] signer)
    {
        var property = (Asn1Sequence)((Asn1Sequence)seal[0])[2];
        var digest = SignedContent.Of(signer).Hash(new SM3Digest());
        var isHolder = ((Asn1Sequence)property[3]).Any(holder =>
            holder is Asn1Sequence pair ? Bytes(pair[1]).SequenceEqual(digest) : Bytes(holder).SequenceEqual(signer));
        return !Verifies(seal[0], seal[1], seal[2], seal[3]) ? SealStatusReason.MakerDiffers
            : isHolder ? null : SealStatusReason.NotHolder;
    }

    private static bool Verifies(Asn1Encodable body, Asn1Encodable certificate, Asn1Encodable algorithm, Asn1Encodable signature) =>
        GMObjectIdentifiers.sm2sign_with_sm3.Equals(algorithm)
            ? new SignerCertificate(Bytes(certificate))
                .Verifies(SignedContent.Of(body.GetEncoded(Asn1Encodable.DL)), new SM3Digest(), Bytes(signature))
            : throw new UnsupportedSealException(SealStatusReason.NotSm2);

    private static byte[] Bytes(Asn1Encodable value) => value is DerBitString bits ? bits.GetBytes() : ((Asn1OctetString)value).GetOctets();
}
