using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>A call-off's stage.</summary>
public enum CallOffStage
{
    /// <summary>Suppliers are making offers in a second round (竞价中).</summary>
    Bidding,

    /// <summary>Awarded (已成交): the result is public, and the contract awaits signing.</summary>
    Awarded,

    /// <summary>Both parties have signed the contract (已签合同).</summary>
    Signed,

    /// <summary>未成交: there were no offers, or a party cancelled.</summary>
    Ended,

    /// <summary>Awarded to a supplier outside the agreement (授予非入围供应商).</summary>
    Outside,
}

/// <summary>第二阶段采购: a call-off, which is one purchase under a framework agreement.</summary>
/// <param name="Number">The call-off's number within the framework agreement, starting at 1.</param>
/// <param name="Contact">The purchaser's address and telephone; public (第110号令 35).</param>
public sealed record CallOff(int Number, PartyId Purchaser, LotId Item, int Quantity, string Need, string Contact, DateTimeOffset At)
{
    /// <summary>The second round of bidding (二次竞价); null if there was none.</summary>
    public SecondRound? Round { get; init; }

    /// <summary>The awarded supplier, product and price; null before the award.</summary>
    public CallOffAward? Award { get; init; }

    /// <summary>The roles (purchaser, supplier) that have signed the call-off's contract.</summary>
    public ImmutableArray<Role> Signers { get; init; } = [];

    /// <summary>When the contract received its second signature; null until both parties have signed.</summary>
    public DateTimeOffset? SignedAt { get; init; }

    /// <summary>The event that ended the call-off without a contract, or null.</summary>
    public CallOffEnded? Ended { get; init; }

    /// <summary>The purchase from a non-admitted supplier; null for an ordinary call-off.</summary>
    public BoughtOutside? Outside { get; init; }

    [JsonIgnore]
    public CallOffStage Stage
    {
        get
        {
            if (Outside is not null)
            {
                return CallOffStage.Outside;
            }

            if (Ended is not null)
            {
                return CallOffStage.Ended;
            }

            if (SignedAt is not null)
            {
                return CallOffStage.Signed;
            }

            if (Award is not null)
            {
                return CallOffStage.Awarded;
            }

            return CallOffStage.Bidding;
        }
    }

    /// <summary>
    /// 成交金额: the awarded unit price times the quantity; null before the award. The result is clamped to
    /// <c>FrameworkLimits.Price</c>. A valid call-off never exceeds that limit, but one read from a forged archive
    /// could.
    /// </summary>
    [JsonIgnore]
    public Money? Amount => Award is { } award ? new Money((long)Int128.Clamp((Int128)award.Price.Fen * Quantity, 0, FrameworkLimits.Price.Fen)) : null;

    /// <summary>Returns the order that both parties sign; null before the award.</summary>
    public CallOffOrder? OrderOf(Framework framework) =>
        Award is { } award ? new CallOffOrder(framework.TermsSm3, Number, Purchaser, award.Supplier, Item, award.Product, Need, Quantity, award.Price) : null;
}

/// <summary>A call-off's result (成交结果): the supplier, product and price.</summary>
/// <param name="Price">The unit price.</param>
public sealed record CallOffAward(PartyId Supplier, string Product, Money Price, DateTimeOffset At);

/// <summary>
/// A call-off's purchase contract (采购合同): a fixed quantity at a fixed price, using the contract text named in the
/// agreement's terms (第110号令 17, 36).
/// </summary>
public sealed record CallOffOrder(
    Digest Terms,
    int Number,
    PartyId Purchaser,
    PartyId Supplier,
    LotId Item,
    string Product,
    string Need,
    int Quantity,
    Money Price)
{
    /// <summary>Returns the digest to sign.</summary>
    public Digest ToDigest() => FrameworkRules.DigestOf(this);
}
