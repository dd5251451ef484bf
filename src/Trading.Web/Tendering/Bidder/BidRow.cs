using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Web.Bidder;

/// <summary>One lot as its possible bidder sees it: the notice, the own bid, and the one thing to do next.</summary>
internal sealed record BidRow(LotRow Notice, OwnBid? Own, bool MustRelease, bool MustConfirm)
{
    /// <summary>Whether the own party asked or objected to something of its tender.</summary>
    public bool HasEnquired { get; init; }

    /// <summary>Whether its committee asked something of the own party, answered or not.</summary>
    public bool WasAsked { get; init; }

    /// <summary>The deadline of an unanswered clarification request, or null.</summary>
    public DateTimeOffset? AnswerDue { get; init; }

    /// <summary>Whether a group has the own response before it, to talk about.</summary>
    public bool HasTalks { get; init; }

    /// <summary>What became of it; null before the result, and where nothing was handed in.</summary>
    public OwnOutcome? Outcome { get; init; }

    /// <summary>The number of the latest withdrawal of an award to this bidder, or null.</summary>
    public int? WithdrawnAward { get; init; }

    /// <summary>Where its rank comes from, step by step; of a bid without one, why it has none.</summary>
    public string Reasons(PartyId party) => Outcome?.Rank is null ? $"{Address}/results" : $"{Address}/scores#{party}";

    public string Address => $"/tenders/{Notice.Tender}/lots/{Notice.Lot}";

    /// <summary>Whether a bid of the own party counts now.</summary>
    public bool IsLive => Own is { IsWithdrawn: false };

    /// <summary>Whether bids are taken: the list compares the deadline with the moment it was asked for.</summary>
    public bool IsOpen => Notice.State == NoticeState.Bidding;

    /// <summary>Whether there is a room to look into: bidding ended, and not for want of bids.</summary>
    public bool HasRoom => Notice.State is not (NoticeState.Bidding or NoticeState.Failed);
}
