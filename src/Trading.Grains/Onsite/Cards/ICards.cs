using System.Collections.Immutable;
using Trading.Grains.Law;
using Trading.Grains.Notifications;
using Trading.Grains.Shell;

namespace Trading.Grains.Cards;

/// <summary>
/// 提醒与线索: how any part of the centre raises cards and reads them (docs/concepts/cards.md). What was done through it is in its next answer. Lists hold no card that is
/// sealed until an opening, and all others: who shows one asks <see cref="Card.IsOpenTo"/>.
/// </summary>
public interface ICards
{
    /// <summary>The national rows and clocks, with the province's rows.</summary>
    OnsitePack Pack { get; }

    /// <summary>Raises the card <see cref="CardFinding.Id"/>; where that is there, nothing happens and it costs a look-up.</summary>
    /// <returns>Null where the card is there now; else why there is none, such as a day before the order held. Asking again changes nothing in that.</returns>
    Task<Refusal?> Raise(CardFinding finding, CancellationToken cancellation);

    /// <summary>Notes that what a card says was put right; the authority and the pool's keeper are told. Where it was noted, or there is no such card, nothing happens.</summary>
    Task Correct(CardId card, Wording fact, CancellationToken cancellation);

    /// <summary>Notes that a hint stands before its committee now; the first time counts.</summary>
    Task NoteShown(CardId card, CancellationToken cancellation);

    /// <summary>Records that somebody is given a card to read.</summary>
    Task NoteLook(CardId card, Actor viewer, CancellationToken cancellation);

    /// <summary>Null where there is none.</summary>
    Task<Card?> Find(CardId card, CancellationToken cancellation);

    /// <summary>A tender's cards with their whole history, the oldest first.</summary>
    Task<ImmutableArray<Card>> Of(TenderId tender, CancellationToken cancellation);

    /// <summary>Returns the alerts that can be in an inbox, in no order.</summary>
    Task<IReadOnlyCollection<Card>> Active(CancellationToken cancellation);

    /// <summary>Returns the alerts that a person may see in any of these roles, in no order.</summary>
    Task<IReadOnlyCollection<Card>> OpenTo(IReadOnlyCollection<Actor> actors, CancellationToken cancellation);

    /// <summary>Returns the public totals of past quarters.</summary>
    Task<ImmutableArray<CardTotal>> Totals(CancellationToken cancellation);

    /// <summary>Reads the alerts of all tenders, in no order. The cost grows with history.</summary>
    Task<IReadOnlyCollection<Card>> All(CancellationToken cancellation);
}
