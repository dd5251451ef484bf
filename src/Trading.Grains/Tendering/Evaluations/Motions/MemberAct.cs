using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>The kinds of act that one member of a committee can do alone.</summary>
public enum MemberActKind
{
    /// <summary>A request for a clarification or a confirmation that the bidder has not answered.</summary>
    Request,

    /// <summary>The chair's record that a bidder was absent from its demonstration, or attended it.</summary>
    Demonstration,

    /// <summary>The chair's finding on whether the remaining bids compete.</summary>
    Competition,

    /// <summary>One member's masks on one blind bid.</summary>
    Mask,

    /// <summary>A mask that takes effect only with a majority.</summary>
    MaskProposal,

    /// <summary>One member's credit checks.</summary>
    Credit,

    /// <summary>The chair's end of a negotiation, which left suppliers without a final offer.</summary>
    LastOffers,

    /// <summary>The chair's conduct of the evaluation, including its inaction.</summary>
    Chair,
}

/// <summary>An act of one member, on which the committee can vote.</summary>
/// <param name="Id">The id that <see cref="SupportMotion"/> takes.</param>
/// <param name="Number">The number of the request, the mask or the member's seat; otherwise 0.</param>
/// <param name="Bidder">The bidder concerned; null if there is none or the bid is blind.</param>
public sealed record MemberAct(string Id, MemberActKind Kind, int Number, PartyId? Bidder, string Chinese, string English)
{
    internal EvaluationFinding ToFinding() => new(
        $"act {Id}", FindingWeight.Notice, null, Bidder is { } bidder ? [bidder] : [], EvaluationThresholdIds.PlatformDefault,
        Chinese, English);
}

/// <summary>An act that a majority can still overturn, or a mask that it can still adopt.</summary>
/// <param name="Voters">The seat numbers of the members who have supported the motion.</param>
/// <param name="Reason">The proposer's reason; null without a vote, and for a mask, whose reason may name its bidder.</param>
public sealed record OverturnableAct(MemberAct Act, ImmutableArray<int> Voters, string? Reason);
