using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>
/// 谈判, 磋商 of one lot, from the first round to the opened last offers. Its invariants: every round goes to all who remain, and no last offer is shown
/// before all are.
/// </summary>
public sealed record Talks
{
    public ImmutableArray<TalkRound> Rounds { get; init; } = [];

    /// <summary>The changes of the purchaser's needs that were confirmed and told, in their order.</summary>
    public ImmutableArray<NeedsChange> Changes { get; init; } = [];

    /// <summary>The change that waits for the purchaser's representative; null where none does.</summary>
    public ChangeProposed? Proposed { get; init; }

    /// <summary>How many were proposed, confirmed or not.</summary>
    public int Proposals { get; init; }

    public ImmutableArray<TalksLeft> Left { get; init; } = [];

    /// <summary>Null while the group talks.</summary>
    public LastOffersCalled? Called { get; init; }

    public ImmutableArray<LastOfferSealed> Sealed { get; init; } = [];

    /// <summary>Whether the group has noted that the hour is over.</summary>
    public bool IsClosed { get; init; }

    /// <summary>No view shows them before they are opened.</summary>
    public ImmutableArray<LastOfferReleased> Released { get; init; } = [];

    /// <summary>For how long the time to release stood still.</summary>
    public TimeSpan ReleasePaused { get; init; }

    /// <summary>Null before.</summary>
    public LastOffersOpened? Opened { get; init; }

    /// <summary>Whether fewer remain than the law asks for: the group reports that, and the procurement ends.</summary>
    public bool AreTooFew { get; init; }

    /// <summary>The last offer of a supplier, once all are opened; null before, and where it has none.</summary>
    public Money? OfferOf(PartyId supplier) => Opened?.Offers.FirstOrDefault(one => one.Bidder == supplier)?.Price;

    /// <summary>Why the talks have left a supplier behind; null while they have not.</summary>
    public TalkStanding? Out(PartyId supplier) =>
        Left.Any(one => one.Bidder == supplier) ? TalkStanding.Left
        : Called is { } called && !called.Suppliers.Contains(supplier) ? TalkStanding.NotAsked
        : IsClosed && Sealed.All(one => one.Bidder != supplier) ? TalkStanding.NoOffer
        : Opened is not null && OfferOf(supplier) is null ? TalkStanding.NotReleased
        : null;

    /// <summary>Whether a supplier has responded to the needs as they are now; its first response does while nothing was changed.</summary>
    internal bool IsCurrent(PartyId supplier) =>
        Changes.IsEmpty || Rounds.Any(round => round.Opened.Changes == Changes.Length && round.ResponseOf(supplier) is not null);

    /// <summary>Who may still respond in the last round, whatever the time.</summary>
    internal IEnumerable<PartyId> Awaited() => Called is null && !AreTooFew && Rounds is [.., var round]
        ? round.Opened.Letters.Select(letter => letter.Bidder).Where(supplier => round.ResponseOf(supplier) is null && Out(supplier) is null) : [];

    /// <summary>Whether somebody has still time to respond.</summary>
    internal bool IsRunning(DateTimeOffset now) => Awaited().Any() && now < Rounds[^1].Opened.Until;

    /// <summary>The talks as they go on after a stop: suppliers have the time again that was left.</summary>
    /// <param name="isReleasing">Whether last offers were being released.</param>
    internal Talks Resume(DateTimeOffset stopped, DateTimeOffset lifted, bool isReleasing) => this with
    {
        Rounds = Rounds is [.. var before, var last] && IsRunning(stopped)
            ? before.Add(last with { Opened = last.Opened with { Until = last.Opened.Until + (lifted - stopped) } }) : Rounds,
        Called = Called?.Until > stopped ? Called with { Until = Called.Until + (lifted - stopped) } : Called,
        ReleasePaused = isReleasing ? ReleasePaused + (lifted - stopped) : ReleasePaused,
    };
}

/// <summary>One round: what the group said to each supplier, and what came back.</summary>
public sealed record TalkRound(RoundOpened Opened, ImmutableArray<RoundAnswered> Responses)
{
    public RoundAnswered? ResponseOf(PartyId supplier) => Responses.FirstOrDefault(one => one.Bidder == supplier);
}

/// <summary>实质性变动: part of the documents from when it was told.</summary>
/// <param name="Subject">As the documents named it among what may change.</param>
public sealed record NeedsChange(int Number, string Subject, string Text, DateTimeOffset At);

/// <summary>Where a supplier stands in the talks.</summary>
public enum TalkStanding
{
    /// <summary>It takes part.</summary>
    In,

    /// <summary>The group found that its response does not conform.</summary>
    Rejected,

    /// <summary>It left before its last offer.</summary>
    Left,

    /// <summary>It was asked for no last offer: it had not responded to the needs as they were changed.</summary>
    NotAsked,

    /// <summary>It sealed no last offer in time, which counts as leaving.</summary>
    NoOffer,

    /// <summary>It did not release what it had sealed.</summary>
    NotReleased,

    /// <summary>Its last offer is above the budget.</summary>
    AboveBudget,
}

/// <summary>What changes the talks of a lot.</summary>
public abstract record TalkEvent(LotId Lot) : CommitteeEvent(Lot)
{
    internal sealed override Evaluation Evolve(Evaluation evaluation) => evaluation.Talks is { } talks ? evaluation with { Talks = Evolve(talks) } : evaluation;

    internal abstract Talks Evolve(Talks talks);
}
