using System.Collections.Immutable;
using Trading.Grains.Draws;
using Trading.Grains.Journal;
using Trading.Grains.Parties;
using Trading.Grains.Shell;
using Trading.Grains.Tenders;

namespace Trading.Silo.Draws;

/// <summary>Who of the drawn cannot take the seat, as it comes out once lists and bids are open, and leaves it to the next reserve.</summary>
internal static class Vacancies
{
    /// <summary>The places to vacate now, each with the reason; none while the list is sealed.</summary>
    /// <param name="before">Whom earlier draws gave of which the machine knew nothing when the pool was frozen.</param>
    /// <param name="parties">Say who is of one group: whoever works for a bidder's parent, sister or subsidiary is recused too.</param>
    public static async Task<ImmutableArray<NoteAnswer>> Of(
        Draw draw, DrawnBefore before, IJournal journal, IConsistentQuery<IParties> parties, CancellationToken cancellation)
    {
        if (draw is not { Unsealed.Names: { } names, Terms: { } terms })
        {
            return [];
        }

        var companies = await parties.Read(cancellation);
        var bidders = ((await LotOf(terms, journal, cancellation)) is { Opening: not null } lot ? Consortia.Companies(lot) : []).SelectMany(bidder => companies.GroupOf(bidder)).ToHashSet();
        SeatAnswer? Against(ExpertEntry entry) =>
            entry.Employer is { } employer && bidders.Contains(employer) ? SeatAnswer.Recused
            : before.Has(entry, terms) ? SeatAnswer.DrawnBefore
            : null;
        return
        [
            .. from name in names.Names
               where draw.Called.Contains(name.Index) && draw.Answers.GetValueOrDefault(name.Index)?.Answer is null or SeatAnswer.Accepts
               let answer = Against(ExpertEntry.Parse(name.Entry))
               where answer is not null
               select new NoteAnswer(name.Index, answer.Value),
        ];
    }

    /// <summary>
    /// The lot as the journal has it: the beginning of its opening wakes the machine once, and the tender's own view may be a moment behind it.
    /// </summary>
    private static async Task<Lot?> LotOf(DrawTerms terms, IJournal journal, CancellationToken cancellation)
    {
        var tender = await journal.Read(StreamId.Of(TenderGrain.Kind, terms.Tender.Value), cancellation: cancellation)
            .Select(EventCodec<TenderEvent>.Instance.Decode).AggregateAsync(Tender.Initial(terms.Tender.Value), Tender.Evolve, cancellation);
        return tender.Lots.GetValueOrDefault(terms.Lot);
    }
}
