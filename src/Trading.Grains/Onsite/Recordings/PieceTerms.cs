using System.Collections.Immutable;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Recordings;

/// <summary>
/// The parameters for encrypting a segment of an audio or video recording. Segments reuse the file format of sealed
/// bids (bidseal/1), with new meanings for its header fields. The "bidder" is the centre. The "custodians" are the
/// holders of the recordings' key shares. The "lot" is the id of the recording run.
/// </summary>
/// <param name="Party">The centre's credit code.</param>
/// <param name="Certificate">The centre's encryption certificate, PEM.</param>
/// <param name="Keepers">
/// The key-share holders' encryption certificates in PEM format, ordered by holder number.
/// </param>
/// <param name="Opening">
/// The value for the <c>opening</c> line of the segment's header: a digest of the three key-share holders' keys.
/// </param>
/// <param name="PieceSeconds">The interval between segments, which overlap by a second.</param>
/// <param name="Now">The server time, which a seat uses to date its segments.</param>
public sealed record PieceTerms(
    TenderId Tender, CentreId? Centre, PartyId Party, string Certificate, ImmutableArray<string> Keepers, Digest Opening, int PieceSeconds, DateTimeOffset Now)
{
    /// <summary>
    /// The maximum size of one encrypted recording segment from an evaluation seat. One minute of recording is about
    /// 3.3 MB.
    /// </summary>
    public const int SeatBytes = 8 * 1024 * 1024;

    /// <summary>The maximum size of a camera file, which keeps the encrypted file within 4 GiB.</summary>
    public const long CameraBytes = 4_000_000_000;

    public static PieceTerms Of(TenderId tender, Certificate centre, RecordingKeyShareHolders holders, int pieceSeconds, DateTimeOffset now) => new(
        tender, holders.Centre, PartyId.Create(centre.CreditCode!), centre.ToPem(),
        [.. holders.People.Select(one => one.Certificate)], holders.Keys.Opening(), pieceSeconds, now);

    /// <summary>
    /// Extracts the encrypted key shares from the header of an audio or video segment. Returns null unless the segment
    /// belongs to this tender and was encrypted to appointed key-share holders, whether current or former.
    /// </summary>
    public static RecordingKeyEnvelopes? KeyOf(SealedHeader header, TenderId tender, IEnumerable<RecordingKeyShareHolders> appointed) =>
        header is
        {
            Meta:
            {
                Release: SealRelease.Bidder, Threshold: RecordingKeyShareHolders.Needed,
                Lot.Length: 2 * RecordingKeyShares.TakeBytes
            } meta,
            Custodians: [var first, var second, var third]
        }
        && new KeeperKeys(first.KeyId, second.KeyId, third.KeyId) is var keys && appointed.Any(one => one.Keys == keys)
        && meta.Opening == keys.Opening() && meta.Tender == tender.Value && meta.Lot.All(char.IsAsciiHexDigitLower)
            ? new RecordingKeyEnvelopes(
                meta.Lot,
                header.MetaDigest,
                keys,
                [.. header.Custodians.Select(stanza => Convert.ToBase64String(stanza.Envelope.Span))])
            : null;

    /// <summary>Builds the request to encrypt a new recording that consists of a single segment.</summary>
    public SealRequest Request(Entropy entropy)
    {
        var take = new byte[RecordingKeyShares.TakeBytes];
        entropy(take);
        return new SealRequest
        {
            Tender = Tender.Value,
            Lot = Convert.ToHexStringLower(take),
            Part = SealPart.All,
            Bidder = Party.Value,
            Version = 1,
            Opening = Opening,
            Threshold = RecordingKeyShareHolders.Needed,
            BidderCertificates = [Proofs.Certificates.Certificate.FromPem(Certificate)],
            CustodianCertificates = [.. Keepers.Select(Proofs.Certificates.Certificate.FromPem)],
        };
    }
}
