using System.Collections.Concurrent;
using System.Collections.Immutable;
using Trading.Grains.Auctions;
using Trading.Grains.Shell;

namespace Trading.Web.Tests.Auctions;

/// <summary>One call of a client as the client saw it.</summary>
/// <param name="Begun">Its place among all beginnings and ends of the history.</param>
/// <param name="Ended">The same of its end; the largest number where its fate was never learned.</param>
/// <param name="Act">What was sent; null where the room was read.</param>
/// <param name="Answer"><c>accepted</c>, the refusal's code, or what was read; null where it is not known.</param>
internal sealed record HistoryCall(int Begun, int Ended, Act<AuctionCommand>? Act, string? Answer);

/// <summary>
/// What several clients did to one auction at the same time. It is linearizable where the calls can be put into one order, each between its
/// beginning and its end, in which the rules give every answer that was given. Each act is judged by one time that the centre's clock showed
/// during its call, and in the order of these times.
/// </summary>
internal sealed class OfferHistory(Auction begin, DateTimeOffset now)
{
    public const string Accepted = "accepted";

    private readonly ConcurrentQueue<HistoryCall> _calls = [];

    /// <summary>What the clock showed, in order: each time came into force between two places.</summary>
    private readonly ConcurrentQueue<(int Begun, int Ended, DateTimeOffset At)> _times = new([(0, 0, now)]);

    private int _place;

    public ImmutableArray<HistoryCall> Calls => [.. _calls];

    /// <summary>The next place among all beginnings and ends.</summary>
    public int Next() => Interlocked.Increment(ref _place);

    /// <summary>Makes a call and notes what the client learned of it.</summary>
    public async Task<string?> Note(Act<AuctionCommand>? act, Func<Task<string?>> call)
    {
        var begun = Next();
        var answer = await call();
        _calls.Enqueue(new HistoryCall(begun, answer is null ? int.MaxValue : Next(), act, answer));
        return answer;
    }

    /// <summary>The clock was moved, from a place until now.</summary>
    public void Pass(int begun, DateTimeOffset to) => _times.Enqueue((begun, Next(), to));

    /// <summary>The centre died after a place: the next one may give back the time that this took.</summary>
    public void Die(int begun, Act<AuctionCommand> interruption) => _calls.Enqueue(new HistoryCall(begun, int.MaxValue, interruption, null));

    /// <summary>An order in which the rules give the same answers; null where there is none.</summary>
    public ImmutableArray<HistoryCall>? Order()
    {
        var calls = Calls;
        var times = calls.Select(TimesOf).ToArray();
        Assert.True(calls.Length <= 64, "A history has at most 64 calls.");
        var seen = new HashSet<(ulong, long, int, DateTimeOffset?, DateTimeOffset?, DateTimeOffset?, DateTimeOffset)>();
        return Search(begin, now, 0, []);

        ImmutableArray<HistoryCall>? Search(Auction state, DateTimeOffset last, ulong done, ImmutableStack<HistoryCall> before)
        {
            var left = Enumerable.Range(0, calls.Length).Where(i => (done & 1UL << i) == 0).ToList();
            if (left.TrueForAll(i => calls[i].Answer is null))
            {
                return [.. before.Reverse()];
            }

            // Two ways to the same state with the same calls left go on alike.
            if (!seen.Add((done, state.Top?.Height ?? 0, state.Top?.Number ?? 0, state.Moments?.End, state.Paused?.At, state.GoesOnAt, last)))
            {
                return null;
            }

            var firstEnd = left.Min(i => calls[i].Ended);
            foreach (var i in left.Where(i => calls[i].Begun < firstEnd))
            {
                // Who only reads may see a state that is older than the time: it holds up nobody's act.
                foreach (var at in times[i].Where(at => calls[i].Act is null || at >= last))
                {
                    var (answer, after) = Apply(state, calls[i].Act, at);
                    if ((calls[i].Answer is null || calls[i].Answer == answer)
                        && Search(after, calls[i].Act is null ? last : at, done | 1UL << i, before.Push(calls[i])) is { } order)
                    {
                        return order;
                    }
                }
            }

            return null;
        }
    }

    /// <summary>What a reader learns: the price and, while the timer runs, when it ends.</summary>
    public static string Seen(AuctionRoom? room) => $"{room?.Height} {room?.Top?.Price} {(room?.Stage == AuctionStage.Bidding ? room.Until : null):O}";

    /// <summary>All that the clock may have shown while a call was under way.</summary>
    private DateTimeOffset[] TimesOf(HistoryCall call)
    {
        var times = _times.ToArray();
        return [.. times.Where((time, i) => time.Begun < call.Ended && (i + 1 == times.Length || times[i + 1].Ended > call.Begun)).Select(time => time.At)];
    }

    private static (string Answer, Auction After) Apply(Auction state, Act<AuctionCommand>? act, DateTimeOffset at) =>
        act is null ? (Seen(AuctionRoom.Of(state, at)), state)
        : AuctionRules.Decide(state, act with { ReceivedAt = at }) switch
        {
            Decision<AuctionEvent>.Accepted accepted => (Accepted, accepted.Events.Aggregate(state, AuctionRules.Evolve)),
            Decision<AuctionEvent>.Refused refused => (refused.Refusal.Code, state),
            _ => throw new InvalidOperationException("The rules decided nothing."),
        };
}
