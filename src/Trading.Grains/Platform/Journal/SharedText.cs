using System.Collections.Concurrent;
using Trading.Proofs.Records;

namespace Trading.Grains.Journal;

/// <summary>
/// Interns long texts, such as certificates and sealed headers, which a grain and its read models would otherwise each
/// hold. Unlike <see cref="string.Intern"/>, it forgets a text that nothing else uses.
/// </summary>
internal static class SharedText
{
    /// <summary>The number of additions after which the entries of collected texts are removed.</summary>
    internal const int SweepInterval = 16_384;

    private static readonly ConcurrentDictionary<int, WeakReference<object>> ByHash = [];

    private static long _additions;

    internal static int Count => ByHash.Count;

    public static SignedText Of(SignedText signed) => signed with { Text = Of(signed.Text) };

    public static string Of(string text) => Intern(text);

    public static Utf8Text Of(Utf8Text text) => Intern(text);

    private static T Intern<T>(T text)
        where T : class
    {
        var hash = text.GetHashCode();
        if (ByHash.TryGetValue(hash, out var entry) && entry.TryGetTarget(out var known) && text.Equals(known))
        {
            return (T)known;
        }

        // A race or a hash collision only leaves a second copy.
        ByHash[hash] = new WeakReference<object>(text);
        if (Interlocked.Increment(ref _additions) % SweepInterval == 0)
        {
            foreach (var collected in ByHash.Where(one => !one.Value.TryGetTarget(out _)))
            {
                ByHash.TryRemove(collected);
            }
        }

        return text;
    }
}
