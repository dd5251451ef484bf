using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Documents;
using Trading.Grains.Journal;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;
using Trading.Proofs.Records;

namespace Trading.Grains.Auctions;

/// <summary>A bidder applies to take part in the auction (报名).</summary>
/// <param name="Certificate">The bidder's own signing certificate, PEM: all its offers are signed with it.</param>
/// <param name="Papers">
/// The application documents (报名材料): at most <see cref="AuctionBidder.MaxPapers"/> restricted PDF uploads; null for
/// none.
/// </param>
[Act("报名竞买", "Applies to bid, with the certificate that will sign all offers, and previously uploaded documents.")]
[By(Role.Bidder), During(AuctionStage.Announced, AuctionStage.Listing)]
public sealed record ApplyToBid(string Certificate, ImmutableArray<Digest>? Papers = null) : AuctionCommand
{
    /// <summary>The other members of a joint bid; null for a single bidder.</summary>
    public ImmutableArray<BidPartner>? Partners { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var certificate = SignedStatementVerifier.ReadCertificate(Certificate);

        // A joint application can be replaced until all partners have confirmed it.
        var replaced = auction.BidderOf(act.Actor.Party) is { AwaitsPartners: true } own ? own : null;
        if (act.Actor.Party == auction.Terms!.Seller)
        {
            return AuctionRefusal.SellerCannotBid;
        }

        if (replaced is null && auction.HasApplied(act.Actor.Party))
        {
            return AuctionRefusal.BidderAppliedAlready;
        }

        if (act.ReceivedAt >= auction.Moments!.Applications)
        {
            return AuctionRefusal.AuctionApplicationsClosed;
        }

        if (Partners is { } partners && !BidPartner.AreValid(partners, act.Actor.Party, auction.Terms))
        {
            return AuctionRefusal.JointBidInvalid;
        }

        if (auction.Bidders.Count >= RecordLimits.AuctionBidders)
        {
            return AuctionRefusal.AuctionFull;
        }

        if (Papers is { } papers
            && (papers.Length > AuctionBidder.MaxPapers || papers.Distinct().Count() < papers.Length))
        {
            return AuctionRefusal.PapersTooMany;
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

        if (SignedStatementVerifier.BelongsToSuccessor(certificate, act.Actor))
        {
            return SignatureRefusal.SuccessorBidsItself;
        }

        return new BidderApplied(replaced?.Number ?? auction.Bidders.Count + 1, Certificate, Papers)
        {
            At = act.ReceivedAt, By = act.Actor, Partners = Partners,
        };
    }
}

/// <summary>A bidder applied (报名). The event is hidden until the auction ends.</summary>
/// <param name="Certificate">The certificate, in PEM, with which the bidder signs its offers.</param>
/// <param name="Papers">Digests of the attached documents, or null.</param>
[Title("报名竞买", "Bidder applied")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("admissions")]
public sealed record BidderApplied(int Number, string Certificate, ImmutableArray<Digest>? Papers = null) : AuctionEvent, IReferencesDocuments
{
    /// <summary>The other members of a joint bid; null for a single bidder.</summary>
    public ImmutableArray<BidPartner>? Partners { get; init; }

    public IEnumerable<Digest> ReferencedDocuments() => Papers ?? [];

    internal override Auction Evolve(Auction auction) => auction with
    {
        Bidders = auction.Bidders.SetItem(
            Number,
            new AuctionBidder(
                Number,
                By,
                SignedStatementVerifier.ReadCertificate(Certificate))
            {
                AppliedAt = At,
                Papers = Papers ?? [],
                Partners = Partners ?? []
            }),
        Numbers = auction.Numbers.SetItem(By.Party, Number),
    };

    internal override ApplyToBid ToCommand() => new(Certificate, Papers) { Partners = Partners };
}
