using Trading.Grains.Shell;

namespace Trading.Silo.Documents;

/// <summary>
/// Places for chunks while they arrive, each of which takes memory for as long as its line is slow. A party that sends many waits for its own,
/// so that it cannot take the places of the others.
/// </summary>
internal sealed class ArrivingChunks(int most)
{
    /// <summary>Chunks of one party at once.</summary>
    public const int OfParty = 8;

    private readonly Turns _parties = new(OfParty);
    private int _count;

    /// <exception cref="GrainBusyException">All places are taken; nothing of the chunk was read.</exception>
    public async Task<Place> Enter(PartyId owner, CancellationToken cancellation)
    {
        var place = new Place(this, await _parties.Take(owner.Value, cancellation).ConfigureAwait(false));
        if (Interlocked.Increment(ref _count) > most)
        {
            place.Dispose();
            throw new GrainBusyException($"{most} chunks are arriving. Nothing was begun: send the same again.");
        }

        return place;
    }

    internal readonly struct Place(ArrivingChunks chunks, Turns.Turn turn) : IDisposable
    {
        public void Dispose()
        {
            Interlocked.Decrement(ref chunks._count);
            turn.Dispose();
        }
    }
}
