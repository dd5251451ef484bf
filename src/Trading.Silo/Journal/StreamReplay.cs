using Trading.Grains.Journal;
using Trading.Grains.Tenders;

namespace Trading.Silo.Journal;

/// <summary>
/// Rebuilds a grain's state by replaying its event stream. Background jobs use it instead of calling the grain, to
/// avoid activating the grains of finished tenders and other closed cases.
/// </summary>
internal static class StreamReplay
{
    public static ValueTask<TState> Replay<TState, TEvent>(
        this IJournal journal, string kind, string key, Func<string, TState> initial, Func<TState, TEvent, TState> evolve,
        CancellationToken cancellation)
        where TEvent : class =>
        journal.Read(StreamId.Of(kind, key), cancellation: cancellation).Select(EventCodec<TEvent>.Instance.Decode)
            .AggregateAsync(initial(key), evolve, cancellation);

    public static ValueTask<Tender> ReplayTender(this IJournal journal, string key, CancellationToken cancellation) =>
        journal.Replay<Tender, TenderEvent>(TenderGrain.Kind, key, Tender.Initial, Tender.Evolve, cancellation);
}
