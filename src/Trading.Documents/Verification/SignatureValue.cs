using Org.BouncyCastle.Asn1;

namespace Trading.Documents.Verification;

/// <summary>Verifies an encoded signature. PDF and OFD files use the same encodings.</summary>
internal static class SignatureValue
{
    public const string ContentDiffers = "the signed content was changed";
    public const string SignatureDiffers = "the signature does not match the certificate";

    /// <param name="stated">The time in the file, for a signature that has none of its own.</param>
    public static SealFinding Check(byte[] encoded, SignedContent content, DateTimeOffset? stated)
    {
        try
        {
            using var input = new MemoryStream(encoded);
            var value = encoded is [0x30, ..] ? ((Asn1Sequence)Asn1Object.FromStream(input)).ToArray() : [];
            var finding = value switch
            {
                [DerObjectIdentifier, Asn1TaggedObject data] => CmsSignature.Check(data.GetExplicitBaseObject(), content, stated),
                [Asn1Sequence, _, ..] => SesSignature.Check(value, content, stated),
                [DerInteger, DerInteger] => throw new NotSupportedException("the signature has no certificate"),
                _ => throw new NotSupportedException("the signature's format is unknown"),
            };
            return encoded.AsSpan((int)input.Position).ContainsAnyExcept((byte)0)
                ? finding.With(SealStatus.ChangedAfterSealing, "other data follows the signature") : finding;
        }
        catch (Exception e) when (DocumentVerifier.IsBadInput(e))
        {
            // A vendor's own encoding cannot be told from a damaged one, and must not be reported as a forgery.
            return new SealFinding(SealStatus.Unsupported)
            {
                Detail = e is NotSupportedException ? e.Message : "the signature is damaged or has an unknown format",
            };
        }
    }
}
