using System.Collections.Immutable;
using Trading.Grains.Acts;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Signatures;
using Trading.Proofs.Certificates;

namespace Trading.Grains.Auctions;

/// <summary>
/// A bidder switches to a new signing certificate (出示新证书): a renewed one, one for a replacement key, or one of the
/// company that succeeded the bidder. Its earlier offers remain valid.
/// </summary>
/// <param name="Certificate">The new signing certificate, PEM.</param>
[Act("出示新证书", "Switches to a renewed certificate or a successor key for all further offers.")]
[By(Role.Bidder)]
public sealed record PresentCertificate(string Certificate) : AuctionCommand
{
    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var bidder = auction.BidderOf(act.Actor.Party);
        var certificate = SignedStatementVerifier.ReadCertificate(Certificate);
        if (bidder is null)
        {
            return AuctionRefusal.BidderUnknown;
        }

        var isHolderOrSuccessor = act.Actor.Is(bidder.By.Certificate)
            || (certificate is not null && SignedStatementVerifier.BelongsToSuccessor(certificate, act.Actor));
        if (!isHolderOrSuccessor)
        {
            return AuctionRefusal.OfferByAnotherKey;
        }

        if (bidder.Before.Length >= PartyCertificate.RenewalLimit)
        {
            return PartyRefusal.TooManyCertificates.With("limit", PartyCertificate.RenewalLimit);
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
            is { } refusal)
        {
            return refusal;
        }

        var isPresentedAlready = certificate.Equals(bidder.Certificate);
        if (isPresentedAlready)
        {
            return ImmutableArray<AuctionEvent>.Empty;
        }

        return new CertificatePresented(bidder.Number, Certificate) { At = act.ReceivedAt, By = act.Actor };
    }
}

/// <summary>A bidder presented a new certificate (出示新证书). The event is hidden until the auction ends.</summary>
/// <param name="Certificate">The new signing certificate, PEM.</param>
[Title("出示新证书", "New certificate presented")]
[Visible(Visibility.AtOpening)]
[ReplayCheck("admissions")]
public sealed record CertificatePresented(int Number, string Certificate) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) => auction.With(Number, bidder => bidder with
    {
        By = By, Certificate = SignedStatementVerifier.ReadCertificate(Certificate),
        Before = bidder.Certificate is { } before ? bidder.Before.Add(before) : bidder.Before,
    });

    internal override PresentCertificate ToCommand() => new(Certificate);
}
