using System.Collections.Immutable;
using Trading.Evaluation;
using Trading.Grains.Shell;

namespace Trading.Grains.Evaluations;

/// <summary>
/// The state of a lot's negotiation or consultation (谈判, 磋商), from the first round to the opened final offers.
/// Every round includes all remaining suppliers, and final offers are revealed only together.
/// </summary>
public sealed record Talks
{
    public ImmutableArray<TalkRound> Rounds { get; init; } = [];

    /// <summary>The confirmed and issued requirement changes, oldest first.</summary>
    public ImmutableArray<NeedsChange> Changes { get; init; } = [];

    /// <summary>
    /// The proposed change that awaits the decision of the purchaser's representative; null if there is none.
    /// </summary>
    public ChangeProposed? Proposed { get; init; }

    /// <summary>
    /// The number of changes to the requirements that have been proposed, whether or not the purchaser's representative
    /// confirmed them.
    /// </summary>
    public int Proposals { get; init; }

    public ImmutableArray<TalksLeft> Left { get; init; } = [];

    /// <summary>The request for final offers; null while the negotiation continues.</summary>
    public LastOffersCalled? Called { get; init; }

    public ImmutableArray<LastOfferSealed> Sealed { get; init; } = [];

    /// <summary>Whether the panel has recorded that the deadline for final offers passed.</summary>
    public bool IsClosed { get; init; }

    /// <summary>The released final offers, hidden from the panel until they are opened.</summary>
    public ImmutableArray<LastOfferReleased> Released { get; init; } = [];

    /// <summary>
    /// The total length of the suspensions during the period in which suppliers reveal their sealed final offers.
    /// </summary>
    public TimeSpan ReleasePaused { get; init; }

    /// <summary>The opening of the final offers; null until then.</summary>
    public LastOffersOpened? Opened { get; init; }

    /// <summary>
    /// Whether fewer suppliers remain than the law requires. The panel reports this, and the procurement ends.
    /// </summary>
    public bool AreTooFew { get; init; }

    /// <summary>Returns a supplier's final offer; null if it has none or the offers are not opened.</summary>
    public Money? OfferOf(PartyId supplier) => Opened?.Offers.FirstOrDefault(one => one.Bidder == supplier)?.Price;

    /// <summary>Returns why a supplier is out of the negotiation; null if it still takes part.</summary>
    public TalkStanding? Out(PartyId supplier)
    {
        if (Left.Any(one => one.Bidder == supplier))
        {
            return TalkStanding.Left;
        }

        if (Called is { } called && !called.Suppliers.Contains(supplier))
        {
            return TalkStanding.NotAsked;
        }

        if (IsClosed && Sealed.All(one => one.Bidder != supplier))
        {
            return TalkStanding.NoOffer;
        }

        if (Opened is not null && OfferOf(supplier) is null)
        {
            return TalkStanding.NotReleased;
        }

        return null;
    }

    /// <summary>
    /// Whether a supplier has responded to the current requirements. Its first response counts if nothing has changed.
    /// </summary>
    internal bool IsCurrent(PartyId supplier) =>
        Changes.IsEmpty || Rounds.Any(round => round.Opened.Changes == Changes.Length && round.ResponseOf(supplier) is not null);

    /// <summary>Returns the suppliers yet to respond in the latest round, regardless of the deadline.</summary>
    internal IEnumerable<PartyId> AwaitedSuppliers() => Called is null && !AreTooFew && Rounds is [.., var round]
        ? round.Opened.Letters.Select(letter => letter.Bidder).Where(supplier => round.ResponseOf(supplier) is null && Out(supplier) is null) : [];

    /// <summary>The number of rounds after which a majority last reopened the negotiation; 0 if it never did.</summary>
    internal int ReopenedAfter { get; private init; }

    /// <summary>Returns to the rounds. Sealed offers are void, because the requirements may change again.</summary>
    internal Talks Reopen() =>
        this with { Called = null, IsClosed = false, Sealed = [], AreTooFew = false, ReopenedAfter = Rounds.Length };

    /// <summary>Whether a supplier still has time to respond.</summary>
    internal bool IsRunning(DateTimeOffset now) => AwaitedSuppliers().Any() && now < Rounds[^1].Opened.Until;

    /// <summary>Resumes after a suspension, restoring the time that suppliers had left.</summary>
    /// <param name="isReleasing">
    /// Whether the suspension interrupted the period in which suppliers reveal their final offers.
    /// </param>
    internal Talks Resume(DateTimeOffset stopped, DateTimeOffset lifted, bool isReleasing) => this with
    {
        Rounds = Rounds is [.. var before, var last] && IsRunning(stopped)
            ? before.Add(last with { Opened = last.Opened with { Until = last.Opened.Until + (lifted - stopped) } }) : Rounds,
        Called = Called?.Until > stopped ? Called with { Until = Called.Until + (lifted - stopped) } : Called,
        ReleasePaused = isReleasing ? ReleasePaused + (lifted - stopped) : ReleasePaused,
    };
}

/// <summary>One round: the panel's message to each supplier, and the responses.</summary>
public sealed record TalkRound(RoundOpened Opened, ImmutableArray<RoundAnswered> Responses)
{
    public RoundAnswered? ResponseOf(PartyId supplier) => Responses.FirstOrDefault(one => one.Bidder == supplier);
}

/// <summary>
/// A material change (实质性变动) to the purchaser's requirements during a negotiation. It is binding once sent to the
/// suppliers.
/// </summary>
/// <param name="Subject">
/// The name of the changed requirement. It is one that the procurement documents allow to be changed.
/// </param>
public sealed record NeedsChange(int Number, string Subject, string Text, DateTimeOffset At);

/// <summary>A supplier's negotiation status.</summary>
public enum TalkStanding
{
    /// <summary>The supplier is taking part.</summary>
    In,

    /// <summary>The panel found the response non-compliant.</summary>
    Rejected,

    /// <summary>The supplier withdrew before its final offer.</summary>
    Left,

    /// <summary>
    /// The supplier did not respond to the changed requirements, so it was not asked for a final offer.
    /// </summary>
    NotAsked,

    /// <summary>The supplier submitted no final offer in time, which counts as withdrawal.</summary>
    NoOffer,

    /// <summary>
    /// The supplier submitted a sealed final offer but did not reveal its price and the secret needed to verify it.
    /// </summary>
    NotReleased,

    /// <summary>The final offer exceeds the budget.</summary>
    AboveBudget,
}

/// <summary>An event of a lot's negotiation.</summary>
public abstract record TalkEvent(LotId Lot) : CommitteeEvent(Lot)
{
    internal sealed override Evaluation Evolve(Evaluation evaluation) => evaluation.Talks is { } talks ? evaluation with { Talks = Evolve(talks) } : evaluation;

    internal abstract Talks Evolve(Talks talks);
}
