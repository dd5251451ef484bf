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
    /// <summary>How long a committee is taken to sit, because a draw states only when it meets.</summary>
    private static readonly TimeSpan SittingTime = TimeSpan.FromHours(4);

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
            names.Names.ToImmutableDictionary(name => name.Index, name => ExpertEntry.Parse(name.Entry).Party));
    }

    /// <summary>Returns a draw's experts and reserves; null if they are not in memory.</summary>
    public PreviouslyDrawnExperts? Find(DrawId draw) => _draws.GetValueOrDefault(draw)?.Experts;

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
        foreach (var (id, other) in _draws.Where(one => Clashes(terms, one.Value.Terms, now)))
        {
            var isShared = uncalled.Exists(place => other.Persons.ContainsValue(own.Persons[place]));
            if (isShared && await read(id) is { Ended: null } state)
            {
                booked.UnionWith(state.Waiting.Concat(state.Accepted).Select(place => other.Persons[place]));
            }
        }

        return [.. uncalled.Where(place => booked.Contains(own.Persons[place]))];
    }

    /// <summary>
    /// The lots of one tender may share their experts. A committee that has already met may have finished.
    /// </summary>
    private static bool Clashes(DrawTerms own, DrawTerms other, DateTimeOffset now) =>
        other.Tender != own.Tender && now < other.Meeting && (other.Meeting - own.Meeting).Duration() < SittingTime;

    /// <param name="Persons">The person at each drawn position.</param>
    private sealed record Entry(DrawTerms Terms, PreviouslyDrawnExperts Experts, ImmutableDictionary<int, PartyId> Persons);
}
