using System.Collections.Immutable;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Auctions;

/// <summary>
/// The two key-share holders for an auction's sealed prices: the centre and the supervisor. Decrypting a price needs
/// both their key shares, and nothing from the party that sealed it.
/// </summary>
public static class AuctionKeyShareHolders
{
    /// <summary>The holders' roles, numbered from 1.</summary>
    public static readonly ImmutableArray<Role> Roles = KeyShareSealedFile.Keepers;

    private const string Lot = "1";

    /// <summary>Returns the holders' encryption certificates, in key share order.</summary>
    public static ImmutableArray<Certificate> Of(AuctionTerms terms) => [.. (terms.Keepers ?? []).Select(Certificate.FromPem)];

    /// <summary>Builds the request that seals a price.</summary>
    /// <param name="part">
    /// The kind of price: <see cref="SealPart.Reserve"/> for the reserve price, or <see cref="SealPart.Price"/> for a
    /// final offer.
    /// </param>
    /// <param name="party">The sealing party.</param>
    /// <param name="own">The sealing party's own encryption certificate, which is named in the sealed file.</param>
    public static SealRequest RequestOf(AuctionId auction, AuctionTerms terms, SealPart part, PartyId party, Certificate own) => new()
    {
        Tender = auction.Value,
        Lot = Lot,
        Part = part,
        Bidder = party.Value,
        Version = 1,
        Opening = terms.ToDigest(),
        Release = SealRelease.Escrow,
        Threshold = Roles.Length,
        BidderCertificates = [own],
        CustodianCertificates = Of(terms),
    };

    /// <summary>
    /// Whether an encrypted file's header identifies it as this party's price in this auction, encrypted for the
    /// auction's key-share holders.
    /// </summary>
    internal static bool IsOf(Auction auction, SealPart part, PartyId party, string? header) =>
        header is not null
        && KeyShareSealedFile.IsFor(header, part, auction.Terms!.ToDigest(), Of(auction.Terms))
        && KeyShareSealedFile.Read(header)!.Meta is var meta && meta.Tender == auction.Id.Value && meta.Lot == Lot && meta.Bidder == party.Value;

    /// <summary>
    /// Checks that the encrypted price belongs to this party and auction, and was encrypted for the auction's two
    /// key-share holders. Returns a refusal if not.
    /// </summary>
    internal static Refusal? Check(Auction auction, SealPart part, PartyId party, SealedPrice? price) =>
        IsOf(auction, part, party, price?.Header) ? null : AuctionRefusal.SealedPriceWrong;

    /// <summary>Builds the request that decrypts one price.</summary>
    /// <param name="index">The zero-based index among all sealed prices.</param>
    public static OpeningRequest OpeningOf(Auction auction, int index) => KeyShareSealedFile.OpeningOf(
        Of(auction.Terms!), auction.Sealed.Halves.Values.Select(one => KeyValuePair.Create(one.Keeper, (string?)one.Halves[index])));

    /// <summary>
    /// Whether the list holds exactly two distinct encryption certificates, one for each key-share holder.
    /// </summary>
    internal static bool AreValidHolders(ImmutableArray<string> certificates) =>
        !certificates.IsDefault && certificates.Length == Roles.Length
        && certificates.Select(SignedStatementVerifier.ReadCertificate)
            .Where(one => one?.Usage.HasFlag(CertificateUsage.Encrypt) == true)
            .DistinctBy(one => one!.Id)
            .Count() == Roles.Length;
}
