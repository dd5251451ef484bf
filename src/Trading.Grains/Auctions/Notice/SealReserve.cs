using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Sealing;

namespace Trading.Grains.Auctions;

/// <summary>
/// The seller submits its encrypted reserve price (密封底价). No offer is accepted until then, so that offers cannot
/// influence the reserve.
/// </summary>
/// <param name="Certificate">
/// The PEM certificate with which the seller signed the reserve price statement (reserve/1).
/// </param>
[Act("密封底价", "The seller seals its reserve price (reserve/1).")]
[By(Role.Tenderee, Role.Agency), During(AuctionStage.Announced, AuctionStage.Listing)]
public sealed record SealReserve(SealedPrice Price, string Certificate) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var certificate = SignedStatementVerifier.ReadCertificate(Certificate);
        if (!auction.Terms!.HasReserve)
        {
            return AuctionRefusal.ReserveNotAsked;
        }

        if (auction.Sealed.Reserve is not null)
        {
            return AuctionRefusal.PriceSealedAlready;
        }

        if (certificate is null)
        {
            return SignatureRefusal.CertificateMalformed;
        }

        if (certificate.Id != act.Actor.Certificate)
        {
            return SignatureRefusal.CertificateNotActors;
        }

        if (SignedStatementVerifier.CheckHolder(certificate, act.Actor, CertificateUsage.Sign, act.ReceivedAt)
            is { } wrongHolder)
        {
            return wrongHolder;
        }

        if (AuctionKeyShareHolders.Check(auction, SealPart.Reserve, act.Actor.Party, Price) is { } refusal)
        {
            return refusal;
        }

        return new ReserveSealed(Price, Certificate) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>The seller sealed its reserve price (密封底价). Only its existence is public.</summary>
/// <param name="Certificate">
/// The PEM certificate with which the seller signed the reserve price statement (reserve/1).
/// </param>
[Title("密封底价", "Reserve price sealed")]
[ReplayCheck("sealed")]
public sealed record ReserveSealed(SealedPrice Price, string Certificate) : AuctionEvent, IReferencesDocuments
{
    public IEnumerable<Digest> ReferencedDocuments() => [Price.File];

    internal override Auction Evolve(Auction auction) => auction with { Sealed = auction.Sealed with { Reserve = this } };

    internal override SealReserve ToCommand() => new(Price, Certificate);
}
