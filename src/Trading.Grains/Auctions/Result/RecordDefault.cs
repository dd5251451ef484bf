using Trading.Grains.Acts;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>
/// Records a default (记录违约), which voids the sale because a party failed to sign in time, pay or sell. The reason is
/// one line of 1 to 500 characters.
/// </summary>
/// <param name="Party">
/// The defaulting party. If null, it is the seller if only the buyer has signed the sale confirmation, and otherwise
/// the buyer.
/// </param>
[Act("记录违约", "Records a missed signing or payment deadline; the sale is void, and a defaulting buyer forfeits its deposit.", IsFinal = true)]
[By(Role.Organisation), During(AuctionStage.Sold, AuctionStage.Confirmed)]
public sealed record RecordDefault(string Reason, PartyId? Party = null) : AuctionCommand
{
    /// <summary>
    /// The buyer's next payment due. The server sets it once the buyer has signed the contract; otherwise null.
    /// </summary>
    public BuyerDuty? Duty { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var party = Party ?? SaleDefaultRules.LateParty(auction);
        var demand = SaleDefaultRules.DemandOf(auction, party, Duty);
        return SaleDefaultRules.CheckOverdue(auction, party, Duty, act.ReceivedAt) is { } refusal ? refusal
            : (demand is null ? auction.Terms!.CureDays is not null : act.ReceivedAt < demand.Until) ? AuctionRefusal.DefaultNeedsDemand
            : AuctionRules.AcceptIfValidText(Reason, new DefaultRecorded(party, Reason)
            {
                At = act.ReceivedAt, By = act.Actor, Duty = Duty, IsWithoutDemand = demand is null && auction.RulesAtAnnouncement.RecordsMissingDemand ? true : null,
            });
    }
}

/// <summary>A party defaulted (违约), and the sale fell through.</summary>
/// <param name="Party">The defaulting party.</param>
[Title("记录违约", "Default recorded")]
public sealed record DefaultRecorded(PartyId Party, string Reason) : AuctionEvent
{
    /// <summary>
    /// The payment that the buyer failed to make on time. Set only if the buyer had signed the contract.
    /// </summary>
    public BuyerDuty? Duty { get; init; }

    /// <summary>
    /// True if the party was declared in default without first receiving a formal demand to sign or pay; otherwise
    /// null.
    /// </summary>
    public bool? IsWithoutDemand { get; init; }

    internal override Auction Evolve(Auction auction) => auction with { Default = this };

    internal override RecordDefault ToCommand() => new(Reason, Party) { Duty = Duty };
}
