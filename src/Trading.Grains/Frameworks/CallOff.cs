using System.Collections.Immutable;
using System.Text.Json.Serialization;
using Trading.Evaluation;
using Trading.Grains.Shell;
using Trading.Proofs.Primitives;

namespace Trading.Grains.Frameworks;

/// <summary>Where a call-off stands.</summary>
public enum CallOffStage
{
    /// <summary>竞价中.</summary>
    Bidding,

    /// <summary>已成交: the result is public, and both sides sign.</summary>
    Awarded,

    /// <summary>已签合同.</summary>
    Signed,

    /// <summary>未成交: nobody offered, or a side ended it for a reason.</summary>
    Ended,

    /// <summary>授予非入围供应商.</summary>
    Outside,
}

/// <summary>第二阶段采购: one purchase under an agreement.</summary>
/// <param name="Number">Counted from 1 in its agreement.</param>
/// <param name="Contact">The purchaser's address and telephone; public (第110号令 35).</param>
public sealed record CallOff(int Number, PartyId Purchaser, LotId Item, int Quantity, string Need, string Contact, DateTimeOffset At)
{
    /// <summary>Null where there was no second round.</summary>
    public SecondRound? Round { get; init; }

    /// <summary>Null before there is a result.</summary>
    public CallOffAward? Award { get; init; }

    /// <summary>In which roles its contract was signed.</summary>
    public ImmutableArray<Role> Signers { get; init; } = [];

    /// <summary>When both had signed; null before.</summary>
    public DateTimeOffset? SignedAt { get; init; }

    /// <summary>Null where it was not ended without a contract.</summary>
    public CallOffEnded? Ended { get; init; }

    /// <summary>Null where it went to an entrant.</summary>
    public BoughtOutside? Outside { get; init; }

    [JsonIgnore]
    public CallOffStage Stage => Outside is not null ? CallOffStage.Outside
        : Ended is not null ? CallOffStage.Ended
        : SignedAt is not null ? CallOffStage.Signed
        : Award is not null ? CallOffStage.Awarded
        : CallOffStage.Bidding;

    /// <summary>成交金额; null before there is a result. The rules keep it within its limit; this does so for a forged record.</summary>
    [JsonIgnore]
    public Money? Amount => Award is { } award ? new Money((long)Int128.Clamp((Int128)award.Price.Fen * Quantity, 0, FrameworkLimits.Price.Fen)) : null;

    /// <summary>What both sides sign; null before there is a result.</summary>
    public CallOffOrder? OrderOf(Framework framework) =>
        Award is { } award ? new CallOffOrder(framework.TermsSm3, Number, Purchaser, award.Supplier, Item, award.Product, Need, Quantity, award.Price) : null;
}

/// <summary>成交结果.</summary>
/// <param name="Price">Of a unit.</param>
public sealed record CallOffAward(PartyId Supplier, string Product, Money Price, DateTimeOffset At);

/// <summary>采购合同 of a call-off: a fixed price for a fixed quantity, on the text that the terms name (第110号令 17, 36).</summary>
public sealed record CallOffOrder(Digest Terms, int Number, PartyId Purchaser, PartyId Supplier, LotId Item, string Product, string Need, int Quantity, Money Price)
{
    /// <summary>What is signed for.</summary>
    public Digest ToDigest() => FrameworkRules.DigestOf(this);
}
