using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;
using Trading.Proofs.Certificates;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Auctions;

/// <summary>An auction bidder (竞买人), identified only by number until the auction ends.</summary>
/// <param name="Number">The bidder number (竞买号), from 1 in the order of application.</param>
/// <param name="By">The bidding party and the certificate of the one person who makes all its offers.</param>
/// <param name="Certificate">
/// The bidder's signing certificate; null only if the journal holds a malformed certificate.
/// </param>
public sealed record AuctionBidder(int Number, Actor By, Certificate? Certificate)
{
    /// <summary>Maximum documents per application.</summary>
    public const int MaxPapers = 20;

    public DateTimeOffset AppliedAt { get; init; }

    /// <summary>The bidder's previous signing certificates.</summary>
    public ImmutableArray<Certificate> Before { get; init; } = [];

    /// <summary>The digests of the application documents (报名材料), which only reception staff can read.</summary>
    public ImmutableArray<Digest> Papers { get; init; } = [];

    /// <summary>The frozen deposit; null before admission and after disqualification.</summary>
    public FrozenDeposit? Deposit { get; init; }

    /// <summary>The disqualification reason, or null.</summary>
    public string? TurnedAway { get; init; }

    /// <summary>When the bidder was last rejected or disqualified, even if it was admitted later; or null.</summary>
    public DateTimeOffset? TurnedAwayAt { get; init; }

    /// <summary>Whether the bidder has made an offer.</summary>
    public bool HasOffered { get; init; }

    /// <summary>The position of the bidder's first valid offer in the offer history, or null.</summary>
    public long? FirstOffer { get; init; }

    /// <summary>The other members, if the bidder applied for a joint bid.</summary>
    public ImmutableArray<BidPartner> Partners { get; init; } = [];

    /// <summary>The partners that have confirmed their part in the joint bid.</summary>
    public ImmutableArray<PartyId> Joined { get; init; } = [];

    public bool AwaitsPartners => Joined.Length < Partners.Length;

    /// <summary>Whether the bidder is admitted and may make offers.</summary>
    public bool IsAdmitted => Deposit is not null;

    /// <summary>Whether the bidder's deposit is a guarantee that is no longer valid at a time.</summary>
    public bool IsGuaranteeExpiredAt(DateTimeOffset time) => Deposit?.GuaranteeUntil < BeijingDay.Of(time);

    /// <summary>Whether the bidder's deposit is a guarantee that does not outlast the auction's last day.</summary>
    public bool NeedsRenewal(AuctionMoments moments) => IsGuaranteeExpiredAt(moments.End.AddDays(1));
}
