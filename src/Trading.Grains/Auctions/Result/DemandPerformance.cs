using Trading.Grains.Acts;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Auctions;

/// <summary>Demands performance (催告), giving a party a final period in which to sign or pay (民法典 第五百六十三条).</summary>
/// <param name="Reason">The reason, which is published: one line of 1 to 500 characters.</param>
/// <param name="Party">
/// The party to which the demand is addressed. If null, it is chosen as in <see cref="RecordDefault"/>: the seller if
/// only the buyer has signed the sale confirmation, and otherwise the buyer.
/// </param>
[Act("催告履行", "Gives a party with an overdue duty a last period before a default can be recorded.")]
[By(Role.Organisation), During(AuctionStage.Sold, AuctionStage.Confirmed)]
public sealed record DemandPerformance(string Reason, PartyId? Party = null) : AuctionCommand
{
    public const int UsualDays = 5;

    public const int MaximumDays = 90;

    /// <summary>The buyer's next duty under the contract. Set by the server; null until a contract is offered.</summary>
    public BuyerDuty? Duty { get; init; }

    internal override Decision<AuctionEvent> Decide(Auction auction, CommandEnvelope<AuctionCommand> act)
    {
        var party = Party ?? SaleDefaultRules.LateParty(auction);
        var until = BeijingDay.EndOf(BeijingDay.Of(act.ReceivedAt).AddDays(auction.Terms!.CureDays ?? UsualDays)).ToUniversalTime();
        return SaleDefaultRules.CheckOverdue(auction, party, Duty, act.ReceivedAt) is { } refusal ? refusal
            : AuctionRules.AcceptIfValidText(
                Reason,
                new PerformanceDemanded(
                    party, Reason, until, auction.Letter.Count == 2, Duty) { At = act.ReceivedAt, By = act.Actor });
    }
}

/// <summary>A party was given a final period in which to sign or pay (催告).</summary>
/// <param name="Until">The exclusive end of the final period in which to sign or pay.</param>
/// <param name="IsAfterLetter">Whether both sides had signed the letter of confirmation.</param>
[Title("催告履行", "Performance demanded")]
[ReplayCheck("letter")]
public sealed record PerformanceDemanded(PartyId Party, string Reason, DateTimeOffset Until, bool IsAfterLetter, BuyerDuty? Duty) : AuctionEvent
{
    internal override Auction Evolve(Auction auction) => auction with { Demands = auction.Demands.RemoveAll(one => one.Party == Party).Add(this) };

    internal override DemandPerformance ToCommand() => new(Reason, Party) { Duty = Duty };
}
