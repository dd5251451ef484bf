using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Draws;

/// <summary>
/// The two key-share holders of the encrypted list of drawn experts: the centre and the supervisor, each using its
/// certificate from the draw. Neither can decrypt the list alone, and the platform has no key.
/// </summary>
public static class DrawKeyShareHolders
{
    /// <summary>
    /// The numbers that identify the centre (1) and the supervisor (3) among a draw's parties, in the order of their
    /// key shares.
    /// </summary>
    public static readonly ImmutableArray<int> Parties = [1, 3];

    /// <summary>The holders' roles.</summary>
    public static readonly ImmutableArray<Role> Roles = KeyShareSealedFile.Keepers;

    /// <summary>
    /// Returns the encryption certificates of the two key-share holders: the centre's, then the supervisor's.
    /// </summary>
    public static ImmutableArray<Certificate> Of(Draw draw) =>
        [.. Parties.Select(party => Certificate.FromPem(draw.Rounds.Commits[party].EncryptionCertificate))];

    /// <summary>
    /// Builds the request to encrypt the list of drawn experts. Decryption needs the key shares of both the centre and
    /// the supervisor. The file uses <c>SealRelease.Escrow</c>, so its owner gets no key of its own.
    /// </summary>
    /// <param name="centre">The centre's certificate, in whose name the list is sealed.</param>
    public static SealRequest RequestOf(Draw draw, Certificate centre) => new()
    {
        Tender = draw.Terms!.Tender.Value,
        Lot = draw.Terms.Lot.Value,
        Part = SealPart.Names,
        Bidder = draw.Opened!.By.Party.Value,
        Version = 1,
        Opening = Digest.OfUtf8(draw.Rounds.Record!),
        Release = SealRelease.Escrow,
        Threshold = Parties.Length,
        BidderCertificates = [centre],
        CustodianCertificates = Of(draw),
    };

    /// <summary>
    /// Whether an encrypted file's header belongs to this draw's list of experts and is addressed to the draw's
    /// key-share holders.
    /// </summary>
    public static bool IsHeaderOf(Draw draw, string header) =>
        KeyShareSealedFile.IsFor(header, SealPart.Names, Digest.OfUtf8(draw.Rounds.Record!), Of(draw));

    /// <summary>
    /// Whether a key share matches the holder's two entries (stanzas) in the encrypted file's header.
    /// </summary>
    public static bool IsValidKeyShare(Draw draw, int holder, ReadOnlySpan<byte> keyShare) =>
        KeyShareSealedFile.IsValidKeyShare(draw.Sealed!.Header, holder, keyShare, Of(draw));

    /// <summary>Builds the decryption request from the released key shares.</summary>
    public static OpeningRequest OpeningOf(Draw draw) =>
        KeyShareSealedFile.OpeningOf(Of(draw), draw.Halves.Values.Select(one => KeyValuePair.Create(one.Keeper, one.Half)));
}
