using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Draws;
using Trading.Grains.Rounds;
using Trading.Grains.Shell;
using Trading.Proofs.Draws;

namespace Trading.Silo.Experts.Draws;

/// <summary>
/// Remembers whom each sealed draw picked, so that nobody is invited twice to one committee, or to two that sit at the
/// same time. The names stay in memory only (decision 0012), so a restart forgets them.
/// </summary>
internal sealed class DrawnExpertCache
{
    private static readonly TimeSpan KeptAfterMeeting = TimeSpan.FromDays(7);

    private readonly ConcurrentDictionary<DrawId, Entry> _draws = [];

    public void Add(Draw draw, DrawnNames names, DateTimeOffset now)
    {
        foreach (var (id, _) in _draws.Where(one => one.Value.Terms.Meeting < now - KeptAfterMeeting))
        {
            _draws.TryRemove(id, out _);
        }

        _draws[draw.Id] = new(
            draw.Terms!, PreviouslyDrawnExperts.Of(names, draw.Terms!),
            EntriesOf(names));
    }

    /// <summary>Returns a draw's experts and reserves; null if they are not in memory.</summary>
    public PreviouslyDrawnExperts? Find(DrawId draw) => _draws.GetValueOrDefault(draw)?.Experts;

    /// <summary>Returns the expert at a position; null if the list is sealed and no longer in memory.</summary>
    public ExpertEntry? Find(Draw draw, int place) =>
        (draw.Unsealed?.Names is { } names ? EntriesOf(names) : _draws.GetValueOrDefault(draw.Id)?.Persons)
            ?.GetValueOrDefault(place);

    /// <summary>
    /// Returns the positions that are next to be called although another tender's committee expects the same person at
    /// that time. An expert who was already called is left alone, because a cancellation would name only the time.
    /// </summary>
    /// <param name="read">Reads another draw's current state.</param>
    public async Task<ImmutableArray<int>> FindBooked(Draw draw, Func<DrawId, ValueTask<Draw>> read, DateTimeOffset now)
    {
        if (draw is not { Contacts: not null, Terms: { } terms } || _draws.GetValueOrDefault(draw.Id) is not { } own)
        {
            return [];
        }

        // The meeting may have been rescheduled.
        _draws[draw.Id] = own with { Terms = terms };
        var uncalled = draw.Waiting.Where(place => !draw.Reached.Contains(place) && !draw.Tries.ContainsKey(place)).ToList();
        var booked = new HashSet<PartyId>();
        foreach (var (id, other) in _draws.Where(one => SimultaneousCommittees.Clash(terms, one.Value.Terms, now)))
        {
            var isShared = uncalled.Exists(place => other.Experts.Persons.Contains(own.Persons[place].Party));
            if (isShared && await read(id) is { Ended: null } state)
            {
                booked.UnionWith(state.Waiting.Concat(state.Accepted).Select(place => other.Persons[place].Party));
            }
        }

        return [.. uncalled.Where(place => booked.Contains(own.Persons[place].Party))];
    }

    private static ImmutableDictionary<int, ExpertEntry> EntriesOf(DrawnNames names) =>
        names.Names.ToImmutableDictionary(name => name.Index, name => ExpertEntry.Parse(name.Entry));

    /// <param name="Persons">The person at each drawn position.</param>
    private sealed record Entry(DrawTerms Terms, PreviouslyDrawnExperts Experts, ImmutableDictionary<int, ExpertEntry> Persons);
}
