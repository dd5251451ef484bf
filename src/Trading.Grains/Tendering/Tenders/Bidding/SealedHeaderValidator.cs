using System.Collections.Immutable;
using System.Text;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Tenders;

/// <summary>
/// Validates a sealed file's header at submission: the custodians and threshold required by the opening policy, the
/// bidder's keys and the version. The encrypted key envelopes in the header are checked only at the opening, because
/// until then only the bidder could prove their contents.
/// </summary>
internal static class SealedHeaderValidator
{
    public static Refusal? Check(LotCommandContext act, ImmutableArray<SealedPart> parts, SubmitRecord statement)
    {
        var policy = act.Notice.Policy;
        var custodians = policy.Custodians.Select(custodian => Notice.IdOf(custodian.EncryptCertificate)).ToArray();
        foreach (var part in parts)
        {
            var header = Read(part.Header, out var cause);
            if (header is null)
            {
                return TenderRefusal.HeaderMalformed.With("part", part.Part).With("cause", cause);
            }

            if (FindMismatchedField(act, part, header, statement) is { } field)
            {
                return TenderRefusal.HeaderDiffers.With("part", part.Part).With("field", field);
            }

            if (!header.Custodians.Select(stanza => stanza.KeyId).SequenceEqual(custodians))
            {
                return TenderRefusal.HeaderCustodians.With("part", part.Part);
            }

            if (!header.Bidders.Select(stanza => stanza.KeyId).SequenceEqual(statement.BidderKeys))
            {
                return TenderRefusal.HeaderBidderKeys.With("part", part.Part);
            }
        }

        return null;
    }

    /// <summary>
    /// Returns the digest of the unencrypted content, as stated in the header of the sealed file submitted before the
    /// deadline. Returns the default digest if the header cannot be read.
    /// </summary>
    public static Digest PlaintextDigestOf(SealedPart part) => Read(part.Header, out _)?.Meta.PlaintextDigest ?? default;

    private static string? FindMismatchedField(
        LotCommandContext act, SealedPart part, SealedHeader header, SubmitRecord statement)
    {
        var meta = header.Meta;
        if (meta.Tender != act.Tender.Id.Value)
        {
            return "tender";
        }

        if (meta.Lot != act.Id.Value)
        {
            return "lot";
        }

        if (!string.Equals(meta.Part.ToString(), part.Part, StringComparison.OrdinalIgnoreCase))
        {
            return "part";
        }

        if (meta.Bidder != act.Actor.Party.Value)
        {
            return "bidder";
        }

        if (meta.Version != statement.Version)
        {
            return "version";
        }

        if (meta.Opening != act.Notice.PolicySm3)
        {
            return "opening";
        }

        if (meta.Release != SealRelease.Bidder)
        {
            return "release";
        }

        var threshold = act.Notice.Policy.Threshold;
        if (meta.Threshold != threshold.Needed || meta.Custodians != threshold.Total)
        {
            return "threshold";
        }

        if (part.Size <= header.Length)
        {
            return "size";
        }

        return null;
    }

    private static SealedHeader? Read(string? text, out string cause)
    {
        cause = "";
        if (text is null || text.Length > SealLimits.Header)
        {
            cause = nameof(HeaderCause.HeaderTooLong);
            return null;
        }

        var bytes = Encoding.UTF8.GetBytes(text);
        if (!SealedHeader.TryParse(bytes, out var header, out var fault))
        {
            cause = fault.ToString();
            return null;
        }

        if (header.Length != bytes.Length)
        {
            cause = "more than a header";
            return null;
        }

        return header;
    }
}
