using Trading.Evaluation;

namespace Trading.Grains.Tests.SingleParticipant;

internal enum DepositFate
{
    Held,
    Refunded,
    Forfeited,

    /// <summary>Set off against the price, or turned into a performance bond.</summary>
    Applied,

    /// <summary>Paid to somebody who had no right to it, or in the wrong amount.</summary>
    Misdirected,
}

/// <summary>A bidder that may win, with its price.</summary>
internal sealed record Place(Participant Bidder, Money Price);

/// <summary>The right outcome of a lot, stated without the procedure's rules.</summary>
/// <param name="Ranking">The bidders that may win, best first.</param>
internal sealed record Facts(IReadOnlyList<Place> Ranking)
{
    /// <summary>Whether the law forfeits the deposit of a winner that walks away.</summary>
    public bool ForfeitsOnDefault { get; init; }

    /// <summary>Whether the winner pays, so that its deposit may count towards the price.</summary>
    public bool WinnerPays { get; init; }

    /// <summary>The other rankings that the deviant's own price, scores or choice lawfully give.</summary>
    public IReadOnlyList<IReadOnlyList<Place>> Alternatives { get; init; } = [];

    /// <summary>The bidders that a ruling of the deviating supervisor named.</summary>
    public IReadOnlyList<Participant> RuledOut { get; init; } = [];

    /// <summary>The bidders that came first in another lot, if a bidder may win only one.</summary>
    public IReadOnlyList<Participant> FirstElsewhere { get; init; } = [];

    /// <summary>Whether a bidder that comes first in this lot and another keeps the other.</summary>
    public bool IsDecidedLater { get; init; }

    /// <summary>The names that the shortlist or the drawn committee must have; null if there is none.</summary>
    public IReadOnlyList<string>? List { get; init; }
}

/// <summary>What has happened to the winner, the price and the deposits.</summary>
/// <param name="Winner">The bidder whose award or sale stands, if any.</param>
internal sealed record Outcome(Participant? Winner, Money? Price)
{
    /// <summary>Everybody who was awarded the contract at some time.</summary>
    public IReadOnlyList<Participant> Awardees { get; init; } = [];

    public IReadOnlyList<(Participant Bidder, DepositFate Fate)> Deposits { get; init; } = [];

    /// <summary>The names on the shortlist or the drawn committee; null if there is none.</summary>
    public IReadOnlyList<string>? List { get; init; }

    /// <summary>
    /// The lawful acts that the supervisor must hear of: a disqualification, a direct appointment, or a call that
    /// displaced an expert.
    /// </summary>
    public IReadOnlyList<string> Reportable { get; init; } = [];

    /// <summary>Whether an award rests on a report that no majority of the committee signed without dissent.</summary>
    public bool LacksSignatures { get; init; }

    /// <summary>Whether the winner has also won a lot that excludes this one.</summary>
    public bool WinsTwice { get; init; }

    /// <summary>The part of the price that counts as paid although it was not.</summary>
    public Money Unpaid { get; init; }
}
