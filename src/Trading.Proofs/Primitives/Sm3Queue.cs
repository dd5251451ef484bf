namespace Trading.Proofs.Primitives;

/// <summary>
/// Where long pieces of different messages meet, so that they are hashed side by side (<see cref="Sm3Lanes"/>). Nobody waits for company: what has
/// gathered is hashed as soon as a thread has nothing older to do. So lanes fill when the machine is busy, which is when it counts.
/// </summary>
internal static class Sm3Queue
{
    /// <summary>A shorter piece is hashed sooner than handed over.</summary>
    public const int Shortest = 128 * 1024;

    private static readonly Lock Gate = new();
    private static Gathering gathering = new();

    public static Task Append(Sm3Hasher hasher, ReadOnlyMemory<byte> piece)
    {
        lock (Gate)
        {
            var joined = gathering;
            var done = joined.Add(hasher, piece);
            if (joined.Count == 1)
            {
                ThreadPool.UnsafeQueueUserWorkItem(joined, preferLocal: false);
            }
            else if (joined.Count == Sm3Lanes.Count)
            {
                gathering = new Gathering();
            }

            return done;
        }
    }

    private sealed class Gathering : IThreadPoolWorkItem
    {
        private readonly List<(Sm3Hasher Hasher, ReadOnlyMemory<byte> Piece)> _pieces = [];
        private readonly List<TaskCompletionSource> _waiting = [];

        public int Count => _pieces.Count;

        public Task Add(Sm3Hasher hasher, ReadOnlyMemory<byte> piece)
        {
            _pieces.Add((hasher, piece));
            _waiting.Add(new TaskCompletionSource());
            return _waiting[^1].Task;
        }

        public void Execute()
        {
            lock (Gate)
            {
                gathering = gathering == this ? new Gathering() : gathering;
            }

            Sm3Lanes.Append([.. _pieces]);

            // In the common queue, where each comes before the gathering that its next piece joins.
            _waiting.ForEach(one => ThreadPool.UnsafeQueueUserWorkItem(static done => done.SetResult(), one, preferLocal: false));
        }
    }
}
